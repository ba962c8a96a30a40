/** Mutual exclusion holds through repairs and removals, and every robot charges and votes afterward. */
import { expect, test } from 'vitest';
import { seedsUpTo } from '../../support/seed.ts';
import { Maintenance } from './maintenance.ts';

test('a swarm is reconciled after it loses cards, robots and a pad', () => {
  const runs = seedsUpTo(100).map((seed) => {
    const run = new Maintenance(seed);
    const failure = run.run();
    const { guard, repairs, oldCards, returns } = run;
    return { seed, guard, failure, repairs, oldCards, returns };
  });
  expect(runs.filter(({ failure }) => failure !== null)).toEqual([]);
  for (const guard of ['controller', 'robots'])
    for (const event of ['repairs', 'oldCards', 'returns'] as const) {
      const reached = runs.filter((run) => run.guard === guard && run[event] > 0);
      expect(reached.length, `${event} with ${guard}`).toBeGreaterThan(5);
    }
});
