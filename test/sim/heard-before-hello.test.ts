/** A robot that runs can be taken in, whichever of its frames the others heard first. */
import { expect, test } from 'vitest';
import { sample, seedsUpTo } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

test('a running robot can be added, whichever of its frames arrived first', () => {
  const refused: number[] = [];
  for (const seed of sample(seedsUpTo(20))) {
    const { swarm, run } = makeStage({ seed, robots: 4, late: 1 });
    run(30_000);
    const { name, index } = swarm.robots[3]!;
    // All are asked; the one that leads does it.
    for (const robot of swarm.robots)
      robot.command('member', undefined, { how: 'add', id: name, place: index, rank: 50 });
    run(5000);
    if (swarm.members.version !== 1) refused.push(seed);
  }
  expect(refused).toEqual([]);
});
