/**
 * Separates a command's output from what the board's login shell prints before it, such as an `echo`
 * in `.zshenv`. The command starts by printing a mark on both streams.
 */

import { shellCommand } from '../board-shell.ts';

const MARK = '#roost-output-follows#';

/** An SSH configuration may ask for a command or a terminal, which would alter input and output. */
export const PLAIN_SESSION = ['RemoteCommand=none', 'RequestTTY=no'] as const;

/** The command line for the login shell, which need not be a POSIX one. */
export function markedCommand(argv: readonly string[]): string {
  const script = `echo "${MARK}"; echo "${MARK}" >&2; exec "$@"`;
  return `exec ${shellCommand(['sh', '-c', script, 'sh', ...argv])}`;
}

/** Without a mark, the command has not started, and the text may say why. */
export function afterGreeting(output: string): string {
  const at = output.indexOf(`${MARK}\n`);
  return at < 0 ? output : output.slice(at + MARK.length + 1);
}

export function withoutMark(output: string): string {
  return output.replace(`${MARK}\n`, '');
}

/** Passes on only the lines after the mark. */
export function skippingGreeting(onLine: (line: string) => void): (line: string) => void {
  let hasStarted = false;
  return (line) => {
    if (hasStarted) onLine(line);
    else hasStarted = line.endsWith(MARK);
  };
}
