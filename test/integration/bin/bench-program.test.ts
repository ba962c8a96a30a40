/** `roost bench --check` names each mistake that is put into the Python example. */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { checkProgram } from '../../../tools/bench/trial/check.ts';
import { LINE_WORDING as WORDING } from '../../../tools/bench/trial/wording.ts';
import { scratchFolder } from '../../support/scratch.ts';

// The checks mostly wait.
vi.setConfig({ maxConcurrency: 10 });

const scratch = scratchFolder();
const EXAMPLES = join(import.meta.dirname, '../../../examples');
const PROGRAM = readFileSync(join(EXAMPLES, 'drive.py'), 'utf8');

/** The mistakes that the check finds after `right` is replaced with `broken`. */
async function mistakesWith(name: string, [right, broken]: readonly [string, string]) {
  const folder = join(scratch, name);
  mkdirSync(folder);
  copyFileSync(join(EXAMPLES, 'motors.py'), join(folder, 'motors.py'));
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

// The short pause lets the cases meet both an idle robot and one with a need.
const JOBS = readFileSync(join(EXAMPLES, 'jobs.py'), 'utf8').replace('10, 20', '10, 2');

test.concurrent.for<[name: string, right: string, replacement: string]>([
  ['the unchanged example', '', ''],
  ['the example with jobs', PROGRAM, JOBS],
  ["Python's repr in place of JSON", 'json.dumps(state)', 'state'],
])('the check accepts %s', async ([name, right, replacement], { expect }) => {
  expect(await mistakesWith(name, [right, replacement])).toEqual([]);
});

test.concurrent.for(Object.entries(MISTAKES))(
  'the check reports %s',
  async ([name, { change, named }], { expect }) => {
    // A busy machine may add complaints about slow answers.
    expect(await mistakesWith(name, change)).toContainEqual(
      typeof named === 'string' ? expect.stringContaining(named) : expect.stringMatching(named),
    );
  },
);
