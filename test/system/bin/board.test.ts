/** `roost board` as a person runs it: real firmware at a real pty, the serialport package on the other side. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SerialPort } from 'serialport';
import { afterEach, expect, test } from 'vitest';
import { SafeFirmata } from '../../../hardware/link/safe-firmata.ts';
import { boardSetupOf } from '../../../tools/board/action.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { bootLoaderHex, OLD_BOOT_LOADER } from '../../support/boot-loader.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const WITHIN_MS = 60_000;
const running: ChildProcess[] = [];
const ports: SerialPort[] = [];
let paths = 0;

afterEach(async () => {
  await Promise.all(
    ports.splice(0).map(
      (port) =>
        new Promise<void>((resolve) => {
          if (port.isOpen) port.close(() => resolve());
          else resolve();
        }),
    ),
  );
  for (const child of running.splice(0)) child.kill('SIGKILL');
});

function freshPath(): string {
  paths += 1;
  return join(scratch, `board${paths}`);
}

interface BoardEvent {
  readonly mono: number;
  readonly event: string;
  readonly [field: string]: unknown;
}

class Run {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
  out = '';
  err = '';

  constructor(args: readonly string[]) {
    this.child = spawn(ROOST, ['board', ...args], { stdio: 'pipe' });
    running.push(this.child);
    this.child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.out += text;
    });
    this.child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.err += text;
    });
    this.ended = new Promise((resolve) => this.child.once('close', resolve));
  }

  /** The first output lists the ports, which exist by then. */
  async ready(): Promise<this> {
    await until('the ports exist', () => this.out.includes('\n'), WITHIN_MS);
    return this;
  }

  /** Types a command and waits for its answer. */
  async type(line: string): Promise<BoardEvent> {
    const before = this.of('answer').length;
    this.child.stdin?.write(`${line}\n`);
    await until(`an answer to ${line}`, () => this.of('answer').length > before, WITHIN_MS);
    return this.of('answer')[before]!;
  }

  events(): BoardEvent[] {
    const whole = this.out.slice(0, this.out.lastIndexOf('\n') + 1);
    return whole
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as BoardEvent);
  }

  of(event: string): BoardEvent[] {
    return this.events().filter((printed) => printed.event === event);
  }

  async says(event: string, fields: object): Promise<void> {
    const isIt = (printed: BoardEvent) =>
      Object.entries(fields).every(([field, value]) => printed[field] === value);
    await until(`${event} ${JSON.stringify(fields)}`, () => this.of(event).some(isIt), WITHIN_MS);
  }
}

/** Firmata at a port, when the firmware has answered. */
async function firmataAt(path: string): Promise<{ port: SerialPort; firmata: SafeFirmata }> {
  const port = new SerialPort({ path, baudRate: 57_600, autoOpen: false });
  ports.push(port);
  // When a port was closed, its path is gone for a moment while a new pty takes its place.
  const opens = () => new Promise<boolean>((resolve) => port.open((error) => resolve(!error)));
  await until('the port opens', opens, WITHIN_MS);
  const firmata = new SafeFirmata(port as never);
  await until('the firmware answers', () => firmata.isReady, WITHIN_MS);
  return { port, firmata };
}

const isStopped = ({ pid }: ChildProcess) =>
  /\) T /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
const monoMs = () => Number(process.hrtime.bigint()) / 1e6;

test('a robot board resets when its port opens, drives by its pins, and quit removes the port', async () => {
  const path = freshPath();
  const run = await new Run(['--pty', path, '--json', '--drive', '300ms', '--speed', '60']).ready();
  expect(run.events()[0]).toEqual({
    schemaVersion: 1,
    mono: expect.any(Number),
    event: 'ready',
    boards: [{ id: 'robot', role: 'robot', path }],
  });
  const { firmata, port } = await firmataAt(path);
  expect(firmata.firmware.name).toBe('RoostFirmata');
  await run.says('open', { board: 'robot' });
  await run.says('start', { board: 'robot' });
  const { PWM, OUTPUT } = firmata.MODES;
  const startMs = monoMs();
  for (const [pwm, direction] of [
    [5, 4],
    [6, 7],
  ] as const) {
    firmata.pinMode(direction, OUTPUT);
    firmata.pinMode(pwm, PWM);
    firmata.digitalWrite(direction, 1);
    firmata.pwmWrite(pwm, 153);
  }
  await run.says('motors', { board: 'robot', left: 60, right: 60 });
  await run.says('stand', { board: 'robot', at: 'pad', pad: 'pad' });
  await run.says('charging', { board: 'robot', pad: 'pad', on: true });
  // Times are those of CLOCK_MONOTONIC, as in this process.
  const [moved] = run.of('motors').filter(({ right }) => right === 60);
  expect(moved!.mono).toBeGreaterThan(startMs - 5);
  expect(moved!.mono).toBeLessThan(monoMs());
  const [docked] = run.of('contact').filter(({ board }) => board === 'robot');
  expect(docked!.mono - moved!.mono).toBeGreaterThan(250);

  port.close();
  await run.says('closed', { board: 'robot' });
  expect((await run.type('stats')).statistics).toMatchObject({
    bumps: 0,
    boards: [{ id: 'robot', opened: 1, resets: 1, overruns: 0 }],
  });
  expect(await run.type('quit')).toMatchObject({ ok: true });
  expect(await run.ended).toBe(0);
  expect(run.events().at(-1)).toMatchObject({ event: 'end', statistics: { bumps: 0 } });
  expect(existsSync(path)).toBe(false);
});

test("unplug and cut remove a pad's port, and plug restores it", async () => {
  const path = freshPath();
  const run = await new Run(['--pty', path, '--json', '--board', 'pad-uno']).ready();
  const { firmata, port } = await firmataAt(path);
  expect(firmata.firmware.name).toBe('RoostFirmata');
  let isGone = false;
  port.on('close', () => {
    isGone = true;
  });
  expect(await run.type('unplug pad')).toMatchObject({ ok: true });
  await until('the port hangs up', () => isGone, WITHIN_MS);
  expect(existsSync(path)).toBe(false);
  expect(await run.type('plug pad')).toMatchObject({ ok: true });
  await firmataAt(path);
  expect(await run.type('cut pad')).toMatchObject({ ok: true });
  expect(existsSync(path)).toBe(false);
  await run.type('plug pad');

  // A robot is carried onto it, and the world tells.
  await run.type('put robot pad');
  await run.says('contact', { board: 'pad', closed: true });
  expect(await run.type('put robot somewhere')).toMatchObject({ ok: false });
});

test('garbage reaches the host, and the firmware command replaces the firmware', async () => {
  const path = freshPath();
  const run = await new Run(['--pty', path, '--json', '--board', 'pad-uno']).ready();
  const { port } = await firmataAt(path);
  // One that hangs says nothing itself.
  await run.type('hang pad');
  let bytes = 0;
  port.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
  });
  expect(await run.type('garbage pad 500')).toMatchObject({ ok: true });
  await until('the noise comes', () => bytes >= 500, WITHIN_MS);
  await run.type('resume pad');
  expect(await run.type('firmware pad standard')).toMatchObject({ ok: true });
  expect(await run.type('firmware pad ./nowhere.hex')).toMatchObject({
    ok: false,
    text: expect.stringContaining('./nowhere.hex'),
  });
  port.close();
  // Opened again before that, the port would be the same one, and its board would not be reset.
  await run.says('closed', { board: 'pad' });
  const { firmata } = await firmataAt(path);
  expect(firmata.firmware.name).toBe('StandardFirmata.ino');
});

test('without --json, events and statistics are printed as text', async () => {
  const path = freshPath();
  const run = await new Run(['--pty', path]).ready();
  run.child.stdin?.write('put robot pad\n');
  await until('it is told', () => /robot .* 60 %/.test(run.out), WITHIN_MS);
  run.child.stdin?.end();
  run.child.kill('SIGINT');
  expect(await run.ended).toBe(0);
  expect(run.out).toContain(`robot  ${path}\n`);
  // The answer to the command, and the statistics, in which no byte has passed.
  expect(run.out).toMatch(/^robot .* pad$/m);
  expect(run.out).toMatch(/^robot .*\b0\b.*\b0\b/m);
  expect(existsSync(path)).toBe(false);
});

test('a stalled process reports the time that its boards missed', async () => {
  const run = await new Run(['--pty', freshPath(), '--json']).ready();
  await run.type('stats');
  run.child.kill('SIGSTOP');
  await until('the process is stopped', () => isStopped(run.child), WITHIN_MS);
  await sleep(700);
  run.child.kill('SIGCONT');
  const sum = (printed: readonly BoardEvent[]) =>
    printed.reduce((ms, one) => ms + Number(one.ms ?? 0), 0);
  await until('it is told', () => sum(run.of('missed')) > 500, WITHIN_MS);
  const { mono, statistics } = await run.type('stats');
  const { missedMs, elapsedMs } = statistics as Record<string, number>;
  // A busy machine may hold it up once more, after the answer.
  const before = run.of('missed').filter((printed) => printed.mono <= mono);
  expect(Math.abs(missedMs! - sum(before))).toBeLessThan(1);
  expect(missedMs).toBeLessThan(elapsedMs!);
});

test('a port path that is taken or in a missing directory exits with code 4', async () => {
  const taken = join(scratch, 'taken');
  writeFileSync(taken, 'mine');
  for (const path of [taken, join(scratch, 'nowhere/uno')]) {
    const outcome = await roost(['board', '--pty', path]);
    expect(outcome).toEqual({ code: 4, stdout: '', stderr: expect.stringContaining(path) });
  }
});

const AT_PORT = '{ johnny-five: firmata, port: ./%id.port }';

function swarmFile(): string {
  const file = join(mkdtempSync(join(scratch, 'swarm')), 'swarm.yaml');
  const lines = [
    'swarm: test',
    'zone: main',
    'key: { env: ROOST_KEY }',
    'radio: { mqtt: "mqtt://localhost:1883" }',
    'timing: lan',
    'robots:',
    `  - { id: r1, rank: 1, board: ${AT_PORT} }`,
    '  - { id: r2, rank: 2, board: virtual }',
    'pads:',
    `  - { id: p1, board: ${AT_PORT}, guard: controller }`,
    '',
  ];
  writeFileSync(file, lines.join('\n'));
  return file;
}

test('each Arduino of a swarm gets its port, and shares the world with virtual members', async () => {
  const file = swarmFile();
  const run = await new Run(['-c', file, '--json', '--battery', '40']).ready();
  const folder = dirname(file);
  expect(run.events()[0]!.boards).toEqual([
    { id: 'r1', role: 'robot', path: join(folder, 'r1.port') },
    { id: 'p1', role: 'pad', path: join(folder, 'p1.port') },
  ]);
  await run.type('put r2 p1');
  expect(await run.type('put r1 p1')).toMatchObject({
    ok: false,
    text: expect.stringContaining('r2'),
  });
  const { statistics } = await run.type('stats');
  expect(statistics).toMatchObject({
    robots: [{ id: 'r1' }, { id: 'r2' }],
    pads: [{ id: 'p1', closures: 0 }],
  });
  run.child.kill('SIGTERM');
  expect(await run.ended).toBe(0);
  expect(run.events().at(-1)!.event).toBe('end');
  expect(existsSync(join(folder, 'p1.port'))).toBe(false);
});

test('--firmware none with --boot-loader gives an empty chip that has the boot loader', () => {
  const defaults = { config: '', set: [], pty: 'uno', speed: 1, battery: 60, driveMs: 1, seed: 1 };
  const { members } = boardSetupOf({ ...defaults, firmware: 'none', bootLoader: OLD_BOOT_LOADER });
  expect(members).toMatchObject([{ hex: null, bootLoader: bootLoaderHex('old') }]);
});
