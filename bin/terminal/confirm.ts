/** Asks the user to confirm a statement. */

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { Confirm } from '../../tools/members/ask-leader.ts';

/** `yes` is the option --yes. An empty answer and the end of input both mean no. */
export function confirmation(
  yes = false,
  terminal: {
    readonly stdin: Readable & { readonly isTTY?: boolean };
    readonly stderr: Writable & { readonly isTTY?: boolean };
  } = process,
): Confirm {
  return async (statement) => {
    const { stdin: input, stderr: output } = terminal;
    if (yes) return 'yes';
    if (!input.isTTY || !output.isTTY) return 'unasked';
    output.write(`roost: ${statement}. Continue? [y/N] `);
    const line = await nextLine(input);
    if (line === null) output.write('\n');
    return /^y(es)?$/i.test(line?.trim() ?? '') ? 'yes' : 'no';
  };
}

async function nextLine(input: Readable): Promise<string | null> {
  // A stream reports its end only once, so a later question would wait forever.
  if (!input.readable) return null;
  const lines = createInterface({ input, terminal: false });
  const { value = null } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return value;
}
