/** The file ID.battery of a running robot. */
import { expect, test } from 'vitest';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const SWARM = { batteries: [50], speed: 100 };
const filesOf = (swarm: VirtualSwarm) => swarm.machine('r1').files;
const pathOf = (swarm: VirtualSwarm) =>
  [...filesOf(swarm).keys()].find((path) => path.endsWith('r1.battery'));

async function chargeAndStop(swarm: VirtualSwarm): Promise<void> {
  await swarm.startAll();
  await swarm.until('the file is saved', () => pathOf(swarm) !== undefined);
  swarm.stop('r1', 'SIGTERM');
  await swarm.stopped('r1');
}

test('a robot knows its running and charging times after a restart', async () => {
  await withSwarm(SWARM, async (swarm) => {
    await chargeAndStop(swarm);
    await swarm.start('r1');
    // A virtual robot takes 90 minutes to use 55 points, and 30 minutes to charge them.
    expect(swarm.status('r1').runSeconds).toBeCloseTo((90 * 60) / 55, -1);
    expect(swarm.status('r1').chargeSeconds).toBeCloseTo((30 * 60) / 55, -1);
  });
});

test('a robot saves at most once per charge', async () => {
  await withSwarm(SWARM, async (swarm) => {
    await swarm.startAll();
    const versions = new Set<Buffer | undefined>([undefined]);
    const endMs = swarm.nowMs + 4 * MINUTE_MS;
    await swarm.until('four minutes have passed', () => {
      versions.add(filesOf(swarm).get(pathOf(swarm)!));
      return swarm.nowMs >= endMs;
    });
    const charges = swarm.trace.filter(({ event, from }) => event === 'exit' && from === 'r1');
    expect([versions.size - 1, charges.length]).toEqual([3, 3]);
  });
});

test('a damaged file causes a warning, and the next charge replaces it', async () => {
  await withSwarm(SWARM, async (swarm) => {
    await chargeAndStop(swarm);
    const damaged = Buffer.from('\0\0\0\0');
    filesOf(swarm).set(pathOf(swarm)!, damaged);
    await swarm.start('r1');
    expect(swarm.status('r1').runSeconds).toBeUndefined();
    expect(swarm.log.filter(({ message }) => message.includes('r1.battery'))).toHaveLength(1);
    await swarm.until('the file is replaced', () => filesOf(swarm).get(pathOf(swarm)!) !== damaged);
  });
});
