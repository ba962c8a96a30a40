import { describe, test } from 'vitest';
import { HABITS, type HabitName } from '../../released/programs/sloppy.ts';
import { expectUndisturbedCharge } from './sloppy-world.ts';

describe.each([
  ['a minute', 1000],
  ['80 minutes', 80_000],
])('a program for 0.2.0 charges in %s without an alarm', (_, percentMs) => {
  test.each(Object.keys(HABITS) as HabitName[])('%s', (habit) =>
    expectUndisturbedCharge(habit, percentMs),
  );
});
