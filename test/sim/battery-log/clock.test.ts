/** A time that is a number is read in its true unit, or refused with the setting to use. */
import { expect, test } from 'vitest';
import { importLog } from '../../../sim/battery-log/import.ts';
import type { LogSettings } from '../../../sim/battery-log/log.ts';
import { recordedBattery } from '../../../sim/world/battery-recording.ts';
import { csv, readings, timeError } from './synthetic.ts';

const DAY_S = 86_400;
const PER_SECOND = { s: 1, ms: 1e3, us: 1e6, ns: 1e9 };
const UNITS = ['s', 'ms', 'us', 'ns'] as const;
const REFUSAL = expect.objectContaining({ fix: expect.stringContaining('timeUnit=') });
const USUAL = {
  unit: 's' as (typeof UNITS)[number],
  header: 'time,percent',
  workS: 14_400,
  stepS: 60,
  startS: 47,
  points: 80,
};
type Form = Partial<typeof USUAL>;

/** The working time that is found, as a share of the true one. */
function workShare(form: Form, settings?: LogSettings): number {
  const { unit, header, workS, stepS, startS, points } = { ...USUAL, ...form };
  const rows = Array.from({ length: (points * workS) / 100 / stepS }, (_, at) => {
    const percent = 100 - (100 * at * stepS) / workS;
    const cells = [(startS + at * stepS) * PER_SECOND[unit], percent, 10 + percent / 50];
    return cells.slice(0, header.split(',').length);
  });
  const { recording } = importLog([header, ...rows].join('\n'), 'log.csv', settings);
  return recordedBattery(recording).workMs / 1000 / workS;
}

test.each(UNITS)('reads %s without a name, from boot or from 1970, at any rate', (unit) => {
  for (const startS of [0, 1500, 1.74e9])
    for (const [workS, stepS] of [
      [1200, 0.5],
      [1200, 5],
      [14_400, 10],
      [14_400, 300],
      [5 * DAY_S, 600],
    ] as const)
      expect(workShare({ unit, startS, workS, stepS }), `${[startS, workS, stepS]}`).toBeCloseTo(
        1,
        1,
      );
});

test.each(UNITS)('reads %s at 25 Hz, half a day after boot', (unit) => {
  expect(workShare({ unit, startS: 40_000, workS: 1500, stepS: 0.04 })).toBeCloseTo(1, 1);
});

test.each(UNITS)('reads %s over 45 days of cycles with a drifting voltage', (unit) => {
  const rows = readings(45 * 1440, 600);
  const text = csv(
    'time,volts',
    (row) => [row.seconds * PER_SECOND[unit], row.volts - row.seconds / 3e7],
    rows,
  );
  expect(timeError(importLog(text, 'log.csv').recording)).toBeLessThan(0.1);
});

test.each(UNITS)('reads %s in a short voltage log with load peaks', (unit) => {
  const text = csv(
    'time,volts',
    (row, at) => [at * PER_SECOND[unit], row.volts - (at % 90 > 75 ? 0.8 : 0)],
    readings(200, 8),
  );
  const { workMs } = recordedBattery(importLog(text, 'log.csv').recording);
  expect(workMs / 1_500_000).toBeCloseTo(1, 0);
});

test('reads microseconds that wrap around at 32 bits', () => {
  const text = csv('time,percent', (row) => [(1e6 * row.seconds) % 2 ** 32, row.percent]);
  expect(timeError(importLog(text, 'log.csv').recording)).toBeLessThan(0.05);
});

test.each([
  ['ms', 'time_boot_ms'],
  ['ms', 'msec'],
  ['us', 'TimeUS'],
  ['us', 'time_usec'],
  ['us', 'microseconds'],
  ['us', 'Zeit (μs)'],
  ['ns', 'nanos'],
  ['ns', 'stamp_nsec'],
  ['s', 'time (sec.usec)'],
] as const)('takes %s from the name %s, even for a short flight', (unit, name) => {
  expect(workShare({ unit, header: `${name},percent`, workS: 600, stepS: 1 })).toBeCloseTo(1, 1);
});

test.each<Form>([
  { workS: 20 * DAY_S },
  { workS: 90 * DAY_S, startS: 1.74e9 },
  { workS: 90 * DAY_S, header: 'seconds,percent' },
])('reads an hourly log of a battery that lasts weeks: %j', (form) => {
  expect(workShare({ ...form, stepS: 3600 })).toBeCloseTo(1, 1);
});

test.each([
  [3, 100],
  [5, 500],
  [5, 5000],
  [12, 10],
  [20, 20],
  [20, 60],
])('reads a battery that lasts %i days and is logged every %i s', (days, stepS) => {
  for (const unit of ['s', 'ms'] as const)
    for (const startS of [0, 1.74e9])
      expect(workShare({ unit, startS, workS: days * DAY_S, stepS })).toBeCloseTo(1, 1);
});

test.each<Form>([
  { unit: 's', workS: 600, stepS: 0.2 },
  { unit: 'us', workS: 600, stepS: 0.3, header: 'timestamp,remaining,voltage_v' },
  { unit: 's', startS: 40_000, workS: 1000, stepS: 0.04, points: 30 },
  { unit: 'ms', startS: 20 * DAY_S },
  { unit: 'ms', header: 'time (s),percent' },
  { unit: 's', header: 'time (us),percent' },
])('refuses an implausible working time until timeUnit is set: %j', (form) => {
  expect(() => workShare(form)).toThrow(REFUSAL);
  expect(workShare(form, { timeUnit: form.unit, percent: 2 })).toBeCloseTo(1, 1);
});

test('an unusual working time appears next to the unit that caused it', () => {
  const text = csv('time,percent', (row, at) => [300 * at, row.percent], readings(200, 3));
  expect(importLog(text, 'log.csv').summary.assumed[0]).toMatch(/timeUnit=s.*13 d.*timeUnit=UNIT/);
});
