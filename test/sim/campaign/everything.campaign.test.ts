/** Every fault group, on the swarm file that `roost init` writes and at real speed. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { seedBlock } from '../../support/seed.ts';

const scratch = scratchFolder();

test.each(['controller', 'robots'])(
  'the generated swarm with the guard %s breaks no guarantee',
  async (guard) => {
    const file = join(scratch, guard, 'swarm.yaml');
    await roost([
      'init',
      join(scratch, guard),
      '--robots',
      '3',
      '--board',
      'program',
      '--guard',
      guard,
    ]);
    const seeds = seedBlock(10);
    const options = `--faults everything --for 6h --json --seeds ${seeds[0]}..${seeds.at(-1)}`;
    const { stdout } = await roost(['sim', '-c', file, ...options.split(' ')]);
    const { failures, outcomes } = JSON.parse(stdout);
    expect(failures).toEqual([]);
    expect(outcomes.chargesCompleted).toBeGreaterThan(seeds.length);
  },
);
