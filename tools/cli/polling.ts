/** Waits for a condition, in real time or on the clock of a simulated zone. */
import { setTimeout } from 'node:timers/promises';

export interface PollingClock {
  readonly nowMs: () => number;
  readonly sleep: (ms: number) => Promise<void>;
}

export const REAL_TIME: PollingClock = {
  nowMs: () => performance.now(),
  sleep: (ms) => setTimeout(ms),
};

export const POLL_INTERVAL_MS = 100;

/** Also resolves after `limitMs`, so the caller checks the condition again. */
export async function pollUntil(
  isDone: () => boolean,
  limitMs: number,
  { nowMs, sleep }: PollingClock = REAL_TIME,
  everyMs: number = POLL_INTERVAL_MS,
): Promise<void> {
  const endMs = nowMs() + limitMs;
  while (!isDone() && nowMs() < endMs) await sleep(everyMs);
}

/** Reads until a value `isDone`, at least once. After `limitMs`, it resolves to the last one. */
export async function pollFor<T>(
  read: () => Promise<T>,
  isDone: (value: T) => boolean,
  limitMs: number,
  everyMs = 1000,
): Promise<T> {
  const endMs = performance.now() + limitMs;
  for (;;) {
    const value = await read();
    if (isDone(value) || performance.now() > endMs) return value;
    await setTimeout(everyMs);
  }
}
