/** Finds out whether a member is running on this machine. */

import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';

export interface MemberProcess {
  /** Null if it was not recorded. */
  readonly pid: number | null;
}

/** The process that runs member `id` with this state folder, or null. Creates the folder. */
export async function whoRuns(state: string, id: string): Promise<MemberProcess | null> {
  try {
    await (await acquireIdentity(state, id)).release();
    return null;
  } catch (error) {
    if (!(error instanceof IdentityTaken)) throw error;
    return { pid: error.pid };
  }
}
