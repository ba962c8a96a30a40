/** Opens a shell on a board with the system's ssh client. */

import { askSecret } from '../cli/ask-secret.ts';
import { confirmation } from '../cli/confirm.ts';
import { requireUnix } from '../cli/windows.ts';
import type { BoardShell } from './board-shell.ts';
import { unlessInterrupted } from './flash-error.ts';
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
