import { describe, expect, test } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer, type Timers } from '../../../firmware/platform/timer.ts';

/** A timer whose time is moved by hand, and whose timeouts may fire early. */
function manualTimer(earlyMs = 0, onRing = () => {}) {
  let nowMs = 1000;
  let pending: { callback: () => void; atMs: number; delayMs: number } | null = null;
  let armed = 0;
  const timers: Timers = {
    setTimeout(callback, delayMs) {
      if (pending !== null) throw new Error('two timers at once');
      armed += 1;
      // As those of Node.js, which never fire within the same millisecond.
      pending = { callback, delayMs, atMs: nowMs + Math.max(delayMs, 1) - earlyMs };
      return pending;
    },
    clearTimeout(timer) {
      if (pending === timer) pending = null;
    },
  };
  const advanceTo = (atMs: number) => {
    for (let turns = 0; pending !== null && pending.atMs <= atMs; turns++) {
      if (turns > 10_000) throw new Error('the timer spins');
      const due: { callback: () => void; atMs: number } = pending;
      nowMs = Math.max(nowMs, due.atMs);
      pending = null;
      due.callback();
    }
    nowMs = atMs;
  };
  const rings: number[] = [];
  const ring = () => {
    rings.push(nowMs);
    onRing();
  };
  return {
    timer: clockTimer({ nowMs: () => nowMs }, ring, timers),
    rings,
    advanceTo,
    /** The clock goes on and the timers don't, as while the machine sleeps. */
    sleepMs(ms: number) {
      nowMs += ms;
      if (pending !== null) pending.atMs += ms;
    },
    pending: () => pending,
    armed: () => armed,
  };
}

describe('with fake timers', () => {
  test('a postponed deadline keeps the timeout, and fires at the new time', () => {
    const { timer, rings, advanceTo, armed } = manualTimer();
    for (const atMs of [1100, 1200, 1300]) timer.set(atMs);
    expect(armed()).toBe(1);
    advanceTo(2000);
    expect(rings).toEqual([1300]);
  });

  test('fires once, at the deadline', () => {
    const { timer, rings, advanceTo, pending } = manualTimer();
    timer.set(1500.5);
    advanceTo(1500);
    expect(rings).toEqual([]);
    advanceTo(1501);
    expect(rings).toEqual([1501]);
    advanceTo(9000);
    expect(rings).toHaveLength(1);
    expect(pending()).toBeNull();
  });

  test('a timer that fires early is set again', () => {
    const { timer, rings, advanceTo } = manualTimer(0.9);
    timer.set(1100);
    advanceTo(2000);
    expect(rings).toHaveLength(1);
    expect(rings[0]).toBeGreaterThanOrEqual(1100);
    expect(rings[0]).toBeLessThan(1102);
  });

  test('set replaces the deadline, and null cancels it', () => {
    const { timer, rings, advanceTo } = manualTimer();
    timer.set(1100);
    timer.set(1200);
    advanceTo(1150);
    expect(rings).toEqual([]);
    timer.set(null);
    advanceTo(2000);
    expect(rings).toEqual([]);
    timer.set(2100);
    timer.close();
    advanceTo(3000);
    expect(rings).toEqual([]);
  });

  test('a past deadline fires soon, but never synchronously', () => {
    const { timer, rings, advanceTo } = manualTimer();
    timer.set(0);
    expect(rings).toHaveLength(0);
    advanceTo(1001);
    expect(rings).toHaveLength(1);
  });

  test('still fires if it is repeatedly set to the current time', () => {
    const { timer, rings, advanceTo } = manualTimer();
    for (let atMs = 1000; atMs < 1010; atMs += 0.25) {
      advanceTo(atMs);
      timer.set(atMs);
    }
    expect(rings.length).toBeGreaterThanOrEqual(8);
    advanceTo(1012);
    const before = rings.length;
    timer.set(1012);
    timer.set(1500);
    advanceTo(1499);
    expect(rings).toHaveLength(before);
    advanceTo(1500);
    expect(rings.at(-1)).toBe(1500);
  });

  test('the callback can set the next deadline', () => {
    const { timer, rings, advanceTo } = manualTimer(0, () => {
      if (rings.length < 3) timer.set(rings.at(-1)! + 10);
    });
    timer.set(1010);
    advanceTo(2000);
    expect(rings).toEqual([1010, 1020, 1030]);
  });

  test('a deadline years ahead does not overflow, and is split into short timeouts', () => {
    const { timer, rings, advanceTo, pending, armed } = manualTimer();
    timer.set(1e15);
    expect(pending()!.delayMs).toBeLessThanOrEqual(1000);
    advanceTo(61_000);
    expect(rings).toHaveLength(0);
    expect(armed()).toBeLessThan(70);
    timer.set(Number.POSITIVE_INFINITY);
    advanceTo(70_000);
    expect(rings).toHaveLength(0);
  });

  test('fires within a second after the machine has slept past the deadline', () => {
    const { timer, rings, advanceTo, sleepMs } = manualTimer();
    timer.set(60_000);
    sleepMs(100_000);
    advanceTo(102_001);
    expect(rings).toHaveLength(1);
    expect(rings[0]).toBeLessThanOrEqual(102_000);
  });
});

test('never fires early with real timers', async () => {
  const clock = monotonicClock();
  let rang = Promise.withResolvers<number>();
  const timer = clockTimer(clock, () => rang.resolve(clock.nowMs()));
  for (let i = 0; i < 40; i++) {
    rang = Promise.withResolvers();
    const dueMs = clock.nowMs() + i * 0.37;
    timer.set(dueMs);
    expect(await rang.promise).toBeGreaterThanOrEqual(dueMs);
  }
});
