/** The long runs of lost-in-swarm.test.ts. */
import { expect, test } from 'vitest';
import { MINUTE_MS, withSwarm } from '../../firmware/member/virtual-swarm.ts';
import { expectDiscardedEventsCounted, observe, SWARM } from './lost-in-swarm.ts';

test.each([
  ['real-life speed', { speed: 1 }],
  ['fast robots', { speed: 600 }],
  ['--trace-frames', { speed: 1, traceFrames: true }],
  ['--trace-frames on fast robots', { speed: 600, traceFrames: true }],
  ['a gateway', { speed: 60, serial: true, set: ['telemetry.gateway=p1'] }],
])('nothing is lost with %s, through restarts', async (_, options) => {
  await withSwarm({ ...SWARM, ...options }, async (swarm) => {
    const observer = observe(swarm);
    await swarm.startAll();
    for (const id of ['r1', 'r2']) {
      await observer.run(MINUTE_MS);
      swarm.crash(id);
      await swarm.start(id);
    }
    expect(await observer.run(MINUTE_MS)).toBe(0);
    expect(observer.events).toBeGreaterThan(20);
  });
});

test('each discarded event of slow robots counts once', () => expectDiscardedEventsCounted(20));
