import { describe, expect, it } from 'vitest';
import { calibratedRatio } from '../../../hardware/drivers/battery-calibration.ts';

describe('calibration of a divider', () => {
  it('makes the reading match the voltmeter', () => {
    const result = calibratedRatio({ ratio: 3, readVolts: 7.6, measuredVolts: 7.84 });
    expect(result).toEqual({ ok: true, ratio: 3.0947 });
    if (result.ok) expect((7.6 / 3) * result.ratio).toBeCloseTo(7.84, 3);
  });

  it('changes nothing when both agree', () => {
    expect(calibratedRatio({ ratio: 3.0112, readVolts: 7.4, measuredVolts: 7.4 })).toEqual({
      ok: true,
      ratio: 3.0112,
    });
  });

  it.each([
    ['a voltmeter that measures nothing', 7.4, 0],
    ['no number', 7.4, Number.NaN],
    ['a divider that is not wired', 0.02, 7.4],
    ['millivolts typed as volts', 7.4, 7400],
    ['one cell measured of two', 7.4, 3.7],
  ])('refuses %s', (_what, readVolts, measuredVolts) => {
    const result = calibratedRatio({ ratio: 3, readVolts, measuredVolts });
    expect(result.ok).toBe(false);
    if (!result.ok) expect(result.problem).toMatchSnapshot();
  });

  it('accepts a deviation within resistor tolerance, and rejects a larger one', () => {
    const by = (factor: number) =>
      calibratedRatio({ ratio: 3, readVolts: 7, measuredVolts: 7 * factor }).ok;
    expect([by(1.29), by(0.78)]).toEqual([true, true]);
    expect([by(1.31), by(0.76)]).toEqual([false, false]);
  });
});
