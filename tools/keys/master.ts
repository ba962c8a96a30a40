/**
 * The master key, the one secret that never leaves the administrator's machine.
 *
 * Every member's key-encryption key is derived from it. The administrator can therefore wrap a new
 * swarm key for any member, while a stolen robot reveals only its own key-encryption key.
 */

import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import {
  configError,
  readSecret,
  secretText,
  shownPath,
  withSum,
} from '../../firmware/config/index.ts';
import { nodeCrypto, quoted } from '../../firmware/index.ts';
import { utf8 } from '../../src/wire/bytes.ts';
import { KEY_BYTES } from '../../src/wire/keyring.ts';

const MAGIC = 'roost-master-1';
/** Earlier versions wrote no checksum. */
const LINE = /^(roost-master-1 ([A-Za-z0-9_-]{43}))( sum=\S*)?$/;

/** Generates a master key in its file format. */
export function newMasterText(): string {
  return `${withSum(MAGIC, `${MAGIC} ${randomBytes(KEY_BYTES).toString('base64url')}`)}\n`;
}

/** The default path of the master key: next to the administrator's key file. */
export function masterPathBeside(keyFile: string): string {
  return join(dirname(keyFile), 'swarm.master');
}

/** Reads the 32 bytes of a master key. Throws ConfigError. */
export function loadMaster(path: string): Uint8Array {
  const where = shownPath(path);
  const bytes = readSecret(path, {
    what: 'the master key',
    missing:
      'run this command on the machine where you first ran roost join, or restore the file from a backup; ' +
      `if the swarm never had a master key, run: roost keygen --master ${quoted(where)}`,
    folder: 'pass a file to --master',
  });
  const text = secretText(bytes);
  const [, line = '', secret = '', sum] = LINE.exec(text) ?? [];
  if (secret !== '' && (sum === undefined || text === withSum(MAGIC, line)))
    return Uint8Array.from(Buffer.from(secret, 'base64url'));
  if (secret !== '')
    throw configError(
      where,
      'the master key is corrupted (checksum mismatch)',
      'restore it from a backup',
    );
  if (/^roost-master-([2-9]|[1-9]\d+) /.test(text))
    throw configError(
      where,
      'the master key was created by a newer version of Roost',
      'upgrade Roost to that version or later',
    );
  throw configError(where, 'not a master key', 'use the file that roost keygen --master created');
}

/**
 * Derives a member's 32-byte key-encryption key. `times` counts the member's readmissions. Each one
 * yields a different key, so the key of a stolen predecessor is useless.
 */
export function kekOf(
  master: Uint8Array,
  names: { readonly swarm: string; readonly zone: string; readonly id: string },
  times: number,
): Uint8Array {
  const info = `roost v1 kek\0${names.swarm}\0${names.zone}\0${names.id}\0${times}`;
  return nodeCrypto.hkdfSha256(master, utf8(info), KEY_BYTES);
}
