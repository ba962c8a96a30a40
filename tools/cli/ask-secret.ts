/** Prompts for a secret on the terminal without echoing it. */

import type { ReadStream, WriteStream } from 'node:tty';
import { EXIT, ExitError } from './errors.ts';

/** Rejects with an ExitError on Ctrl-C. The prompt goes to stderr, since stdout is for data. */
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
          reject(new ExitError('canceled; nothing was changed', EXIT.usage));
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
