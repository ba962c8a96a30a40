import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { watchTimer } from '../../../firmware/service/member-service.ts';
import { feedWatchdog, watchdogMs } from '../../../firmware/service/notify.ts';

describe('the watchdog timeout from the environment', () => {
  test.each([
    [{}, null],
    [{ WATCHDOG_USEC: '30000000' }, 30_000],
    [{ WATCHDOG_USEC: '30000000', WATCHDOG_PID: '77' }, 30_000],
    [{ WATCHDOG_USEC: '30000000', WATCHDOG_PID: '78' }, null],
    [{ WATCHDOG_USEC: '0' }, null],
    [{ WATCHDOG_USEC: 'soon' }, null],
  ])('%j', (env, ms) => {
    expect(watchdogMs(env, 77)).toBe(ms);
  });
});

describe('the watchdog', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function feeding() {
    const state = { reason: null as string | null, feeds: 0, stalls: [] as string[] };
    const stop = feedWatchdog({
      timeoutMs: 30_000,
      stalled: () => state.reason,
      feed: () => {
        state.feeds += 1;
      },
      onStall: (reason) => void state.stalls.push(reason),
    });
    return { state, stop };
  }

  test('is fed immediately, and three times per timeout period', () => {
    const { state, stop } = feeding();
    expect(state.feeds).toBe(1);
    vi.advanceTimersByTime(30_000);
    expect(state.feeds).toBe(4);
    stop();
    vi.advanceTimersByTime(30_000);
    expect(state.feeds).toBe(4);
  });

  test('is not fed until a stalled loop resumes, and each stall is reported once', () => {
    const { state } = feeding();
    state.reason = 'it hangs';
    vi.advanceTimersByTime(29_000);
    expect(state).toMatchObject({ feeds: 1, stalls: ['it hangs'] });
    state.reason = null;
    vi.advanceTimersByTime(1000);
    expect(state.feeds).toBe(2);
    state.reason = 'it hangs again';
    vi.advanceTimersByTime(10_000);
    expect(state.stalls).toEqual(['it hangs', 'it hangs again']);
  });

  test('is still fed in time if the loop is late once, as after a freeze', () => {
    const { state } = feeding();
    vi.advanceTimersByTime(9000);
    state.reason = 'just thawed';
    vi.advanceTimersByTime(1000);
    state.reason = null;
    vi.advanceTimersByTime(1000);
    expect(state.feeds).toBe(2);
  });
});

describe('the watched timer of a loop', () => {
  function watched() {
    const world = { nowMs: 1000, set: [] as (number | null)[] };
    const timer = { set: (atMs: number | null) => void world.set.push(atMs) };
    return { world, alarm: watchTimer(timer, { nowMs: () => world.nowMs }) };
  }

  test('forwards its deadlines to the underlying timer', () => {
    const { world, alarm: timer } = watched();
    timer.set(1200);
    timer.set(null);
    expect(world.set).toEqual([1200, null]);
  });

  test('has stalled when it is long overdue', () => {
    const { world, alarm: timer } = watched();
    expect(timer.stalled()).toBeNull();
    timer.set(2000);
    for (const nowMs of [1500, 2000, 7000]) {
      world.nowMs = nowMs;
      expect(timer.stalled(), `${nowMs}`).toBeNull();
    }
    world.nowMs = 9001;
    expect(timer.stalled()).toMatchInlineSnapshot(`"the main loop is stalled (7 s overdue)"`);
    timer.set(9100);
    expect(timer.stalled()).toBeNull();
  });

  test('has not stalled if no deadline is set', () => {
    const { world, alarm: timer } = watched();
    timer.set(2000);
    timer.set(null);
    world.nowMs = 100_000;
    expect(timer.stalled()).toBeNull();
  });
});
