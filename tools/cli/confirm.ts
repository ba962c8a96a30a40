/** Asks the user to confirm a statement. */

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { type Answers, type Confirm, isAnswered } from './questions.ts';

/** An empty answer, the end of input and a missing terminal all mean no. */
export function confirmation(
  answers: Answers = {},
  terminal: {
    readonly stdin: Readable & { readonly isTTY?: boolean };
    readonly stderr: Writable & { readonly isTTY?: boolean };
  } = process,
): Confirm {
  const { stdin: input, stderr: output } = terminal;
  /** A later step finds the answer that a plan obtained about the same facts. */
  const typed = new Map<string, boolean>();
  return async (question) => {
    if (isAnswered(question, answers)) return true;
    if (!input.isTTY || !output.isTTY) return false;
    const key = JSON.stringify(question.facts ?? null);
    if (question.facts && typed.has(key)) return typed.get(key)!;
    output.write(`roost: ${question.statement}. Continue? [y/N] `);
    const line = await nextLine(input);
    if (line === null) output.write('\n');
    typed.set(key, /^y(es)?$/i.test(line?.trim() ?? ''));
    return typed.get(key)!;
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
