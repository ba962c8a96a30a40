/** Polls a condition, and names it in the error if it does not come true. */

import { setTimeout as sleep } from 'node:timers/promises';

/** The pause grows with the wait, so that short waits end promptly and long ones cost little CPU. */
const MIN_PAUSE_MS = 10;
const MAX_PAUSE_MS = 50;

/** The deadline begins once `isStarting` is false, because a start takes as long as the machine is busy. */
export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  withinMs = 45_000,
  isStarting = (): boolean => false,
): Promise<void> {
  const startMs = performance.now();
  let readyMs = startMs;
  while (!(await condition())) {
    const nowMs = performance.now();
    if (isStarting()) readyMs = nowMs;
    if (nowMs - readyMs > withinMs) throw new Error(`not within ${withinMs} ms: ${what}`);
    const waitedMs = nowMs - startMs;
    await sleep(Math.min(Math.max(waitedMs / 20, MIN_PAUSE_MS), MAX_PAUSE_MS));
  }
}
