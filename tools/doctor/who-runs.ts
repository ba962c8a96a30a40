/** Finds out whether a member is running on this machine. */

import { existsSync } from 'node:fs';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';

/** Describes the process that runs member `id` with this state folder, or resolves with null. */
export async function whoRuns(state: string, id: string): Promise<string | null> {
  try {
    await (await acquireIdentity(state, id)).release();
    return null;
  } catch (error) {
    if (!(error instanceof IdentityTaken)) throw error;
    return error.pid === null ? 'another process' : `process ${error.pid}`;
  }
}

/** Like `whoRuns`, but it creates no state folder, and an unusable one counts as not running. */
export async function isRunning(state: string, id: string): Promise<boolean> {
  return existsSync(state) && (await whoRuns(state, id).catch(() => null)) !== null;
}
