/** The Python module must stand alone, so it repeats the curves. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { percentOfVolts } from '../../../bin/index.ts';
import { CHEMISTRY_NAMES } from '../../../hardware/board/chemistry.ts';
import { voltsOfPercent } from '../../../hardware/drivers/battery-curve.ts';
import { ROOT } from './program.ts';

const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');

/** Returns the log, which also receives what a program prints. */
function python(expression: string): string {
  const code = `from roost_robot import percent_of_volts\nprint(${expression})`;
  const { stdout, stderr } = spawnSync('python3', ['-B', '-c', code], {
    cwd: join(ROOT, 'python/src'),
    encoding: 'utf8',
  });
  return (stderr + stdout).trim();
}

describe.each(CHEMISTRY_NAMES)("four %s cells with the manual's voltages", (chemistry) => {
  const row = read('docs/reference/boards.md').split(`\n| \`${chemistry}\` |`)[1]!.split('|');
  const pack = { chemistry, emptyVolts: 4 * Number(row[0]), fullVolts: 4 * Number(row[1]) };
  const inside = Array.from({ length: 26 }, (_, index) => 4 * index);
  const volts = [
    0.9 * pack.emptyVolts,
    ...inside.map((percent) => voltsOfPercent(percent, pack)),
    1.2 * pack.fullVolts,
  ];
  const levels = [0, ...inside, 100];

  test("Python gives the driver's levels, and warns once about a rough level", () => {
    const lines = python(
      `[round(percent_of_volts(v, "${chemistry}", 4)) for v in [${volts}]]`,
    ).split('\n');
    expect(JSON.parse(lines.pop()!)).toEqual(levels);
    expect(lines).toEqual(
      chemistry === 'lithium-ion' ? [] : [expect.stringContaining('use a fuel gauge')],
    );
  });

  test.each([0.3, 0.7, 1.3])(
    'both languages agree with a working voltage at %f of the range',
    (share) => {
      const working = pack.emptyVolts + share * (pack.fullVolts - pack.emptyVolts);
      const loaded = volts.map((one) => one - 0.3);
      const output = python(
        `[percent_of_volts(v, "${chemistry}", 4, ${working}) for v in [${loaded}]]`,
      );
      expect(JSON.parse(output.split('\n').pop()!)).toEqual(
        loaded.map((one) => expect.closeTo(percentOfVolts(one, chemistry, 4, working)!, 0)),
      );
    },
  );

  test("the library gives the driver's levels", () => {
    expect(volts.map((one) => Math.round(percentOfVolts(one, chemistry, 4)!))).toEqual(levels);
  });
});

test.each([
  ['0.1, "lithium-ion", 2', /^None$/],
  ['float("nan"), "lithium-ion", 2', /^None$/],
  ['7.4, "lipo", 2', /ValueError: .*use one of lithium-ion/],
  ['7.4, "nimh", 0', /ValueError: cells must be/],
  ['12.4, "lead-acid", 1', /ValueError: .*number of cells/],
  ['7.4, "lithium-ion", 2, working_volts=3.9', /ValueError: working_volts .*whole battery/],
])('percent_of_volts(%s) gives no level', (values, result) => {
  expect(python(`percent_of_volts(${values})`)).toMatch(result);
});

test('percent_of_volts() accepts li-ion for lithium-ion', () => {
  expect(python('round(percent_of_volts(7.54, "li-ion", 2))')).toBe('50');
});

test('percentOfVolts() gives no level in the same cases', () => {
  expect([0.1, Number.NaN].map((volts) => percentOfVolts(volts, 'li-ion', 2))).toEqual([
    null,
    null,
  ]);
  expect(() => percentOfVolts(7.4, 'lipo' as never, 2)).toThrow(/use one of lithium-ion/);
  expect(() => percentOfVolts(7.4, 'li-ion', 2, 3.9)).toThrow(/workingVolts .*whole battery/);
  expect(() => percentOfVolts(7.4, 'nimh', 0)).toThrow(/cells must be/);
  expect(() => percentOfVolts(12.4, 'lead-acid', 1)).toThrow(/number of cells/);
});
