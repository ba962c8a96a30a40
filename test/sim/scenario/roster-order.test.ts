import { expect, test } from 'vitest';
import { idsByRosterIndex } from '../../../sim/scenario/scenario.ts';

const members = { robots: 3, pads: 1, guard: 'controller' as const, corridors: 1 };

test('hosts are numbered in roster order: pads, corridors, and then late robots', () => {
  expect(idsByRosterIndex({ ...members, late: 0, visitors: 0 })).toEqual([
    'r1',
    'r2',
    'r3',
    'p1',
    'w1',
  ]);
  expect(idsByRosterIndex({ ...members, late: 1, visitors: 0 })).toEqual([
    'r1',
    'r2',
    'p1',
    'w1',
    'r3',
  ]);
});
