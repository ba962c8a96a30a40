/** The example for johnny-five, with StandardFirmata on an emulated Arduino. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { checkProgram } from '../../../tools/bench/trial/check.ts';
import type { BoardLine } from '../../integration/processes/boards.ts';
import { killAll, run } from '../../integration/processes/run.ts';
import { startScripted } from '../../integration/processes/scripted-robot.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const ROOT = join(import.meta.dirname, '../../..');
const WAIT_MS = 60_000;
const OPTIONS = { timeout: 180_000 };

async function startBoard() {
  const site = mkdtempSync(join(folder, 'site-'));
  const file = join(site, 'robot.yaml');
  const usual = readFileSync(join(ROOT, 'hardware/boards/robot-uno.yaml'), 'utf8');
  writeFileSync(file, usual.replace('pin: D2', 'pin: D8'));
  const port = join(site, 'uno');
  const argv = ['board', '--pty', port, '--board', file, '--drive', '2s', '--speed', '60'];
  const boards = await startScripted<BoardLine>('board', argv);
  onTestFinished(() => boards.dispose());
  return { boards, port };
}

/** Resolves when the example has found its board, which is first given `boardCommand`. */
async function startExample(boardCommand = 'stats') {
  const { boards, port } = await startBoard();
  await boards.send(boardCommand);
  const command = [process.execPath, join(ROOT, 'examples/johnny-five.mjs'), port];
  const program = run('example', command, { keepOutput: true });
  onTestFinished(() => killAll([program]));
  const places = (): string[] => program.output().map((line) => JSON.parse(line).place);
  const order = (verb: string) => program.send(JSON.stringify({ do: verb }));
  const speed = () => boards.lines().findLast(({ event }) => event === 'motors')?.left ?? 0;
  await until('the first report', () => places().length > 0, WAIT_MS);
  return { boards, program, places, order, speed };
}

test('the example passes the checks for a robot program', OPTIONS, async () => {
  const { boards, port } = await startBoard();
  const clock = monotonicClock();
  const { mistakes, warnings } = await checkProgram({
    connection: {
      kind: 'program',
      program: [process.execPath, 'johnny-five.mjs', port],
      folder: join(ROOT, 'examples'),
    },
    ports: { clock, makeTimer: (ring) => clockTimer(clock, ring) },
    ...{ leaveMs: 900, pad: 'pad', say: () => {}, onStderr: () => {} },
  });
  expect([...mistakes, ...warnings]).toEqual([]);
  const seen = boards.lines().map(({ event }) => event);
  expect(seen).toContain('motors');
  expect(seen).toContain('contact');
});

test.each(['unplug', 'hang'])(
  'after "%s robot" during an approach the example exits, and never reports away',
  OPTIONS,
  async (failure) => {
    const { boards, program, places, order, speed } = await startExample('contact robot open');
    order('approach');
    await until('the robot drives', () => speed() > 0, WAIT_MS);
    await boards.send(`${failure} robot`);
    order('leave');
    await until('the example exits', () => !program.isAlive(), WAIT_MS);
    expect((await program.ended).code).toBe(1);
    expect(places().slice(1)).not.toContain('away');
  },
);

test.each([
  { verb: 'approach', contact: 'open', place: 'away' },
  { verb: 'leave', contact: 'closed', place: 'docked' },
])(
  'with the contact stuck $contact the example ends its drive, however often $verb is repeated',
  OPTIONS,
  async ({ verb, contact, place }) => {
    const { places, order, speed } = await startExample(`contact robot ${contact}`);
    order(verb);
    await until('the robot drives', () => speed() !== 0, WAIT_MS);
    const firstPlace = places().at(-1);
    const repeat = setInterval(() => places().at(-1) === firstPlace && order(verb), 700);
    onTestFinished(() => clearInterval(repeat));
    await until('the drive ends', () => places().slice(1).includes(place), WAIT_MS);
    clearInterval(repeat);
    await until('the motors stop', () => speed() === 0, WAIT_MS);
  },
);

test('the example stops the motors when it is terminated', OPTIONS, async () => {
  const { program, order, speed } = await startExample('contact robot open');
  order('approach');
  await until('the robot drives', () => speed() > 0, WAIT_MS);
  program.signal('SIGTERM');
  expect((await program.ended).code).toBe(0);
  await until('the motors stop', () => speed() === 0, WAIT_MS);
});

test('the example stops the motors after an exception', OPTIONS, async () => {
  const { program, order, speed } = await startExample('contact robot open');
  order('approach');
  await until('the robot drives', () => speed() > 0, WAIT_MS);
  program.send('not JSON');
  expect((await program.ended).code).toBe(1);
  await until('the motors stop', () => speed() === 0, WAIT_MS);
});

test('after a restart with an open contact, the example reverses on leave', OPTIONS, async () => {
  const { places, order } = await startExample('contact robot open');
  order('leave');
  await until('the drive ends', () => places().length >= 3, WAIT_MS);
  expect(places().slice(1)).toEqual(['leaving', 'away']);
});
