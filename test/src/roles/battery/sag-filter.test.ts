import { expect, test } from 'vitest';
import { SagFilter } from '../../../../src/roles/battery/sag-filter.ts';

const SETTLE_MS = 3000;
const MINUTE_MS = 60_000;

function filterAfter(readings: number[], everyMs = SETTLE_MS): SagFilter {
  const filter = new SagFilter(SETTLE_MS);
  for (const [at, reading] of readings.entries()) filter.note(reading, at * everyMs);
  return filter;
}

test('the depth of a sag includes a gradual recovery, but no later rise', () => {
  expect(filterAfter([60, 45, 53, 59, 58, 90])).toMatchObject({ count: 1, depth: 14 });
});

test('a rise more than ten minutes after a drop is no recovery from a sag', () => {
  expect(filterAfter([60, 45, 60], 9 * MINUTE_MS).count).toBe(1);
  expect(filterAfter([60, 45, 60], 11 * MINUTE_MS).count).toBe(0);
});

test.each([
  [-30, -30],
  [-31, 0],
  [31, 0],
])('after a saved sag of 10 points, a change of %i has %i points hidden', (gap, hidden) => {
  const filter = new SagFilter(SETTLE_MS, { sags: 1, sagDepth: 10 });
  expect(filter.follow(gap, MINUTE_MS, 1)).toBe(hidden);
});

test.each([
  ['lasts at rest', (second: number) => second >= 0, 54],
  ['ends with the load', (second: number) => second < 46, null],
  ['returns with the work', (second: number) => second < 46 || second >= 50, 62],
])('a critical reading that %s is tested once', (_, isLow, countsAt) => {
  const filter = new SagFilter(3000, { sags: 9, sagDepth: 40 });
  const seconds = Array.from({ length: 120 }, (_, second) => {
    const isCritical = isLow(second);
    const left = filter.follow(isCritical ? -60 : 0, 60_000, 1000 * second, { isCritical });
    return { second, isTesting: filter.isTesting, counts: isCritical && left === 0 };
  });
  expect(seconds.find(({ isTesting }) => isTesting)?.second).toBe(42);
  expect(seconds.find(({ counts }) => counts)?.second ?? null).toBe(countsAt);
});
