/** `roost flash ID --here`: installs the firmware on this machine. */

import { setFlashMethod } from '../../firmware/index.ts';
import { openLocalShell } from '../shell/local-shell.ts';
import { oneBoard, runWithShell } from './boards.ts';
import type { FlashCommand } from './command.ts';

export function run(command: FlashCommand): Promise<void> {
  if (command.id !== undefined) setFlashMethod({ option: '--here', id: command.id });
  return runWithShell(command, (_id, _file, signal) => openLocalShell(signal), oneBoard);
}
