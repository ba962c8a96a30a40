/** A sloppy program that worked with any release works with this version. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import { HABITS, type HabitName } from '../../released/programs/sloppy.ts';
import { RELEASES } from '../../released/releases.ts';
import { chargeOnce } from '../../released/sloppy-swarms.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const recordings = RELEASES.filter(({ has }) => has('sloppy.json')).map(({ text }) =>
  JSON.parse(text('sloppy.json')),
);

test.concurrent.each(Object.keys(HABITS) as HabitName[])(
  'a program charges undisturbed, as it did with a release: %s',
  async (habit) => {
    expect(recordings.map((disturbances) => disturbances[habit])).toContainEqual([]);
    expect(await chargeOnce(ROOST, habit, join(scratch, habit))).toEqual([]);
  },
);
