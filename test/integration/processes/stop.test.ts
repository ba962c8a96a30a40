/** Signals reach a real member. test/firmware/member/stop.test.ts covers the logic of stopping. */

import { expect, test } from 'vitest';
import { PATIENT, withSwarm } from './swarm.ts';

test('SIGTERM, SIGINT and SIGHUP stop a member with exit code 0, and a robot leaves its pad', async () => {
  // r1 alone wants the pad, and its charge takes three minutes.
  const battery = (index: number) => (index === 0 ? 30 : 100);
  const options = { name: 'signals', robots: 3, speed: 10, battery, timing: PATIENT };
  await withSwarm(options, async (swarm) => {
    swarm.startAll();
    for (const id of swarm.members)
      await swarm.line(`${id} boots`, ({ event, from }) => event === 'boot' && from === id, 0);
    await swarm.line('r1 charges', ({ from, phase }) => from === 'r1' && phase === 'charging', 0);

    const signals = { r1: 'SIGTERM', r2: 'SIGINT', r3: 'SIGHUP' } as const;
    for (const [id, signal] of Object.entries(signals)) {
      swarm.process(id).signal(signal);
      expect(await swarm.process(id).ended).toEqual({ code: 0, signal: null });
      const stop = await swarm.line(
        'a stop',
        ({ event, from }) => event === 'stop' && from === id,
        0,
      );
      expect(stop.reason).toBe(signal);
    }
    expect(swarm.isOpen('r1')).toBe(false);
    expect(await swarm.freedAfter(swarm.entryOf('r1'))).toMatchObject({ robot: 'r1' });
    expect(swarm.judge({ robots: ['r1'], expectedAlarms: ['no-majority'] })).toEqual([]);
  });
});
