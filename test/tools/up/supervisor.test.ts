// Who keeps the members of `roost up` running, with processes that are only pretended.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Member, type ProcessExit, Supervisor } from '../../../tools/up/supervisor.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

function stage(ids = ['r1', 'r2', 'p1']) {
  const reported: string[] = [];
  const signals: string[] = [];
  const running = new Map<string, (end: ProcessExit) => void>();
  let allGone = 0;
  let starts = 0;
  const supervisor = new Supervisor({
    members: ids.map((id): Member => ({ id, role: id.startsWith('p') ? 'pad' : 'robot' })),
    launch({ id }) {
      starts += 1;
      const { promise: gone, resolve } = Promise.withResolvers<ProcessExit>();
      running.set(id, resolve);
      return { gone, kill: (signal) => void signals.push(`${signal} ${id}`) };
    },
    report: (text) => reported.push(text),
    onAllGone: () => {
      allGone += 1;
    },
  });
  const end = async (id: string, isGraceful: boolean, why: string) => {
    running.get(id)!({ isGraceful, why });
    await vi.advanceTimersByTimeAsync(0);
  };
  return {
    ...{ supervisor, told: reported, signals, end },
    starts: () => starts,
    allGone: () => allGone,
    crash: (id: string) => end(id, false, 'out of memory'),
  };
}

test('a crashed member is reported and restarted with a backoff, which a long run resets', async () => {
  const { supervisor, crash, told: reported, starts } = stage(['r1']);
  for (const seconds of [1, 2, 4, 8, 16, 32, 60, 60]) {
    await crash('r1');
    expect(reported.at(-1)).toMatch(new RegExp(`r1.*out of memory.* ${seconds} s`));
    const before = starts();
    await vi.advanceTimersByTimeAsync(seconds * 1000 - 1);
    expect(starts()).toBe(before);
    await vi.advanceTimersByTimeAsync(1);
    expect(starts()).toBe(before + 1);
  }
  await vi.advanceTimersByTimeAsync(61_000);
  await crash('r1');
  expect(reported.at(-1)).toMatchInlineSnapshot(`"r1 crashed: out of memory; restarting in 1 s"`);
  expect(supervisor.restarts.get('r1')).toBe(8);
});

test('a stopped member is not restarted, and supervision ends with the last member', async () => {
  const { end, crash, allGone, starts } = stage(['r1', 'r2']);
  await crash('r2');
  await end('r1', true, 'the swarm is shut down');
  expect(allGone()).toBe(0);
  await vi.advanceTimersByTimeAsync(1000);
  await end('r2', true, 'the swarm is shut down');
  expect([allGone(), starts()]).toEqual([1, 3]);
});

test('pads stop after all robots, and pending restarts are canceled', async () => {
  const { supervisor, signals, end, crash, starts } = stage();
  await crash('r2');
  let over = false;
  void supervisor.stop().then(() => {
    over = true;
  });
  await vi.advanceTimersByTimeAsync(5000);
  expect(signals).toEqual(['SIGTERM r1']);
  supervisor.hurry();
  expect(signals.slice(1)).toEqual(['SIGTERM r1', 'SIGTERM p1']);
  await end('r1', true, '');
  expect([signals.at(-1), over]).toEqual(['SIGTERM p1', false]);
  await end('p1', true, '');
  expect([over, starts()]).toEqual([true, 3]);
});

test('a member that does not exit is killed', async () => {
  const { supervisor, signals } = stage(['r1']);
  void supervisor.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(signals).toEqual(['SIGTERM r1', 'SIGKILL r1']);
});
