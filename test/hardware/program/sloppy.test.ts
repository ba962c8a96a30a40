/** A sample of the sloppy programs. sloppy.campaign.test.ts runs all of them. */

import { test } from 'vitest';
import { expectUndisturbedCharge } from './sloppy-world.ts';

test.each(['its home pad in pad', 'acknowledges with its own pad'] as const)(
  'a program for 0.2.0 charges in a minute without an alarm: %s',
  (habit) => expectUndisturbedCharge(habit, 1000),
);
