/** Words for the time that the monitor missed. */

import { lengthText } from './format.ts';
import type { HistoryGap, Uncertainty } from './wire.ts';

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
