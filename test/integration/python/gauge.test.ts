/** When the Python module reports `roostGauge`. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, start } from './program.ts';

/** The successive kinds during an hour of readings. The charger lifts the voltage halfway. */
function kindsOf(statement: string): string {
  const code = `
from itertools import groupby
from roost_robot import percent_of_volts
from roost_robot._voltage import GaugeDetector
def read(): return percent_of_volts(3.9 - t / 12000 + 0.3 * (t > 1800), "lithium-ion", 1)
detector, kinds = GaugeDetector(), []
for t in range(3600):
    ${statement}
    detector.note(level, t)
    kinds.append(detector.kind)
print(*(kind for kind, _ in groupby(kinds)))`;
  const cwd = join(ROOT, 'python/src');
  return execFileSync('python3', ['-B', '-c', code], { cwd, encoding: 'utf8' }).trim();
}

test.each([
  ['rounded', 'None voltage', 'level = 10 * round(read() / 10)'],
  ['smoothed', 'None voltage', 'level = 0.99 * level + 0.01 * read() if t else read()'],
  ['cached', 'None voltage', 'level = level if t % 60 else read()'],
  ['counted from a seed', 'None', 'level = level - 0.01 if t else max(read(), read(), read())'],
  ['counted from a slow seed', 'None voltage None', 'level = level if t > 5 else read()'],
  ['counted from repeated seeds', 'None', 'level = level - 0.01 if t % 900 else read()'],
  ['unrelated to the calls', 'None', 'read(); level = 80 - t / 100'],
])('a level that is %s gives the gauges: %s', (_, kinds, statement) => {
  expect(kindsOf(statement)).toBe(kinds);
});

test('a program that converts a voltage reports that, until status() states otherwise', async (context) => {
  const robot = await start(
    context,
    `import os
def battery(): return round(roost.percent_of_volts(7.6, "lithium-ion", 2))
def status(): return {"roostGauge": "fuel"} if os.path.exists("fuel") else {}`,
  );
  await robot.shows({ roostGauge: 'voltage', roostVolts: 7.6 });
  robot.write('fuel');
  await robot.shows({ roostGauge: 'fuel' });
});
