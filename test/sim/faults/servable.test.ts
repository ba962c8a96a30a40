/** Which robots the liveness checks expect to be served while the hub is off. */
import { expect, test } from 'vitest';
import { servableAfterHeal } from '../../../sim/faults/servable.ts';
import { makeStage } from '../stage.ts';

test('robots with a mandate are owed turns, until they agree to a roster change', () => {
  const { swarm, run } = makeStage({ robots: 3, guard: 'hub', speed: 1 });
  run(240_000);
  swarm.hostOf('p1')!.crash('died', false);
  expect(servableAfterHeal(swarm)).toEqual(swarm.robots);

  for (const robot of swarm.robots)
    robot.command('member', undefined, { how: 'rank', id: 'r1', rank: 9 });
  const isPending = () => swarm.robots.some(({ disk }) => disk.stored(swarm.crypto)?.agreed);
  for (let step = 0; step < 10_000 && !isPending(); step += 1) run(0.5);
  expect([isPending(), servableAfterHeal(swarm)]).toEqual([true, []]);
});
