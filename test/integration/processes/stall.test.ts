import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { USUAL_STEPS } from './stepped-robot.ts';
import { withSwarm } from './swarm.ts';

test('a stall of several charge cycles neither drains a battery nor raises an alarm', async () => {
  const { low, charged } = USUAL_STEPS;
  await withSwarm({ name: 'stall', robots: 1, battery: () => charged[0]! }, async (swarm) => {
    // Without its pad, the robot cannot be in the middle of a move when it stalls.
    swarm.start('r1');
    await swarm.line('r1 boots', ({ event }) => event === 'boot', 0);
    const stalled = await swarm.freeze('r1');
    await sleep(3000);
    swarm.thaw('r1');
    swarm.start('p1');
    await swarm.line(
      'r1 is full',
      ({ event, reason }) => event === 'exit' && reason === 'done',
      stalled,
    );
    const levels = swarm.lines().flatMap(({ battery }) => battery ?? []);
    expect(new Set(levels)).toEqual(new Set([low, ...charged]));
    expect(swarm.judge()).toEqual([]);
  });
});
