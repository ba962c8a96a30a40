/** How a user who logs in becomes root there: is root, may without a password, or has one that is asked for once, here. */

import type { Ran } from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';

export type RootAccess =
  | { readonly by: 'being-root' }
  | { readonly by: 'sudo' }
  /** Goes through the standard input, never a command line. */
  | { readonly by: 'password'; readonly password: string };

interface Asking {
  readonly address: string;
  readonly isInteractive: boolean;
  readonly askSecret: (question: string) => Promise<string>;
}

/**
 * What to put before a command, and before its input. `-k` makes sudo ask although it may have asked a moment ago:
 * a password that it does not read would be taken for the input of the command.
 */
export function sudoWords(access: RootAccess | null): { words: readonly string[]; first: string } {
  switch (access?.by) {
    case 'being-root':
      return { words: [], first: '' };
    case 'password':
      return { words: ['sudo', '-k', '-S', '-p', ''], first: `${access.password}\n` };
    default:
      return { words: ['sudo', '-n'], first: '' };
  }
}

/** `seen`: the user's number, and what sudo says. Rejects with a FlashError when there is no way. */
export async function rootAccess(
  seen: string,
  { address, isInteractive, askSecret }: Asking,
  send: (words: readonly string[], first: string) => Promise<Ran>,
): Promise<RootAccess> {
  const [user, sudo] = seen.trim().split('\n').slice(-2);
  if (user === '0') return { by: 'being-root' };
  if (sudo === 'free') return { by: 'sudo' };
  const mend =
    'log in as a user who may, or let this one: put "USER ALL=(ALL) NOPASSWD: ALL" into a file in /etc/sudoers.d there';
  if (sudo !== 'asks')
    throw new FlashError(
      'refused',
      `${address}: this user is not root, and there is no sudo; ${mend}`,
    );
  if (!isInteractive)
    throw new FlashError(
      'refused',
      `${address}: sudo asks for a password there (or does not let this user), and nobody is here to type it; ${mend}`,
    );
  const password = await askSecret(`Password of ${address} for sudo: `);
  const access: RootAccess = { by: 'password', password };
  const { words, first } = sudoWords(access);
  const tried = await send([...words, 'true'], first);
  if (tried.code === 0) return access;
  const may = /not in the sudoers|not allowed|may not run sudo/.test(tried.stderr);
  throw new FlashError(
    'refused',
    `${address}: ${may ? 'this user may not use sudo' : 'sudo does not take that password'}; ${mend}`,
  );
}
