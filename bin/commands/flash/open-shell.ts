/** Opens a shell on a board with the system's ssh client. */

import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import { boardAddress } from '../../../tools/flash/ssh/address.ts';
import { openSshShell } from '../../../tools/flash/ssh/ssh-shell.ts';
import { askSecret } from './ask-secret.ts';
import type { FlashCommand } from './command.ts';

/** Rejects with a FlashError. */
export async function openShell(
  { ssh }: Pick<FlashCommand, 'ssh'>,
  id: string,
  signal?: AbortSignal,
): Promise<BoardShell> {
  return openSshShell({
    address: boardAddress(ssh!, id),
    isInteractive: process.stdin.isTTY === true && process.stderr.isTTY === true,
    askSecret,
    onStderr: (text) => process.stderr.write(text),
    signal,
  });
}
