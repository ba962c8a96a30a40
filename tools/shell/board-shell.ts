/**
 * Runs commands on a board, over ssh or locally. Flashing accesses the board only through this
 * interface.
 *
 * Scripts are for `sh` and contain no single quotes. Data is passed as arguments ($1, $2, ...) or
 * on stdin, so user input cannot become a command and no secret appears on a command line.
 */

import type { Readable } from 'node:stream';
import { shellWord } from '../../firmware/index.ts';
import { FlashError } from './flash-error.ts';

export interface RunOptions {
  readonly args?: readonly string[];
  /** Runs as root instead of the login user. */
  readonly asRoot?: boolean;
  /** Standard input; empty by default. */
  readonly input?: Readable | Uint8Array | undefined;
  /** Called with each line of stdout as it arrives. */
  readonly onLine?: ((line: string) => void) | undefined;
  /** Marks a cleanup command, which runs even after Ctrl-C. */
  readonly isCleanup?: boolean;
}

export interface CommandResult {
  /** Null if the command was killed by a signal or did not finish. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** True if the connection broke, so it is unknown whether the command finished. */
  readonly isCut: boolean;
}

export interface BoardShell {
  /** The board's name in messages: `pi@r3.local` or `this machine`. */
  readonly shown: string;
  /** The command line that a user would type to run `command` on the board, for hints. */
  manualCommand(command: string): string;
  /** Rejects with a FlashError if the command could not start or was interrupted by Ctrl-C. */
  run(script: string, options?: RunOptions): Promise<CommandResult>;
  close(): Promise<void>;
}

/** Quotes arguments and joins them into a command line for any POSIX shell. */
export function shellCommand(argv: readonly string[]): string {
  return argv.map(shellWord).join(' ');
}

/** The last lines of a command's stderr (or else stdout), joined into one line. */
export function errorSummary({ stdout, stderr }: Pick<CommandResult, 'stdout' | 'stderr'>): string {
  const text = stderr.trim() === '' ? stdout : stderr;
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return lines.slice(-4).join('; ').slice(0, 800);
}

/** Logs a non-empty line of the board's output, indented. */
export function logIndented(log: (line: string) => void, line: string): void {
  if (line.trim() !== '') log(`  ${line.trim()}`);
}

/** Rejects with a FlashError if the connection breaks. */
export async function runAsRoot(
  shell: BoardShell,
  script: string,
  options: RunOptions = {},
): Promise<CommandResult> {
  const result = await shell.run(script, { ...options, asRoot: true });
  if (result.isCut) throw cutOff(shell);
  return result;
}

export function cutOff({ shown }: BoardShell): FlashError {
  return new FlashError('unreachable', `${shown}: connection lost`);
}
