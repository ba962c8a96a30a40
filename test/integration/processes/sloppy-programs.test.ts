/** A sloppy program that worked with the latest release works with this version. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import { HABITS, type HabitName } from '../../released/programs/sloppy.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { chargeOnce } from '../../released/sloppy-swarms.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const recorded = JSON.parse(LATEST_RELEASE.text('sloppy.json'));

test.concurrent.each(Object.keys(HABITS) as HabitName[])(
  'a program charges undisturbed, as it did with the latest release: %s',
  async (habit) => {
    expect(recorded[habit]).toEqual([]);
    expect(await chargeOnce(ROOST, habit, join(scratch, habit))).toEqual([]);
  },
);
