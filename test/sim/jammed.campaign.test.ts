/** What a robot that is jammed far from the dock costs the others, if no person ever comes. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { parseScenario } from '../../sim/file/read.ts';
import { run } from '../../sim/run/run.ts';
import { swarmZones } from '../../tools/sim/swarm-file.ts';
import { roost } from '../bin/run-roost.ts';
import { scratchFolder } from '../support/scratch.ts';
import { seedBlock } from '../support/seed.ts';

const scratch = scratchFolder();

/** r1 hardly drains at rest, so it runs and needs the dock for the whole time. */
async function playJam(guard: string, sensors: readonly string[], seed: number, hours: number) {
  const folder = join(scratch, [guard, seed, ...sensors].join('-'));
  await roost(['init', folder, '--board', 'program', '--guard', guard]);
  const file = {
    seed,
    for: `${hours}h`,
    bodies: { rest: 0.25, differ: 0.2 },
    padSensors: false,
    padRelays: false,
    program: { sensors },
    rescue: '1000h',
    fleet: [{ robot: 'r1', battery: { rest: 0.0001 } }],
    script: [
      { at: '0s', 'ignore-alarms': 'all' },
      { at: '1s', jam: 'r1' },
      // In every other run, its level is critical, which puts it first in the queue.
      { at: '1s', 'swap-battery': 'r1', size: 1, to: seed % 2 === 0 ? 8 : 25 },
    ],
  };
  const base = parseScenario(JSON.stringify(file), 'jam.yaml');
  const [zone] = swarmZones(join(folder, 'swarm.yaml'), {}, base);
  const empty: string[] = [];
  const result = run(zone!.scenario, {
    crypto: nodeCrypto,
    observe: () => [{ onDown: ({ name }) => empty.push(name) }],
  });
  expect(result.failure).toBeNull();
  return { ...result.outcomes, empty: empty.toSorted() };
}

describe.each(['controller', 'robots'])('with the guard %s', (guard) => {
  test.each(seedBlock(10))('a lane sensor keeps the others charged for a day: %i', async (seed) => {
    const outcomes = await playJam(guard, ['contacts', 'lane'], seed, 24);
    expect(outcomes).toMatchObject({ empty: [], sentToOccupiedPad: 0, personNeeded: 0 });
  });

  test.each(seedBlock(2))(
    'without it, both others run empty within eight hours: %i',
    async (seed) => {
      const { empty } = await playJam(guard, ['contacts'], seed, 8);
      expect(empty).toEqual(['r2', 'r3']);
    },
  );
});
