/** The expected values are those of docs/run/batteries.md, "Gauges that measure voltage". */
import { expect, test } from 'vitest';
import { LowestLevel } from '../../../../src/roles/battery/lowest-level.ts';

// biome-ignore format: one case per line
test.each<[string, number, Record<number, number>]>([
  ['a gradual fall and a recovery', 13, { 0: 15, 60: 14, 120: 13, 125: 30 }],
  ['a new battery', 34, { 0: 15, 60: 14, 120: 13, 125: 34 }],
  ['a dip', 27, { 0: 27, 120: 9, 140: 27 }],
  ['a long dip', 26, { 0: 27, 120: 9, 900: 26 }],
  ['a dip that falls further', 26, { 0: 27, 120: 9, 200: 8, 300: 26 }],
  ['a smoothed dip', 27, { 0: 27, 120: 23, 122: 19, 124: 15, 126: 11, 140: 15, 142: 21, 144: 27 }],
  ['a wrong first reading', 27, { 0: 9, 20: 27 }],
  ['a sag that recovers beyond the level at work', 18, { 0: 18, 120: 9, 125: 28 }],
  ['two separate dips', 27, { 0: 27, 120: 9, 140: 27, 300: 9, 320: 27 }],
  ['a drop that returns with the work', 9, { 0: 27, 120: 9, 140: 27, 150: 9, 160: 27 }],
  ['a drop, and work at that level', 13, { 0: 40, 60: 17, 120: 16, 180: 15, 240: 14, 300: 13, 305: 30 }],
])('after %s, the level is %i', (_, expected, readings) => {
  const lowest = new LowestLevel(3000);
  for (const [second, level] of Object.entries(readings))
    lowest.update(level, { isRiseReal: false }, 1000 * Number(second));
  expect(lowest.percent).toBe(expected);
});
