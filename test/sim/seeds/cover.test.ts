import { expect, test } from 'vitest';
import { seedsUpTo } from '../../support/seed.ts';
import { coverOf, playCover } from './cover.ts';
import { FIXED_STORMS, readCover, sparesOf } from './fixed.ts';

test('a cover keeps a rare state, each guard, and the cheapest of equal seeds', () => {
  const equal = seedsUpTo(6).map((seed) => ({
    seed,
    guard: 'robots',
    states: ['usual'],
    cost: seed,
  }));
  const rare = { seed: 7, guard: 'robots', states: ['rare'], cost: 100 };
  const otherGuard = { seed: 8, guard: 'controller', states: ['usual'], cost: 100 };
  expect(coverOf([...equal, rare, otherGuard])).toEqual({ seeds: [1, 7, 8], states: ['usual'] });
});

test.each([
  [2, [2, 4], []],
  [3, [2, 4, 1, 3], []],
  [9, [2, 4, 1, 3, 5], ['rare']],
])('if seed %i reaches a state, the seeds %j are played', (lucky, expected, missed) => {
  const played: number[] = [];
  const result = playCover({ seeds: [2, 4], states: ['rare'] }, seedsUpTo(5), (seed) => {
    played.push(seed);
    return seed === lucky ? ['rare'] : [];
  });
  expect(played).toEqual(expected);
  expect(result).toEqual({ missed, extraSeeds: expected.length - 2 });
});

test('the area repeats no seed of the gate', () => {
  for (const storm of FIXED_STORMS)
    expect(Math.min(...readCover(storm).seeds, ...sparesOf(storm))).toBeGreaterThan(storm.gate);
});
