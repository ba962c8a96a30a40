/** Functions that start real timers, scripts and workers. Roost's deadlines pass in virtual time. */

import { type ChildProcessWithoutNullStreams as Child, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { background, uninterrupted } from '../../../../bin/index.ts';
import { Motions } from '../../../../firmware/library/motions.ts';
import { FakeClock } from '../../../support/clock.ts';
import { until } from '../../../support/until.ts';

function start() {
  const time = FakeClock.withoutIo();
  const seen = { isOn: false, ticks: 0, stuckAtMs: null as number | null, log: [] as string[] };
  const motions = new Motions({
    clock: time,
    makeTimer: time.makeTimer,
    stopMotors: () => (seen.isOn = false),
    logError: String,
    warn: (text) => seen.log.push(text),
    onFault() {},
    exit: () => (seen.stuckAtMs = time.nowMs()),
  });
  const drive: Drive = () => Object.assign(seen, { isOn: true, ticks: seen.ticks + 1 });
  const passUntil = (what: string, holds: () => boolean, stepMs = 20) =>
    until(what, () => time.pass(stepMs).then(holds));
  const settle = async <Result>(promise: Promise<Result>, stepMs?: number) => {
    let isOver = false;
    void promise.then(() => (isOver = true));
    await passUntil('the call ends', () => isOver, stepMs);
    return promise;
  };
  /** Timers of one duration fire in their order, so any of the program would fire within these. */
  const drivesOn = async () => {
    const { ticks } = seen;
    for (let turn = 0; turn < 3; turn += 1) await sleep(1);
    return seen.ticks > ticks;
  };
  return { time, seen, motions, drive, passUntil, settle, drivesOn };
}

type Drive = (after?: unknown) => void;
const LOOPS: Record<string, (drive: Drive) => unknown> = {
  'an interval': (drive) => void setInterval(drive, 1),
  'an unreferenced interval': (drive) => void setInterval(drive, 1).unref(),
  'a chain of timeouts': function again(drive) {
    setTimeout(() => [drive(), again(drive)], 1);
  },
  'a loop that is not awaited': (drive) =>
    void (async () => {
      for (;;) drive(await sleep(1));
    })(),
};

test.each(Object.entries(LOOPS))('%s ends with a move that succeeds', async (_, loop) => {
  const { seen, motions, drive, settle, drivesOn } = start();
  const hasEnded = await settle(motions.run('backOff', () => [drive(), loop(drive)]));
  expect([hasEnded, await drivesOn(), seen.isOn]).toEqual([true, false, false]);
  expect(seen.log).toEqual([expect.stringMatching(/end-call.test.ts:\d+ .*backOff\(\)/)]);
});

test.each(Object.entries(LOOPS))('%s outlives a call of work, but not a stop', async (_, loop) => {
  const { seen, motions, drive, drivesOn } = start();
  await motions.run('work', () => loop(drive));
  await motions.run('work', () => {});
  expect(await drivesOn()).toBe(true);
  await motions.halt();
  expect([await drivesOn(), seen.isOn]).toEqual([false, false]);
});

test('a timer that starts after its function has ended never fires', async () => {
  const { motions, drive, settle, drivesOn } = start();
  const reply = Promise.withResolvers<void>();
  await settle(motions.run('driveTo', () => void reply.promise.then(() => setInterval(drive, 1))));
  reply.resolve();
  expect(await drivesOn()).toBe(false);
});

test('a timer in background() lives on, and finished timers are not logged', async () => {
  const { seen, motions, drive, settle, drivesOn } = start();
  let timer: NodeJS.Timeout;
  const move = async () => {
    timer = background(() => setInterval(drive, 1));
    await sleep(1);
    clearInterval(setInterval(drive, 1));
  };
  await settle(motions.run('driveTo', move));
  onTestFinished(() => clearInterval(timer));
  expect([await drivesOn(), seen.log]).toEqual([true, []]);
});

test("Node.js keeps its own timers, such as those of a function's fetch", async () => {
  const { seen, motions, settle } = start();
  const server = createServer((_, reply) => reply.end('ok')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as { port: number }).port}/`;
  let limit: AbortSignal;
  const move = async () => {
    await (await fetch(url)).text();
    limit = AbortSignal.timeout(1);
  };
  await settle(motions.run('driveTo', move));
  await until('the limit passes', () => limit.aborted);
  expect(seen.log).toEqual([]);
});

test('a loop that ignores its signal is cut after 0.5 s, and then needs a restart', async () => {
  const { time, seen, motions, drive, drivesOn } = start();
  void motions.run('work', async () => {
    for (;;) drive(await new Promise((resolve) => setTimeout(resolve, 1)));
  });
  await drivesOn();
  void motions.halt();
  expect(await drivesOn()).toBe(true);
  await time.pass(620);
  expect([await drivesOn(), seen.isOn, seen.stuckAtMs]).toEqual([false, false, null]);
  await time.pass(1000);
  expect(seen.stuckAtMs).toBe(800);
});

test.each([
  ['one long sleep', () => sleep(600_000)],
  ['uninterrupted()', () => uninterrupted(() => new Promise(() => {}))],
])('a function in %s gets 3 s', async (_, wait) => {
  const { time, seen, motions } = start();
  void motions.run('work', wait);
  await time.pass(0);
  void motions.halt();
  await time.pass(5000);
  expect(seen.stuckAtMs).toBe(3300);
});

test('a move that has returned waits for its uninterrupted task', async () => {
  const { time, motions, settle } = start();
  const [written, steps] = [Promise.withResolvers<void>(), [] as string[]];
  const save = async () => steps.push(await written.promise.then(() => sleep(1, 'saved')));
  const moved = motions.run('driveTo', () => void uninterrupted(save));
  await time.pass(2000);
  written.resolve();
  await settle(moved, 0.1);
  expect(steps).toEqual(['saved']);
});

test('a chain of immediates that outlives its function needs a restart', async () => {
  const { seen, motions, passUntil, settle } = start();
  const spin = (): unknown => seen.stuckAtMs === null && setImmediate(spin);
  const moved = motions.run('driveTo', spin);
  await passUntil('the function is stuck', () => seen.stuckAtMs !== null);
  await settle(moved);
  expect(seen.stuckAtMs).toBe(800);
});

test('a worker ends with its function', async () => {
  const { motions, settle } = start();
  let worker: Worker;
  await settle(motions.run('driveTo', () => (worker = new Worker('for (;;);', { eval: true }))));
  expect(worker!.threadId).toBe(-1);
});

/** Each script prints the ID of the process that drives. */
const PLAIN = 'echo $$; exec sleep 600';
const STUBBORN = `trap "" TERM; ${PLAIN}`;
const nested = (script: string): string => `sh -c '${script}'; true`;

type Work = (run: (signal?: AbortSignal) => Child, signal: AbortSignal) => unknown;
const passesSignal: Work = (run, signal) => once(run(signal), 'exit');
const ignoresSignal: Work = (run) => once(run(), 'exit');
const leavesIt: Work = (run) => run();

async function interrupt(script: string, work: Work, stepMs: number) {
  const { motions, settle, time } = start();
  const printed = Promise.withResolvers<Buffer>();
  let closed: Promise<unknown>;
  const run = (signal?: AbortSignal): Child => {
    const child = spawn('sh', ['-c', script], { signal });
    closed = once(child.stdout.on('data', printed.resolve), 'end');
    return child;
  };
  void motions.run('work', (signal) => work(run, signal));
  const pid = Number(await printed.promise);
  await settle(motions.halt(), stepMs);
  return { pid, closed: closed!, tookMs: time.nowMs() };
}

test.each([
  ['gets the signal', nested(PLAIN), passesSignal],
  ['does not get the signal', PLAIN, ignoresSignal],
  ['is left running', nested(PLAIN), leavesIt],
  ['becomes a daemon', `setsid -f ${nested(PLAIN)}`, passesSignal],
])('SIGTERM ends a script that %s', async (_, script, work) => {
  const { closed, tookMs } = await interrupt(script, work, 1);
  await closed;
  expect(tookMs).toBeLessThan(500);
});

test.each([
  ['ignores SIGTERM', STUBBORN],
  ['has a child that ignores SIGTERM', nested(STUBBORN)],
])('a script that %s is killed after 0.5 s', async (_, script) => {
  const { closed, tookMs } = await interrupt(script, passesSignal, 50);
  await closed;
  expect(tookMs).toBeGreaterThanOrEqual(500);
});

test('a script in background() keeps running', async () => {
  const { pid, closed } = await interrupt(PLAIN, (run) => background(run), 20);
  expect(process.kill(pid, 'SIGKILL')).toBe(true);
  await closed;
});
