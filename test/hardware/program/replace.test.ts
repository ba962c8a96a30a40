// A body replaces its program while its member keeps running.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openProgramPad } from '../../../hardware/program/program-pad.ts';
import { FINISH_MOVE_MS, openProgramRobot } from '../../../hardware/program/program-robot.ts';
import { START_WITHIN_MS } from '../../../src/roles/index.ts';
import { FakeClock } from '../../support/clock.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const SILENT = 'cat >/dev/null';

/** Like a program without a sensor, it believes that it is away when it starts. */
const robot = (battery: number, afterApproach = 'docked') => `place=away
while read -r line; do
  case $line in *approach*) place=${afterApproach} ;; *leave*) place=away ;; *report*) [ ! -e arrived ] || place=docked ;; esac
  echo '{"battery":${battery},"place":"'$place'"}'
  case $line in *report*) ;; *) echo "${battery} $line" >&2 ;; esac
done`;

async function setUp<B extends { close(): Promise<void>; replaceProgram(): Promise<void> }>(
  open: (
    ...args: Parameters<typeof openProgramRobot> & Parameters<typeof openProgramPad>
  ) => Promise<B>,
  first: string,
) {
  const [time, folder] = [new FakeClock(), mkdtempSync(join(scratch, 'program-'))];
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const [output, faults]: [string[], unknown[]] = [[], []];
  write('a.sh', first);
  const opening = open(
    { kind: 'program', program: ['sh', '-c', 'eval "$(cat a.sh)"'], name: 'a', folder },
    {
      clock: time,
      makeTimer: time.makeTimer,
      pads: ['p1'],
      memory: { remembered: null, store: { save: async () => {} } },
      leaveMs: 1000,
      maxLeaveMs: 1000,
      onNotice() {},
      onOutput: (line) => output.push(line),
      onReport: ({ fault }: { fault?: unknown }) => fault && faults.push(fault),
    },
  );
  await time.pass(0);
  const body = await opening;
  onTestFinished(() => body.close());
  const replace = async (text: string) => {
    write('a.sh', text);
    await body.replaceProgram();
    await time.pass(0);
  };
  const printed = (part: string) => until(part, () => output.join().includes(part));
  return { time, body, write, replace, printed, output, faults };
}

async function sentToPad(place: string) {
  const rig = await setUp(openProgramRobot, robot(20, place));
  rig.body.command({ do: 'approach', pad: 0 });
  await rig.printed('approach');
  await until(place, () => rig.body.report().place === place);
  return rig;
}

test('a docked robot stays docked without a fault, also across a crash and a rollback', async () => {
  const { time, body, replace, printed, faults } = await sentToPad('docked');
  await replace('exit 1');
  await printed('exit code 1');
  await replace(robot(30));
  await printed('30 {"do":"stop"}');
  await time.pass(0);
  expect([body.report(), faults]).toMatchObject([{ place: 'docked', batteryPercent: 30 }, []]);
  body.command({ do: 'leave' });
  await printed('30 {"do":"leave"}');
});

test('a docked robot is starting, without a fault, until its new program reports', async () => {
  const { body, replace, faults } = await sentToPad('docked');
  await replace(SILENT);
  expect([body.report(), faults]).toMatchObject([{ batteryPercent: 20, isStarting: true }, []]);
  await replace(robot(30));
  await until('the new program reports', () => body.report().batteryPercent === 30);
  expect(body.report().isStarting).toBeUndefined();
});

test('the new program gets the command that came while it started', async () => {
  const { body, replace, printed } = await setUp(openProgramRobot, robot(20));
  const replacing = replace(robot(30));
  body.command({ do: 'stop' });
  await replacing;
  await printed('30 {"do":"stop"}');
});

test('a new program that never reports becomes a fault', async () => {
  const { time, body, replace } = await sentToPad('docked');
  await replace('exit 1');
  await time.freeze(START_WITHIN_MS);
  expect(body.report()).toMatchObject({ place: 'docked', faultCode: 'program-unavailable' });
});

test('a robot that must leave without a program has a fault immediately, and leaves later', async () => {
  const { body, replace, printed } = await sentToPad('docked');
  await replace(SILENT);
  body.command({ do: 'leave' });
  expect(body.report()).toMatchObject({ place: 'docked', faultCode: 'program-unavailable' });
  await replace(robot(30));
  await printed('30 {"do":"leave"}');
});

test('a program that is starting is never sent to a pad', async () => {
  const { body, replace, output } = await setUp(openProgramRobot, robot(20));
  await replace('cat >&2');
  body.command({ do: 'approach', pad: 0 });
  expect(body.report()).toMatchObject({ place: 'away', faultCode: 'program-unavailable' });
  await body.close();
  expect(output.join()).not.toContain('approach');
});

test('the old program finishes its docking first', async () => {
  const { time, body, write, replace, faults } = await sentToPad('approaching');
  const replacing = replace(robot(30));
  write('arrived', '');
  await time.pass(2000);
  await until('the robot docks', () => body.report().place === 'docked');
  await time.pass(100);
  await replacing;
  expect(faults).toEqual([]);
});

test('a docking that never ends is cut short, and the robot still blocks its pad', async () => {
  const { time, body, replace, faults } = await sentToPad('approaching');
  const replacing = replace(robot(30));
  await time.freeze(FINISH_MOVE_MS);
  await replacing;
  await until('the new program reports', () => body.report().batteryPercent === 30);
  expect(body.report().place).toBe('leaving');
  expect(faults).not.toEqual([]);
});

// A fault with `isStarting` does not count toward the alarm dock-crashed.
test('an edit that cuts a docking short is reported as a start', async () => {
  const { time, body, replace } = await sentToPad('approaching');
  const replacing = replace(SILENT);
  await time.freeze(FINISH_MOVE_MS);
  await replacing;
  expect(body.report()).toMatchObject({ faultCode: 'program-unavailable', isStarting: true });
});

test('a turn that begins during an edit is reported as a start, until the program is overdue', async () => {
  const { time, body, replace } = await setUp(openProgramRobot, robot(20));
  await replace(SILENT);
  body.command({ do: 'approach', pad: 0 });
  expect(body.report()).toMatchObject({ faultCode: 'program-unavailable', isStarting: true });
  await time.pass(2 * START_WITHIN_MS);
  expect(body.report().isStarting).toBeUndefined();
});

test('a turn that begins after the edited program has crashed is not reported as a start', async () => {
  const { body, replace, printed } = await setUp(openProgramRobot, robot(20));
  await replace('exit 1');
  await printed('exit code 1');
  body.command({ do: 'approach', pad: 0 });
  expect(body.report().fault).toContain('exit code 1');
  expect(body.report().isStarting).toBeUndefined();
});

test("a pad's old program switches off, and the new one switches on again", async () => {
  const pad = (name: string) =>
    `while read -r line; do echo "${name} $line" >&2; echo '{"contact":true}'; done`;
  const { body, replace, printed, output, faults } = await setUp(openProgramPad, pad('old'));
  body.command({ do: 'power', on: true, untilMs: 60_000 });
  await replace(pad('new'));
  await printed('new {"do":"power","on":true');
  expect(output.findLast((line) => line.startsWith('old'))).toContain('"on":false');
  expect(faults).toEqual([]);
});
