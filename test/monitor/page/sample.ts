/** Data for the page's tests, with and without a browser. */

import type { ChargesAnswer, HistoryCharge } from '../../../monitor/view/charges.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { CommandsAnswer, TimelineAnswer } from '../../../monitor/view/wire.ts';

const MINUTE_MS = 60_000;

export function alarmOf(change: Partial<AlarmView>): AlarmView {
  return {
    id: 'member-silent:r1',
    kind: 'member-silent',
    code: 'member-offline',
    severity: 'critical',
    sinceMs: Date.now() - 65_000,
    zone: 'east',
    member: 'r1',
    pad: 'p1',
    text: 'r1 went offline on p1',
    mend: 'Check where it is.',
    ...change,
  };
}

/** Answers history requests with ten charges of r1 on p1, and battery levels with a gap. */
export function chargeHistory(nowMs: number): (url: URL) => unknown {
  const charge = (index: number, change: Partial<HistoryCharge> = {}): HistoryCharge => ({
    pad: 'p1',
    robot: 'r1',
    batteryBefore: 20,
    batteryAfter: 90,
    fromMs: nowMs - (index + 1) * 30 * MINUTE_MS,
    untilMs: nowMs - (index * 30 + 5) * MINUTE_MS,
    outcome: 'completed',
    reason: 'done',
    ...change,
  });

  return ({ pathname, searchParams }) => {
    if (pathname.endsWith('/series')) {
      const atMs = [50, 49, 48, 10, 9].map((minutes) => nowMs - minutes * MINUTE_MS);
      return { schemaVersion: 1, name: 'battery', atMs, series: { r1: [40, 30, 20, 85, 90] } };
    }
    return {
      schemaVersion: 1,
      fromMs: Number(searchParams.get('from')),
      toMs: Number(searchParams.get('to')),
      pads: { p1: { completed: 300, interrupted: 2, unknown: 1, ongoing: 1 } },
      charges: [
        charge(0, { outcome: 'ongoing', reason: null, untilMs: null, batteryAfter: 61 }),
        charge(1, { outcome: 'interrupted', reason: 'offline', batteryAfter: 44 }),
        charge(2, { outcome: 'interrupted', reason: 'no-charge', batteryAfter: 20 }),
        charge(3, { outcome: 'unknown', reason: null, batteryAfter: null }),
        ...[4, 5, 6, 7, 8, 9].map((index) => charge(index)),
      ],
      truncated: true,
    } satisfies ChargesAnswer;
  };
}

/** Answers history requests with one refused command and one alarm. */
export function pastDay(nowMs: number): (url: URL) => unknown {
  const commands: CommandsAnswer = {
    schemaVersion: 1,
    commands: [
      {
        atMs: nowMs - 60_000,
        verb: 'release',
        member: 'p1',
        reason: 'r1 hangs <b>there</b>',
        by: 'alice',
        outcome: 'refused',
        error: 'p1 is free',
      },
    ],
  };
  const timeline: TimelineAnswer = {
    schemaVersion: 1,
    fromMs: nowMs - 86_400_000,
    toMs: nowMs,
    stays: [],
    marks: [],
    alarms: [
      {
        id: 'no-leader:east',
        kind: 'no-leader',
        code: 'no-leader',
        severity: 'critical',
        sinceMs: nowMs - 3_600_000,
        untilMs: nowMs - 3_480_000,
        zone: 'east',
        member: null,
        pad: null,
        text: 'nobody leads zone east',
        mend: '',
      },
    ],
    truncated: false,
  };
  return (url) =>
    url.pathname.endsWith('/commands')
      ? commands
      : url.pathname.endsWith('/timeline')
        ? timeline
        : undefined;
}
