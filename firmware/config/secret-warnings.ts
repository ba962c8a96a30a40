/** Warnings about key and password files that a release accepted, although they look like mistakes. */

import { readFileSync, statSync } from 'node:fs';
import { quoted, shownPath } from '../platform/command-line.ts';
import { attempt } from '../platform/errors.ts';
import { isPassphrase, keyPath } from '../settings/key.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { decodeText, oddCharacters } from '../settings/text/decode.ts';
import { MAX_SECRET_BYTES } from '../settings/text/read-file.ts';

/** The warnings that a member logs at its start. `id` replaces `%id` in its files. */
export function memberWarnings(config: SwarmConfig, id: string): string[] {
  return [...(config.warnings ?? []), ...secretWarnings(config, [id])];
}

/**
 * Checks the files of the members `ids`. An unreadable file is reported by the code that needs it.
 */
export function secretWarnings({ key, broker }: SwarmConfig, ids: readonly string[]): string[] {
  const check = (file: string | null, warn: (bytes: Uint8Array, where: string) => string[]) =>
    [...new Set(file === null ? [] : ids.map((id) => keyPath(file, id)))].flatMap((path) => {
      const bytes = attempt(() => contentOf(path));
      return bytes === null ? [] : warn(bytes, shownPath(path));
    });
  return [
    ...check('file' in key ? key.file : null, passphrase),
    ...check(broker.passwordFile, strayCharacters),
  ];
}

function passphrase(bytes: Uint8Array, where: string): string[] {
  if (!isPassphrase(bytes)) return [];
  return [
    `${where}: the key is a passphrase, which is easier to guess than a random key; ` +
      `replace it (see docs/run/fleet.md). To print the current key as hex digits, run: od -An -v -tx1 ${quoted(where)}`,
  ];
}

function strayCharacters(bytes: Uint8Array, where: string): string[] {
  const password = decodeText(bytes).replace(/[\r\n]+$/, '');
  const what =
    password !== password.trim()
      ? 'starts or ends with a space'
      : oddCharacters(password).length > 0 && 'contains a no-break space or an invisible character';
  if (what === false) return [];
  return [
    `${where}: the password ${what}; remove that character if the broker rejects the password`,
  ];
}

function contentOf(path: string): Uint8Array | null {
  const stats = statSync(path);
  // A pipe can be read only once.
  return stats.isFile() && stats.size <= MAX_SECRET_BYTES ? readFileSync(path) : null;
}
