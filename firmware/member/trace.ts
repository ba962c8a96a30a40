/**
 * Writes a member's trace, one JSON object per line.
 *
 * Each event reaches the operating system before write() returns, because traces are read after
 * accidents: a killed process must not lose its last `exit`. That costs a few microseconds per
 * event. A trace need not survive a power cut, so it is not flushed to disk.
 */

import { closeSync, openSync, writeSync } from 'node:fs';
import { errorMessage } from '../../src/common/format.ts';

export interface Trace {
  /** Never throws. A write error is reported once, and later writes are still attempted. */
  write(event: object): void;
  close(): void;
}

/**
 * Appends to the file, or creates it. Throws if it cannot be opened. Each line is a single write,
 * so several processes can share one file.
 */
export function openTrace(
  path: string,
  onError: (message: string | null) => void = () => {},
): Trace {
  let descriptor: number | null = openSync(path, 'a');
  let isFailing = false;
  /** The last line was truncated, so the next one must start with a line break. */
  let cut = false;

  return {
    write(event) {
      if (descriptor === null) return;
      try {
        const line = Buffer.from(`${cut ? '\n' : ''}${JSON.stringify(event)}\n`);
        const written = writeSync(descriptor, line);
        if (written > 0) cut = written < line.length;
        if (written < line.length) throw new Error('the disk is full');
        if (isFailing) onError(null);
        isFailing = false;
      } catch (error) {
        const why = errorMessage(error);
        if (!isFailing) onError(`cannot write the trace ${path}: ${why}; free up disk space`);
        isFailing = true;
      }
    },
    close() {
      if (descriptor !== null) closeSync(descriptor);
      descriptor = null;
    },
  };
}
