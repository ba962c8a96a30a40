/** Serializes changes to the administrator's key file, so each builds on the previous one. */

import { dirname } from 'node:path';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import type { Administrator } from '../keys/administrator.ts';

/** Throws an ExitError immediately if another process holds the lock. */
export async function withKeyFileLock<T>(
  administrator: Administrator,
  act: () => Promise<T>,
): Promise<T> {
  const lock = await acquireIdentity(dirname(administrator.path), 'change-of-key').catch(
    (error: unknown) => {
      if (!(error instanceof IdentityTaken)) throw error;
      const who = error.pid === null ? '' : ` (process ${error.pid})`;
      throw new ExitError(
        `another key change is in progress${who}; wait for it to finish`,
        EXIT.config,
      );
    },
  );
  try {
    // The file was read before locking. Another process may have distributed a key since then.
    administrator.reload();
    return await act();
  } finally {
    await lock.release();
  }
}
