/** All guarantees hold while a swarm grows and its members run different forms of the swarm file. */
import { expect, test } from 'vitest';
import { inCampaign } from '../../support/campaign.ts';
import { seedsUpTo } from '../../support/seed.ts';
import { growthScenario, runGrowth } from './growth.ts';

function expectGrowth(seeds: readonly number[]) {
  const runs = seeds.map((seed) => {
    const scenario = growthScenario(seed);
    return { seed, guard: scenario.guard, ...runGrowth(scenario) };
  });
  expect(runs.filter(({ failure, isGrown }) => failure !== null || !isGrown)).toEqual([]);
  return runs;
}

test('three robots and one pad grow to four and two during storms', () => {
  expectGrowth([1, 2]);
});

inCampaign(() => {
  test('swarms grow with both guards, in both orders and through rollbacks', () => {
    const runs = expectGrowth(seedsUpTo(300).slice(2));
    // In both orders and with both guards, both pads served robots while the files were mixed.
    for (const guard of ['controller', 'robots'])
      for (const parity of [0, 1]) {
        const group = runs.filter((run) => run.guard === guard && run.seed % 2 === parity);
        const mixed = group.filter(({ mixedEntries }) => mixedEntries.every((count) => count > 0));
        expect(mixed.length, `${guard}, seeds of parity ${parity}`).toBeGreaterThan(10);
      }
    expect(runs.filter((run) => run.entriesUnderOldLeader > 0).length).toBeGreaterThan(10);
    expect(runs.filter((run) => run.rollbacks > 0).length).toBeGreaterThan(100);
  });
});
