/** `roost plan` and `roost sim` with a battery log. */
import { mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseScenario, readScenario } from '../../../sim/file/index.ts';
import { scenarioText } from '../../../sim/scenario/index.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { csv, readings, timeError, voltageLog } from '../../sim/battery-log/synthetic.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const save = (name: string, content: string | Buffer) => writeFileSync(join(folder, name), content);
const roost = (line: string, ...more: string[]) =>
  roostHere([...line.split(' '), ...more], { cwd: folder });
const plan = (...args: string[]) => roost('plan --robots 2 --pads 1 --battery', ...args);
const PERCENTS = csv('time,<i>percent', (row) => [row.seconds, row.percent]);

test('plan prints what it found and assumed, then the verdict and the line for the swarm file', async () => {
  save('Monday, r1.csv', voltageLog());
  const { stdout } = await plan('Monday, r1.csv,fullVolts=12');
  expect(stdout).toMatchInlineSnapshot(`
    "Found in Monday, r1.csv:
    - 601 readings from 9.45 to 12.69 V (column 2 "voltage") over 10 h (column 1 "time")
    - 2 charges and 2 discharges, judging by the rise and fall of the readings
    - 2 charges to use, without rests: 0 to 100 % in 1 h 39 min, 0 to 100 % in 1 h 39 min
    - 2 discharges to use, without rests: 100 to 0 % in 3 h 20 min, 100 to 0 % in 3 h 19 min
    Assumed for this log (to correct a setting, use --battery FILE,SETTING=VALUE):
    - column 1 "time" counts seconds (timeUnit=s)
    - the pack has 3 lithium-ion cells in series, whose typical curve gives the levels at the ends of each discharge (chemistry=lithium-ion,cells=3)
    - the robot converts volts linearly, with 0 % at 9.6 V and 100 % at 12 V (emptyVolts=9.6,fullVolts=12)
    - the true level falls at a constant rate while the robot works
    - the charging current is constant until the reading peaks, and then tapers

    1 pad is enough for 2 robots. The pad is in use 63 % of the time.
    The average wait is 9 min, and 1 in 100 waits is longer than 53 min.
    1 pad can serve up to 2 robots, so there is no room for more.

    pads  in use  average wait  1 in 100 waits  at work  waiting
       1  63 %    9 min         53 min          64 %     4.9 %
       2  33 %    0 s           0 s             67 %     0 %

    Assumptions:
      A full battery lasts 3 h 20 min (--work), and a full charge takes 1 h 37 min plus any taper (--charge).
      Charges follow the log, batteries are full at 100 % and empty at 0 %, an idle robot draws 10 % of its working power, gauges are as logged, robots have no current sensor, and chargers are steady (--battery). Only roost sim models gauges and chargers.
      The drive to a pad takes 1 min (--drive or --distance).
      Robots request a pad at 35 % and charge to 90 %.
      There are enough pads if robots spend at most 5 % of their time waiting.

    Why roost plan and roost sim can differ:
    - plan gives the long-run average, but sim starts at random levels and includes the first charges (compare with roost sim --for 168h)
    - only sim recharges what robots consume while they wait, so it shows less time at work if pads are scarce
    - plan assumes that robots know their true level and charging time, but in sim they read a voltage, and must estimate that time unless the swarm file states it

    To tell the robots about the battery in Monday, r1.csv, put this line in the swarm file:
      battery: { gauge: voltage, charge: 97m, work: 200m, measured: true }
    If the log's highest discharge began at a full charge, pass working_volts=12.19 to percent_of_volts(), or 12.19 as the fourth argument of percentOfVolts(). A board file takes battery.workingVolts.
    "
  `);
});

test.each([
  ['utf8', '\uFEFF'],
  ['utf16le', '\uFEFF'],
  ['latin1', 'Prüfung\r\n'],
] as const)('plan uses the times of a log in %s', async (encoding, start) => {
  save(encoding, Buffer.from(start + PERCENTS, encoding));
  const { zones, batteryLogs } = JSON.parse((await plan(encoding, '--json')).stdout);
  expect(zones[0].reckonedWith.batteryMs / (200 * 60_000)).toBeCloseTo(1, 1);
  expect(zones[0].reckonedWith.chargeMs / (100 * 60_000)).toBeCloseTo(1, 1);
  expect(zones[0].reckonedWith.battery).not.toHaveProperty('recording');
  expect(batteryLogs).toMatchObject([{ file: encoding, readings: 601 }]);
});

test.each([
  ['a whole charge', readings(), { charge: '100m' }],
  ['no charge', readings(200), {}],
  ['only the start of a charge', readings(220), {}],
  ['only a top-up', readings(300).filter(({ percent }) => percent > 60), {}],
])('the line for a log with %s has only measured times', async (name, rows, charge) => {
  save(
    name,
    csv('time,percent', (row, at) => [at, row.percent], rows),
  );
  const { stdout } = await plan(`${name},timeUnit=min`, '--charge', '3h', '--json');
  const [{ setting, settingLine }] = JSON.parse(stdout).batteryLogs;
  expect(setting).toEqual({
    gauge: 'fuel',
    ...charge,
    work: expect.stringMatching(/^20[01]m$/),
    measured: true,
  });
  expect(parse(settingLine)).toEqual({ battery: setting });
});

test('sim prints the assumptions of a log first, and how it differs from plan', async () => {
  save('short.csv', PERCENTS);
  const { stdout } = await roost('sim --robots 1 --for 1min --battery short.csv');
  expect(stdout).toMatch(/^Found in.*timeUnit=s.*dockings.*roost plan/s);
});

test('a preset takes precedence over a file', async () => {
  save('rover', PERCENTS);
  expect((await plan('rover')).stdout).toContain('lasts 1 h 40 min');
});

test.each([
  ['gone.csv', 3, 'gone.csv: file not found'],
  ['large.csv', 3, 'limit of 32 MB'],
  ['book.xlsx', 3, 'export it as CSV'],
  ['commas.csv', 3, 'commas.csv:1: the header has 2 columns'],
  ['pack.csv,emptyVolts=3.2', 3, 'of the whole pack'],
  ['rover,fullVolts=12', 2, 'fullVolts'],
  ['a.csv,b.csv', 2, 'only one log'],
  ['rover,robot=r1', 2, 'only with a battery log'],
])('--battery %s exits with %i', async (list, code, text) => {
  save('pack.csv', voltageLog());
  save('large.csv', '');
  truncateSync(join(folder, 'large.csv'), 33 * 2 ** 20);
  save('book.xlsx', 'PK\x03\x04');
  save('commas.csv', voltageLog().replaceAll('.', ','));
  expect(await plan(list)).toMatchObject({ code, stderr: expect.stringContaining(text) });
});

test('sim plays a log, and its report plots it with names as text', async () => {
  save('<u>.csv', PERCENTS);
  const { code, stdout } = await roost(
    'sim --robots 1 --for 5h --battery <u>.csv --report r.html --json',
  );
  const { batteryLogs, robots } = JSON.parse(stdout);
  expect([code, batteryLogs[0].parts.length]).toEqual([0, 4]);
  expect(Math.abs(robots[0].workShare - 2 / 3)).toBeLessThan(0.1);
  const [section] = /battery-log">.*?<\/section>/s.exec(
    readFileSync(join(folder, 'r.html'), 'utf8'),
  )!;
  expect(section).toMatch(/class="curve" d="M0 0.0L.*L667 100.0L.*L1000 0.0L/);
  expect(section).not.toMatch(/<[iu]>/);
});

test('a scenario names a log next to it, and is saved with its curves', async () => {
  mkdirSync(join(folder, 'site'));
  save('site/r2.csv', PERCENTS);
  save('site/day.yaml', 'for: 5s\nfleet: [{ robot: r2, battery: { log: r2.csv } }]');
  expect((await roost('sim site/day.yaml')).stdout).toContain('Found in site/r2.csv');
  const saved = parseScenario(
    scenarioText(readScenario(join(folder, 'site/day.yaml'))),
    'saved.yaml',
  );
  expect(timeError(saved.fleet!.r2!.battery!.recording!)).toBeLessThan(0.01);
});

test.each([
  ['a unit', 'time (µs),voltage', (row) => [row.seconds * 1e6, row.volts.toFixed(3)], ''],
  ['a no-break space', 'time,voltage', (row) => [row.seconds, `${row.volts.toFixed(3)}\xa0V`], ''],
  [
    'a name',
    'time,voltage,robot',
    (row) => [row.seconds, row.volts.toFixed(3), 'Jürgen'],
    ',robot=Jürgen',
  ],
] satisfies [string, string, Parameters<typeof csv>[1], string][])(
  'a log with %s means the same in Windows-1252',
  async (_, header, cellsOf, settings) => {
    const results = [];
    for (const encoding of ['utf8', 'latin1'] as const) {
      save(`${encoding}.csv`, Buffer.from(csv(header, cellsOf), encoding));
      const { code, stdout } = await plan(`${encoding}.csv${settings}`);
      results.push([code, stdout.replaceAll(encoding, '')]);
    }
    expect(results[1]).toEqual([0, results[0]![1]]);
  },
);

test('a quote that would swallow the following rows is located', async () => {
  save('quote.csv', voltageLog().replace(/\n(?=600,)/, '\n"'));
  expect((await plan('quote.csv')).stderr).toContain('quote.csv:12: a quote is not closed');
});
