import { expect, test } from 'vitest';
import { continueWithout } from './attendant.ts';
import { type Swarm, withSwarm } from './swarm.ts';

/** The swarm continues without these once they are out of the way, and with them when they are back. */
async function killAndRestart(swarm: Swarm, ...ids: string[]): Promise<void> {
  const before = swarm.mark();
  await swarm.kill(...ids);
  await continueWithout(swarm, ids, before);
  const again = swarm.mark();
  for (const id of ids) swarm.start(id);
  await swarm.entries(1, swarm.busy, again);
}

test.concurrent.each(['controller', 'robots'] as const)(
  'charging continues after kill -9 of the token holder, the occupant or the leader, with guard: %s',
  async (guard) => {
    // Two robots that never charge leave the pad free now and then, so that the token can rest.
    const options = { name: `kill-${guard}`, guard, tireless: ['r4', 'r5'], telemetry: true };
    await withSwarm(options, async (swarm) => {
      swarm.startAll();
      await swarm.entries(1);
      await killAndRestart(swarm, await swarm.idleHolder());
      await killAndRestart(swarm, await swarm.someoneInside());

      await swarm.leads('r5');
      await swarm.kill('r5');
      const killed = swarm.mark();
      await swarm.leads('r4');
      await swarm.entries(1, swarm.busyBut('r5'), killed);
      swarm.start('r5');
      await swarm.leads('r5');

      await killAndRestart(swarm, await swarm.someoneInside(), 'r5');
      // The holder may be the leader itself.
      await killAndRestart(swarm, ...new Set([await swarm.idleHolder(), swarm.leader()!]));
      expect(swarm.judge()).toEqual([]);
    });
  },
);

test.concurrent('charging continues after kill -9 of the controller of an occupied or a free pad', async () => {
  await withSwarm({ name: 'kill-pad', robots: 3 }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1);
    for (const moment of ['occupied', 'free']) {
      if (moment === 'occupied') await swarm.someoneInside();
      else await swarm.idleHolder();
      const before = swarm.mark();
      await swarm.kill('p1');
      swarm.start('p1');
      await swarm.entries(1, swarm.busy, before);
    }
    expect(swarm.judge()).toEqual([]);
  });
});
