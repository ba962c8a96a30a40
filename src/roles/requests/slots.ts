/** Places the visits that robots have claimed on the pads. Each robot does so for itself. */
import { DEADLINE_STAGES, type PadIndex } from '../../protocol/index.ts';
import { type Claim, needLeftMs } from '../queue/claims.ts';

/** The order in which the claims are served. */
function inOrder(claims: readonly Claim[]): Claim[] {
  const progress = ({ stage }: Claim): number => DEADLINE_STAGES.indexOf(stage);
  return claims
    .filter(({ needsMs }) => needsMs > 0)
    .sort((a, b) => progress(b) - progress(a) || a.rankMs - b.rankMs);
}

/** The claim's pad with the highest score. A claim without a working pad delays no other. */
function bestPad(
  { pads }: Claim,
  working: readonly PadIndex[],
  score: (pad: PadIndex) => number,
): PadIndex | undefined {
  return pads.filter((pad) => working.includes(pad)).sort((a, b) => score(b) - score(a))[0];
}

/** The latest start of each visit from which all end in time. It fills the pads backwards. */
export function latestStarts(
  claims: readonly Claim[],
  working: readonly PadIndex[],
): Map<Claim, number> {
  const takenFromMs: number[] = [];
  const starts = new Map<Claim, number>();
  for (const claim of inOrder(claims).reverse()) {
    const endMs = (pad = -1): number => Math.min(claim.untilMs, takenFromMs[pad] ?? claim.untilMs);
    const pad = bestPad(claim, working, endMs);
    starts.set(claim, endMs(pad) - claim.needsMs);
    if (pad !== undefined) takenFromMs[pad] = starts.get(claim)!;
  }
  return starts;
}

/** How long `own` would wait if all visits began as soon as possible. */
export function shortestWaitMs(
  own: Claim,
  claims: readonly Claim[],
  working: readonly PadIndex[],
): number {
  const busyMs: number[] = [];
  for (const claim of inOrder(claims)) {
    const pad = bestPad(claim, working, (one) => -(busyMs[one] ?? 0));
    if (pad === undefined) continue;
    if (claim === own) return busyMs[pad] ?? 0;
    busyMs[pad] = (busyMs[pad] ?? 0) + needLeftMs(claim, own.atMs);
  }
  return 0;
}
