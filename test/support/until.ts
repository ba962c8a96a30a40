/** Polls a condition, and names it in the error if it does not come true. */

import { setTimeout as sleep } from 'node:timers/promises';

/** The pause grows with the wait, so that short waits end promptly and long ones cost little CPU. */
const MIN_PAUSE_MS = 10;
const MAX_PAUSE_MS = 50;

export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  withinMs = 45_000,
): Promise<void> {
  const startMs = performance.now();
  while (!(await condition())) {
    const waitedMs = performance.now() - startMs;
    if (waitedMs > withinMs) throw new Error(`not within ${withinMs} ms: ${what}`);
    await sleep(Math.min(Math.max(waitedMs / 20, MIN_PAUSE_MS), MAX_PAUSE_MS));
  }
}
