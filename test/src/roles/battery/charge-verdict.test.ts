import { describe, expect, test } from 'vitest';
import { type ChargeProgress, endOfCharge } from '../../../../src/roles/battery/charge-verdict.ts';
import { LEVELS, MINUTE_MS, progressOf, type Reading } from '../decisions/situation.ts';

type ChargeState = ChargeProgress & Parameters<typeof endOfCharge>[1];
type Case = readonly [
  title: string,
  readings: Reading[],
  Partial<ChargeState>,
  verdict: string,
  minute: number,
];

/** The verdict and its minute, for a battery that usually gains a point a minute. */
function endOf(readings: readonly Reading[], change: Partial<ChargeState>): [string, number] {
  const [verdict, atMs] = endOfCharge(progressOf(readings, change), {
    levels: LEVELS,
    goal: 90,
    isWanted: false,
    isTopUp: false,
    isIdle: false,
    needPercent: 0,
    hasOtherPad: false,
    ...change,
  });
  return [verdict, Math.max(0, atMs / MINUTE_MS)];
}

const to = (percent: number, charging?: boolean): Reading[] => {
  const flows = charging === undefined ? [] : ([true] as const);
  const now = charging === undefined ? [] : ([charging] as const);
  return [
    [0, 30, ...flows],
    [0, percent, ...now],
  ] as Reading[];
};
const SLIP = { slip: { hasGained: true, untilMs: 32 * 60_000 } };
const WANTED = { isWanted: true };
const STOP = { stop: { percent: 75, atMs: 0 }, highest: 75 };
const NEED = { needPercent: 87 };
const timedTo = (percent: number): Reading[] => [
  [0, 30],
  [5, percent, true, null],
];
const BLIND = { percent: null };

// biome-ignore format: one case per line.
const CASES: Record<string, readonly Case[]> = {
  'a charge ends': [
    ['at the goal', to(90), {}, 'full', 0],
    ['just below the goal when the gauge stops', to(86), {}, 'full', 5],
    ['just below the goal when the current stops', to(86, false), {}, 'full', 2],
    ['just below a need only once it has surely stopped', to(86), NEED, 'full', 20],
    ['at a known limit', to(75), { limit: 77 }, 'limit', 5],
    ['at the level where the last one stopped', to(76), STOP, 'limit', 20],
    ['at that level, although another robot waits', to(76), { ...STOP, ...WANTED }, 'limit', 20],
    ['when the pad has held that level for long', [[0, 75]], { ...STOP, ...NEED }, 'limit', 60],
    ['by time if the gauge is unreadable', timedTo(90), BLIND, 'timed', 0],
    ['by time below the goal if the battery should be full', timedTo(80), { ...BLIND, isTimeUp: true }, 'timed', 0],
    ['by no timeout while it is timed', timedTo(89), BLIND, 'full', Number.POSITIVE_INFINITY],
    ['without a gauge if no current flows', [[0, null, false]], {}, 'no-charge', 2],
    ['never without a gauge', [[0, null]], {}, 'no-charge', Number.POSITIVE_INFINITY],
  ],
  'a visit after a slip that gets no charge': [
    ['waits for the end of a pause', [[0, 49, false]], SLIP, 'stalled', 32],
    ['waits without a sensor, although the level falls', [[0, 49], [9, 45]], SLIP, 'stalled', 32],
    ['waits above the midpoint', [[0, 74]], { ...STOP, ...SLIP }, 'stalled', 32],
    ['makes room for a waiting robot, and blames no pad', [[0, 49, false]], { ...SLIP, ...WANTED }, 'stalled', 2],
    ['lets a critical robot try another pad', [[0, 9, false]], { ...SLIP, hasOtherPad: true }, 'stalled', 2],
  ],
  'a charge that stops early': [
    ['is waited out if the last one had only paused', [...to(70), [1, 69]], { isKnownToPause: true }, 'slipped', 30],
    ['is waited out', to(70), {}, 'stalled', 20],
    ['is waited out if the current stops', to(70, false), {}, 'stalled', 30],
    ['is waited out far longer while current flows', to(70, true), {}, 'stalled', 100],
    ['is waited out longer with a coarse gauge', to(70), { uncertainty: 10 }, 'stalled', 92],
    ['is not full at another level than the last one', to(70), STOP, 'stalled', 20],
    ['is not full near requestBelow', to(44), { stop: { percent: 44, atMs: 0 } }, 'slipped', 12],
    ['counts as a slip after 12 minutes below the midpoint', to(62), WANTED, 'slipped', 12],
    ['counts as a slip when the level falls', [...to(70), [1, 69]], {}, 'slipped', 5],
    ['is no slip while current flows', to(50, true), {}, 'stalled', 100],
    ['is no slip if the level falls on standby', [...to(70), [1, 69]], { isIdle: true }, 'refused', 20],
    ['is not full if the level sinks on the retry', [[0, 74]], { ...STOP, ...NEED }, 'stalled', 20],
    ['makes room for a waiting robot', to(70), WANTED, 'give-way', 5],
    ['makes room late while current flows', to(70, true), WANTED, 'give-way', 20],
    ['becomes standby for an idle robot', to(70), { isIdle: true }, 'refused', 20],
    ['ends when the level has fallen far', [...to(70), [1, 59]], {}, 'stalled', 5],
  ],
  'a visit without progress': [
    ['blames the pad if no current flows', [[0, 30, false]], {}, 'no-charge', 2],
    ['blames it after a minute before the rate is known', [[0, 30, false]], { pointMs: null }, 'no-charge', 1],
    ['blames it after five seconds at the earliest', [[0, 30, false]], { pointMs: 1 }, 'no-charge', 1 / 12],
    ['blames it by a fine gauge', [[0, 30]], {}, 'no-charge', 5],
    ['blames it late by a coarse gauge', [[0, 30]], { uncertainty: 10 }, 'no-charge', 46],
    ['blames it as soon as a coarse gauge falls', [[0, 30], [1, 20]], { uncertainty: 10 }, 'no-charge', 5],
    ['blames it if the battery has been much fuller', [[0, 75]], { ...STOP, highest: 90 }, 'no-charge', 5],
    ['blames no new pad if another may work', [[0, 30]], { isPadKnown: false, hasOtherPad: true }, 'stalled', 5],
    ['blames no pad for a top-up near full', [[0, 80]], { isTopUp: true, highest: 90 }, 'refused', 5],
    ['blames the gauge if current flows', [[0, 30, true]], {}, 'gauge-not-rising', 100],
    ['blames the charger if the level falls under current', [[0, 30, true], [1, 27, true]], {}, 'charger-weak', 5],
    ['blames no gauge that has moved down', [[0, 30, true], [1, 29, true]], {}, 'charger-weak', 100],
    ['does not take noise for a fall', [[0, 30, true], [1, 25, true]], { noise: 3 }, 'gauge-not-rising', 100],
  ],
};

describe.each(Object.entries(CASES))('%s', (_, cases) => {
  test.each(cases)('%s', (_title, readings, change, verdict, minute) => {
    expect(endOf(readings, change)).toEqual([verdict, minute]);
  });
});

test('a pad is not blamed before a hung body would have shown a fault', () => {
  expect(endOf([[0, 30]], { pointMs: 10 })).toEqual(['no-charge', 5 / 60]);
  expect(endOf([[0, 30]], { pointMs: 10, staleMs: 12_000 })).toEqual(['no-charge', 12 / 60]);
});
