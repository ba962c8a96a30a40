/** The importer recovers a known battery from logs as people save them, or names the obstacle. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { importLog } from '../../../sim/battery-log/import.ts';
import { LogError, type LogSettings } from '../../../sim/battery-log/log.ts';
import { batterySchema } from '../../../sim/file/battery.ts';
import { meanMs } from '../../../sim/world/battery-recording.ts';
import { SEED } from '../../support/seed.ts';
import { csv, type Reading, readings, timeError, voltageLog } from './synthetic.ts';

const RUNS = { seed: SEED, numRuns: 50 };
const START_S = Date.UTC(2025, 2, 4, 20) / 1000;
const read = (text: string, settings?: LogSettings) => importLog(text, 'log.csv', settings);
const dateOf = ({ seconds }: Reading) => new Date(1000 * (START_S + seconds));
const local = (locale: string) => {
  const format = new Intl.DateTimeFormat(locale, {
    dateStyle: 'short',
    timeStyle: 'medium',
    timeZone: 'UTC',
  });
  return (row: Reading) => format.format(dateOf(row));
};

type Columns = Record<string, (row: Reading) => string | number>;
const TIMES: Columns = {
  time: (row) => row.seconds,
  'Elapsed [min]': (row) => row.seconds / 60,
  'time (h)': (row) => row.seconds / 3600,
  millis: (row) => 1000 * row.seconds,
  ts: (row) => START_S + row.seconds,
  '%time': (row) => `${START_S + row.seconds}000000000`,
  Date: (row) => 45_720 + row.seconds / 86_400,
  timestamp: (row) => dateOf(row).toISOString(),
  utc: (row) => dateOf(row).toUTCString(),
  clock: (row) => dateOf(row).toISOString().slice(11, 19),
  Zeit: local('de'),
  'Date Time': local('en-US'),
  when: local('en-GB'),
};
const LEVELS: Columns = {
  'SoC (%)': (row) => Math.round(row.percent),
  battery: (row) => `${Math.round(row.percent)} %`,
  'field.percentage': (row) => row.percent / 100,
  'Spannung [V]': (row) => Number(row.volts.toFixed(3)),
  batt_mV: (row) => Math.round(1000 * row.volts),
  value: (row) => `${row.volts.toFixed(2)}V`,
};
const EXTRAS: Columns = {
  'Temp (°C)': (row) => 20 + row.percent / 10,
  'Current (A)': (row) => (row.isCharging ? 1.5 : -0.75),
  mA: (row) => (row.isCharging ? -1500 : 750),
  isCharging: (row) => String(row.isCharging),
  status: (row) => (row.isCharging ? 'Charging' : 'Discharging'),
};
const oneOf = (columns: Columns) => fc.constantFrom(...Object.keys(columns));

function expectTwoCycles(text: string, settings?: LogSettings): void {
  const { summary, recording } = read(text, settings);
  expect(summary.parts.map(({ kind }) => kind).join()).toBe('discharge,charge,discharge,charge');
  expect(timeError(recording)).toBeLessThan(0.1);
}

test('the way in which a log is saved does not change its battery', async () => {
  const forms = fc.record({
    names: fc
      .tuple(oneOf(TIMES), oneOf(LEVELS), oneOf(EXTRAS))
      .chain((names) => fc.shuffledSubarray(names, { minLength: 3 })),
    separator: fc.constantFrom(',', ', ', ';', '\t', '|'),
    decimal: fc.constantFrom('.', ','),
    newline: fc.constantFrom('\n', '\r\n', '\r'),
    titles: fc.subarray(['Battery test, robot 2', '# logger 1.2', '', 'Started;2025-03-04']),
    isNewestFirst: fc.boolean(),
    hasGap: fc.boolean(),
  });
  const columns = { ...TIMES, ...LEVELS, ...EXTRAS };
  const property = fc.property(forms, ({ names, separator, decimal, ...form }) => {
    const cellOf = (value: string | number): string => {
      const text = typeof value === 'number' ? String(value).replace('.', decimal) : value;
      return text.includes(separator[0]!) ? `"${text}"` : text;
    };
    const rows = readings(600, 120)
      .toSpliced(30, form.hasGap ? 15 : 0)
      .map((row) => names.map((name) => columns[name]!(row)));
    if (form.isNewestFirst) rows.reverse();
    const lines = [names, ...rows].map((cells) => cells.map(cellOf).join(separator));
    expectTwoCycles([...form.titles, ...lines].join(form.newline));
  });
  await fc.assert(property, RUNS);
});

test('a log gives the voltage after five minutes of work, if a discharge starts full', () => {
  const workingVolts = (rows: Reading[]) =>
    read(voltageLog(rows), { chemistry: 'lithium-ion' }).summary.workingVolts;
  expect(workingVolts(readings())).toBeCloseTo(readings()[5]!.volts, 1);
  expect(workingVolts(readings(200).slice(110))).toBeNull();
});

test('noise and load peaks are not charges', async () => {
  const loads = fc.record({
    noise: fc.array(fc.integer({ min: -20, max: 20 }), { minLength: 37, maxLength: 37 }),
    every: fc.integer({ min: 4, max: 40 }),
    sag: fc.integer({ min: 0, max: 1000 }),
  });
  const property = fc.property(loads, ({ noise, every, sag }) => {
    const rows = readings(600, 30).map((row, at) => {
      const peak = !row.isCharging && at % every === 3 ? sag : 0;
      return { ...row, volts: row.volts + (noise[at % 37]! - peak) / 1000 };
    });
    expectTwoCycles(voltageLog(rows));
  });
  await fc.assert(property, RUNS);
});

test('a damaged or random log gives a playable recording or a LogError', async () => {
  const damaged = fc
    .array(fc.tuple(fc.nat(1500), fc.nat(200), fc.string()))
    .map((edits) =>
      edits.reduce(
        (text, [at, length, put]) => text.slice(0, at) + put + text.slice(at + length),
        voltageLog(readings(600, 300)),
      ),
    );
  const random = fc
    .tuple(
      fc.constantFrom('percent,current', 'volts,current', 'volts,x', 'soc,charging'),
      fc.array(fc.tuple(fc.nat(50_000), fc.nat(120), fc.integer({ min: -1, max: 1 })), {
        size: 'medium',
        maxLength: 30,
      }),
    )
    .map(([names, rows]) => [`seconds,${names}`, ...rows].join('\n'));
  const property = fc.property(fc.oneof(damaged, random, fc.string()), (text) => {
    try {
      batterySchema.parse({ recording: read(text).recording });
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
    }
  });
  await fc.assert(property, { ...RUNS, numRuns: 10 * RUNS.numRuns });
});

const changed = (change: (row: Reading, at: number) => Partial<Reading>) =>
  voltageLog(readings().map((row, at) => ({ ...row, ...change(row, at) })));

test.each(
  Object.entries({
    'no header': voltageLog().replace(/.*\n/, ''),
    'a row of units': csv('time,battery\nmin,V', (row) => [row.seconds / 60, row.volts]),
    'separate dates': csv('date,time,volts', (row) => [local('de')(row), row.volts]),
    'grouped thousands': csv('time,mV', (row) => [
      row.seconds,
      `"${Math.round(1000 * row.volts).toLocaleString('en')}"`,
    ]),
    'failed readings': changed((_, at) => (at % 50 === 9 ? { volts: 0 } : {})),
    'a clock that restarts': changed(({ seconds }) => ({ seconds: seconds % 15_000 })),
    'a night without power': changed(({ seconds }, at) => ({
      seconds: seconds + (at > 90 ? 40_000 : 0),
    })),
    'the start of a third charge': voltageLog(readings(803)),
    'a charge by cable': csv('time,volts,docked', (row, at) => [
      row.seconds,
      row.volts,
      row.isCharging && at > 400,
    ]),
  }),
)('finds the times in a log with %s', (_, text) => {
  const { recording, summary } = read(text);
  expect(timeError(recording)).toBeLessThan(0.05);
  expect(summary.parts.map(({ toPercent }) => toPercent).join()).toMatch(/^0,100,0,100(,0)?$/);
});

test.each([
  ['lithium-ion', 2, (level: number) => 6.8 + 1.45 * level],
  ['lead-acid', 6, (level: number) => 11 + 1.65 * level ** 0.7],
  ['lifepo4', 4, (level: number) => 12.7 + 0.55 * level - 1.8 * Math.exp(-20 * level)],
  ['nimh', 8, (level: number) => 8.5 + 1.5 * level ** 0.4 + level ** 8],
])('recognizes %s from a single discharge, and assumes a charge', (chemistry, cells, voltsAt) => {
  const { summary, recording } = read(
    voltageLog(readings(200).map((row) => ({ ...row, volts: voltsAt(row.percent / 100) }))),
  );
  expect(summary.pack).toMatchObject({ chemistry, cells });
  expect(summary.assumed.at(-1)).toContain('the log has no charge');
  expect(meanMs(recording.charges, 0, 100)).toBe(90 * 60_000);
});

test.each([0.3, 0.8, 1.4])('a load that varies by %f V from row to row keeps the times', (sag) => {
  const load = (at: number) => Math.abs(1e4 * Math.sin(at * at)) % 1;
  const text = changed((row, at) => ({ volts: row.volts - (row.isCharging ? 0 : sag * load(at)) }));
  expect(timeError(read(text).recording)).toBeLessThan(0.2);
});

test('a float charge before the work is not part of the discharge', () => {
  const voltsAt = (minute: number) =>
    minute < 200 ? 13.6 + 0.8 * Math.exp(-minute / 3) : 11 + 1.65 * (2 - minute / 200) ** 0.7;
  const { summary } = read(
    csv('time,volts', (row, at) => [row.seconds, voltsAt(at)], readings(400)),
  );
  expect(summary).toMatchObject({
    pack: { chemistry: 'lead-acid' },
    parts: [{ fromMs: 200 * 60_000 }],
  });
});

test('a gauge that sometimes shows 0 % does not end the discharge', () => {
  expectTwoCycles(
    csv('time,percent', (row, at) => [row.seconds, at % 50 === 20 ? 0 : row.percent]),
  );
});

test("a load peak keeps its depth on the owner's formula", () => {
  const text = changed((_, at) => (at === 20 ? { volts: 10.5 } : {}));
  const [curve] = read(text, { emptyVolts: 10, fullVolts: 12 }).recording.discharges;
  expect(curve).toContainEqual([1200, 90, 25]);
});

test.each([0, 20])(
  'a percentage follows a voltage only if it jumps on the charger (%i)',
  (jump) => {
    const text = csv('time,percent', (row) => [
      row.seconds,
      Math.round(0.8 * row.percent + (row.isCharging ? jump : 0)),
    ]);
    expect(read(text).recording.followsVoltage).toBe(jump > 0);
    expect(read(text, { followsVoltage: !jump }).recording.followsVoltage).toBe(!jump);
  },
);

const twoVoltages = csv('time,left V,right V', (row) => [row.seconds, 5, row.volts]);
const twoRobots = csv('time,robot,percent', (row, at) => [
  row.seconds,
  at % 2 ? 'r2,50' : `r1,${row.percent}`,
]);

test.each([
  ['no-table', ''],
  ['too-large', '1,2\n'.repeat(500_001)],
  ['extra-cells', voltageLog().replaceAll('.', ',')],
  ['missing-column', voltageLog().replace('voltage', 'temperature')],
  ['ambiguous-column', twoVoltages],
  ['ambiguous-unit', changed(({ seconds }) => ({ seconds: seconds / 60 }))],
  ['unreadable-cells', csv('time,percent', (row) => [row.seconds, 500 + row.percent])],
  ['several-robots', twoRobots],
  ['several-robots', twoRobots.replace(/(robot|r\d),/g, '')],
  ['too-few-readings', voltageLog(readings(2))],
  ['no-discharge', voltageLog(readings(300).slice(201))],
])('refuses a log with the cause %s', (code, text) => {
  expect(() => read(text)).toThrow(expect.objectContaining({ code }));
});

test('settings resolve an ambiguous log', () => {
  expectTwoCycles(twoVoltages, { voltage: 3 });
  expectTwoCycles(twoVoltages, { voltage: 'right v' });
  expectTwoCycles(twoRobots, { robot: 'r1' });
});
