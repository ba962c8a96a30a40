/** What a user's program is given: the folders in which it may write, and no swarm key. */

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ProgramConnection } from '../../hardware/program/link.ts';
import { ConfigError } from '../settings/config-error.ts';
import { isMapping, valueAt } from '../settings/path.ts';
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

/** Hides every variable that the swarm names as `key.env`, because a key can speak for any member. */
export async function withKeysHidden(
  connection: ProgramConnection,
  { key, file }: Pick<SwarmConfig, 'key' | 'file'>,
): Promise<ProgramConnection> {
  if (connection.kind !== 'program') return connection;
  const inUse = 'env' in key ? [key.env] : [];
  return { ...connection, hiddenVariables: [...inUse, ...(await keyVariablesIn(file))] };
}

/** A loaded configuration lacks the variables of other zones, and one that was overridden. */
async function keyVariablesIn(file: string): Promise<string[]> {
  // Loaded on demand: other members start without the YAML parser.
  const { readSource } = await import('../settings/source.ts');
  try {
    const { value } = readSource(file);
    const zones = isMapping(value.zones) ? value.zones : { [String(value.zone)]: null };
    return Object.entries(zones).flatMap(([zone, own]) => {
      const name = valueAt(own, ['key', 'env']) ?? valueAt(value, ['key', 'env']);
      return typeof name === 'string' ? name.replaceAll('%zone', zone) : [];
    });
  } catch (error) {
    // The file was edited after it was loaded, which must not stop a running member.
    if (error instanceof ConfigError) return [];
    throw error;
  }
}
