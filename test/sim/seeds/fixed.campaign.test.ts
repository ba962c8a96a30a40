/** The safety guarantees at every event of random fault storms, and liveness after each. */
import { expect, test } from 'vitest';
import { playCover } from './cover.ts';
import { FIXED_STORMS, readCover, sparesOf } from './fixed.ts';
import { type PlayedSeed, playSeed } from './states.ts';
import { commandOf, nameOf } from './storm.ts';

for (const storm of FIXED_STORMS)
  test(`the seeds of ${nameOf(storm)} break no guarantee, and reach their states`, () => {
    const played: PlayedSeed[] = [];
    const { missed, extraSeeds } = playCover(readCover(storm), sparesOf(storm), (seed) => {
      const run = playSeed(storm, seed);
      expect.soft(run.failure, commandOf(storm, seed)).toBeNull();
      played.push(run);
      return run.states;
    });
    if (extraSeeds > 0)
      console.log(`extra seeds: ${extraSeeds}; run node test/sim/seeds/select.ts ${storm.faults}`);
    expect(missed).toEqual([]);
    expect(played.reduce((sum, { charges }) => sum + charges, 0)).toBeGreaterThan(played.length);
  });

test('a robot keeps its place in the queue through three restarts', () => {
  const { failure, charges } = playSeed({ mix: 'large', faults: ['all', 'charging-rules'] }, 62010);
  expect(failure).toBeNull();
  expect(charges).toBeGreaterThan(0);
});
