/** `roost bench r1 --check`: mistakes put into the example program, one at a time, and each is named. */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { checkProgram } from '../../../tools/bench/trial/check.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const EXAMPLES = join(import.meta.dirname, '../../../examples');
const PROGRAM = readFileSync(join(EXAMPLES, 'drive.py'), 'utf8');

/** All that is said to be wrong with the example once this text in it is another. */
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
    ...{ leaveMs: 900, pad: 'p1', say: () => {}, onStderr: () => {} },
  });
}

const MISTAKES: Readonly<
  Record<string, { change: readonly [right: string, wrong: string]; named: RegExp }>
> = {
  'debug output on stdout': {
    change: ['reported = None', 'reported = None\nprint("motors ready")'],
    named: /JSON/,
  },
  'an error code for percent': {
    change: ['motors.battery()', '255'],
    named: /battery is 255/,
  },
  'another name for the pad': {
    change: ['"leaveMs": 900', '"leaveMs": 900, "pad": "north"'],
    named: /north/,
  },
  'leaving the pad after a stop': {
    change: ['do == "leave"', 'do == "leave" or "resume" in command'],
    named: /stay docked/,
  },
  'a fraction for percent': {
    change: ['motors.battery()', 'motors.battery() / 100'],
    named: /battery.* 0\.\d+/,
  },
  'an unknown activity': {
    change: ['"leaveMs": 900', '"leaveMs": 900, "activity": "mowing"'],
    named: /activity is "mowing"/,
  },
  'a key that is misspelt': {
    change: ['"battery"', '"batery"'],
    named: /batery/,
  },
  'an end by an order': {
    change: [
      '    do = command["do"]\n',
      '    do = command["do"]\n    pad = command["pad"] if do else None\n',
    ],
    named: /KeyError: 'pad'/,
  },
  'no answer to report': {
    change: [' or do == "report"', ''],
    named: /\{"do":"report"\}/,
  },
  'the pad in place of a wait': {
    change: ['do == "approach"', 'do in ("approach", "wait")'],
    named: /\{"do":"approach"\}/,
  },
  'away on its way': {
    change: ['motors.place()', 'motors.place().replace("approaching", "away")'],
    named: /away.*approaching/,
  },
  'no leaving': {
    change: ['        motors.back_off()', '        pass'],
    named: /docked.*away/,
  },
  'a time to leave that is too short': {
    change: ['"leaveMs": 900', '"leaveMs": 100'],
    named: /leaveMs.* 100\b/,
  },
  'a program that waits for its robot': {
    change: [
      '        motors.drive_to(command["pad"])\n',
      '        motors.drive_to(command["pad"])\n        while motors.place() != "docked":\n            pass\n',
    ],
    named: /\{"do":"leave"\}/,
  },
  'no stop': {
    change: ['do in ("stop", "exit")', 'do == "exit"'],
    named: /\{"do":"stop"\}/,
  },
  'no end': {
    change: ['    commands.put({"do": "exit"})', '    pass'],
    named: /stdin/,
  },
};

test('the example as it is does nothing wrong', { timeout: 120_000 }, async () => {
  expect(await mistakesWith('right', ['', ''])).toEqual([]);
});

test('the example with jobs does nothing wrong', { timeout: 120_000 }, async () => {
  // The short pause lets the cases meet both an idle robot and one with a need.
  const jobs = readFileSync(join(EXAMPLES, 'jobs.py'), 'utf8').replace('10, 20', '10, 2');
  expect(await mistakesWith('jobs', [PROGRAM, jobs])).toEqual([]);
});

test("Python's repr is accepted in place of JSON", { timeout: 120_000 }, async () => {
  expect(await mistakesWith('repr', ['json.dumps(state)', 'state'])).toEqual([]);
});

test.concurrent.for(Object.entries(MISTAKES))(
  '%s',
  async ([name, { change, named }], { expect }) => {
    const mistakes = await mistakesWith(name.replaceAll(' ', '-'), change);
    // A busy machine may add complaints about slow answers.
    const found = mistakes.find((mistake) => named.test(mistake));
    expect(found, mistakes.join('\n')).toBeDefined();
    expect(found?.replaceAll(/\d[\d.]*/g, 'N')).toMatchSnapshot();
  },
);
