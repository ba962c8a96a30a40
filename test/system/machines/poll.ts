/** Waits for a condition on a machine. Each check starts several processes, so checks are infrequent. */

import { setTimeout as sleep } from 'node:timers/promises';

const INTERVAL_MS = 400;
/** Several machines boot and update at the same time. */
export const TIMEOUT_MS = 240_000;

export async function poll(
  what: string,
  condition: () => boolean | Promise<boolean>,
): Promise<void> {
  const deadlineMs = performance.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > deadlineMs) throw new Error(`not within ${TIMEOUT_MS} ms: ${what}`);
    await sleep(INTERVAL_MS);
  }
}
