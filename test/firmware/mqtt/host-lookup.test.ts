import dns from 'node:dns';
import { expect, onTestFinished, test, vi } from 'vitest';
import { sharedLookup } from '../../../firmware/mqtt/host-lookup.ts';
import { countTimers } from '../../support/timers.ts';
import { linkTo } from './link.ts';

/** A resolver that answers only when the test does. */
function stage() {
  const timers = countTimers();
  const running: { name: string; hints?: number | undefined; end(result: string): void }[] = [];
  const lookup = sharedLookup((name, { hints }, done) => {
    const end = (result: string) =>
      result.startsWith('E')
        ? done(Object.assign(new Error(result), { code: result }), '')
        : done(null, result, 4);
    running.push({ name, hints, end });
  });
  const answers: string[] = [];
  const ask = (name: string) =>
    lookup(name, { hints: 32 }, (error, address) => answers.push(error?.code ?? String(address)));
  return { running, answers, ask, timers };
}

test('reconnects share a lookup that hangs, and other names get their own', () => {
  const { running, answers, ask } = stage();
  for (let attempt = 0; attempt < 100; attempt += 1) ask('stuck');
  ask('localhost');
  expect(running).toMatchObject([
    { name: 'stuck', hints: 32 },
    { name: 'localhost', hints: 0 },
  ]);
  running[0]!.end('EAI_AGAIN');
  expect(answers).toEqual(Array(100).fill('EAI_AGAIN'));
  ask('stuck');
  expect(running).toHaveLength(3);
});

test('a prompt answer wins, and the previous address is used while a lookup is slow', () => {
  const { running, answers, ask, timers } = stage();
  for (const address of ['127.0.0.1', '127.0.0.2']) {
    ask('hub');
    running.pop()!.end(address);
  }
  expect(timers()).toBe(0);
  ask('hub');
  vi.advanceTimersByTime(500);
  running.pop()!.end('127.0.0.3');
  ask('hub');
  vi.advanceTimersByTime(500);
  expect(answers).toEqual(['127.0.0.1', '127.0.0.2', '127.0.0.2', '127.0.0.3']);
});

test.each([
  ['EAI_AGAIN', ['127.0.0.1']],
  ['ENOTFOUND', []],
])('after %s, a slow lookup falls back to %j', (code, fallback) => {
  const { running, answers, ask } = stage();
  for (const result of ['127.0.0.1', code]) {
    ask('hub');
    running.pop()!.end(result);
  }
  ask('hub');
  vi.advanceTimersByTime(60_000);
  expect(answers).toEqual(['127.0.0.1', code, ...fallback]);
});

test('a timeout during the lookup blames the lookup, not the broker', async () => {
  const hanging = vi.spyOn(dns, 'lookup').mockImplementation(() => {});
  onTestFinished(() => hanging.mockRestore());
  const { promise, resolve } = Promise.withResolvers<string>();
  linkTo('mqtt://hanging.test', { timing: { connectTimeoutMs: 20 }, onDown: resolve });
  expect(await promise).toMatch(/^the lookup of the hostname hanging.test is taking too long/);
});
