/** The examples pass `roost bench --check`. */

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type TestContext, test } from 'vitest';
import { LINE_WORDING, MISTAKES, WARNINGS } from '../../../tools/bench/trial/wording.ts';
import { roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { BLOCKING, PythonProgram, ROOT } from './program.ts';

const scratch = scratchFolder();
const CHECK = ['bench', 'r1', '--check', '--without-turn', 'r1'];
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const RELEASED = 'test/released/programs/generated';

function sampleRobot(context: TestContext, hardware = read('examples/hardware.py'), code = '') {
  const robot = new PythonProgram(context, read('examples/motors.py') + code);
  robot.write('hardware.py', hardware);
  return robot;
}

const GPIOZERO = `
import hardware
class Motor:
    def __init__(self, *pins): self.stop = hardware.stop
    def forward(self, speed): hardware.drive_to("")
    def backward(self, speed): hardware.drive_home()
class Button(Motor): is_pressed = property(lambda _: hardware.is_on_contacts())
class MCP3008(Motor): voltage = 2.5
`;

test.concurrent.for<[string, Record<string, string>]>([
  ['the generated files', {}],
  [
    'the files of an earlier release',
    {
      'drive.py': read(`${RELEASED}/drive.py`).replace(': 900', ': 9000'),
      'motors.py': read(`${RELEASED}/motors.py`),
    },
  ],
  ['jobs.py', { 'drive.py': read('examples/jobs.py').replace('10, 20', '10, 0') }],
  ['minimal.py', { 'drive.py': read('examples/minimal.py'), 'gpiozero.py': GPIOZERO }],
])('the bench accepts %s', async ([name, files]) => {
  const cwd = join(scratch, name.replace(/\W/g, '-'));
  await roost(['init', cwd, '--swarm', 'yard', '--board', 'program'], { cwd: scratch });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), text);
  const { code, stdout, stderr } = await roost(CHECK, { cwd });
  expect(code, stdout + stderr).toBe(0);
});

test.concurrent.for<[code: string, exitCode: number, finding: string]>([
  ['del docked', 0, LINE_WORDING.noDockSensor],
  ['def charging(): return 1.5', 0, WARNINGS.currentAfterLeaving],
  ['def status(): return {"at": [1, 2]}', 0, WARNINGS.movedNothing('undocking')],
  ['def docked(): return False', 5, MISTAKES.contactsStayOpen],
  ['def docked(): return True', 5, 'docked()'],
])('the bench finds the mistake in %j', async ([mistake, exitCode, finding]) => {
  const cwd = join(scratch, mistake.replace(/\W/g, '-'));
  await roost(['init', cwd, '--swarm', 'yard', '--board', 'program'], { cwd: scratch });
  appendFileSync(join(cwd, 'motors.py'), mistake);
  const { code, stdout } = await roost([...CHECK, '--set', 'robots.r1.board.leaveMs=3000'], {
    cwd,
  });
  expect([code, stdout]).toEqual([exitCode, expect.stringContaining(finding)]);
});

test('the bench names the line at which a cancellation cuts work()', async () => {
  const cwd = join(scratch, 'cut');
  await roost(['init', cwd, '--swarm', 'yard', '--board', 'program'], { cwd: scratch });
  const line = read('examples/motors.py').split('\n').length;
  appendFileSync(join(cwd, 'motors.py'), 'def work(): time.sleep(1000)');
  const { code, stderr } = await roost(CHECK, { cwd });
  const advice = new RegExp(`motors\\.py:${line}\\b.*finally.*uninterrupted`);
  expect([code, stderr]).toEqual([0, expect.stringMatching(advice)]);
});

test('the sample robot continues to charge after its program restarts on the pad', async (context) => {
  const robot = sampleRobot(context).start();
  await robot.dock();
  await robot.shows({ battery: 100 });
  await robot.kill();
  await robot.start().dock();
  await robot.shows({ battery: 100 });
  robot.send('leave');
  await robot.shows({ place: 'away' });
  await robot.kill('SIGTERM');
  robot.start().send('work');
  await robot.shows({ battery: /^[1-4]\d$/ });
});

test.for(['drive.py', 'minimal.py', 'jobs.py'])(
  '%s reports a robot that was put on the pad by hand',
  async (name, context) => {
    const robot = sampleRobot(context, `${read('examples/hardware.py')}\nat = 1.0`);
    robot.write('drive.py', read(`examples/${name}`));
    robot.write('gpiozero.py', GPIOZERO);
    await robot.start().shows({ place: /./ });
    expect(robot.reports[0]).toMatchObject({ place: 'docked' });
  },
);

test('a real robot that keeps the simulated contacts docks, with an alarm', async (context) => {
  const hardware = read('examples/hardware.py').replace('SIMULATED = True', 'SIMULATED = False');
  const robot = sampleRobot(context, hardware, BLOCKING).start();
  await robot.dock();
  await robot.shows({ place: 'docked', alarm: /docked\(\).*NotImplementedError/, fault: null });
});

test('the manual shows minimal.py', () => {
  expect(read('docs/reference/python.md')).toContain(read('examples/minimal.py'));
});
