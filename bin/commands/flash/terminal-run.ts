/** Connects a flashing run to the terminal. */

import type { FlashRun } from '../../../tools/flash/run/context.ts';
import { confirmation } from '../../terminal/confirm.ts';
import type { FlashCommand } from './command.ts';
import { createFlashReporter } from './reporter.ts';

export function terminalRun(options: FlashCommand, signal: AbortSignal): FlashRun {
  return { options, signal, reporter: createFlashReporter(), confirm: confirmation(options.yes) };
}
