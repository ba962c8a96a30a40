import { expect, test } from 'vitest';
import { planOf } from '../../../sim/plan/plan.ts';

const HOUR_MS = 3_600_000;
const PROFILE = {
  batteryMs: 4 * HOUR_MS,
  chargeMs: HOUR_MS,
  wayMs: 60_000,
  requestBelow: 35,
  chargeTo: 90,
};

function parked(robots: number, from: string, to: string, chargeTo?: number) {
  return planOf(robots, 1, { ...PROFILE, schedule: [{ from, to, chargeTo, park: true }] });
}

test.each([
  ['18:00', '08:00'],
  ['00:00', '24:00'],
])('parking from %s to %s does not change the pads that working robots need', (from, to) => {
  expect(parked(5, from, to, 100)).toMatchObject(planOf(5, 1, PROFILE));
});

test('parked robots end within 10 points of chargeTo only if the pad has the time and the power', () => {
  expect(parked(5, '18:00', '08:00').windows![0]!.endPercent).toBeGreaterThan(80);
  expect(parked(5, '18:00', '18:30').windows![0]!.isLongEnough).toBe(false);
  const { usualPercent, endPercent } = parked(100, '18:00', '08:00').windows![0]!;
  expect(endPercent).toBeLessThan(usualPercent);
});
