/** Translates ssh's connection errors into messages with a suggested fix. */

import { quoted, shellWord } from '../../../firmware/index.ts';
import { FlashError } from '../flash-error.ts';
import { changedHostKey } from './host-key.ts';

interface KnownError {
  readonly pattern: RegExp;
  readonly say: (address: string, stderr: string) => string;
}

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

const KNOWN_ERRORS: readonly KnownError[] = [
  {
    pattern: /HOST IDENTIFICATION HAS CHANGED/,
    say: (address, stderr) => {
      const { name = hostOf(address), file } = changedHostKey(stderr) ?? {};
      const forget = `ssh-keygen -R ${shellWord(name)}${file ? ` -f ${quoted(file)}` : ''}`;
      const accept = `ssh -o StrictHostKeyChecking=accept-new ${quoted(address)} true`;
      return `the SSH host key has changed. ${CHANGED_KEY_CAUSES}. If you have replaced or rewritten the card, run: ${forget} && ${accept}`;
    },
  },
  {
    pattern: /Host key verification failed|No .* host key is known/,
    say: (address) =>
      `unknown SSH host key; log in manually once to verify and accept it: ssh ${quoted(address)}`,
  },
  {
    pattern: /Permission denied|Too many authentication failures/,
    say: (address) =>
      `SSH authentication failed; install your public key with: ssh-copy-id ${quoted(address)}`,
  },
  {
    pattern: /Could not resolve hostname|Name or service not known/,
    say: () =>
      'cannot resolve the hostname; check the spelling and that the board is on (.local names require mDNS on both machines)',
  },
  {
    pattern: /Connection refused/,
    say: () =>
      'connection refused; enable SSH on the board (on a Raspberry Pi: sudo systemctl enable --now ssh)',
  },
  {
    pattern: /timed out|No route to host|Network is unreachable|Host is down/,
    say: () =>
      'the host is not responding; check that the board is on and connected to this network' +
      (process.platform === 'darwin' ? LOCAL_NETWORK : ''),
  },
];

/** The error for an ssh that printed `stderr` and exited with 255. */
export function sshError(address: string, stderr: string): FlashError {
  const known = KNOWN_ERRORS.find(({ pattern }) => pattern.test(stderr));
  const last = stderr.trim().split('\n').at(-1) ?? '';
  const what =
    known?.say(address, stderr) ??
    `SSH failed: ${last || 'no error message'}; try connecting manually: ssh ${quoted(address)}`;
  return new FlashError('unreachable', `${address}: ${what}`);
}
