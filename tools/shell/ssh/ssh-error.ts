/** Explains ssh's connection errors, and replaces the host key that a new card has changed. */

import { appendFileSync } from 'node:fs';
import { quoted, shellWord } from '../../../firmware/index.ts';
import { errorSummary } from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';
import { runProgram } from '../run-program.ts';

/** The host as known_hosts lists it: without the user, and as `[host]:port` if it has a port. */
function hostOf(address: string): string {
  const host = address
    .replace(/^ssh:\/\//, '')
    .replace(/^[^@]*@/, '')
    .replace(/\/$/, '');
  const port = /^(.*):(\d+)$/.exec(host);
  return port === null || !address.startsWith('ssh://') ? host : `[${port[1]}]:${port[2]}`;
}

export const CHANGED_KEY_CAUSES =
  'A new card causes this, but so does another machine that uses the address or intercepts the connection';

/** Without that permission, macOS 15 reports "No route to host". */
const LOCAL_NETWORK =
  ', and that your terminal may use it (System Settings > Privacy & Security > Local Network)';

/** The error for an ssh that printed `stderr` and exited with 255. */
export function sshError(address: string, stderr: string): FlashError {
  return new FlashError('unreachable', `${address}: ${explanation(address, stderr)}`);
}

function explanation(address: string, stderr: string): string {
  if (/HOST IDENTIFICATION HAS CHANGED/.test(stderr)) {
    const { name = hostOf(address), file } = changedHostKey(stderr) ?? {};
    const forget = `ssh-keygen -R ${shellWord(name)}${file ? ` -f ${quoted(file)}` : ''}`;
    const accept = `ssh -o StrictHostKeyChecking=accept-new ${quoted(address)} true`;
    return `the SSH host key has changed. ${CHANGED_KEY_CAUSES}. If you have replaced or rewritten the card, run: ${forget} && ${accept}`;
  }
  if (/Host key verification failed|No .* host key is known/.test(stderr))
    return `unknown SSH host key; log in manually once to verify and accept it: ssh ${quoted(address)}`;
  if (/Permission denied|Too many authentication failures/.test(stderr))
    return `SSH authentication failed; install your public key with: ssh-copy-id ${quoted(address)}`;
  if (/Could not resolve hostname|Name or service not known/.test(stderr))
    return 'cannot resolve the hostname; check the spelling and that the board is on (.local names require mDNS on both machines)';
  if (/Connection refused/.test(stderr))
    return 'connection refused; enable SSH on the board (on a Raspberry Pi: sudo systemctl enable --now ssh)';
  if (/timed out|No route to host|Network is unreachable|Host is down/.test(stderr))
    return `the host is not responding; check that the board is on and connected to this network${process.platform === 'darwin' ? LOCAL_NETWORK : ''}`;
  const last = stderr.trim().split('\n').at(-1) || 'no error message';
  return `SSH failed: ${last}; try connecting manually: ssh ${quoted(address)}`;
}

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
