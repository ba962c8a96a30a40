/** `roost bench --check` passes the generated programs, and names each mistake in a use of `joinSwarm`. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { WARNINGS, LIBRARY_WORDING as WORDING } from '../../../tools/bench/trial/wording.ts';
import { cleanEnvironment, ROOST, roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const template = join(scratch, 'template');
const RELEASED = join(import.meta.dirname, '../../released/programs/generated');
const CHECK = ['bench', 'r1', '--check', '--json', '--without-turn', 'r1'];

beforeAll(async () => {
  expect(await roost(['init', template, '--board', 'typescript'])).toMatchObject({ code: 0 });
});

type Change = readonly [right: string, wrong: string];

/** A new project in which the `released` files are those that earlier releases generated. */
function projectWith(
  name: string,
  [right, wrong]: Change,
  released = ['rover.ts', 'motors.ts'],
): string {
  const cwd = join(scratch, name);
  cpSync(template, cwd, { recursive: true });
  for (const file of released) cpSync(join(RELEASED, file), join(cwd, file));
  if (released.includes('rover.ts')) {
    // The swarm files of those releases name the program like this.
    const file = join(cwd, 'swarm.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll('program: [', 'own: true, run: ['));
  }
  const program = readFileSync(join(cwd, 'rover.ts'), 'utf8');
  expect(program).toContain(right);
  writeFileSync(join(cwd, 'rover.ts'), program.replace(right, wrong));
  return cwd;
}

const DRIVE = 'await driveTo(turn.pad, { signal: turn.signal });';
const BLOCK = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8000);';

const MISTAKES: Readonly<Record<string, { change: Change; named: readonly (string | RegExp)[] }>> =
  {
    'a fraction for percent': {
      change: ['battery()', 'battery() / 100'],
      named: [/\b0\.\d+ %/],
    },
    'an error code for percent': { change: ['battery()', '255'], named: [WORDING.noBattery] },
    'a crash': {
      change: [DRIVE, 'setImmediate(() => turn.drive());'],
      named: ['TypeError: turn.'],
    },
    'a blocked event loop': { change: [DRIVE, BLOCK], named: [WORDING.noAnswer] },
    'a leaveMs that is too short': { change: ['900', '100'], named: [/leaveMs.* 100\b/] },
    'no getClear': { change: ['{ getClear: backOff }', ''], named: [WORDING.howToLeave] },
  };

test.concurrent.for(Object.entries(MISTAKES))(
  'the check reports %s',
  async ([name, mistake], { expect }) => {
    const { code, stdout } = await roost(CHECK, { cwd: projectWith(name, mistake.change) });
    // A busy machine may add complaints about slow answers.
    const found = JSON.parse(stdout).mistakes.join('\n');
    for (const text of mistake.named) expect(found).toMatch(text);
    expect(code).toBe(5);
  },
);

test.each([
  { released: [], warnings: [WARNINGS.simulated] },
  { released: ['motors.ts'], warnings: [WARNINGS.noWork, WORDING.noDockSensor] },
  { released: ['rover.ts', 'motors.ts'], warnings: [WARNINGS.ownLeaveMs(900), WORDING.mayNotRest] },
])(
  'a project with the released files $released passes, and leaves no state',
  async ({ released, warnings }) => {
    const cwd = projectWith(`unchanged-${released.length}`, ['', ''], released);
    const { code, stdout } = await roost(CHECK, { cwd });
    const verdict = JSON.parse(stdout);
    expect([code, verdict]).toMatchObject([0, { mistakes: [], warnings }]);
    expect(verdict.leave.measuredMs).toBeGreaterThan(450);
    expect(verdict.leave.recommendedMs).toBeGreaterThanOrEqual(1.5 * verdict.leave.measuredMs);
    for (const name of ['r1.pad', 'r1.state'])
      expect(lstatSync(join(cwd, 'state', name), { throwIfNoEntry: false })).toBeUndefined();
  },
);

test('the bench shows a reported job, confirms its need, and offers only the pads that fit', async () => {
  const job = `robot.report({ activity: 'idle', need: 60 });
robot.onTask((task) => task.ready === 60 && robot.report({ activity: 'busy', need: null }));
robot.onStop(`;
  const cwd = projectWith('jobs', ['robot.onStop(', job]);
  const set = [
    'pads=[{ id: p1, board: virtual }, { id: p2, board: virtual }]',
    'robots.r1.pads=[p2]',
  ];
  const args = [
    'bench',
    'r1',
    '--without-turn',
    'r1',
    ...set.flatMap((setting) => ['--set', setting]),
  ];
  const bench = spawn(ROOST, args, { cwd, env: cleanEnvironment() });
  onTestFinished(() => void bench.kill('SIGTERM'));
  let output = '';
  bench.stdout.on('data', (chunk) => (output += chunk));
  const shows = (text: string) => until(text, () => output.includes(text), 60_000);
  await shows('"activity":"idle","need":60');
  bench.stdin.write('approach p1\nready\n');
  await shows('approach [p2]');
  await shows('"activity":"busy","need":null');
  bench.stdin.end();
  await once(bench, 'exit');
});

test.concurrent.for([
  ...['SIGTERM', 'SIGINT', 'SIGHUP'].map((name) => [name, `process.kill(process.pid, '${name}')`]),
  ['an uncaught exception', 'setImmediate(() => null.read())'],
  ['an unhandled rejection', "Promise.reject(new Error('bus error'))"],
  ['process.exit', 'isSlow = false; process.exit(1)'],
])('runRobot stops the motors before it exits on %s', async ([name, code], { expect }) => {
  const cwd = projectWith(name!, ['', ''], []);
  const motors = `import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
export const driveTo = () => {}, backOff = () => {}, battery = () => 80;
let isSlow = true, hasWorked = false;
export async function stop() {
  if (isSlow) await sleep(10);
  if (hasWorked) writeFileSync('motor', 'off');
}
export async function work({ signal }) {
  hasWorked = true;
  writeFileSync('motor', 'on');
  ${code};
  await sleep(600_000, null, { signal });
}`;
  writeFileSync(join(cwd, 'motors.ts'), motors);
  expect(await roost(CHECK, { cwd })).toMatchObject({ code: 5 });
  expect(readFileSync(join(cwd, 'motor'), 'utf8')).toBe('off');
});
