import { expect, test } from 'vitest';
import { GaugeKind } from '../../../firmware/library/gauge-kind.ts';
import type { Motors } from '../../../firmware/library/motors.ts';
import { gauge, type ReadingPorts } from '../../../firmware/library/readings.ts';
import { percentOfVolts, recentLevels } from '../../../firmware/library/voltage.ts';

/** The verdict after ten seconds of readings, while the voltage's level falls from 80. */
function kindOf(read: (converted: number, step: number) => [level: number, results: number[]]) {
  const gauge = new GaugeKind();
  const steps = Array.from({ length: 50 }, (_, step) => step);
  return steps.map((step) => gauge.note(...read(80 - step / 2, step), 200 * step)).at(-1);
}

test('a level that is a rounded result of percentOfVolts comes from a voltage', () => {
  expect(kindOf((level) => [10 * Math.round(level / 10), [level]])).toBe('voltage');
});

test('a counter that one result has seeded does not, and neither does another battery', () => {
  expect(kindOf((level, step) => [level, step === 0 ? [level] : []])).toBeNull();
  expect(kindOf((level) => [30, [level]])).toBeNull();
});

test('a program reports the voltage that its level comes from', async () => {
  const reports: object[] = [];
  const sensor = gauge(
    { battery: () => percentOfVolts(7.604, 'li-ion', 2, 7.9) } as Motors,
    {
      clock: { nowMs: () => 200 * reports.length },
      voltageLevels: recentLevels,
      report: (values: object) => reports.push(values),
      setProblem() {},
      onGaugeFailure() {},
    } as unknown as ReadingPorts,
  );
  for (let count = 0; count < 3; count += 1) await sensor.read();
  expect(reports[0]).not.toHaveProperty('roostVolts');
  expect(reports[2]).toMatchObject({ roostGauge: 'voltage', roostVolts: 7.6 });
});
