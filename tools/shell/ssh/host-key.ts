/** Replaces a board's key in known_hosts, which a new card makes necessary. */

import { appendFileSync } from 'node:fs';
import { errorSummary } from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';
import { runProgram } from '../run-program.ts';

export interface ChangedHostKey {
  /** The host as known_hosts lists it, after aliases and with its port. */
  readonly name: string;
  /** The known_hosts file that has the old key. */
  readonly file: string;
  /** Of the new key. */
  readonly fingerprint: string;
}

/** Null unless ssh has refused a changed key. Only ssh knows which name and file it used. */
export function changedHostKey(stderr: string): ChangedHostKey | null {
  const name = /^(?:\S+ h|H)ost key for (\S+) has changed and you/m.exec(stderr)?.[1];
  const file = /^Offending \S+ key in (.+):\d+$/m.exec(stderr)?.[1];
  const fingerprint = /sent by the remote host is\s+(\S+)\.$/m.exec(stderr)?.[1];
  return name && file && fingerprint ? { name, file, fingerprint } : null;
}

/** Unlike ssh-keyscan, this follows the user's aliases and jump hosts. It needs OpenSSH 8.5. */
const PRINT_KEY = 'KnownHostsCommand=/bin/sh -c "echo offered %f %t %K >&2"';

/**
 * Stores only the key whose fingerprint the user has confirmed. If that key cannot be fetched, ssh
 * treats the host as unknown. `connect` runs ssh with one more setting, and returns its stderr.
 */
export async function replaceHostKey(
  { name, file, fingerprint }: ChangedHostKey,
  connect: (setting: string) => Promise<string>,
): Promise<void> {
  const [, offered, key] = /^offered (\w+:\S+) (\S+ \S+)$/m.exec(await connect(PRINT_KEY)) ?? [];
  if (offered !== undefined && offered !== fingerprint)
    throw new FlashError(
      'unreachable',
      `${name}: the SSH host key has changed again; check that only one machine has this address`,
    );
  const removal = await runProgram(['ssh-keygen', '-R', name, '-f', file], {});
  if (removal.code !== 0)
    throw new FlashError(
      'unreachable',
      `${file}: cannot remove the old host key of ${name} (${errorSummary(removal)}); delete its line, and repeat this command`,
    );
  if (key !== undefined) appendFileSync(file, `${name} ${key}\n`);
}
