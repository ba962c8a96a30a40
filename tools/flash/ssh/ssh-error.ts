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
      'the SSH host key has changed. The board may have been reinstalled, another machine may be using its name, ' +
      `or the connection may be intercepted. If you are sure that this is the board, run ssh-keygen -R '${hostOf(address)}' and log in manually once`,
  },
  {
    pattern: /Host key verification failed|No .* host key is known/,
    say: (address) =>
      `unknown SSH host key; log in manually once to verify and accept it: ssh ${address}`,
  },
  {
    pattern: /Permission denied|Too many authentication failures/,
    say: (address) =>
      `SSH authentication failed; install your public key with: ssh-copy-id ${address}`,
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
      'the host is not responding; check that the board is on and connected to this network',
  },
];

/** The error for an ssh that printed `stderr` and exited with 255. */
export function sshError(address: string, stderr: string): FlashError {
  const known = KNOWN_ERRORS.find(({ pattern }) => pattern.test(stderr));
  const last = stderr.trim().split('\n').at(-1) ?? '';
  const what =
    known?.say(address) ??
    `SSH failed: ${last || 'no error message'}; try connecting manually: ssh ${address}`;
  return new FlashError('unreachable', `${address}: ${what}`);
}
