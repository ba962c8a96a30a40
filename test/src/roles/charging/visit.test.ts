/** A reported pause explains a stall only while the battery really takes no charge. */

import { expect, test } from 'vitest';
import { stallsAtMs, stallTimeoutsMs } from '../../../../src/roles/charging/charge-verdict.ts';
import { beginVisit, updateVisit } from '../../../../src/roles/charging/visit.ts';

const paused = (batteryPercent: number, charging: boolean | null) => ({
  batteryPercent,
  charging,
  paused: true,
});

test.each([
  [false, 'dry'],
  [null, 'flat'],
  [true, 'flat'],
] as const)('a pause with charging: %s stalls after the %s timeout', (charging, timeout) => {
  expect(stallsAtMs(beginVisit(0, paused(30, charging)), null)).toBe(
    stallTimeoutsMs(null)[timeout],
  );
});

test.each([
  [31, null, true],
  [32, null, false],
  [32, true, false],
  [32, false, true],
])('a pause from 30 %% to %i %% with charging: %s counts: %s', (percent, charging, isPaused) => {
  const visit = updateVisit(beginVisit(0, paused(30, charging)), 1000, paused(percent, charging));
  expect(visit.isPaused).toBe(isPaused);
});

test('a new pause counts although the battery gained during the previous one', () => {
  const reports = [paused(40, null), { ...paused(41, null), paused: false }, paused(42, null)];
  const visit = reports.reduce(
    (before, report) => updateVisit(before, 1000, report),
    beginVisit(0, paused(30, null)),
  );
  expect(visit.isPaused).toBe(true);
});
