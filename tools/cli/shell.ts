/** Formats commands that the user can paste into a shell. */

import { onFile, quoted } from '../../firmware/index.ts';

export { onFile, quoted };

/** Matches `roost` as a local command: not a path, heading, prefix, user or command for a board. */
const COMMAND = /(?<![\w/.-]|Usage: |sudo |-u |-u roost (?:-- )?|(?:user|group) )roost (?=[a-z])/g;

/**
 * Replaces `roost` in suggested commands with the way it was invoked, such as `bin/roost` in a
 * checkout. Applied on output, because the code that reports an error does not know the invocation.
 */
export function withInvokedCommand(text: string): string {
  return text.replace(COMMAND, () => `${quoted(process.env.ROOST_COMMAND || 'roost')} `);
}
