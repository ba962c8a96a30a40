/** Texts for a person to paste into a shell. */

import { onFile, quoted } from '../../firmware/platform/shell-word.ts';

export { onFile, quoted };

/** Of a command line, not of a path, a heading of the help, or what begins each message. */
const COMMAND = /(?<![\w/.-]|Usage: )roost (?=[a-z])/g;

/**
 * A text with its commands as they can be typed here: whoever called bin/roost in a checkout has no other. It is for all
 * that is printed, since whoever finds something wrong does not know how the program was called.
 */
export function asCalled(text: string): string {
  return text.replace(COMMAND, () => `${quoted(process.env.ROOST_COMMAND || 'roost')} `);
}
