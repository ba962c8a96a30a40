/** When a robot may not go on, and how urgent it is. */
import { describe, expect, it } from 'vitest';
import { isCritical, targetPercent, urgencyOf } from '../../../../src/roles/charging/levels.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };

describe('critical', () => {
  it('applies to a battery at or below the critical level', () => {
    expect([11, 10, 9, 0].map((percent) => isCritical(percent, LEVELS, false))).toEqual([
      false,
      true,
      true,
      true,
    ]);
  });

  it('persists until the battery has clearly recovered', () => {
    expect([10, 11, 12, 12.1].map((percent) => isCritical(percent, LEVELS, true))).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });
});

it('urgency has four classes, and is 0 if the level is unknown', () => {
  const of = (percent: number | null) => urgencyOf(percent, LEVELS);
  expect([80, 35, 27, 26, 19, 18, 11, 10, 0, null].map(of)).toEqual([0, 0, 0, 1, 1, 2, 2, 3, 3, 0]);
});

it('a longer queue lowers the target, but not below the midpoint', () => {
  const levels = { requestBelow: 30, chargeTo: 90, criticalBelow: 10 };
  const goals = [0, 1, 2, 3, 4, 5, 50].map((waiting) => targetPercent(levels, waiting));
  expect(goals).toEqual([90, 90, 82.5, 75, 67.5, 60, 60]);
});
