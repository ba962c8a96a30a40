/** Stops a command that cannot work on Windows before it starts. */

import { EXIT, ExitError } from './errors.ts';

/** These need Unix sockets, terminals, file modes or a shared SSH connection. */
const UNIX_COMMANDS = ['board', 'build', 'demo', 'ether', 'pad', 'revoke', 'robot', 'rotate', 'up'];

export function requirePlatform(
  command: string,
  { arduino, sd, status, abort }: Readonly<Record<string, unknown>>,
): void {
  const deploys = command === 'flash' && !(arduino || (sd && status) || abort);
  if (deploys || UNIX_COMMANDS.includes(command)) requireUnix();
}

export function requireUnix(): void {
  if (process.platform !== 'win32') return;
  throw new ExitError(
    'this command cannot run on Windows; use WSL (https://learn.microsoft.com/windows/wsl/install)',
    EXIT.config,
  );
}
