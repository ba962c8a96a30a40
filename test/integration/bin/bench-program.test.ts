/** `roost bench --check` names each mistake that is put into a hand-written line program. */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { checkProgram } from '../../../tools/bench/trial/cases.ts';
import {
  MISTAKES as TEXTS,
  WARNINGS,
  LINE_WORDING as WORDING,
} from '../../../tools/bench/trial/wording.ts';
import { scratchFolder } from '../../support/scratch.ts';

// The checks mostly wait.
vi.setConfig({ maxConcurrency: 10 });

const scratch = scratchFolder();
const RELEASED = join(import.meta.dirname, '../../released/programs/generated');
const PROGRAM = readFileSync(join(RELEASED, 'drive.py'), 'utf8');

/** The verdict after `right` is replaced with `broken`. */
async function checkWith(name: string, [right, broken]: readonly [string, string]) {
  const folder = join(scratch, name);
  mkdirSync(folder);
  copyFileSync(join(RELEASED, 'motors.py'), join(folder, 'motors.py'));
  expect(PROGRAM).toContain(right);
  writeFileSync(
    join(folder, 'drive.py'),
    PROGRAM.replace(right, () => broken),
  );
  const clock = monotonicClock();
  return checkProgram({
    connection: { kind: 'program', program: ['python3', 'drive.py'], folder },
    ports: { clock, makeTimer: (ring) => clockTimer(clock, ring) },
    leaveMs: 900,
    pad: 'p1',
    say() {},
    onStderr() {},
  });
}

const MISTAKES: Readonly<
  Record<string, { change: readonly [right: string, wrong: string]; named: RegExp | string }>
> = {
  'debug output on stdout': {
    change: ['reported = None', 'reported = None\nprint("motors ready")'],
    named: /motors ready.*stdout/,
  },
  'an error code for percent': {
    change: ['motors.battery()', '255'],
    named: /\bbattery\b[^{}]*\b255\b[^{}]*$/,
  },
  'another name for the pad': {
    change: ['"leaveMs": 900', '"leaveMs": 900, "pad": "north"'],
    named: /north/,
  },
  'undocking on stop': {
    change: ['do == "leave"', 'do == "leave" or "resume" in command'],
    named: WORDING.leavesEarly,
  },
  'a fraction for percent': {
    change: ['motors.battery()', 'motors.battery() / 100'],
    named: /battery.* 0\.\d+/,
  },
  'an unknown activity': {
    change: ['"leaveMs": 900', '"leaveMs": 900, "activity": "mowing"'],
    named: /"mowing".*"idle"/,
  },
  'a misspelled key': {
    change: ['"battery"', '"batery"'],
    named: /batery/,
  },
  'a crash on a command': {
    change: [
      '    do = command["do"]\n',
      '    do = command["do"]\n    pad = command["pad"] if do else None\n',
    ],
    named: /KeyError: 'pad'/,
  },
  'no answer to report': {
    change: [' or do == "report"', ''],
    named: WORDING.noAnswer,
  },
  'an approach instead of a wait': {
    change: ['do == "approach"', 'do in ("approach", "wait")'],
    named: WORDING.drivesWhileWaiting,
  },
  'away during the approach': {
    change: ['motors.place()', 'motors.place().replace("approaching", "away")'],
    named: WORDING.awayOnApproach,
  },
  'an ignored leave': {
    change: ['        motors.back_off()', '        pass'],
    named: WORDING.howToLeave,
  },
  'a leaveMs that is too short': {
    change: ['"leaveMs": 900', '"leaveMs": 100'],
    named: /leaveMs.* 100\b/,
  },
  'a blocking drive': {
    change: [
      '        motors.drive_to(command["pad"])\n',
      '        motors.drive_to(command["pad"])\n        while motors.place() != "docked":\n            __import__("time").sleep(0.01)\n',
    ],
    named: WORDING.ignoresLeave,
  },
  'an ignored stop': {
    change: ['do in ("stop", "exit")', 'do == "exit"'],
    named: WORDING.ignoresStop,
  },
  'no exit when stdin closes': {
    change: ['    commands.put({"do": "exit"})', '    pass'],
    named: WORDING.keepsRunning,
  },
};

test.concurrent.for<[name: string, right: string, replacement: string]>([
  ['the program of earlier releases', '', ''],
  ["Python's repr in place of JSON", 'json.dumps(state)', 'state'],
])('the check accepts %s', async ([name, right, replacement], { expect }) => {
  expect(await checkWith(name, [right, replacement])).toMatchObject({
    mistakes: [],
    warnings: [WARNINGS.ownLeaveMs(900), WORDING.mayNotRest],
  });
});

test.concurrent.for(Object.entries(MISTAKES))(
  'the check reports %s',
  async ([name, { change, named }], { expect }) => {
    // A busy machine may add complaints about slow answers.
    expect((await checkWith(name, change)).mistakes).toContainEqual(
      typeof named === 'string' ? expect.stringContaining(named) : expect.stringMatching(named),
    );
  },
);

/** A program whose work runs after each command for which the Python `condition` holds. */
const working = (condition: string): string =>
  PROGRAM.replace('do = None', 'do = last = None\nworks = False')
    .replace('    state =', `    if do not in (None, "report"): works, last = ${condition}, do\n$&`)
    .replace('"leaveMs": 900', '"roostWorking": works');

test.concurrent.for([
  ...['wait', 'stop', 'approach'].map((command) => ({
    name: `work that continues after ${command}`,
    condition: `do == "work" or works and do == "${command}"`,
    mistake: TEXTS.keepsWorking(command),
  })),
  {
    name: 'work that does not resume',
    condition: 'do == "work" and last != "stop"',
    mistake: TEXTS.neverResumes('stop'),
  },
])('the check reports $name', async ({ name, condition, mistake }, { expect }) => {
  expect((await checkWith(name, [PROGRAM, working(condition)])).mistakes).toContain(mistake);
});

test.concurrent.for([
  { name: 'rests and resumes', condition: 'do == "work"', warnings: [] },
  { name: 'never works', condition: 'False', warnings: [WARNINGS.noWork] },
])('the check accepts a program that $name', async ({ name, condition, warnings }, { expect }) => {
  const verdict = await checkWith(name, [PROGRAM, working(condition)]);
  expect(verdict).toMatchObject({ mistakes: [], warnings });
});

test.concurrent('the check measures a departure that takes many times leaveMs', async ({
  expect,
}) => {
  // Only the first departure takes 12 s.
  const program = working('do == "work"')
    .replace('        motors.drive_to(', '        motors.SPEED = 2\n$&')
    .replace('        motors.stop()', '$&\n        if "resume" in command: motors.SPEED = 1 / 12');
  const { mistakes, measuredLeaveMs } = await checkWith('slow', [PROGRAM, program]);
  expect(measuredLeaveMs).toBeGreaterThan(11_000);
  expect(mistakes).toContain(TEXTS.leavesSlowly('while docked', measuredLeaveMs!, 900));
});
