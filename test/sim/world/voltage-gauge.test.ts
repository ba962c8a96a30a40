import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/index.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import type { Battery } from '../../../sim/world/battery-kinds.ts';
import { loneBody } from './lone-body.ts';

/** One point is 10 mV, and the level hardly moves. At 40 %, the cell rests at 3.79 V and shows 49. */
const CELL: Battery = {
  chemistry: 'li-ion',
  gauge: 'voltage',
  emptyVolts: 3.3,
  fullVolts: 4.3,
  sagVolts: 0,
  workMs: 1e10,
  chargeMs: 1e10,
};

test.each([
  ['li-ion', 3.3, 4.2, 15, 43],
  ['lifepo4', 2.8, 3.4, 20, 73],
  ['nimh', 1, 1.4, 50, 65],
  ['lead-acid', 1.93, 2.13, 30, 30],
] as const)(
  'a %s gauge that is linear from %f to %f V shows a true %i as %i',
  (chemistry, emptyVolts, fullVolts, level, reading) => {
    const { after } = loneBody({ ...CELL, chemistry, emptyVolts, fullVolts }, level + 0.1);
    expect(after(60)).toMatchObject({ level, reading });
  },
);

test('a linear gauge shows every point where the curve is steep', () => {
  const { after, reports } = loneBody({ ...CELL, workMs: 36_000_000 }, 6);
  after(4 * 360);
  const readings = reports.map(({ batteryPercent }) => batteryPercent);
  expect(readings.slice(-10)).toEqual([19, 18, 17, 16, 15, 14, 13, 12, 11, 10]);
});

test('the voltage sags with the load, and rises on the charger', () => {
  const { body, after } = loneBody({ ...CELL, liftVolts: 0.25, sagVolts: 0.15, rest: 0.2 }, 40.1);
  expect(after(60).reading).toBe(49 - 15);
  body.command({ do: 'stop' });
  expect(after(60).reading).toBe(49 - 3);
  body.putOnPad(0);
  expect(after(60)).toMatchObject({ level: 40, reading: 49 + 25 });
});

test.each([1, 60, 6000])('a step settles over 30 s and 300 s at speed %i', (speed) => {
  const { body, after } = loneBody({ ...CELL, liftVolts: 0.4, settling: 0.75 }, 40.1, speed);
  body.putOnPad(0);
  for (let seconds = 30; seconds <= 1500; seconds += 30) {
    const missing = 15 * Math.exp(-seconds / 30) + 15 * Math.exp(-seconds / 300);
    expect(Math.abs(after(30).reading - (89 - missing))).toBeLessThan(0.8);
  }
});

test('load peaks recur and recover, but only at work', () => {
  const { body, after, reports } = loneBody({ ...CELL, peakVolts: 0.3 }, 40.5);
  const readings = Array.from({ length: 7200 }, () => after(1).reading);
  const peaks = readings.filter((reading, at) => reading < 40 && readings[at - 1]! >= 40);
  expect(peaks.length).toBeGreaterThanOrEqual(9);
  expect(peaks.length).toBeLessThanOrEqual(30);
  expect(Math.min(...readings)).toBe(49 - 30);
  expect(readings.filter((reading) => reading < 40).length).toBeLessThan(7200 / 5);
  body.command({ do: 'stop' });
  after(60);
  const count = reports.length;
  expect(after(7200)).toMatchObject({ level: 40, reading: 49 });
  expect(reports).toHaveLength(count);
});

test('a charger holds its current up to its voltage, and then that voltage until full', () => {
  // The limit is reached at 60 %, where the cell rests at 3.89 V.
  const charger = { chargerVolts: 4.2, liftVolts: 0.31, chargeMs: 6_000_000, sensor: true };
  const { body, after } = loneBody({ ...CELL, ...charger }, 20.1);
  body.putOnPad(0);
  expect(after(1200)).toMatchObject({ level: 40, reading: 80 });
  expect(after(1200)).toMatchObject({ level: 60, reading: 90 });
  // At 7 mV a point, the next 20 minutes add 310 / 7 * (1 - exp(-140 / 310)) points.
  expect(after(1200)).toMatchObject({ level: 76, reading: 90, charging: true });
  expect(after(7200)).toMatchObject({ level: 100, reading: 90, charging: false });
});

test('lead-acid reaches the voltage of its charger, far above the resting curve', () => {
  const volts = { emptyVolts: 1.5, fullVolts: 2.5, chargerVolts: 2.4, liftVolts: 0.11 };
  const { body, after } = loneBody({ ...CELL, chemistry: 'lead-acid', ...volts }, 95.1);
  expect(after(60).reading).toBe(62);
  body.putOnPad(0);
  expect(after(60).reading).toBe(90);
});

test('a scenario file keeps the voltages', () => {
  const more = { chargerVolts: 4.1, liftVolts: 0.2, peakVolts: 0.3, settling: 0.4 };
  const battery = { ...CELL, ...more, workMs: 3_600_000, chargeMs: 3_600_000 };
  expect(parseScenario(scenarioText(scenarioWith({ battery })), 'a.yaml').battery).toEqual(battery);
});

test.each([
  ['emptyVolts: 3.2', 'also specify the chemistry'],
  ['chemistry: nimh, emptyVolts: 3.2', 'set emptyVolts (3.2) below fullVolts (1.4)'],
  ['preset: rover, chargerVolts: 2.4', 'use at least 3.84 for lithium-ion'],
  ['chemistry: li-ion, fullVolts: 12.6', 'battery.fullVolts'],
])('a scenario file rejects a battery with %s', (keys, message) => {
  expect(() => parseScenario(`battery: { ${keys} }`, 'a.yaml')).toThrow(message);
});
