/** `roost bench` as a person runs it: processes, real ptys, and real firmware on virtual boards, seen at the pins. */

import { type ChildProcess, spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { shippedBoardFile } from '../../../firmware/config/default-boards.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { type Boards, missedMs, startBoards } from '../../integration/processes/boards.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const WITHIN_MS = 30_000;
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
  - { id: r2, rank: 2, board: virtual }
  - { id: r3, rank: 3, board: { johnny-five: firmata, port: ./nowhere } }
pads:
  - { id: p1, ${at('')}, guard: controller }
`,
  );
  const only = join(scratch, 'boards.yaml');
  writeFileSync(only, readFileSync(swarm, 'utf8').replace(/^.*nowhere.*\n/m, ''));
  boards = await startBoards(only, { speed: 1, battery: 60 });
}, 60_000);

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

test.each([
  ['r2', 3],
  ['r9', 3],
  ['r1 relay close', 2],
  ['r1 stop', 2],
  ['r3 read', 4],
])('roost bench %s is refused with exit code %i', async (line, code) => {
  const outcome = await roost(['bench', ...line.split(' '), '-c', 'swarm.yaml'], { cwd: scratch });
  expect([outcome.code, outcome.stdout]).toEqual([code, '']);
  // After a missing port, the message lists the serial ports of this machine.
  const error = /^roost: .*/m.exec(outcome.stderr)?.[0].replace(/(?<=nowhere);.*/, '');
  expect(error?.replaceAll(`${scratch}/`, '')).toMatchSnapshot();
});

test('a pipe: power by hand and a docking, one line after the other', async () => {
  const before = boards.lines().length;
  await boards.send('put r1 p1');
  const run = bench('p1');
  run.type('relay close 5', 'no', 'dock', 'yes', 'read', 'foo');
  run.child.stdin!.end();
  expect(await run.ended).toBe(2);
  expect(
    run.err.match(/^roost: .*/gm)?.map((line) => line.replace(ROOST, 'roost')),
  ).toMatchInlineSnapshot(`
    [
      "roost: canceled because you did not type yes",
      "roost: unknown command 'foo'; type help to list the commands",
    ]
  `);
  const steps = run.out.slice(0, run.out.search(/^board /m));
  // Without current, the sensor's noise has either sign.
  expect(steps.replaceAll(/[+-]\d\.\d\d A/g, 'AMPS')).toMatchInlineSnapshot(`
    "1/7 check that the LED is blinking fast
    2/7 put a robot on the pad
        OK: contact at D2 closed
    3/7 close the relay
        OK: feedback contact closed
    4/7 check the charging current
        OK: at least 0.05 A (measured AMPS)
    5/7 open the relay
        OK: feedback contact open
    6/7 check that the current has stopped
        OK: less than 0.05 A (measured AMPS)
    7/7 check that the LED is off
    all steps passed
    "
  `);
  expect(run.out).toMatch(/^contact +closed\b.*\bD2\b.*\blow\b/m);
  await sees(before, { event: 'relay', closed: false });
  const relay = since(before).filter(({ event }) => event === 'relay');
  expect(relay.map(({ closed }) => closed)).toEqual([true, false]);
  await boards.send('take r1');
}, 60_000);

test('the dead-man is measured, and so the pins have it', async () => {
  let before: number;
  let outcome: Awaited<ReturnType<typeof roost>>;
  let stalledMs: number;
  // An emulated chip that the machine has stalled really is late, so that measurement is repeated.
  do {
    before = boards.lines().length;
    const missedBeforeMs = await missedMs(boards);
    outcome = await roost(['bench', 'p1', 'deadman', '--yes', '-c', swarm]);
    stalledMs = (await missedMs(boards)) - missedBeforeMs;
  } while (/too late/.test(outcome.stderr) && stalledMs > 100);
  expect(outcome.stderr).not.toMatch(/^roost:/m);
  expect(outcome.code).toBe(0);
  const [, output] = /(\d+) ms .*\b2000 ms/.exec(outcome.stdout)!;
  const opened = await sees(before, { event: 'relay', closed: false });
  const closed = seen(before, { event: 'relay', closed: true })!;
  expect(Number(output)).toBeGreaterThan(1900);
  // It was closed for a moment longer than it was left alone.
  expect(opened.mono - closed.mono).toBeGreaterThan(1900);
}, 60_000);

test('one command that closes the relay gives it its time', async () => {
  const before = boards.lines().length;
  const missedBeforeMs = await missedMs(boards);
  const outcome = await roost(['bench', 'p1', 'relay', 'close', '2', '--yes', '-c', swarm]);
  expect(outcome.code).toBe(0);
  expect(outcome.stdout).toMatchInlineSnapshot(`
    "relay closed; it will open automatically within 2 s
    "
  `);
  const opened = await sees(before, { event: 'relay', closed: false });
  const closedMs = opened.mono - seen(before, { event: 'relay', closed: true })!.mono;
  // A board that the machine holds up closes its relay late.
  const lateMs = (await missedMs(boards)) - missedBeforeMs;
  expect(closedMs + lateMs).toBeGreaterThan(1500);
}, 60_000);

test('a voltmeter reading gets into the board file, and its comments stay there', async () => {
  const before = readFileSync(ownBoard, 'utf8');
  const asked = await roost(['bench', 'r1', 'calibrate', '7.9', '-c', swarm]);
  expect(asked.code).toBe(2);
  expect(/^roost: .*/m.exec(asked.stderr)?.[0]).toMatchInlineSnapshot(
    `"roost: canceled because you did not type yes"`,
  );
  const absurd = await roost(['bench', 'r1', 'calibrate', '14', '--yes', '-c', swarm]);
  expect([absurd.code, absurd.stderr]).toEqual([2, expect.stringMatching(/^roost: .*\b14\b/m)]);
  expect(readFileSync(ownBoard, 'utf8')).toBe(before);

  const outcome = await roost(['bench', 'r1', 'calibrate', '7.9', '--yes', '-c', swarm]);
  expect(outcome.code).toBe(0);
  const [, ratio] = /ratio 3 -> (3\.\d+)\n/.exec(outcome.stdout)!;
  expect(readFileSync(ownBoard, 'utf8')).toBe(before.replace('ratio: 3.0', `ratio: ${ratio}`));
  const read = await roost(['bench', 'r1', 'read', '--json', '-c', swarm]);
  const document = JSON.parse(read.stdout);
  expect(document).toMatchObject({
    schemaVersion: 1,
    event: 'readings',
    id: 'r1',
    role: 'robot',
    board: { up: true, firmware: expect.stringMatching(/^StandardFirmata/) },
  });
  expect(document.battery.volts).toBeCloseTo(7.9, 0);
}, 90_000);

test('readings as JSON, again and again, until the reader has gone', async () => {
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
}, 60_000);

test('two at one board: the second is told of the first; a signal switches everything off', async () => {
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
  // It would have been closed for ten seconds.
  expect(opened.mono - closed.mono).toBeLessThan(9000);
}, 60_000);

/** Preloaded: a crash in the middle of whatever goes on. */
const CRASH = `data:text/javascript,${encodeURIComponent('process.on("SIGUSR2",()=>{throw new Error("a crash")})')}`;

test('motors are off after Ctrl-C, a terminal that is gone and a crash, also with a firmware that has no dead-man', async () => {
  for (const [end, code] of [
    ['SIGINT', 0],
    ['SIGHUP', 0],
    ['SIGUSR2', 1],
  ] as const) {
    const before = boards.lines().length;
    const run = new Run(ROOST, ['bench', 'r1', '--yes', '-c', swarm], {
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
    // It would have turned for ten seconds.
    expect(stopped!.mono - started!.mono).toBeLessThan(9000);
    expect(await run.ended).toBe(code);
    expect(run.err.includes('a crash')).toBe(code === 1);
  }
}, 90_000);

test('a panel on a real terminal: redrawn in place, restored at the end, without colours where nobody wants them', async () => {
  const command = `stty cols 80 rows 24; ${ROOST} bench p1 -c ${swarm}; echo "code $?"; stty -a`;
  const run = new Run('script', ['-qec', command, '/dev/null'], { TERM: 'xterm', NO_COLOR: '1' });
  await run.says(/RoostFirmata 1\.1[\s\S]*contact {6}open/);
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
  expect(
    after.slice(0, after.indexOf('code 0')).replaceAll('\r', '').trim().split('\n').at(-1),
  ).toMatchInlineSnapshot(`"stopped; all outputs are off"`);
  expect(after).toMatch(/ icanon/);
  expect(after).toMatch(/ echo /);
}, 60_000);
