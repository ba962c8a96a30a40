/** Asks the user to confirm a statement. */

import { createInterface } from 'node:readline';

/** `yes` is the option --yes. Without it and without a terminal, nothing is confirmed. */
export function confirmation(yes = false): (statement: string) => Promise<boolean> {
  return async (statement) => {
    const { stdin: input, stderr: output } = process;
    if (yes || !input.isTTY || !output.isTTY) return yes;
    output.write(`roost: ${statement}. Continue? [y/N] `);
    const lines = createInterface({ input, terminal: false });
    const { value = '' } = await lines[Symbol.asyncIterator]().next();
    lines.close();
    return /^y(es)?$/i.test(value.trim());
  };
}
