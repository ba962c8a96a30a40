/** What is typed at a bench, with what hangs on the pins of a fake Arduino: answers, files, and how things end. */

import { copyFileSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readBoardFile } from '../../../firmware/config/board-file.ts';
import { shippedBoardFile } from '../../../firmware/settings/default-boards.ts';
import type { RobotBoard } from '../../../hardware/board/board.ts';
import type { PadBench } from '../../../tools/bench/boards/pad-bench.ts';
import type { RobotBench } from '../../../tools/bench/boards/robot-bench.ts';
import { Session } from '../../../tools/bench/session.ts';
import type { Answers } from '../../../tools/cli/questions.ts';
import { STANDARD } from '../../hardware/fake-arduino.ts';
import { PAD_UNO } from '../../hardware/pad/boards.ts';
import { normalize } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import {
  type BenchStage,
  padOnBench,
  ROBOT,
  type RobotBenchStage,
  robotOnBench,
} from './boards/stage.ts';

const scratch = scratchFolder();

interface Typing {
  /** Answers, questions (with ?) and failures (with !), in their order. */
  readonly said: string[];
  /** Types lines, and lets time pass until all of them are carried out. */
  type(...lines: string[]): Promise<string[]>;
  readonly session: Session;
  readonly folder: string;
}

interface TypingOptions {
  readonly isSure?: boolean;
  readonly answers?: Answers;
  readonly isAttended?: boolean;
  /** The board file; a shipped one without it. */
  readonly file?: string;
}

function typingAt(
  { bench, time }: BenchStage<RobotBench | PadBench>,
  { isSure = false, answers = {}, isAttended = true, file }: TypingOptions = {},
): Typing {
  const folder = mkdtempSync(join(scratch, 'bench'));
  const said: string[] = [];
  const { role } = bench;
  const session = new Session(
    {
      bench,
      file: {
        id: 'm1',
        role,
        file: file ?? shippedBoardFile(`${role}-uno.yaml`),
        swarmFile: join(folder, 'swarm.yaml'),
      },
      answers: isSure ? { yes: true, wheelsRaised: ['m1'] } : answers,
      isAttended,
      clock: time,
      makeTimer: time.makeTimer,
    },
    {
      print: (text) => said.push(text),
      show: (readings) => said.push(`readings of a ${readings.role}`),
      question: (text) => text !== null && said.push(`? ${text}`),
      failed: (text) => said.push(`! ${text}`),
    },
  );
  let ended = false;
  void session.run().then(() => {
    ended = true;
  });
  return {
    said,
    session,
    folder,
    async type(...lines) {
      const before = said.length;
      for (const line of lines) session.type(line);
      session.type('read');
      const isDone = () => said.slice(before).some((text) => text.startsWith('readings of'));
      await time.until('all is carried out', () => isDone() || ended);
      return said.slice(
        before,
        said.findIndex((text, at) => at >= before && text.startsWith('readings of')),
      );
    },
  };
}

/** The first character of a line tells a question (?) from a failure (!). */
const kindsOf = (lines: readonly string[]): string[] => lines.map((line) => line[0]!);

test('the motors run only after a typed yes, which --yes does not replace', async () => {
  const stage = await robotOnBench();
  const { type } = typingAt(stage, { answers: { yes: true } });
  for (const answer of ['no', 'y', '']) {
    expect(await type('motor both forward 60 1', answer)).toMatchInlineSnapshot(`
      [
        "? The motors will run. Are the wheels off the ground? Type yes: ",
        "! not confirmed: you did not type yes. To confirm, add --wheels-raised m1",
      ]
    `);
  }
  expect(stage.arduino.heard.some((hex) => /^e[56]/.test(hex) && !/^e[56]0000/.test(hex))).toBe(
    false,
  );
  expect(await type('motor both forward 60 1', ' Yes ')).toMatchInlineSnapshot(`
    [
      "? The motors will run. Are the wheels off the ground? Type yes: ",
      "motors off after 1.00 s",
    ]
  `);
});

test('a piped yes does not state that the wheels are raised', async () => {
  const stage = await robotOnBench();
  const { type } = typingAt(stage, { isAttended: false });
  const said = await type('motor both forward 60 1', 'yes');
  expect(said[0]).toContain('--wheels-raised m1');
  expect(kindsOf(said)).toEqual(['!', '!']);
});

test('stop acts immediately, and discards queued commands', async () => {
  const stage = await robotOnBench();
  const { session, said } = typingAt(stage, { isSure: true });
  session.type('motor both forward 60 10');
  session.type('motor both back 60 10');
  await stage.time.pass(300);
  expect(stage.arduino.duty(5)).toBeGreaterThan(0);
  session.type('stop');
  await stage.time.pass(300);
  expect(stage.arduino.duty(5)).toBe(0);
  expect(said).toMatchInlineSnapshot(`
    [
      "stopped; all outputs are off",
      "! stopped after 0.30 s",
    ]
  `);
  await stage.time.pass(2000);
  expect(stage.arduino.duty(5)).toBe(0);
});

test("the session's result is its first failure", async () => {
  const stage = await robotOnBench();
  const folder = mkdtempSync(join(scratch, 'code'));
  const session = new Session(
    {
      bench: stage.bench,
      file: {
        id: 'm1',
        role: 'robot',
        file: join(folder, 'x.yaml'),
        swarmFile: join(folder, 's.yaml'),
      },
      answers: {},
      isAttended: true,
      clock: stage.time,
      makeTimer: stage.time.makeTimer,
    },
    { print() {}, show() {}, question() {}, failed() {} },
  );
  let why: string | null = null;
  void session.run().then((ended) => {
    why = ended;
  });
  stage.arduino.unplug();
  await stage.time.pass(100);
  session.type('led fast');
  session.type('nonsense');
  session.end();
  await stage.time.until('it ends', () => why !== null);
  expect(why).toBe('unreachable');
});

test('docking: asks before each motion, drives until contact, backs off until clear', async () => {
  const stage = await robotOnBench();
  const { type } = typingAt(stage, { isSure: true });
  const { arduino } = stage;
  arduino.onPin = () => {
    // Two wheels forward: there is the pad. Backward: gone again.
    if (arduino.duty(5) > 0) arduino.drive(2, arduino.level(4) === 'high' ? 'low' : null);
  };
  expect(await type('dock')).toMatchInlineSnapshot(`
    [
      "1/4 check that the LED is blinking fast",
      "2/4 drive forward until the dock contact closes",
      "    motors off after 0.02 s",
      "    OK: contact at D2 closed",
      "3/4 reverse until clear of the pad",
      "    motors off after 0.23 s",
      "    OK: dock contact open",
      "4/4 check that the LED is off",
      "all steps passed",
    ]
  `);
});

test('docking stops the motors if it finds no pad', async () => {
  const stage = await robotOnBench();
  const { type } = typingAt(stage);
  expect(await type('dock', 'yes')).toMatchInlineSnapshot(`
    [
      "1/4 check that the LED is blinking fast",
      "2/4 drive forward until the dock contact closes",
      "? The robot will drive forward at 60 % for up to 15 s, so clear its path. Continue? Type yes: ",
      "    motors off after 15.02 s",
      "! timed out after 0.5 s waiting for: contact at D2 closed",
    ]
  `);
  expect(stage.arduino.duty(5)).toBe(0);
  expect(kindsOf(await type('dock', 'no')).slice(-2)).toEqual(['?', '!']);
});

test("a pad's docking test checks contact, power and current, and then their absence", async () => {
  const stage = await padOnBench();
  const { type } = typingAt(stage);
  stage.world.setContact(true);
  expect(await type('dock', 'yes')).toMatchInlineSnapshot(`
    [
      "1/7 check that the LED is blinking fast",
      "2/7 put a robot on the pad",
      "    OK: contact at D2 closed",
      "3/7 close the relay",
      "? The charging contacts will be live for up to 10 s. Continue? Type yes: ",
      "    OK: feedback contact closed",
      "4/7 check the charging current",
      "    OK: at least 0.05 A (measured +0.34 A)",
      "5/7 open the relay",
      "    OK: feedback contact open",
      "6/7 check that the current has stopped",
      "    OK: less than 0.05 A (measured +0.01 A)",
      "7/7 check that the LED is off",
      "all steps passed",
    ]
  `);
  expect(stage.world.contactsClosed()).toBe(false);
});

test("a pad's docking test reports dead feedback and a missing current", async () => {
  const broken = await padOnBench();
  broken.world.setContact(true);
  broken.world.hasFeedback = false;
  const answers = await typingAt(broken, { isSure: true }).type('dock');
  expect(answers.at(-1)).toMatchInlineSnapshot(
    `"! timed out after 0.6 s waiting for: feedback contact closed"`,
  );
  await broken.time.pass(50);
  expect(broken.world.contactsClosed()).toBe(false);

  const empty = await padOnBench();
  empty.world.setContact(true);
  empty.world.loadAmps = 0;
  const doubts = await typingAt(empty, { isSure: true }).type('dock');
  expect(doubts.filter((line) => line.includes('0.05 A'))).toMatchInlineSnapshot(`
    [
      "    WARNING: expected at least 0.05 A (measured +0.01 A); check that the battery is not full and that the robot touches both contacts",
      "    OK: less than 0.05 A (measured +0.01 A)",
    ]
  `);
  expect(doubts.at(-1)).toMatchInlineSnapshot(`"all steps completed, with 1 warning"`);
});

test("a pad's docking test stops after a minute without a robot, with the power off", async () => {
  const stage = await padOnBench();
  const answers: string[] = [];
  const { session, said } = typingAt(stage, { isSure: true });
  session.type('dock');
  await stage.time.pass(61_000);
  answers.push(...said);
  expect(answers.at(-1)).toMatchInlineSnapshot(
    `"! timed out after 60.0 s waiting for: contact at D2 closed"`,
  );
  expect(stage.world.relayChanges.filter(({ closed }) => closed)).toEqual([]);
});

test('relay close reports when the relay will open', async () => {
  const { type } = typingAt(await padOnBench(), { isSure: true });
  expect(await type('relay close 2')).toMatchInlineSnapshot(`
    [
      "relay closed; it will open automatically within 2 s",
    ]
  `);
});

test("a pad's dead-man test uses the feedback, and warns if the relay stays closed", async () => {
  const stage = await padOnBench();
  const { type } = typingAt(stage, { isSure: true });
  expect(await type('deadman')).toMatchInlineSnapshot(`
    [
      "relay closed; stopping heartbeats and waiting for the dead-man switch to trip",
      "the relay opened 2028 ms after the last heartbeat (timeout: 2000 ms); the firmware reported the trip after 2000 ms",
    ]
  `);
  const { session, said } = typingAt(stage, { isSure: true });
  session.type('deadman');
  await stage.time.pass(1000);
  stage.world.isWelded = true;
  await stage.time.pass(7000);
  expect(said.at(-1)).toMatchInlineSnapshot(
    `"! the relay was STILL CLOSED long after the dead-man switch should have opened it; do not use this pad"`,
  );
});

test("a robot's dead-man switch is reported as measured, missing or unconfirmed", async () => {
  const stage = await robotOnBench();
  expect(await typingAt(stage, { isSure: true }).type('deadman')).toMatchInlineSnapshot(`
    [
      "the board reported stopping the motors 1000 ms after the last heartbeat (timeout: 1000 ms)",
    ]
  `);
  const bare = await robotOnBench({ ...ROBOT, deadMan: { kind: 'none' } }, STANDARD);
  expect(await typingAt(bare, { isSure: true }).type('deadman')).toMatchInlineSnapshot(`
    [
      "! this board has no dead-man switch, so its motors keep running if this computer fails; flash RoostFirmata and set deadMan: firmware",
    ]
  `);
  expect(bare.arduino.duty(5)).toBe(0);
});

/** A board file of the user's own, with a comment at the number. */
function ownFile(name: string): string {
  const file = join(mkdtempSync(join(scratch, 'own')), 'mine.yaml');
  copyFileSync(shippedBoardFile(name), file);
  return file;
}

const ratioOf = (file: string): number => {
  const { volts } = (readBoardFile(file, 'robot').board as RobotBoard).battery;
  return volts.kind === 'divider' ? volts.ratio : Number.NaN;
};

test('calibration writes one number, keeps the comments, and applies immediately', async () => {
  const stage = await robotOnBench();
  const file = ownFile('robot-uno.yaml');
  const before = readFileSync(file, 'utf8');
  const { type } = typingAt(stage, { file });
  // The stage has 7.507 V by a ratio of 3.
  expect(kindsOf(await type('calibrate 7.7', 'no')).slice(-2)).toEqual(['?', '!']);
  expect(readFileSync(file, 'utf8')).toBe(before);
  const answers = await type('calibrate 7.7', 'yes');
  expect(answers.slice(0, 3)).toMatchInlineSnapshot(`
    [
      "measuring for 2 seconds with the motors off",
      "board 7.507 V, voltmeter 7.7 V: ratio 3 -> 3.077",
      "? Save the new ratio to the board file? Type yes: ",
    ]
  `);
  expect(normalize(answers[3], { file })).toMatchInlineSnapshot(`"saved to <file>"`);
  expect(readFileSync(file, 'utf8')).toBe(before.replace('ratio: 3.0', 'ratio: 3.077'));
  await stage.time.pass(500);
  expect(stage.bench.readings().battery.volts).toBeCloseTo(7.7, 2);
});

test('calibrate work suggests the voltage that the board reads, and changes no file', async () => {
  const stage = await robotOnBench();
  const file = ownFile('robot-uno.yaml');
  const before = readFileSync(file, 'utf8');
  const { session, said } = typingAt(stage, { file });
  session.type('calibrate work');
  await stage.time.pass(310_000);
  expect(said.at(-1)).toMatch(/workingVolts: 7\.51$/);
  expect(readFileSync(file, 'utf8')).toBe(before);
});

test('calibration rejects an implausible voltage, and a sensor without a divider', async () => {
  const stage = await robotOnBench();
  const file = ownFile('robot-uno.yaml');
  const before = readFileSync(file, 'utf8');
  const { type } = typingAt(stage, { file, isSure: true });
  expect((await type('calibrate 12')).at(-1)).toMatchInlineSnapshot(
    `"! the robot reads 7.51 V and the voltmeter 12 V, which is more than resistor tolerance can explain; check the voltage divider (R1 from the battery, R2 to ground) and the ratio setting"`,
  );
  expect((await type('calibrate 0')).at(-1)).toMatchInlineSnapshot(
    `"! 0 V is not a plausible battery voltage; measure at the battery terminals, in volts"`,
  );
  expect(readFileSync(file, 'utf8')).toBe(before);
});

test('calibration changes a single local copy of a shipped board file', async () => {
  const stage = await robotOnBench();
  const shipped = shippedBoardFile('robot-uno.yaml');
  const before = readFileSync(shipped, 'utf8');
  const typing = typingAt(stage, { isSure: true });
  const answers = await typing.type('calibrate 7.7');
  expect(normalize(answers.slice(-2), { folder: typing.folder })).toMatchInlineSnapshot(`
    [
      "saved to <folder>/boards/m1.yaml, a copy of the default board file. Add this to the board of m1 in <folder>/swarm.yaml:",
      "  file: ./boards/m1.yaml",
    ]
  `);
  const copy = join(typing.folder, 'boards/m1.yaml');
  expect(ratioOf(copy)).toBe(3.077);
  expect(readFileSync(shipped, 'utf8')).toBe(before);
  // The copy is the board file from now on.
  const again = (await typing.type('calibrate 7.8')).at(-1);
  expect(again).toContain(copy);
  expect(again).not.toContain('swarm.yaml');
  expect(ratioOf(copy)).toBeCloseTo(3.117, 2);
});

test("a pad's current sensor is zeroed only with the relay open and no current flowing", async () => {
  const stage = await padOnBench();
  const file = ownFile('pad-uno.yaml');
  const { type } = typingAt(stage, { file, isSure: true });
  stage.arduino.setVolts(0, 2.53);
  const answers = await type('zero');
  expect(answers[1]).toMatchInlineSnapshot(
    `"the sensor reads +0.17 A with no load: zeroVolts 2.5 -> 2.5318"`,
  );
  const { current } = readBoardFile(file, 'pad').board as typeof PAD_UNO;
  expect(current).toMatchObject({ zeroVolts: expect.closeTo(2.53, 2) });
  stage.arduino.setVolts(0, 3.2);
  expect((await type('zero')).at(-1)).toMatchInlineSnapshot(
    `"! the sensor reads +3.62 A with no load, and an offset of 0.67 V is too large to calibrate; check that no current is flowing and that the sensor matches the board file"`,
  );

  const without = await padOnBench({ ...PAD_UNO, current: null });
  expect(await typingAt(without).type('zero')).toMatchInlineSnapshot(`
    [
      "! nothing to calibrate: this board has no current sensor",
    ]
  `);
});

test('the LED can be switched only if the board has one', async () => {
  const stage: RobotBenchStage = await robotOnBench();
  expect(await typingAt(stage).type('led solid')).toMatchInlineSnapshot(`
    [
      "LED pattern set to solid",
    ]
  `);
  await stage.time.pass(10);
  expect(stage.arduino.level(13)).toBe('high');
  const dark = await robotOnBench({ ...ROBOT, led: null });
  expect(await typingAt(dark).type('led solid')).toMatchInlineSnapshot(`
    [
      "! this board has no LED",
    ]
  `);
});
