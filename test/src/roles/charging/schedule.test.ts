/** Which levels a schedule sets at a minute of the week, and how far they are clamped. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import {
  minuteOfDay,
  minutesUntilChange,
  overridesAt,
  type ScheduleWindow,
} from '../../../../src/roles/charging/schedule.ts';
import { needOf } from '../../../../src/roles/decisions/request.ts';
import { SEED } from '../../../support/seed.ts';
import { MINUTE_MS, occupiedPad, situationAt } from '../decisions/situation.ts';

const at = (day: number, hour: number): number => (day * 24 + hour) * 60;
const SUNDAY_NIGHT: ScheduleWindow = { from: '22:00', to: '06:00', days: ['sun'], chargeTo: 100 };

it('parses times from 00:00 to 24:00', () => {
  expect(['0:00', '04:30', '24:00'].map(minuteOfDay)).toEqual([0, 270, 1440]);
  for (const text of ['24:01', '4', '04:60', '4:5', ' 04:00', ''])
    expect(minuteOfDay(text)).toBeNull();
});

it('applies a window across midnight and the end of the week', () => {
  const minutes = [at(6, 22) - 0.5, at(6, 22), at(0, 6) - 0.5, at(0, 6), at(7, 1), at(0, 23), -1];
  const active = minutes.map((minute) => overridesAt([SUNDAY_NIGHT], minute) !== null);
  expect(active).toEqual([false, true, true, false, true, false, true]);
});

it('lets a later window win for each level that it sets', () => {
  const always = { from: '00:00', to: '24:00', topUpBelow: 70, chargeTo: 80 };
  expect(overridesAt([always, SUNDAY_NIGHT], 0)).toEqual({ topUpBelow: 70, chargeTo: 100 });
});

it('counts the minutes until the next edge', () => {
  expect(minutesUntilChange([], 0)).toBeNull();
  expect(minutesUntilChange([SUNDAY_NIGHT], at(6, 22))).toBe(8 * 60);
  expect(minutesUntilChange([SUNDAY_NIGHT], at(0, 6))).toBe(at(6, 16));
});

it('never changes whether a robot needs a pad, and always leaves room for a real charge', async () => {
  const levels = { requestBelow: 35, topUpBelow: 60, chargeTo: 90, criticalBelow: 10 };
  const pads = [occupiedPad(0, { waitMs: 200 * MINUTE_MS })];
  const level = fc.integer({ min: 0, max: 100 });
  const window = fc.record(
    { requestBelow: level, topUpBelow: level, chargeTo: level },
    { requiredKeys: [] },
  );
  const activities = fc.constantFrom(undefined, 'idle' as const, 'busy' as const);
  const property = fc.property(window, level, activities, (overrides, percent, activity) => {
    const [usual, scheduled] = [null, overrides].map((each) => {
      const change = { levels, pads, report: { activity }, targets: targetsOf(levels, each) };
      return needOf(situationAt(percent, change), null);
    });
    expect(scheduled).toBe(usual);
    const { topUpBelow, chargeTo } = targetsOf(levels, overrides);
    expect(chargeTo).toBeGreaterThanOrEqual(Math.max(62.5, topUpBelow + 5));
  });
  await fc.assert(property, { seed: SEED, numRuns: 500 });
});
