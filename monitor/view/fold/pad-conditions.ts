/** Alarm conditions of a pad that its controller does not report itself. */
import { waitText } from '../../../src/runtime/reason-text.ts';
import type { Condition } from './alarm-board.ts';
import { type AlarmContext, NO_SUBJECT } from './alarm-context.ts';
import { nameOf, type PadFacts } from './facts.ts';
import { obstaclesAt } from './waiting.ts';

/** Two robots on a pad is serious, so the alarm stays long enough to be noticed. */
const OVERLAP_SHOWN_MS = 60_000;

export function padConditions(
  pad: PadFacts,
  { registry, nowMs, tokenBoundMs, broker }: AlarmContext,
): Condition[] {
  const about = { ...NO_SUBJECT, zone: pad.zone, pad: pad.id };
  const found: Condition[] = [];
  const { crowded, token, stalledSinceMs } = pad;
  if (crowded && nowMs - crowded.atMs < OVERLAP_SHOWN_MS)
    found.push({
      ...about,
      id: `two-on-a-pad:${pad.id}`,
      kind: 'two-on-a-pad',
      severity: 'critical',
      text: `${crowded.robots.join(' and ')} both said that they were on ${nameOf(pad)} at the same time`,
      mend: 'Go and look. If only one is there, messages came late or were lost: the timeline shows what each of them said.',
      graceMs: 0,
      holdMs: 0,
    });
  // A pad out of service is empty on purpose, and an offline or faulty one already has an alarm.
  const isUsable = pad.service === 'open' && pad.online !== false && pad.fault === null;
  if (stalledSinceMs !== null && isUsable && pad.lost.length === 0) {
    const restsSinceMs = Math.max(stalledSinceMs, token?.sinceMs ?? 0, broker.sinceMs);
    const whose =
      token?.holder == null ? 'nobody knows whose turn it is' : `it is the turn of ${token.holder}`;
    const [reported] = obstaclesAt(registry, pad).map(waitText);
    if (nowMs - restsSinceMs > tokenBoundMs)
      found.push({
        ...about,
        id: `token-old:${pad.id}`,
        kind: 'token-old',
        severity: 'warning',
        member: token?.holder ?? null,
        text: `Robots wait for ${nameOf(pad)} though nobody is on it: ${reported?.label ?? whose}`,
        mend: reported?.hint ?? stallHint(pad),
        graceMs: 0,
        holdMs: 2000,
        sinceMs: restsSinceMs,
      });
  }
  return found;
}

function stallHint({ id, guard }: PadFacts): string {
  return guard === 'robots'
    ? 'Check that more than half of the robots are running and hear each other.'
    : `Check that ${id} and the waiting robots hear each other, and that all run the same release.`;
}
