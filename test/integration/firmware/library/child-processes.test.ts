/** Motions that run real scripts. Their deadlines pass in virtual time. */

import { type ChildProcessWithoutNullStreams as Child, spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { Motions } from '../../../../firmware/library/motions.ts';
import { HandTime } from '../../../hardware/hand-time.ts';
import { until } from '../../../support/until.ts';

/** Each script prints the ID of the process that drives. */
const PLAIN = 'echo $$; exec sleep 600';
const STUBBORN = `trap "" TERM; ${PLAIN}`;
const nested = (script: string): string => `sh -c '${script}'; true`;

type Work = (run: (signal?: AbortSignal) => Child, signal: AbortSignal) => unknown;

const passesSignal: Work = (run, signal) => once(run(signal), 'exit');
const ignoresSignal: Work = (run) => once(run(), 'exit');
const killsChild: Work = (run, signal) => {
  const child = run();
  signal.onabort = () => child.kill();
  return once(child, 'exit');
};
const startsHelper: Work = (run, signal) => run() && once(signal, 'abort');

async function interrupt(script: string, work: Work) {
  const time = HandTime.withoutIo();
  const state = { fault: null as string | null, isDriving: true, hasEnded: false, stops: 0 };
  const motions = new Motions({
    clock: time,
    makeTimer: time.makeTimer,
    stopMotors: () => state.stops++,
    logError: String,
    onFault: (fault) => (state.fault = fault),
  });
  const printed = Promise.withResolvers<Buffer>();
  const run = (signal?: AbortSignal): Child => {
    const child = spawn('sh', ['-c', script], { signal });
    child.stdout.on('data', printed.resolve).on('end', () => (state.isDriving = false));
    return child;
  };
  void motions.run('work', (signal) => work(run, signal));
  const pid = Number(await printed.promise);
  const passUntil = (what: string, holds: () => boolean, stepMs = 500) =>
    until(what, () => time.pass(stepMs).then(holds));
  const kill = async (): Promise<void> => {
    if (state.isDriving) process.kill(pid, 'SIGKILL');
    await passUntil('the script ends', () => !state.isDriving);
  };
  onTestFinished(kill);
  void motions.halt().then(() => (state.hasEnded = true));
  return { state, passUntil, kill };
}

test.each([
  ['passes its signal', passesSignal],
  ['kills the script', killsChild],
])("a script's child ends with a motion that %s", async (_, work) => {
  const { state, passUntil } = await interrupt(nested(PLAIN), work);
  // In such short steps, the test times out before the deadline for SIGKILL.
  await passUntil('both end', () => state.hasEnded && !state.isDriving, 4);
  expect(state.fault).toBeNull();
});

test.each([
  ['does not get the signal', PLAIN, ignoresSignal],
  ['ignores SIGTERM', STUBBORN, passesSignal],
  ['has a child that ignores SIGTERM', nested(STUBBORN), passesSignal],
])('a script that %s is a fault until it ends', async (_, script, work) => {
  const { state, passUntil, kill } = await interrupt(script, work);
  await passUntil('a fault or the end', () => state.fault !== null || state.hasEnded);
  expect(state).toMatchObject({ fault: expect.stringContaining('work()'), hasEnded: false });
  const { stops } = state;
  if (work === ignoresSignal) await kill();
  await passUntil('both end', () => state.hasEnded && !state.isDriving);
  expect([state.fault, state.stops > stops]).toEqual([null, true]);
});

test.each([
  ['a helper that the motion does not wait for', nested(PLAIN), startsHelper],
  ["a script's daemon", `setsid ${nested(PLAIN)}`, passesSignal],
])('%s keeps running', async (_, script, work) => {
  const { state, passUntil } = await interrupt(script, work);
  await passUntil('the motion ends', () => state.hasEnded);
  expect(state).toMatchObject({ fault: null, isDriving: true });
});
