/** The level under load, for an owner who has stated the voltage at work (docs/run/batteries.md). */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CHEMISTRY_NAMES } from '../../../hardware/board/chemistry.ts';
import {
  percentAtWork,
  percentOfVolts,
  voltsOfPercent,
} from '../../../hardware/drivers/battery-curve.ts';
import { BatteryEstimate } from '../../../hardware/drivers/battery-estimate.ts';
import { SEED } from '../../support/seed.ts';

const CELLS = {
  'lithium-ion': { emptyVolts: 3.2, fullVolts: 4.15 },
  lifepo4: { emptyVolts: 3, fullVolts: 3.4 },
  nimh: { emptyVolts: 1.05, fullVolts: 1.4 },
  'lead-acid': { emptyVolts: 1.93, fullVolts: 2.13 },
};
const CELL = CELLS['lithium-ion'];
const loaded = (percent: number) => voltsOfPercent(percent, CELL) - 0.15;

test('a lithium-ion cell that loses 0.15 V at work reads its true level', () => {
  for (const percent of [20, 30, 50, 70, 90])
    expect(Math.abs(percentAtWork(loaded(percent), CELL, loaded(98)) - percent)).toBeLessThan(1);
  expect(percentAtWork(loaded(50), CELL)).toBeLessThan(25);
});

describe.each(CHEMISTRY_NAMES)('a %s cell', (chemistry) => {
  const cell = { ...CELLS[chemistry], chemistry };
  const volts = fc.double({ min: 0.8 * cell.emptyVolts, max: 1.2 * cell.fullVolts, noNaN: true });

  test('never reads less than without the value, or less at a higher voltage', async () => {
    const property = fc.property(volts, volts, volts, (a, b, working) => {
      const [low, high] = [Math.min(a, b), Math.max(a, b)];
      expect(percentAtWork(low, cell, working)).toBeGreaterThanOrEqual(percentOfVolts(low, cell));
      expect(percentAtWork(high, cell, working)).toBeGreaterThanOrEqual(
        percentAtWork(low, cell, working) - 1e-9,
      );
    });
    await fc.assert(property, { seed: SEED });
  });

  test('reads 0 at its cut-off, however low the stated value is', () => {
    const cutOff = chemistry === 'lead-acid' ? 1.85 : cell.emptyVolts;
    expect(percentAtWork(cutOff, cell, cell.emptyVolts + 0.01)).toBeCloseTo(0);
  });
});

test("Roost's driver uses the value only without a current sensor", () => {
  const levelOf = (amps: number | null, stated: object) => {
    const estimate = new BatteryEstimate({ ...CELL, capacityAh: 3, ...stated });
    estimate.note({ volts: loaded(50), amps, atMs: 0 }, false);
    return estimate.percent;
  };
  const stated = { workingVolts: loaded(98) };
  expect(levelOf(null, stated)).toBeCloseTo(50, 0);
  expect(levelOf(null, {})).toBeLessThan(25);
  expect(levelOf(-1, stated)).toBe(levelOf(-1, {}));
});
