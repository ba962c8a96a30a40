/** `roost bench` as a person runs it: processes, real ptys, and real firmware on virtual boards, seen at the pins. */

import { type ChildProcess, spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { shippedBoardFile } from '../../../firmware/settings/default-boards.ts';
import { LATE_MS } from '../../../tools/bench/pad-commands.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { type BoardLine, type Boards, startBoards } from '../../integration/processes/boards.ts';
import { monoMs } from '../../integration/processes/swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { emulatedBetween } from '../boards/emulated-time.ts';

const WITHIN_MS = 60_000;
/** An output that is off by then was not ended by its limit of ten seconds. In emulated time. */
const BEFORE_TIME_LIMIT_MS = 9000;
const scratch = scratchFolder();
const swarm = join(scratch, 'swarm.yaml');
const ownBoard = join(scratch, 'boards/r1.yaml');
const running: ChildProcess[] = [];
let boards: Boards;

beforeAll(async () => {
  mkdirSync(join(scratch, 'boards'));
  copyFileSync(shippedBoardFile('robot-uno.yaml'), ownBoard);
  const at = (more: string) => `board: { johnny-five: firmata, port: ./%id.port${more} }`;
  writeFileSync(
    swarm,
    `swarm: bench
zone: main
key: { env: ROOST_KEY }
radio: { mqtt: "mqtt://localhost:1" }
timing: lan
robots:
  - { id: r1, rank: 1, ${at(', file: ./boards/%id.yaml')} }
  - { id: r3, rank: 3, board: { johnny-five: firmata, port: ./nowhere } }
pads:
  - { id: p1, ${at('')}, guard: controller }
`,
  );
  const only = join(scratch, 'boards.yaml');
  writeFileSync(only, readFileSync(swarm, 'utf8').replace(/^.*nowhere.*\n/m, ''));
  boards = await startBoards(only, { speed: 1, battery: 60 });
});

afterAll(() => boards?.dispose());

afterEach(() => {
  for (const child of running.splice(0)) child.kill('SIGKILL');
});

class Run {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
  out = '';
  err = '';

  constructor(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.child = spawn(command, args, { stdio: 'pipe', env: { ...process.env, ...env } });
    running.push(this.child);
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.out += text;
    });
    this.child.stderr!.setEncoding('utf8').on('data', (text: string) => {
      this.err += text;
    });
    this.child.stdin!.on('error', () => {});
    this.ended = new Promise((resolve) => this.child.once('close', resolve));
  }

  type(...lines: string[]): void {
    for (const line of lines) this.child.stdin!.write(`${line}\n`);
  }

  says(pattern: RegExp): Promise<void> {
    return until(`${pattern}`, () => pattern.test(this.out + this.err), WITHIN_MS).catch(
      (error) => {
        throw new Error(`${error.message}; it said: ${this.out}${this.err}`);
      },
    );
  }
}

const bench = (...args: string[]) => new Run(ROOST, ['bench', ...args, '-c', swarm]);

/** What happened at the boards since then. */
const since = (count: number) => boards.lines().slice(count);
const seen = (count: number, fields: object) =>
  since(count).find((line) =>
    Object.entries(fields).every(([name, value]) => line[name as keyof typeof line] === value),
  );

async function sees(count: number, fields: object) {
  await until(
    `${JSON.stringify(fields)} at the boards`,
    () => seen(count, fields) !== undefined,
    WITHIN_MS,
  );
  return seen(count, fields)!;
}

const between = (from: BoardLine, to: BoardLine) =>
  emulatedBetween(boards.lines(), from.mono, to.mono);

test('a missing port exits with code 4', async () => {
  const outcome = await roost(['bench', 'r3', 'read', '-c', swarm]);
  expect(outcome).toEqual({ code: 4, stdout: '', stderr: expect.stringContaining('nowhere') });
});

test('piped commands run in order, and a declined or unknown one gives exit code 2', async () => {
  const before = boards.lines().length;
  await boards.send('put r1 p1');
  const run = bench('p1');
  run.type('relay close 5', 'no', 'dock', 'yes', 'read', 'foo');
  run.child.stdin!.end();
  expect(await run.ended).toBe(2);
  // Only the declined command and the unknown one fail, so the docking has passed.
  expect(run.err.match(/^roost: .*/gm)).toEqual([
    expect.stringMatching(/\byes\b/),
    expect.stringContaining("'foo'"),
  ]);
  expect(run.out.match(/^\d(?=\/7 )/gm)?.join('')).toBe('1234567');
  expect(run.out).toMatch(/^contact +closed\b.*\bD2\b.*\blow\b/m);
  await sees(before, { event: 'relay', closed: false });
  const relay = since(before).filter(({ event }) => event === 'relay');
  expect(relay.map(({ closed }) => closed)).toEqual([true, false]);
  await boards.send('take r1');
});

test('deadman lets the firmware open the relay, and reports the measured time', async () => {
  const before = boards.lines().length;
  const { code, stdout, stderr } = await roost(['bench', 'p1', 'deadman', '--yes', '-c', swarm]);
  const measuredMs = Number(/(\d+) ms .*\b2000 ms/.exec(stdout)?.[1]);
  expect(measuredMs, stdout + stderr).toBeGreaterThan(1900);
  // The command measures real time, so it rightly fails a board that the machine has stalled.
  expect(code, stderr).toBe(measuredMs > 2000 + LATE_MS ? 5 : 0);
  const opened = await sees(before, { event: 'relay', closed: false });
  const closed = seen(before, { event: 'relay', closed: true })!;
  expect(opened.mono - closed.mono).toBeGreaterThan(1900);
  expect(between(closed, opened)).toBeLessThan(BEFORE_TIME_LIMIT_MS);
});

test('a single relay close command keeps the relay closed for its duration', async () => {
  const before = boards.lines().length;
  const startMs = monoMs();
  const outcome = await roost(['bench', 'p1', 'relay', 'close', '2', '--yes', '-c', swarm]);
  expect(outcome, outcome.stderr).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/\b2 s\b/),
  });
  const opened = await sees(before, { event: 'relay', closed: false });
  const closed = seen(before, { event: 'relay', closed: true })!;
  // A board that the machine has stalled closes its relay late.
  const stalledMs = closed.mono - startMs - emulatedBetween(boards.lines(), startMs, closed.mono);
  expect(opened.mono - closed.mono + stalledMs).toBeGreaterThan(1500);
});

test('calibrate writes the ratio to the board file, and keeps its comments', async () => {
  const before = readFileSync(ownBoard, 'utf8');
  const asked = await roost(['bench', 'r1', 'calibrate', '7.9', '-c', swarm]);
  expect([asked.code, asked.stderr]).toEqual([2, expect.stringMatching(/^roost: .*\byes\b/m)]);
  const absurd = await roost(['bench', 'r1', 'calibrate', '14', '--yes', '-c', swarm]);
  expect([absurd.code, absurd.stderr]).toEqual([2, expect.stringMatching(/^roost: .*\b14\b/m)]);
  expect(readFileSync(ownBoard, 'utf8')).toBe(before);

  const outcome = await roost(['bench', 'r1', 'calibrate', '7.9', '--yes', '-c', swarm]);
  expect(outcome.code).toBe(0);
  const [, ratio] = /\b3 -> (3\.\d+)\n/.exec(outcome.stdout)!;
  expect(readFileSync(ownBoard, 'utf8')).toBe(before.replace('ratio: 3.0', `ratio: ${ratio}`));
  const read = await roost(['bench', 'r1', 'read', '--json', '-c', swarm]);
  const document = JSON.parse(read.stdout);
  expect(document).toMatchObject({
    schemaVersion: 1,
    event: 'readings',
    id: 'r1',
    role: 'robot',
    board: { up: true, firmware: expect.stringMatching(/^RoostFirmata/) },
  });
  expect(document.battery.volts).toBeCloseTo(7.9, 0);
});

test('--json streams readings until stdout is closed', async () => {
  const run = new Run(ROOST, ['bench', 'p1', '--json', '-c', swarm]);
  await until('three documents', () => run.out.split('\n').length > 3, WITHIN_MS);
  const [first, second] = run.out
    .split('\n')
    .slice(0, 2)
    .map((line) => JSON.parse(line));
  expect(first).toMatchObject({ event: 'readings', id: 'p1', relay: { closed: false } });
  expect(second.t).toBeGreaterThan(first.t);
  run.child.stdout!.destroy();
  expect(await run.ended).toBe(0);
});

test('a second bench on one board is refused, and SIGTERM opens the relay', async () => {
  const before = boards.lines().length;
  const run = bench('p1');
  run.type('read');
  await run.says(/^contact/m);
  const other = await roost(['bench', 'p1', 'read', '-c', swarm]);
  expect([other.code, other.stderr]).toEqual([
    3,
    expect.stringMatching(new RegExp(`\\bp1\\b.*\\b${run.child.pid}\\b`)),
  ]);
  run.type('relay close 10', 'yes');
  const closed = await sees(before, { event: 'relay', closed: true });
  run.child.kill('SIGTERM');
  expect(await run.ended).toBe(0);
  const opened = await sees(before, { event: 'relay', closed: false });
  expect(between(closed, opened)).toBeLessThan(BEFORE_TIME_LIMIT_MS);
});

/** Preloaded: a crash in the middle of whatever goes on. */
const CRASH = `data:text/javascript,${encodeURIComponent('process.on("SIGUSR2",()=>{throw new Error("a crash")})')}`;

test('SIGINT, SIGHUP and a crash stop the motors, also without a dead-man switch', async () => {
  for (const [end, code] of [
    ['SIGINT', 0],
    ['SIGHUP', 0],
    ['SIGUSR2', 1],
  ] as const) {
    const before = boards.lines().length;
    const stated = ['--without-turn', 'r1', '--wheels-raised', 'r1'];
    const run = new Run(ROOST, ['bench', 'r1', ...stated, '-c', swarm], {
      NODE_OPTIONS: `--import=${CRASH}`,
    });
    run.type('motor both back 60 10');
    await sees(before, { event: 'motors', left: -60, right: -60 });
    const turning = boards.lines().length;
    run.child.kill(end);
    await sees(turning, { event: 'motors', left: 0, right: 0 });
    const [started, stopped] = ['motors', 'motors'].map((event, at) =>
      since(at === 0 ? before : turning).findLast((line) => line.event === event),
    );
    expect(between(started!, stopped!)).toBeLessThan(BEFORE_TIME_LIMIT_MS);
    expect(await run.ended).toBe(code);
    expect(run.err.includes('a crash')).toBe(code === 1);
  }
});

test('the panel takes commands on a terminal, obeys NO_COLOR, and restores the terminal', async () => {
  const command = `stty cols 80 rows 24; ${ROOST} bench p1 -c ${swarm}; echo "code $?"; stty -a`;
  const run = new Run('script', ['-qec', command, '/dev/null'], { TERM: 'xterm', NO_COLOR: '1' });
  await run.says(/RoostFirmata 1\.2[\s\S]*contact {6}open/);
  const before = boards.lines().length;
  run.child.stdin!.write('relay close\r');
  await run.says(/yes:/);
  run.child.stdin!.write('yes\r');
  await sees(before, { event: 'relay', closed: true });
  await run.says(/relay .*\d\.\d s/);
  // Esc, which is known as such when nothing follows it.
  run.child.stdin!.write('\x1b');
  await sees(before, { event: 'relay', closed: false });

  run.child.stdin!.write('\x03');
  await run.says(/code 0/);
  await run.ended;
  const [panel = '', after = ''] = run.out.split('\x1b[?1049l');
  expect(panel).toContain('\x1b[?1049h');
  // No sequence that ends in m, which is a colour.
  expect(panel.split('\x1b[').filter((part) => /^[\d;]*m/.test(part))).toEqual([]);
  // The reason for the exit stays visible after the panel has gone.
  expect(after.slice(0, after.indexOf('code 0'))).toMatch(/[a-z]+ [a-z]+/);
  expect(after).toMatch(/ icanon/);
  expect(after).toMatch(/ echo /);
});
