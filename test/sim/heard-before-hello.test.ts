/** A robot that runs can be taken in, whichever of its frames the others heard first. */
import { expect, test } from 'vitest';
import { sampled } from '../support/campaign.ts';
import { seedsUpTo } from '../support/seed.ts';
import { makeStage } from './stage.ts';

sampled(test).each(seedsUpTo(20))(
  'a running robot can be added, whichever of its frames arrived first (seed %i)',
  (seed) => {
    const { swarm, run } = makeStage({ seed, robots: 4, late: 1 });
    run(30_000);
    const { name, index } = swarm.robots[3]!;
    // All are asked; the one that leads does it.
    for (const robot of swarm.robots)
      robot.command('member', undefined, { how: 'add', id: name, place: index, rank: 50 });
    run(5000);
    expect(swarm.members.version).toBe(1);
  },
);
