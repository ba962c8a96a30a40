/** Asks the user on the terminal: to confirm a statement, or for a secret. */

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { ReadStream, WriteStream } from 'node:tty';
import { usageError } from './errors.ts';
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

/** Echoes nothing, and rejects with an ExitError on Ctrl-C. The prompt goes to stderr, since stdout is for data. */
export function askSecret(
  question: string,
  input: Pick<
    ReadStream,
    'setRawMode' | 'on' | 'off' | 'resume' | 'pause' | 'setEncoding'
  > = process.stdin,
  output: Pick<WriteStream, 'write'> = process.stderr,
): Promise<string> {
  return new Promise((resolve, reject) => {
    let typed = '';
    const end = (): void => {
      input.off('data', onData);
      input.setRawMode(false);
      input.pause();
      output.write('\n');
    };
    const onData = (text: string | Buffer): void => {
      for (const key of String(text)) {
        if (key === '\r' || key === '\n') {
          end();
          resolve(typed);
          return;
        }
        if (key === '\u0003' || key === '\u0004') {
          end();
          reject(usageError('canceled; nothing was changed'));
          return;
        }
        if (key === '\u007f' || key === '\b') typed = [...typed].slice(0, -1).join('');
        else if (key === '\u0015') typed = '';
        else typed += key;
      }
    };
    output.write(question);
    input.setEncoding('utf8');
    input.setRawMode(true);
    input.on('data', onData);
    input.resume();
  });
}
