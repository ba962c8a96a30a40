/** What it costs to replace a leader that has crashed, while nothing else goes wrong. */
import type { Candidate } from '../baselines/election/candidates.ts';
import type { Order } from '../baselines/election/watch.ts';
import type { Place } from '../world.ts';
import { type Electorate, electorateOf, PATIENCE_BEATS } from './electorate.ts';

export interface Succession {
  readonly frames: number;
  readonly ms: number;
}

/** Leaders that crash one after the other in the same group, each when the former one is back. */
const REIGNS = 5;

/** Null for an election that came to nothing, which is the last one. */
export function successions(
  candidate: Candidate,
  place: Place,
  order?: Order,
): (Succession | null)[] {
  const electorate = electorateOf(candidate, place, order);
  const { reign, chance, timing, pass } = electorate;
  const found: (Succession | null)[] = [];
  /** Whoever comes back may take the lead again, in Roost after a while. */
  const calmBeats = 10 + timing.stableMs / timing.beatMs;
  while (found.length < REIGNS && !found.includes(null)) {
    pass(calmBeats + chance.between(0, 1));
    const { leader } = reign;
    found.push(leader === null ? null : succession(electorate, leader));
    if (leader !== null) reign.start(leader);
  }
  return found;
}

function succession({ reign, schedule, timing }: Electorate, leader: number): Succession | null {
  const crashedMs = schedule.nowMs;
  const before = reign.group.frames;
  reign.crash(leader);
  reign.settle(crashedMs + PATIENCE_BEATS * timing.beatMs);
  if (!reign.isAgreed) return null;
  const ms = schedule.nowMs - crashedMs;
  // What is still on its way belongs to it.
  schedule.run(schedule.nowMs + timing.slotMs);
  return { frames: reign.group.frames - before, ms };
}
