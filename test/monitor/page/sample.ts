/** Data for the page's tests, with and without a browser. */

import type { ChargesAnswer } from '../../../monitor/view/charges.ts';
import type { LogbookEntry } from '../../../monitor/view/logbook.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { CommandsAnswer, TimelineAnswer } from '../../../monitor/view/wire.ts';
import { alarm } from '../../support/fake-swarm.ts';

const MINUTE_MS = 60_000;

export function alarmOf(change: Partial<AlarmView>): AlarmView {
  return alarm('member-silent:r1', {
    severity: 'critical',
    sinceMs: Date.now() - 65_000,
    zone: 'east',
    member: 'r1',
    pad: 'p1',
    text: 'r1 went offline on p1',
    mend: 'Check where it is.',
    ...change,
  });
}

/** Answers history requests with ten logbook entries, and battery levels with a gap. */
export function chargeHistory(nowMs: number): (url: URL) => unknown {
  const entry = (index: number, change: Partial<LogbookEntry> = {}): LogbookEntry => ({
    id: `charge:${index}`,
    kind: 'charge',
    atMs: nowMs - (index + 1) * 30 * MINUTE_MS,
    untilMs: nowMs - (index * 30 + 5) * MINUTE_MS,
    severity: 'info',
    code: 'done',
    other: 'r1',
    text: 'charged from 20 to 44 % in 25 min',
    ...change,
  });
  const entries = [
    entry(0, { kind: 'hold', untilMs: null, other: null, text: 'on hold (by <b>eve</b>)' }),
    entry(1),
    entry(2, { kind: 'alarm', severity: 'warning', code: 'no-charge', text: 'r1 got no charge' }),
    ...[3, 4, 5, 6, 7, 8, 9].map((index) => entry(index)),
  ];

  return ({ pathname, searchParams }) => {
    if (pathname.endsWith('/logbook')) return { schemaVersion: 1, entries, truncated: true };
    if (pathname.endsWith('/series')) {
      const atMs = [50, 49, 48, 10, 9].map((minutes) => nowMs - minutes * MINUTE_MS);
      return { schemaVersion: 1, name: 'battery', atMs, series: { r1: [40, 30, 20, 85, 90] } };
    }
    return {
      schemaVersion: 1,
      fromMs: Number(searchParams.get('from')),
      toMs: Number(searchParams.get('to')),
      pads: { p1: { completed: 300, interrupted: 2, unknown: 1, ongoing: 1 } },
      charges: [],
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
