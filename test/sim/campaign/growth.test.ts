/** All guarantees hold while a swarm grows and its members run different forms of the swarm file. */
import { expect, test } from 'vitest';
import { isCampaign, sample, seedsUpTo } from '../../support/campaign.ts';
import { growthScenario, runGrowth } from './growth.ts';

test('three robots and one pad grow to four and two during storms', () => {
  const runs = sample(seedsUpTo(300), 2).map((seed) => {
    const scenario = growthScenario(seed);
    return { seed, guard: scenario.guard, ...runGrowth(scenario) };
  });
  expect(runs.filter(({ failure, isGrown }) => failure !== null || !isGrown)).toEqual([]);
  if (!isCampaign()) return;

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
