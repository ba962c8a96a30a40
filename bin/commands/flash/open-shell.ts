/** Opens a shell on a board with the system's ssh client. */

import { unlessInterrupted } from '../../../tools/flash/run/context.ts';
import type { BoardShell } from '../../../tools/flash/shell/board-shell.ts';
import { type AddressOptions, addressOf } from '../../../tools/flash/ssh/known-address.ts';
import { CHANGED_KEY_CAUSES } from '../../../tools/flash/ssh/ssh-error.ts';
import { openSshShell } from '../../../tools/flash/ssh/ssh-shell.ts';
import { confirmation } from '../../terminal/confirm.ts';
import { requireUnix } from '../../windows.ts';
import { askSecret } from './ask-secret.ts';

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
