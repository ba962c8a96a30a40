/** The measured battery in `init` and `check`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm, robotCharging } from '../../../firmware/config/index.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();
let swarms = 0;

/** Enables the line that `init` has disabled. `$1` is its value. */
async function checked(board: string, battery = '$1', ofRobot = '') {
  const name = `swarm${swarms++}`;
  await roostHere(['init', name, '--board', board, '--robots', '1'], { cwd });
  const file = join(cwd, name, 'swarm.yaml');
  const text = readFileSync(file, 'utf8')
    .replace('measured: false', 'measured: true')
    .replace('id: r1,', `$& ${ofRobot}`);
  writeFileSync(file, text.replace(/^#?battery: (.*)/m, `battery: ${battery}`));
  const { code, stdout } = await roostHere(['check', '--json', '-c', file], { cwd });
  expect(code).toBe(0);
  return {
    warnings: JSON.parse(stdout).warnings.filter((one: string) => /yaml:\d+:\d+: /.test(one)),
    stated: robotCharging(loadSwarm(file), 'r1').battery,
  };
}

test.each([
  ['program', { gauge: 'voltage', chargeMs: 90 * 60_000 }],
  ['turtlebot4', { gauge: 'fuel', chargeMs: 132 * 60_000 }],
])('the line that init --board %s suggests is valid', async (board, stated) => {
  expect(await checked(board)).toEqual({ warnings: [], stated });
});

test.each([
  ['program', '{ charge: 90m }', ['add measured: true']],
  ['program', 'gauge=voltage', ['add measured=true']],
  ['program', '{ charge: 90, measured: true }', ['a time with a unit']],
  ['program', '{ gauge: fuel, chrage: 90m, measured: true }', ["did you mean 'charge'"]],
  ['program', '{ charge: 90m, measured: false }', []],
  ['program', 'rover', []],
  ['virtual', '{ charge: 90m }', []],
])('with a %s robot and battery: %s, check warns %j', async (board, battery, texts) => {
  const { warnings } = await checked(board, battery);
  expect(warnings).toEqual(texts.map((text) => expect.stringContaining(text)));
});

test("a measured entry's mistake does not hide that of another entry", async () => {
  const { warnings } = await checked('program', '{ measured: true }', 'battery: { chrage: 90m },');
  expect(warnings).toEqual(
    ['add at least one', "did you mean 'charge'"].map((text) => expect.stringContaining(text)),
  );
});
