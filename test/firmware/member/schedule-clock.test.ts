/** The schedule follows a wall clock that jumps, changes for the summer, or is not set. */

import { expect, test, vi } from 'vitest';
import { followSchedule } from '../../../firmware/member/schedule-clock.ts';
import type { Timers } from '../../../firmware/platform/timer.ts';
import type { ScheduleEntry, ScheduleWindow } from '../../../src/roles/charging/schedule.ts';
import type { Calendar } from '../../../src/roles/index.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const EARLY: ScheduleWindow = { from: '04:00', to: '06:00', chargeTo: 100 };

/** A board whose wall clock starts at `start`. `changes` has the UTC time and the new `chargeTo`. */
function board(start: string, schedule: ScheduleEntry[], timeZone?: string, syncsInMs = 0) {
  let wallMs = Date.parse(start);
  let pending: { callback: () => void; inMs: number } | null = null;
  const timers: Timers = {
    setTimeout: (callback, inMs) => {
      pending = { callback, inMs };
    },
    clearTimeout: () => {
      pending = null;
    },
  };
  const changes: string[] = [];
  const warnings: string[] = [];
  const calendars: Calendar[] = [];
  const stop = followSchedule(
    { schedule, timeZone },
    {
      ...{ wallMs: () => wallMs, timers },
      awaitsTimeServer: () => wallMs < Date.parse(start) + syncsInMs && syncsInMs > 0,
      log: { info() {}, warn: (text) => void warnings.push(text) },
      onCalendar: (calendar) => calendars.push(calendar),
      onLevels: (levels) =>
        changes.push(`${new Date(wallMs).toISOString().slice(5, 19)} ${levels?.chargeTo ?? 'off'}`),
    },
  );
  const pass = (ms: number): void => {
    for (let leftMs = ms; leftMs > 0;) {
      const stepMs = Math.min(leftMs, pending?.inMs ?? leftMs);
      leftMs -= stepMs;
      wallMs += stepMs;
      if (pending === null) continue;
      pending.inMs -= stepMs;
      if (pending.inMs === 0) pending.callback();
    }
  };
  const jumpTo = (time: string): void => {
    wallMs = Date.parse(time);
  };
  return { changes, warnings, calendars, pass, jumpTo, stop, hasTimer: () => pending !== null };
}

test('a window starts and ends on the minute, in its time zone and on its days', () => {
  // Sunday in UTC, and nearly Monday in India.
  const window = { ...EARLY, days: ['mon'] } as const;
  const { changes, pass } = board('2030-01-06T18:00:07Z', [window], 'Asia/Kolkata');
  pass(72 * HOUR_MS);
  expect(changes).toEqual(['01-06T22:30:00 100', '01-07T00:30:00 off']);
});

test("without timeZone, the board's time zone applies", ({ onTestFinished }) => {
  vi.stubEnv('TZ', 'America/Chicago');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(board('2030-01-07T10:30:00Z', [EARLY]).changes).toEqual(['01-07T10:30:00 100']);
});

test('a window that includes midnight is active in the hour after it', () => {
  const night = { from: '23:00', to: '0:30', chargeTo: 100 };
  const { changes, pass } = board('2030-01-06T22:00:00Z', [night], 'UTC');
  pass(4 * HOUR_MS);
  expect(changes).toEqual(['01-06T23:00:00 100', '01-07T00:30:00 off']);
});

test.each([
  ['starts', '2030-03-30T23:00:00Z', ['03-31T01:00:00 100', '03-31T04:00:00 off']],
  [
    'ends',
    '2030-10-26T23:00:00Z',
    ['10-27T00:30:00 100', '10-27T01:00:00 off', '10-27T01:30:00 100', '10-27T05:00:00 off'],
  ],
])('windows follow local time when daylight saving time %s', (_what, start, expected) => {
  const { changes, pass } = board(start, [{ ...EARLY, from: '02:30' }], 'Europe/Berlin');
  pass(12 * HOUR_MS);
  expect(changes).toEqual(expected);
});

test('the levels follow a jump in either direction within a minute', () => {
  const { changes, pass, jumpTo } = board('2030-01-07T12:00:00Z', [EARLY], 'UTC');
  for (const time of [
    '2030-01-07T05:00',
    '2030-01-07T03:00',
    '2031-06-01T04:10',
    '2031-06-01T07:00',
  ]) {
    jumpTo(`${time}:00Z`);
    pass(MINUTE_MS);
  }
  expect(changes).toEqual([
    '01-07T05:01:00 100',
    '01-07T03:01:00 off',
    '06-01T04:11:00 100',
    '06-01T07:01:00 off',
  ]);
});

test.each(['1970-01-01T00:00:09Z', '1969-12-31T23:59:30Z', '2000-01-01T04:30:00Z'])(
  'a clock that starts at %s is ignored with one warning, until it is set',
  (start) => {
    const { changes, warnings, pass, jumpTo } = board(start, [EARLY], 'UTC');
    pass(30 * HOUR_MS);
    expect([changes, warnings]).toEqual([[], [expect.stringContaining(start.slice(0, 4))]]);
    jumpTo('2030-01-07T04:30:00Z');
    pass(MINUTE_MS);
    expect(changes).toEqual([expect.stringMatching(/ 100$/)]);
  },
);

test("a time zone that this Node.js does not know is replaced by the board's, with a warning", () => {
  const allDay = { ...EARLY, from: '0:00', to: '24:00' };
  const { changes, warnings } = board('2030-01-07T12:00:00Z', [allDay], 'Mars/Olympus');
  expect([changes.length, warnings]).toEqual([1, [expect.stringContaining('Mars/Olympus')]]);
});

test('a board without a schedule only reads its clock, and no timer outlasts stopping', () => {
  expect(board('1970-01-01T00:00:00Z', [])).toMatchObject({ changes: [], warnings: [] });
  expect(board('1970-01-01T00:00:09Z', []).calendars).toEqual([{ wallMs: 9000 }]);
  const { stop, hasTimer } = board('2030-01-07T12:00:00Z', [EARLY]);
  expect(hasTimer()).toBe(true);
  stop();
  expect(hasTimer()).toBe(false);
});

test.each([
  [2 * MINUTE_MS, 0],
  [24 * HOUR_MS, 1],
])('a clock that is synchronized after %i ms causes %i warnings', (syncsInMs, count) => {
  const { warnings, changes, pass } = board('2026-03-02T03:00:00Z', [EARLY], 'UTC', syncsInMs);
  pass(2 * HOUR_MS);
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining('not synchronized')));
  expect(changes).toEqual(['03-02T04:00:00 100']);
});

const iso = (ms: number | undefined) => ms && new Date(ms).toISOString().slice(5, 16);

test.each([
  ['in India', '2030-01-06T18:00:07Z', '07:00', 'Asia/Kolkata', ['01-07T01:30', '01-08T01:30']],
  ['in spring', '2030-03-30T05:00:00Z', '07:00', 'Europe/Berlin', ['03-30T06:00', '03-31T05:00']],
  [
    'in a skipped hour',
    '2030-03-30T23:00:00Z',
    '02:30',
    'Europe/Berlin',
    ['03-31T00:30', '04-01T00:30'],
  ],
  [
    'in a repeated hour',
    '2030-10-26T23:00:00Z',
    '02:30',
    'Europe/Berlin',
    ['10-27T00:30', '10-28T01:30'],
  ],
])('a daily deadline %s falls once on each day', (_what, start, by, zone, expected) => {
  const { calendars, pass } = board(start, [{ by, chargeTo: 100 }], zone);
  pass(10 * HOUR_MS);
  const deadlines = new Map(calendars.map(({ deadline }) => [deadline!.name, deadline!.untilMs]));
  expect([...deadlines.values()].map(iso)).toEqual(expected);
});

test('a deadline keeps to its days, and waits for a clock that is not set', () => {
  const entry = { by: '07:00', days: ['wed'], chargeTo: 80 } as const;
  const { calendars, pass, jumpTo } = board('1970-01-01T00:00:09Z', [entry], 'UTC');
  expect(calendars).toEqual([{ wallMs: 9000 }]);
  jumpTo('2030-01-07T12:00:00Z');
  pass(MINUTE_MS);
  const untilMs = Date.parse('2030-01-09T07:00Z');
  expect(calendars.at(-1)!.deadline).toEqual({ name: '2030-01-09 07:00', untilMs, to: 80 });
});

test('the calendar says when consecutive windows stop parking the robot', () => {
  const night = [
    { from: '22:00', to: '02:00', park: true },
    { from: '02:00', to: '06:00', park: true },
  ];
  const { calendars } = board('2030-01-07T23:10:30Z', night, 'UTC');
  expect(iso(calendars[0]!.parkedUntilMs)).toBe('01-08T06:00');
});
