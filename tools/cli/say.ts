/** Prints a command's messages for the user on stderr, apart from its data. */

import { plainLines } from '../../src/common/plain-text.ts';
import { withInvokedCommand } from './shell.ts';

export function say(text: string): void {
  process.stderr.write(`roost: ${withInvokedCommand(plainLines(text))}\n`);
}
