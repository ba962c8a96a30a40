/** Keeps swarm keys out of the environment of a user's program: a key can speak for any member. */

import type { ProgramConnection } from '../../hardware/program/link.ts';
import { ConfigError } from '../settings/config-error.ts';
import { valueAt } from '../settings/path.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';

/** The connection, with every variable hidden that the swarm names as `key.env`. */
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
    return [value, ...Object.values(value.zones ?? {})]
      .map((zone) => valueAt(zone, ['key', 'env']))
      .filter((name) => typeof name === 'string');
  } catch (error) {
    // The file was edited after it was loaded, which must not stop a running member.
    if (error instanceof ConfigError) return [];
    throw error;
  }
}
