import { describe, expect, test } from 'vitest';
import type {
  ChargeProgress,
  ChargeVerdict,
} from '../../../../src/roles/battery/charge-verdict.ts';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import { decideLeave, goalAt, prospectInQueue } from '../../../../src/roles/decisions/leave.ts';
import type { Waiter } from '../../../../src/roles/queue/outlook.ts';
import {
  type Change,
  freePad,
  LEVELS,
  lastVisitOf,
  MINUTE_MS,
  occupiedPad,
  progressOf,
  type Reading,
  situationAt,
  waiter,
} from './situation.ts';

type Scene = Change & { queue?: Waiter[]; isCalled?: boolean; progress?: Partial<ChargeProgress> };

function departure(readings: readonly Reading[], scene: Scene) {
  const { queue = [], isCalled = false, progress, ...change } = scene;
  const pad = freePad({ queue });
  const situation = situationAt(readings.at(-1)![1], { ...change, pads: [pad] });
  return decideLeave(situation, pad, progressOf(readings, progress), isCalled);
}

/** A charge at the usual rate, which reaches `to` now. */
const charged = (from: number, to: number): Reading[] => [
  [from - to, from],
  [0, to],
];
const WANTED = { queue: [waiter()] };
const CRITICAL = { queue: [waiter(600, 3)] };
const TOP_UP = { demand: { reason: 'top-up' } } as const;
const HAS_CHARGED = { lastVisit: lastVisitOf(40) };
const VOLTAGE = { battery: { followsVoltage: true } };
const NEED = { report: { needPercent: 80 } };
const WINDOW = { targets: targetsOf(LEVELS, { chargeTo: 100 }) };

// biome-ignore format: one case per line.
test.each<[string, from: number, Scene, ChargeVerdict, to: number]>([
  ['a charge ends at chargeTo, although a robot waits', 30, WANTED, 'full', 90],
  ['a charge ends 2 points above a higher need', 30, { report: { needPercent: 95 } }, 'full', 97],
  ['a schedule extends a charge', 30, WINDOW, 'full', 100],
  ['a schedule extends no charge while a robot waits', 30, { ...WINDOW, ...WANTED }, 'full', 90],
  ['a charge gives way to a critical robot above the midpoint', 30, CRITICAL, 'give-way', 63],
  ['a charge for a job gains 5 points before it gives way', 70, { ...CRITICAL, ...NEED }, 'give-way', 75],
  ['a charge gains 5 points before it ends for a robot that would run empty', 30, { queue: [waiter(0)] }, 'share', 35],
  ['a critical robot without a forecast is assumed to have the same battery', 30, { queue: [waiter(null, 3)] }, 'share', 50],
  ['a new job ends a charge above the midpoint', 30, { isCalled: true }, 'called', 63],
  ['a new job first gets its need', 30, { isCalled: true, ...NEED }, 'called', 82],
  ['a new job does not end a commanded charge', 30, { isCalled: true, demand: { command: 'this-turn' } }, 'full', 90],
  ['a new job ends a top-up immediately', 45, { isCalled: true, ...TOP_UP }, 'called', 45],
  ['a top-up passes the midpoint before it gives way', 45, { ...TOP_UP, ...WANTED }, 'give-way', 63],
  ['a top-up gains 5 points before it gives way', 70, { ...TOP_UP, ...WANTED }, 'give-way', 75],
  ['a top-up gives way to a critical robot immediately', 45, { ...TOP_UP, ...CRITICAL }, 'give-way', 45],
])('%s', (_, from, scene, reason, to) => {
  let percent = from;
  while (percent <= 100 && departure(charged(from, percent), scene).atMs > 0) percent += 1;
  expect([departure(charged(from, percent), scene).reason, percent]).toEqual([reason, to]);
});

test.each([
  ['a waiting robot at chargeTo', WANTED, 90],
  ['a critical robot above the midpoint', CRITICAL, 63],
])('a charge without a reading ends for %s', (_, scene, to) => {
  const blind = { ...scene, battery: { percent: null }, progress: { percent: null } };
  const at = (estimate: number) =>
    departure(
      [
        [30 - estimate, 30],
        [0, estimate, true, null],
      ],
      blind,
    );
  expect(at(to - 1).atMs).toBeGreaterThan(0);
  expect(at(to).atMs).toBeLessThanOrEqual(0);
  expect(at(to).reason).toBe('timed');
});

/** Current flows, but the gauge is stuck, and may have steps of 25 points for all the robot knows. */
const STUCK: Reading[] = [[0, 0, true]];
const UNPROVEN = { progress: { uncertainty: 25, seenUncertainty: 1 } };

// biome-ignore format: one case per line.
test.each<[string, Reading[], Scene, ChargeVerdict, minute: number]>([
  ['after three hours if no robot waits', STUCK, UNPROVEN, 'gauge-not-rising', 180],
  ['after 30 minutes for a waiting robot', STUCK, { ...UNPROVEN, ...WANTED }, 'stalled', 30],
  ['after 30 minutes even without a gauge', [[0, null]], WANTED, 'stalled', 30],
  ['before a waiting robot runs empty', STUCK, { ...UNPROVEN, queue: [waiter(17)] }, 'stalled', 17],
  ['after the time for 5 points for a critical robot', STUCK, { ...UNPROVEN, ...CRITICAL }, 'stalled', 5],
  ['equally soon if the last visit gained nothing', STUCK, { ...UNPROVEN, ...WANTED, defect: 'gauge' }, 'stalled', 5],
  ['below the midpoint for a critical robot', charged(30, 62), CRITICAL, 'share', 5],
  ['below the need for a critical robot', charged(74, 77), { ...CRITICAL, ...NEED }, 'give-way', 5],
])('a visit without progress ends %s', (_, readings, scene, reason, minute) => {
  expect(departure(readings, scene)).toMatchObject({ reason, atMs: minute * MINUTE_MS });
});

describe('a charge that slows down from 80 %', () => {
  const slowsFrom = (level: number, factor: number) => ({
    chargeMs: (_: number, from: number, to: number) =>
      (to - from + (factor - 1) * Math.max(0, to - Math.max(from, level))) * MINUTE_MS,
  });

  // A drive of 2.75 minutes adds 10 % to the 27.5 points up to the midpoint.
  test.each([
    ['continues while no robot waits', 0, 4, 0, 90],
    ['ends 3 points earlier for one robot if it is 26 % slower', 1, 1.26, 0, 77],
    ['continues if it is 24 % slower', 2, 1.24, 0, 90],
    ['continues if the drive costs as much', 2, 1.3, 2.75, 90],
  ])('%s', (_, waiting, factor, drive, goal) => {
    const change = {
      ...HAS_CHARGED,
      battery: slowsFrom(80, factor),
      trips: { usualMs: drive * MINUTE_MS },
    };
    expect(goalAt(situationAt(50, change), occupiedPad(waiting))).toBe(goal);
  });

  test.each<[string, Change, waiting: number, goal: number]>([
    ['continues during a top-up', TOP_UP, 2, 90],
    ['continues for one robot on the first visit', { lastVisit: null }, 1, 90],
    ['continues for one robot after a command', { demand: { command: 'this-turn' } }, 1, 90],
    ['ends for two robots after a command', { demand: { command: 'this-turn' } }, 2, 77],
    ['continues without a reading', { battery: { percent: null } }, 2, 90],
    ['continues for one robot while its time is estimated', VOLTAGE, 1, 90],
    ['ends for two robots while its time is estimated', VOLTAGE, 2, 77],
    [
      'ends for one robot if its time is stated',
      { ...VOLTAGE, levels: { battery: { chargeMs: 1 } } },
      1,
      77,
    ],
  ])('%s', (_, change, waiting, goal) => {
    const battery = { ...slowsFrom(80, 4), ...change.battery };
    expect(
      goalAt(situationAt(50, { ...HAS_CHARGED, ...change, battery }), occupiedPad(waiting)),
    ).toBe(goal);
  });

  test('continues to the need of the next job', () => {
    const change = { ...HAS_CHARGED, battery: slowsFrom(80, 4), report: { needPercent: 85 } };
    expect(goalAt(situationAt(50, change), occupiedPad(1))).toBe(87);
  });

  test.each([
    [78, 83],
    [87, 90],
  ])('lets a robot that docked at %i %% reach %i %%', (from, to) => {
    const scene = { ...HAS_CHARGED, ...WANTED, battery: slowsFrom(80, 4) };
    expect(departure([[0, from]], scene)).toMatchObject({ goal: to });
  });

  test('passes the midpoint even if it slows down earlier', () => {
    expect(goalAt(situationAt(50, { battery: slowsFrom(55, 4) }), occupiedPad(2))).toBe(63);
  });
});

describe('the occupant announces', () => {
  test('no departure before it has gained', () => {
    expect(departure([[0, 30]], WANTED).expectedAtMs).toBeNull();
  });

  test.each([
    ['the end of a full charge', WANTED, 50],
    ['when it will give way to a critical robot', CRITICAL, 23],
    ['when it will leave for a robot that would run empty', { queue: [waiter(20)] }, 20],
  ])('%s', (_, scene, minute) => {
    expect(departure(charged(30, 40), scene).expectedAtMs).toBe(minute * MINUTE_MS);
  });
});

describe('a waiting robot announces', () => {
  const prospect = (percent: number, change: Change) =>
    prospectInQueue(situationAt(percent, change), freePad());

  test('the time until 5 points above criticalBelow', () => {
    expect(prospect(30, {})).toEqual({ lastsMs: 60 * MINUTE_MS, needsMs: 60 * MINUTE_MS });
  });

  test('the time until 5 points above empty once it is critical', () => {
    expect(prospect(10, { levels: { emptyAt: 2 } })!.lastsMs).toBe(12 * MINUTE_MS);
  });

  test('nothing if it is defective', () => {
    expect(prospect(30, { defect: 'gauge' })).toBeNull();
  });
});
