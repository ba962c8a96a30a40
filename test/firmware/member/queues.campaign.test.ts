import { expect, test } from 'vitest';
import { SECOND_MS, withSwarm } from './virtual-swarm.ts';

test('in a busy swarm, each pad lists the robots that wait for it, in the order of service', async () => {
  const batteries = [20, 24, 28, 32, 36, 40, 44];
  await withSwarm({ batteries, pads: 2, speed: 20, expectedAlarms: [/./] }, async (swarm) => {
    await swarm.startAll();
    let [samples, wrong, listed] = [0, 0, 0];
    for (; samples < 300; samples += 1) {
      await swarm.run(3 * SECOND_MS);
      const waits = swarm.robots.flatMap((id) => {
        const { waiting } = swarm.status(id) as { waiting?: { pad: string; position: number } };
        return waiting ? [{ id, ...waiting }] : [];
      });
      const queueOf = (pad: string) => swarm.status(pad).pads.find((one) => one.pad === pad)!.queue;
      const all = [...queueOf('p1'), ...queueOf('p2')];
      const isRight =
        waits.every(({ id, pad, position }) => queueOf(pad)[position - 1] === id) &&
        all.every((robot) => waits.some(({ id }) => id === robot));
      if (!isRight) wrong += 1;
      listed += waits.length;
    }
    expect(listed).toBeGreaterThan(samples);
    // A sample can fall between a frame and its reception.
    expect(wrong).toBeLessThanOrEqual(3);
  });
});
