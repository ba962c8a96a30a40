/** Keeps swarm keys out of the environment of a user's program: a key can speak for any member. */

import type { ProgramConnection } from '../../hardware/program/link.ts';
import { ConfigError } from '../config/config-error.ts';
import { valueAt } from '../config/path.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';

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
  const { readZones } = await import('../config/zones.ts');
  try {
    return readZones(file)
      .zones.map(({ value }) => valueAt(value, ['key', 'env']))
      .filter((name) => typeof name === 'string');
  } catch (error) {
    // The file was edited after it was loaded, which must not stop a running member.
    if (error instanceof ConfigError) return [];
    throw error;
  }
}
