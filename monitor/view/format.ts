/** Short formats for durations, counts and phases, shared by the page and the terminal. */

import type { MemberStatus } from '../../src/roles/index.ts';
import { lengthText } from '../../src/runtime/logbook-text.ts';
import { rowOf } from '../../src/runtime/received.ts';
import type { HistoryGap, Uncertainty } from './wire.ts';

// The page may not import `src` itself.
export { errorMessage, formatCount, formatWholeSeconds, plural } from '../../src/common/format.ts';
export { chargeText, lengthText } from '../../src/runtime/logbook-text.ts';
export { waitText } from '../../src/runtime/reason-text.ts';

const PHASES: Readonly<Record<MemberStatus['phase'], string>> = {
  working: 'Working',
  requesting: 'Requesting',
  waiting: 'Waiting',
  approaching: 'Docking',
  charging: 'Charging',
  leaving: 'Undocking',
  parked: 'Parked',
  fault: 'Fault',
  free: 'Free',
  leased: 'Occupied',
  held: 'Out of service',
  draining: 'Draining',
};

/** The display label for a robot's phase or a pad's state. */
export function phaseLabel(phase: string | null): string {
  if (phase === null) return 'Unknown';
  return rowOf(PHASES, phase) ?? phase;
}

/** Completes `parked ...`. */
export function parkedByText(parkedBy: string): string {
  return parkedBy === 'schedule' ? 'by the schedule' : 'by an operator';
}

const MAX_NAMED = 4;

/** `r1`, `r1 and r2`, `r1, r2, r3, r4 and 5 more`. */
export function formatList(names: readonly string[]): string {
  const more = names.length > MAX_NAMED ? [`${names.length - MAX_NAMED} more`] : [];
  const parts = [...names.slice(0, MAX_NAMED), ...more];
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

const names = new Intl.Collator('en', { numeric: true });

/** The order of ids (r2 before r10), shared by the page and the terminal. */
export function compareIds(a: string, b: string): number {
  return names.compare(a, b);
}

/** Words for the time that the monitor missed. */
const CAUSES: Readonly<Record<HistoryGap['cause'], string>> = {
  monitor: 'the monitor was not running',
  broker: 'the monitor had no connection to the broker',
  disk: 'the monitor could not write its history',
};

export function gapText({ fromMs, untilMs, cause }: HistoryGap): string {
  const length = untilMs === null ? '' : ` for ${lengthText(untilMs - fromMs)}`;
  return `no data${length}, because ${CAUSES[cause]}`;
}

export function isPartial({ isSinceUnknown, isEndUnknown }: Uncertainty): boolean {
  return isSinceUnknown === true || isEndUnknown === true;
}

/** `5 min`, `unknown`, or `unknown, at least 5 min` */
export function durationText(lengthMs: number, uncertainty: Uncertainty): string {
  if (!isPartial(uncertainty)) return lengthText(lengthMs);
  return lengthMs < 1000 ? 'unknown' : `unknown, ${lengthText(lengthMs, true)}`;
}

/** How much of the time the gaps cover. */
export function missedMs(gaps: readonly HistoryGap[], fromMs: number, toMs: number): number {
  return gaps.reduce(
    (sum, gap) =>
      sum + Math.max(0, Math.min(gap.untilMs ?? toMs, toMs) - Math.max(gap.fromMs, fromMs)),
    0,
  );
}
