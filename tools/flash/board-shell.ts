/**
 * A way to run commands on a board: over ssh, or on the board itself. All that flashing does there goes through it.
 *
 * Scripts are for `sh`, without single quotes; what they are to work on comes as arguments ($1, $2, ...) and on the
 * standard input, so that nothing that was typed can turn into a command, and no secret stands on a command line.
 */

import type { Readable } from 'node:stream';
import { shellWord } from '../../firmware/platform/shell-word.ts';

export interface RunOptions {
  readonly args?: readonly string[];
  /** Root is needed; otherwise the user that logs in. */
  readonly asRoot?: boolean;
  /** Nothing without it. */
  readonly input?: Readable | Uint8Array;
  /** Each line of its output as it comes. */
  readonly onLine?: (line: string) => void;
  /** Clears away: is run after Ctrl-C, too. */
  readonly isLast?: boolean;
}

export interface Ran {
  /** Null when it was ended by a signal, or never ran to its end. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The way to the board broke: nobody knows whether the command came to its end. */
  readonly isCut: boolean;
}

export interface BoardShell {
  /** As messages call the board: `pi@r3.local`, `this machine`. */
  readonly shown: string;
  /** What a person types to have `command` run there, for the mends in messages. */
  byHand(command: string): string;
  /** Rejects with a FlashError when the command could not be begun, or was broken off by Ctrl-C. */
  run(script: string, options?: RunOptions): Promise<Ran>;
  close(): Promise<void>;
}

/** Words for any POSIX shell that make it run `script` with `args` by sh. */
export function shellWords(words: readonly string[]): string {
  return words.map(shellWord).join(' ');
}

/** The last lines of what a command complained, on one line. */
export function complaintOf({ stdout, stderr }: Pick<Ran, 'stdout' | 'stderr'>): string {
  const text = stderr.trim() === '' ? stdout : stderr;
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return lines.slice(-4).join('; ').slice(0, 800);
}

/** Passes a line of the board's own on, further in. */
export function tellTrimmed(tell: (line: string) => void, line: string): void {
  if (line.trim() !== '') tell(`  ${line.trim()}`);
}
