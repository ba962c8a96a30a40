import { expect, test } from 'vitest';
import { Estimator } from '../../../../src/roles/battery/estimator.ts';
import { shouldPass, timeToGiveWayMs } from '../../../../src/roles/charging/scarcity.ts';
import {
  isSuspect,
  NO_BACK_OFF,
  recordOtherSuccess,
  recordPadFailure,
} from '../../../../src/roles/queue/back-off.ts';

const NEVER = Number.POSITIVE_INFINITY;
const OCCUPANT = { spentMs: 10, lastsMs: 300, swapMs: 1 };
const waiter = (lastsMs: number | null, needsMs: number | null = 60) => ({ lastsMs, needsMs });

test.each([
  ['stays without a queue', [], NEVER],
  ['stays for as long as the only waiting robot lasts', [waiter(50)], 50],
  [
    'takes an equal share of the time that the last robot has',
    [waiter(80), waiter(80), waiter(80)],
    20,
  ],
  ['also takes the time that a short visit leaves unused', [waiter(200, 5), waiter(80)], 75],
  ['leaves immediately for an overdue robot', [waiter(-5)], 0],
  [
    'ignores a robot that outlasts it, or whose battery is unknown',
    [waiter(301), waiter(null)],
    NEVER,
  ],
])('the occupant %s', (_, queue, expected) => {
  expect(timeToGiveWayMs(OCCUPANT, queue)).toBe(expected);
});

test('the occupant stays if it would not survive the next round itself', () => {
  const queue = [waiter(1), waiter(1), waiter(1)];
  expect(timeToGiveWayMs({ ...OCCUPANT, lastsMs: 29 }, queue)).toBe(NEVER);
  expect(timeToGiveWayMs({ ...OCCUPANT, lastsMs: 30 }, queue)).toBe(0);
});

test('a failed pad is suspect for longer after each failure, and always for an urgent robot', () => {
  const once = recordPadFailure(NO_BACK_OFF, 0, 100, 0);
  expect([1599, 1600].map((ms) => isSuspect(once, 0, false, ms))).toEqual([true, false]);
  expect(isSuspect(once, 0, true, 1600)).toBe(true);
  expect(isSuspect(recordPadFailure(once, 0, 100, 0), 0, false, 6399)).toBe(true);
  expect(isSuspect(recordPadFailure(once, 0, 100, 0, true), 0, true, 0)).toBe(false);
});

test('the charge of another robot clears the suspicion only once', () => {
  const cleared = recordOtherSuccess(recordPadFailure(NO_BACK_OFF, 0, 100, 0), 0);
  expect(isSuspect(cleared, 0, true, 0)).toBe(false);
  const again = recordOtherSuccess(recordPadFailure(cleared, 0, 100, 0), 0);
  expect(isSuspect(again, 0, false, 0)).toBe(true);
});

test('a rest without a change of the reading bounds the resting draw', () => {
  const estimator = new Estimator(31, 3000);
  const bounds = [0, 60_000, 600_000].map((nowMs) => {
    estimator.learn('resting', null, nowMs);
    return estimator.restPointMs;
  });
  expect(bounds).toEqual([null, null, 600_000]);
});

test('a robot with plenty passes its turn to one that would not outlast the shortest visits', () => {
  expect(shouldPass(100, 5, [waiter(90), waiter(9)])).toBe(true);
  expect(shouldPass(100, 5, [waiter(null), waiter(10)])).toBe(false);
  expect(shouldPass(30, 5, [waiter(90), waiter(9)])).toBe(false);
});
