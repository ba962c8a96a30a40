/** Days with random batteries, gauges and chargers (docs/run/batteries.md). */
import { expect, test } from 'vitest';
import { sumOutcomes } from '../../sim/world/outcomes.ts';
import { batteryDay, HOUR_MS } from './battery-day.ts';

const DAY = { robots: 3, pads: 2, forMs: 24 * HOUR_MS, faults: ['batteries'] } as const;
const RESTARTS = ['r1', 'r2', 'r3'].map((member, index) => {
  const atMs = 12 * HOUR_MS + 1000 * index;
  return { do: 'crash', atMs, member, forMs: 60_000, torn: false } as const;
});

test.each([
  ['without restarts', 1, []],
  ['with a nightly restart', 41, RESTARTS],
])('20 days %s charge every robot', (_, first, script) => {
  const parts = { ...DAY, script };
  const days = Array.from({ length: 20 }, (_, day) => batteryDay({ ...parts, seed: first + day }));
  const total = sumOutcomes(days.map(({ outcomes }) => outcomes));
  expect(total).toMatchObject({ ranEmpty: 0, falseReady: 0 });
  expect(total.dockings / total.chargesCompleted).toBeLessThanOrEqual(1.1);
  expect(total.falseAlarms / total.chargesCompleted).toBeLessThanOrEqual(0.01);
});

test.each([
  ['a request is withdrawn after the occupant has made room', [1017]],
  ['a coarse gauge hides what a job has used', [1042, 1098, 1115, 1133, 1174]],
  ['noise looks like a fast charge', [1078, 1093, 1179]],
  ['a worn battery is charged without a reading', [1092]],
])('a day on which %s', (_, seeds) => {
  for (const seed of seeds) {
    const { outcomes } = batteryDay({ ...DAY, seed });
    expect(outcomes, `seed ${seed}`).toMatchObject({ ranEmpty: 0, falseReady: 0, falseAlarms: 0 });
  }
});
