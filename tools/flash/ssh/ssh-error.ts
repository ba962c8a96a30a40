/** Translates ssh's connection errors into messages with a suggested fix. */

import { FlashError } from '../flash-error.ts';

interface KnownError {
  readonly pattern: RegExp;
  readonly say: (address: string) => string;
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

const KNOWN_ERRORS: readonly KnownError[] = [
  {
    pattern: /HOST IDENTIFICATION HAS CHANGED/,
    say: (address) =>
      'its host key is another one than before. Either the system on its card is new, or this is another machine under ' +
      `that name, or somebody is in between. When you know that it is the board, type: ssh-keygen -R '${hostOf(address)}' and log in once by hand`,
  },
  {
    pattern: /Host key verification failed|No .* host key is known/,
    say: (address) =>
      `its host key is not known here; log in once by hand, compare the key and say yes: ssh ${address}`,
  },
  {
    pattern: /Permission denied|Too many authentication failures/,
    say: (address) => `it does not let this user in; give it your key with: ssh-copy-id ${address}`,
  },
  {
    pattern: /Could not resolve hostname|Name or service not known/,
    say: () =>
      'there is no machine of that name; look at the name, and whether the board is on (NAME.local needs mDNS on both)',
  },
  {
    pattern: /Connection refused/,
    say: () =>
      'it is there, but takes no ssh; switch ssh on (on a Raspberry Pi: sudo systemctl enable --now ssh)',
  },
  {
    pattern: /timed out|No route to host|Network is unreachable|Host is down/,
    say: () => 'it does not answer; look whether the board is on, and in this network',
  },
];

/** The error for an ssh that printed `stderr` and exited with 255. */
export function sshError(address: string, stderr: string): FlashError {
  const known = KNOWN_ERRORS.find(({ pattern }) => pattern.test(stderr));
  const last = stderr.trim().split('\n').at(-1) ?? '';
  const what =
    known?.say(address) ?? `ssh says: ${last || 'nothing'}; try it by hand: ssh ${address}`;
  return new FlashError('unreachable', `${address}: ${what}`);
}
