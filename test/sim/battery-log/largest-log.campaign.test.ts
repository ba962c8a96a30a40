/** Logs at both limits, 32 MB and 500,000 lines, fit into the heap that Node.js has in 512 MB. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { csv, readings } from './synthetic.ts';

const ROWS = 499_999;
const MAIN = join(import.meta.dirname, '../../../bin/main.ts');
const folder = scratchFolder();
const rowsOver = (minutes: number) => readings(minutes, (60 * minutes) / ROWS).slice(0, ROWS);
const dateOf = (second: number) => new Date(1.74e12 + 1000.5 * second).toISOString();

// A character beyond Latin-1 doubles the size of a text in memory.
const LOGS = {
  'one discharge with every column': () =>
    csv(
      'date,time,robot,percent,voltage,current,status €',
      (row, at) => [
        ...dateOf(at).split('T'),
        'r1',
        row.percent.toFixed(4),
        row.volts.toFixed(6),
        -1.2345,
        'Discharging',
      ],
      rowsOver(200),
    ),
  'one discharge of a voltage, with many cells': () =>
    csv(
      `time,voltage,current${',€'.repeat(14)}`,
      (row, at) => [1001 * at, row.volts.toFixed(4), -1.25, ...Array(14).fill(10 + (at % 90))],
      rowsOver(200),
    ),
  'thousands of cycles': () =>
    csv(
      `time,voltage,€`,
      (row) => [row.seconds, row.volts.toFixed(3), 'x'.repeat(49)],
      rowsOver(10 * ROWS),
    ),
};

test.each(Object.entries(LOGS))('plan reads %s with a 256 MB heap', async (_, textOf) => {
  const file = join(folder, 'log.csv');
  writeFileSync(file, textOf());
  const plan = ['plan', '--robots', '1', '--pads', '1', '--json', '--battery', file];
  const { code, stdout, stderr } = await run(process.execPath, [
    '--max-old-space-size=256',
    MAIN,
    ...plan,
  ]);
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).batteryLogs[0].readings).toBe(ROWS);
});
