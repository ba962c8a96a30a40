/**
 * Loads the keys that a member starts with: those in its key file, and those that the administrator
 * has sent since, which are in the state folder. The highest key id that was used for sending wins.
 */

import { join } from 'node:path';
import { type KeyRing, mergeRings, withoutOlder } from '../../src/wire/keyring.ts';
import { commandFor, shownPath } from '../platform/command-line.ts';
import { type ConfigError, configError } from '../settings/config-error.ts';
import { type KeyScope, keptKeysName, keyPath, loadKeyFile } from '../settings/key.ts';
import { isOfLaterVersion, type KeyFile, parseKeyFile } from '../settings/key-text.ts';
import type { KeyConfig } from '../settings/swarm-config.ts';
import { type Disk, systemDisk } from '../store/disk.ts';
import { fileError, laterVersionError } from '../store/store-error.ts';
import { readFlashed } from '../update/flashed.ts';

export interface StartKeys {
  readonly ring: KeyRing;
  /** The member's key-encryption key. Null if the member has only a swarm key. */
  readonly kek: Uint8Array | null;
  /** A warning for the operator, or null. */
  readonly warning: string | null;
}

/** Throws ConfigError, and StoreError when the state folder cannot be used. */
export function loadStartKeys(
  config: KeyScope & { readonly state: string; readonly file?: string },
  id: string,
  env: NodeJS.ProcessEnv = process.env,
  disk: Disk = systemDisk,
): StartKeys {
  const file = loadKeyFile(config, id, env);
  const mismatch = memberMismatch(file, config, id);
  if (mismatch) throw mismatch;
  // A key file made during a rotation also has the previous key, whose overlap would never end.
  const given = { ring: withoutOlder(file.ring), kek: file.kek };
  const path = join(config.state, keptKeysName(id));
  const kept = readKept(disk, path);
  if (kept.ring === null) return { ...given, warning: kept.warning };
  const merged = mergeRings(given.ring, kept.ring);
  if ('ring' in merged) return { ring: merged.ring, kek: given.kek, warning: null };
  // Flashing installed a new key. The received keys stay on disk, in case the board rolls back.
  if (merged.problem === 'other-swarm' && config.file && readFlashed(config.file, disk))
    return { ...given, warning: null };
  const what =
    merged.problem === 'other-swarm'
      ? 'these keys belong to a different swarm than the key file'
      : `key ${merged.id} in this file differs from key ${merged.id} in the key file`;
  throw configError(
    shownPath(path),
    what,
    `if the key file is correct, remove this file; otherwise issue a new key file with ${commandFor('join', id)}`,
  );
}

/** Returns an error if the key file belongs to a member other than `id`, otherwise null. */
export function memberMismatch(
  file: KeyFile,
  { key }: { readonly key: KeyConfig },
  id: string,
): ConfigError | null {
  if (file.member === null || file.member === id) return null;
  return configError(
    'env' in key ? `environment variable ${key.env}` : shownPath(keyPath(key.file, id)),
    `this key file is for ${file.member}, not for ${id}`,
    `create one with ${commandFor('join', id)}; if several members share a computer, set key: { file: ./%id.key }`,
  );
}

function readKept(disk: Disk, path: string): { ring: KeyRing | null; warning: string | null } {
  if (!disk.exists(path)) return { ring: null, warning: null };
  let text: string;
  try {
    text = disk.read(path).toString('latin1');
  } catch (error) {
    throw fileError('load', path, error);
  }
  const file = parseKeyFile(text);
  if (typeof file !== 'string') return { ring: file.ring, warning: null };
  if (isOfLaterVersion(text)) throw laterVersionError(path, file);
  const keptPath = disk.keepDamaged(path);
  const warning =
    `${path} is damaged (${file}) and was saved as ${keptPath}. If other members cannot reach this one, its key is ` +
    "out of date: run roost rotate --again on the administrator's computer";
  return { ring: null, warning };
}
