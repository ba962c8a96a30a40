/**
 * A deadline timer on top of setTimeout.
 *
 * setTimeout counts whole milliseconds, may fire slightly early, accepts at most 2^31 ms, and
 * pauses while the machine is suspended. So each timeout lasts at most a second, and the clock then
 * decides whether the deadline has been reached.
 */

import type { Clock, Timer } from '../../src/runtime/ports.ts';

/** After a suspend, a timer that is due fires at most this late. */
const LONGEST_WAIT_MS = 1000;

/** The system's timeout functions as a port, so that tests need not wait. */
export interface Timers {
  /** With `unref`, the timer does not keep the process alive. */
  setTimeout(callback: () => void, delayMs: number, options?: { readonly unref: boolean }): unknown;
  clearTimeout(timer: unknown): void;
}

export const systemTimers: Timers = {
  setTimeout(callback, delayMs, options) {
    const timer = setTimeout(callback, delayMs);
    return options?.unref ? timer.unref() : timer;
  },
  clearTimeout: (timer) => clearTimeout(timer as NodeJS.Timeout),
};

/** Calls `callback` periodically without keeping the process alive. Returns a function that stops it. */
export function startInterval(timers: Timers, callback: () => void, everyMs: number): () => void {
  const tick = () => {
    timer = timers.setTimeout(tick, everyMs, { unref: true });
    callback();
  };
  let timer = timers.setTimeout(tick, everyMs, { unref: true });
  return () => timers.clearTimeout(timer);
}

/** The result, or null after the time. Until then, the timer keeps the process alive. */
export function within<T>(result: Promise<T>, ms: number): Promise<T | null> {
  let timer: NodeJS.Timeout;
  const timeout = new Promise<null>((resolve) => {
    timer = setTimeout(resolve, ms, null);
  });
  return Promise.race([result, timeout]).finally(() => clearTimeout(timer));
}

interface ClockTimer extends Timer {
  /** Cancels the timer. */
  close(): void;
}

/**
 * Calls `fire` once when the clock has reached the deadline: never earlier, and never from within
 * set(). A pending deadline keeps the process alive.
 */
export function clockTimer(
  clock: Clock,
  fire: () => void,
  timers: Timers = systemTimers,
): ClockTimer {
  let dueMs: number | null = null;
  let timer: unknown = null;
  let wakesAtMs = 0;

  const wait = (atMs: number) => {
    const nowMs = clock.nowMs();
    const delayMs = Math.min(Math.ceil(atMs - nowMs), LONGEST_WAIT_MS);
    // A timeout takes at least 1 ms, so restarting a due one more often would starve it.
    wakesAtMs = delayMs <= 0 ? Number.NEGATIVE_INFINITY : Math.min(atMs, nowMs + delayMs);
    timer = timers.setTimeout(checkDeadline, Math.max(delayMs, 0));
  };
  const checkDeadline = () => {
    timer = null;
    if (dueMs === null) return;
    if (clock.nowMs() < dueMs) {
      wait(dueMs);
      return;
    }
    dueMs = null;
    fire();
  };
  const set = (atMs: number | null) => {
    dueMs = atMs;
    // Most frames postpone the deadline. Waking up early costs less than a new timeout for each.
    if (timer !== null && atMs !== null && atMs >= wakesAtMs) return;
    if (timer !== null) timers.clearTimeout(timer);
    timer = null;
    if (atMs !== null) wait(atMs);
  };
  return { set, close: () => set(null) };
}
