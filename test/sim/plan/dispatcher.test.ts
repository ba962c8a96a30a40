/** The baseline must be strong, and must obey the same physics as a swarm. */

import { expect, test } from 'vitest';
import type { TimedEvent } from '../../../sim/faults/faults.ts';
import { dispatcherRow, noWaitingLimit } from '../../../sim/plan/compare.ts';
import { dispatch } from '../../../sim/plan/dispatcher.ts';
import { weekOf } from '../../../sim/plan/week.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';
import { faultySiteOf } from './sites.ts';

const RULE = { callBelow: 50, reserve: 0, lead: 60 };
const weekWith = (robots: number, pads: number, seed = 1) =>
  weekOf('level', { seed, robots, pads, days: 7 });
const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;

test('the dispatcher reaches the no-waiting limit, and crashes cost it about a point', () => {
  const week = weekWith(17, 1);
  const { workShare, hasCapacity } = noWaitingLimit(week);
  const rule = { ...RULE, callBelow: 40 };
  const calm = mean(dispatch({ ...week, script: [] }, rule).workShares);
  expect(hasCapacity).toBe(true);
  expect(Math.abs(workShare - calm)).toBeLessThan(0.003);
  expect(calm - mean(dispatch(week, rule).workShares)).toBeCloseTo(0.01, 2);
});

test('a robot without navigation does no work, unless it runs a minimal program', () => {
  const loss = {
    do: 'lose-navigation',
    atMs: 0,
    member: 'r1',
    near: false,
    docks: false,
    forMs: null,
  } as const;
  const workShare = (minimalPrograms: boolean) =>
    dispatch({ ...weekWith(2, 1), minimalPrograms, script: [loss] }, RULE).workShares[0];
  expect(workShare(false)).toBe(0);
  expect(workShare(true)).toBeGreaterThan(0.9);
});

test('the dispatcher cannot exceed the capacity of a pad', () => {
  const week = weekWith(25, 1);
  const limit = noWaitingLimit(week);
  const { ranEmpty, workShares } = dispatch(week, RULE);
  expect(limit.hasCapacity).toBe(false);
  expect(ranEmpty).toBeGreaterThan(0);
  expect(mean(workShares)).toBeLessThan(limit.workShare - 0.03);
});

sampled(test).each([2, 3, 4, 5])(
  'the dispatcher never sends two robots onto one of several pads: seed %i',
  (seed) => {
    expect(dispatch(weekWith(36, 2, seed), RULE).waitsMs.length).toBeGreaterThan(500);
  },
);

inCampaign(() => {
  test('a smaller docking budget makes the dispatcher call robots later', () => {
    const week = weekOf('level', { seed: 1, robots: 17, pads: 1, days: 3 });
    const free = dispatcherRow(week, Number.POSITIVE_INFINITY);
    const tight = dispatcherRow(week, free.visits - 1);
    expect(tight.visits).toBeLessThan(free.visits);
    expect(tight.workShare).toBeLessThan(free.workShare);
  });
});

test.each([10_000, 120_000, 300_000])(
  'the safe dispatcher leaves a busy pad unused for the last %i ms of each drive',
  (nearMs) => {
    const week = weekWith(40, 1);
    const bodies = { ...week.bodies!, driveMs: 300_000, nearMs, restShare: 0 };
    const rule = { callBelow: 20, reserve: 0, lead: 100, isSafe: true };
    const visits = (forMs: number) =>
      dispatch({ ...week, bodies, script: [], forMs }, rule).waitsMs.length;
    const turnMs = week.forMs / (visits(2 * week.forMs) - visits(week.forMs));
    // In the second week, every robot charges from 20 to 90 %. The dispatcher plans in whole points.
    const pointMs = bodies.chargeMs / 70;
    expect(Math.abs(turnMs - 70 * pointMs - nearMs)).toBeLessThan(2 * pointMs);
  },
);

test.each([
  ['gauge at 0', []],
  ['slips once', []],
  ['always slips', ['r1']],
  ['never conducts', ['r1']],
] as const)('with the defect "%s" of r1, the robots %j run empty', (defect, emptied) => {
  const site = { seed: 1, robots: 3, pads: 1, guard: 'controller', restShare: 0.6 } as const;
  const scenario = faultySiteOf({ ...site, sensor: false, hasCharged: false }, defect);
  for (const isSafe of [false, true])
    expect([...dispatch(scenario, { ...RULE, isSafe }).emptied]).toEqual(emptied);
});

const MINUTE_MS = 60_000;

/**
 * Both robots start at 10 % and rest without using power. r1 is called first, drives for a minute
 * and charges for about 29. The lease is 12 minutes. Returns the minutes until r2 is called.
 */
function secondCall(isSafe: boolean, crash?: readonly [string, number, number]): number {
  const week = weekWith(2, 1);
  const script: TimedEvent[] = [{ do: 'set-batteries', atMs: 0, percent: 10 }];
  if (crash) {
    const [member, at, down] = crash;
    script.push({
      do: 'crash',
      member,
      atMs: at * MINUTE_MS,
      forMs: down * MINUTE_MS,
      torn: false,
    });
  }
  const bodies = { ...week.bodies!, differ: 0, restShare: 0 };
  const rule = { callBelow: 20, reserve: 0, lead: 100, isSafe };
  const { waitsMs } = dispatch({ ...week, bodies, script, forMs: 120 * MINUTE_MS }, rule);
  return waitsMs[1]! / MINUTE_MS;
}

test('a robot that crashes on its way blocks the pad only under the safe dispatcher', () => {
  expect(secondCall(false, ['r1', 0.5, 20])).toBeCloseTo(0.5);
  expect(secondCall(true, ['r1', 0.5, 20]) - secondCall(true)).toBeCloseTo(20.5, 0);
});

test.each([
  [11, 0],
  [20, 8],
])('a controller that is down for %i minutes costs only the safe dispatcher %i', (down, lost) => {
  expect(secondCall(false, ['p1', 2, down])).toBeCloseTo(secondCall(false));
  expect(secondCall(true, ['p1', 2, down]) - secondCall(true)).toBeCloseTo(lost);
});

test('the safe dispatcher keeps charging a crashed robot, and waits only until it returns', () => {
  expect(secondCall(true, ['r1', 2, 20])).toBeCloseTo(secondCall(true));
  expect(secondCall(true, ['r1', 2, 60])).toBeCloseTo(62, 1);
});
