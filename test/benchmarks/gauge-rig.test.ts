import { expect, test } from 'vitest';
import { sampled } from '../support/campaign.ts';
import { type Pack, tryGauge } from './gauge-rig.ts';

const EXACT: Pack = { gauge: 'smooth', workMs: 7_200_000, chargeMs: 3_600_000 };

sampled(test).each([
  ['steady', 24],
  ['slow day', 24],
  ['smaller battery', 12],
] as const)(
  'with an exact gauge, the trial "%s" has visits of %i minutes',
  (situation, minutes) => {
    const result = tryGauge(EXACT, situation);
    expect(result).toMatchObject({ missed: [], dockingsPerCharge: 1 });
    expect(Math.abs(result.visitMinutes - minutes)).toBeLessThan(2);
    // The robot works for two thirds of the time, less its drives.
    expect(result.workPercent).toBeGreaterThan(60);
    expect(result.workPercent).toBeLessThan(67);
  },
);

test('a gauge that always shows 100 misses goals that the exact gauge meets', () => {
  const blind = { ...EXACT, gauge: 'voltage', emptyVolts: 1, fullVolts: 2 } as const;
  const { missed, exact } = tryGauge(blind, 'jobs');
  expect(missed).toEqual(expect.arrayContaining(['empty', 'ready']));
  expect(exact).toMatchObject({ ranEmpty: 0, falseReady: 0 });
});
