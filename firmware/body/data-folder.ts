/** The folders in which a user's program may write. */

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { SwarmConfig } from '../settings/swarm-config.ts';

export function programFolders(
  config: Pick<SwarmConfig, 'state'>,
  id: string,
): { readonly id: string; readonly dataFolder: string; readonly mirrorFolder: string } {
  const mirrorFolder = resolve(config.state, 'work', id);
  return { id, dataFolder: dataFolder(config, id), mirrorFolder };
}

/** Creates the folder if possible. On a board, the member's unit has set `ROOST_DATA`. */
export function dataFolder(
  { state }: Pick<SwarmConfig, 'state'>,
  id: string,
  env: NodeJS.ProcessEnv = process.env,
): string {
  const folder = env.ROOST_DATA ? resolve(env.ROOST_DATA) : join(state, 'data', id);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch {
    // A program that writes nothing must still start, and any other reports the error itself.
  }
  return folder;
}
