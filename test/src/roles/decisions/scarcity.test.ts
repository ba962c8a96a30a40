import { expect, test } from 'vitest';
import { timeToGiveWayMs } from '../../../../src/roles/decisions/scarcity.ts';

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
