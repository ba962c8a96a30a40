/** `roost flash ID --here`: installs the firmware on this machine. */

import { openLocalShell } from '../../../tools/flash/local-shell.ts';
import { setFlashMethod } from '../../terminal/advice.ts';
import type { FlashCommand } from './command.ts';
import { flashOne } from './one-board.ts';

export function run(command: FlashCommand): Promise<void> {
  if (command.id !== undefined) setFlashMethod({ option: '--here', id: command.id });
  return flashOne(command, (_id, signal) => openLocalShell(signal));
}
