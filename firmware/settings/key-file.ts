/** Loads a key file, and checks that it belongs to this swarm and zone. */

import { namespaceOf, ringOfOne } from '../../src/wire/keyring.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { configError } from './config-error.ts';
import { ADMINISTRATOR_ID, loadKeyMaterial, ownKeyPath } from './key.ts';
import type { KeyFile } from './key-text.ts';
import { shownPath } from './shown-path.ts';
import type { KeyConfig, SwarmConfig } from './swarm-config.ts';

/** The part of the configuration that determines the keys. */
export interface KeyScope extends Pick<SwarmConfig, 'hostedPads'> {
  readonly key: KeyConfig;
  readonly swarm: string;
  readonly zone: string;
}

/** Loads the key file of `id`, in either form. Throws a ConfigError for another swarm or zone. */
export function loadKeyFile(
  config: KeyScope,
  id: string = ADMINISTRATOR_ID,
  env: NodeJS.ProcessEnv = process.env,
): KeyFile {
  const material = loadKeyMaterial(config, env, id);
  const { swarm, zone } = config;
  if (material.form === 'plain') {
    const ring = ringOfOne(namespaceOf(nodeCrypto, material.key, swarm, zone), material.key);
    return { swarm, zone, member: null, kek: null, ring, readmitted: new Map() };
  }
  const { file } = material;
  const where =
    'env' in config.key
      ? `environment variable ${config.key.env}`
      : shownPath(ownKeyPath(config, config.key.file, id));
  checkScope(file, config, where);
  return file;
}

/** Throws ConfigError when a key file is for another swarm or zone. */
export function checkScope(
  file: KeyFile,
  { swarm, zone }: { readonly swarm: string; readonly zone: string },
  where: string,
): void {
  if (file.swarm === swarm && file.zone === zone) return;
  throw configError(
    where,
    `this key is for swarm ${file.swarm}, zone ${file.zone}, but the swarm file is for swarm ${swarm}, zone ${zone}`,
    'use the key file for this zone; each zone has a separate key',
  );
}

/** The name of the file in which a member keeps received keys. */
export function keptKeysName(id: string): string {
  return `${id}.keys`;
}
