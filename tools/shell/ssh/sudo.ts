/**
 * Determines how the login user becomes root on a board: already root, passwordless sudo, or sudo
 * with a password.
 */

import type { CommandResult } from '../board-shell.ts';
import { FlashError } from '../flash-error.ts';

export type RootAccess =
  | { readonly by: 'being-root' }
  | { readonly by: 'sudo' }
  /** The password goes through stdin, never on a command line. */
  | { readonly by: 'password'; readonly password: string };

export interface SudoPrefix {
  readonly argv: readonly string[];
  readonly first: string;
}

export interface PromptOptions {
  /** A result of `boardAddress`. */
  readonly address: string;
  /** Whether a user can answer prompts from ssh and sudo. */
  readonly isInteractive: boolean;
  /** Prompts for input without echoing it. */
  readonly askSecret: (question: string) => Promise<string>;
  /** The passwords that other boards have accepted. They are tried first, and a new one is added. */
  readonly sudoPasswords?: string[];
}

/** By default, pam_faillock locks an account after the third wrong password. */
const MAX_GUESSES = 2;

/**
 * The prefixes for a command and for its stdin. `-k` makes sudo ignore cached credentials: a
 * password that sudo did not read would become the command's input.
 */
export function sudoPrefix(access: RootAccess | null): SudoPrefix {
  switch (access?.by) {
    case 'being-root':
      return { argv: [], first: '' };
    case 'password':
      return { argv: ['sudo', '-k', '-S', '-p', ''], first: `${access.password}\n` };
    default:
      return { argv: ['sudo', '-n'], first: '' };
  }
}

/**
 * `seen` is the probe's output: the uid and the sudo mode. Rejects with a FlashError if the user
 * cannot become root.
 */
export async function rootAccess(
  seen: string,
  { address, isInteractive, askSecret, sudoPasswords = [] }: PromptOptions,
  send: (argv: readonly string[], first: string) => Promise<CommandResult>,
): Promise<RootAccess> {
  const [user, sudo] = seen.trim().split('\n');
  if (user === '0') return { by: 'being-root' };
  if (sudo === 'free') return { by: 'sudo' };
  const hint =
    'log in as a user with root access, or add "USER ALL=(ALL) NOPASSWD: ALL" to a file in /etc/sudoers.d on the board';
  if (sudo !== 'asks')
    throw new FlashError(
      'refused',
      `${address}: this user is not root, and sudo is not installed; ${hint}`,
    );
  if (!isInteractive)
    throw new FlashError(
      'refused',
      `${address}: this user cannot run sudo without a password, and there is no terminal to prompt for one; ${hint}`,
    );
  const attempt = (password: string): Promise<CommandResult> => {
    const { argv, first } = sudoPrefix({ by: 'password', password });
    return send([...argv, 'true'], first);
  };
  for (const password of sudoPasswords.slice(-MAX_GUESSES))
    if ((await attempt(password)).code === 0) return { by: 'password', password };
  const password = await askSecret(`sudo password for ${address}: `);
  const tried = await attempt(password);
  if (tried.code === 0) {
    sudoPasswords.push(password);
    return { by: 'password', password };
  }
  const may = /not in the sudoers|not allowed|may not run sudo/.test(tried.stderr);
  throw new FlashError(
    'refused',
    `${address}: ${may ? 'this user is not allowed to use sudo' : 'incorrect sudo password'}; ${hint}`,
  );
}
