/**
 * Redlock: an expiring key on a majority of independent Redis servers. There is no notification
 * when the lock is free, so clients retry after a random delay.
 */

import { Redis } from 'ioredis';
import Redlock, { type Held, type RetrySettings } from 'redlock';
import { LEASE_MS, type Lock, RENEW_MS } from './lock.ts';

const FOREVER = -1;

/** Without `retry`, as published: again after 100 to 300 ms. */
export async function openRedlock(
  urls: readonly string[],
  retry: RetrySettings = {},
): Promise<Lock> {
  const servers = urls.map((url) => new Redis(url));
  await Promise.all(servers.map((server) => server.ping()));
  const redlock = new Redlock(servers, retry);
  let held: Held;
  let timer: NodeJS.Timeout;
  let renewal: Promise<unknown> = Promise.resolve();
  const renewLater = () => {
    timer = setTimeout(() => {
      renewal = held.extend(LEASE_MS).then(renewLater);
    }, RENEW_MS);
  };
  return {
    async acquire() {
      held = await redlock.lockWithOptions('lock', LEASE_MS, { retryCount: FOREVER });
      renewLater();
    },
    async release() {
      // A renewal that is on its way must not come after the release.
      await renewal;
      clearTimeout(timer);
      await held.unlock();
    },
  };
}
