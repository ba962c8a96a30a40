/** Prints a command's messages for the user on stderr, apart from its data. */

import { quoted } from '../../firmware/index.ts';
import { plainLines } from '../../src/common/plain-text.ts';

export function say(text: string): void {
  process.stderr.write(`roost: ${withInvokedCommand(plainLines(text))}\n`);
}

export function warn(text: string): void {
  say(`warning: ${text}`);
}

/** Prints a command's data. */
export function printJson(document: object, indent?: number): void {
  process.stdout.write(`${JSON.stringify(document, null, indent)}\n`);
}

/** Matches `roost` as a local command: not a path, heading, prefix, user or command for a board. */
const COMMAND = /(?<![\w/.-]|Usage: |sudo |-u |-u roost (?:-- )?|(?:user|group) )roost (?=[a-z])/g;

/**
 * Replaces `roost` in suggested commands with the way it was invoked, such as `bin/roost` in a
 * checkout. Applied on output, because the code that reports an error does not know the invocation.
 */
export function withInvokedCommand(text: string): string {
  return text.replace(COMMAND, () => `${quoted(process.env.ROOST_COMMAND || 'roost')} `);
}
