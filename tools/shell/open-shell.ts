/** Opens a shell on a board: with the system's ssh client, or on this machine. */

import { askSecret, confirmation } from '../cli/confirm.ts';
import { requireUnix } from '../cli/windows.ts';
import type { BoardShell, CommandResult, RunOptions } from './board-shell.ts';
import { FlashError, unlessInterrupted } from './flash-error.ts';
import { runProgram } from './run-program.ts';
import { type AddressOptions, addressOf } from './ssh/known-address.ts';
import { CHANGED_KEY_CAUSES } from './ssh/ssh-error.ts';
import { openSshShell } from './ssh/ssh-shell.ts';

/** Held in memory until the command exits. */
const sudoPasswords: string[] = [];

/** Rejects with a FlashError. */
export async function openShell(
  command: AddressOptions,
  id: string,
  signal?: AbortSignal,
): Promise<BoardShell> {
  requireUnix();
  return openSshShell({
    address: addressOf(command, id),
    isInteractive: process.stdin.isTTY === true && process.stderr.isTTY === true,
    askSecret,
    sudoPasswords,
    async confirmHostKey({ name, fingerprint }) {
      // --yes does not apply, because flashing sends keys to the machine that responds.
      const answer = confirmation()({
        statement:
          `the SSH host key of ${name} has changed to ${fingerprint}.\n${CHANGED_KEY_CAUSES}.\n` +
          'Accept the new key only if you have replaced or rewritten the card of this board',
      });
      return await (signal ? unlessInterrupted(answer, signal) : answer);
    },
    onStderr: (text) => process.stderr.write(text),
    signal,
  });
}

/** Throws a FlashError if this user is not root and cannot use sudo without a password. */
export async function openLocalShell(signal?: AbortSignal): Promise<BoardShell> {
  const isRoot = process.getuid?.() === 0;
  if (!isRoot) {
    const tried = await runProgram(['sh', '-c', 'sudo -n true'], {});
    if (tried.code !== 0)
      throw new FlashError('refused', '--here requires root; run the command again with sudo');
  }
  return {
    shown: 'this machine',
    manualCommand: (command) => command,
    async run(script: string, options: RunOptions = {}): Promise<CommandResult> {
      const sudo = options.asRoot && !isRoot ? ['sudo', '-n'] : [];
      const argv = [...sudo, 'sh', '-c', script, 'roost', ...(options.args ?? [])];
      const ending = options.isCleanup ? undefined : signal;
      const end = await runProgram(argv as [string, ...string[]], { ...options, signal: ending });
      if (ending?.aborted) throw new FlashError('interrupted', 'this machine: interrupted');
      return { ...end, isCut: end.code === null };
    },
    close: async () => {},
  };
}
