/** Splits a program's output into lines, and defines the buffer limits for both directions. */

import type { Readable } from 'node:stream';

/** A program that never writes a newline must not exhaust the memory. */
export const MAX_LINE_BYTES = 64 * 1024;

/** What the output shows in place of a longer line. */
export const LINE_OMITTED = `(a line of more than ${MAX_LINE_BYTES / 1024} KB was omitted)`;

/** Further input is dropped. A program that leaves this much unread has long been hung. */
export const MAX_UNREAD_BYTES = 1024 * 1024;

/** Even with the shortest lines, this much takes only milliseconds. */
const SLICE_BYTES = 512;
/** More than a pipe holds. A process that the program left behind may keep writing. */
const MAX_BACKLOG_BYTES = 512 * 1024;

/**
 * Reads one slice per turn of the event loop, so that endless output delays no frame. The returned
 * function resolves when the output so far has been read.
 */
export function readInSlices(
  stream: Readable,
  hear: (slice: Uint8Array) => void,
): () => Promise<void> {
  let isScheduled = false;
  const read = (): void => {
    isScheduled = false;
    // A session that closed between two parts of a line would take it for invalid output.
    while (!isScheduled) {
      const slice: Buffer | null = stream.read(Math.min(SLICE_BYTES, stream.readableLength));
      if (slice === null) return;
      const end = slice.lastIndexOf(10) + 1 || slice.length;
      isScheduled = slice[end - 1] === 10;
      if (end < slice.length) stream.unshift(slice.subarray(end));
      hear(slice.subarray(0, end));
    }
    setImmediate(read);
  };
  stream.on('readable', () => isScheduled || read());
  return async () => {
    let bytes = 0;
    do {
      await new Promise(setImmediate);
      bytes += SLICE_BYTES;
    } while (isScheduled && bytes < MAX_BACKLOG_BYTES);
  };
}

export class LineReader {
  private readonly onLine: (line: string) => void;
  private readonly onTooLong: () => void;
  private readonly onSkipped: (bytes: number) => void;
  private parts: Uint8Array[] = [];
  private bytes = 0;
  private isTooLong = false;

  /**
   * `onLine` receives each non-empty line, with its indentation. `onSkipped` receives the size of each chunk of
   * an overlong line.
   */
  constructor(
    onLine: (line: string) => void,
    onTooLong: () => void,
    onSkipped: (bytes: number) => void = () => {},
  ) {
    this.onSkipped = onSkipped;
    this.onLine = onLine;
    this.onTooLong = onTooLong;
  }

  hear(chunk: Uint8Array): void {
    let from = 0;
    for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, from)) {
      this.add(chunk.subarray(from, end));
      this.end();
      from = end + 1;
    }
    this.add(chunk.subarray(from));
  }

  /** Ends the current line, even without a newline, as when the program has exited. */
  end(): void {
    const { parts, isTooLong } = this;
    this.parts = [];
    this.bytes = 0;
    this.isTooLong = false;
    if (isTooLong) return;
    const line = Buffer.concat(parts).toString('utf8').trimEnd();
    if (line !== '') this.onLine(line);
  }

  private add(part: Uint8Array): void {
    if (part.length === 0) return;
    if (this.isTooLong) {
      this.onSkipped(part.length);
      return;
    }
    this.bytes += part.length;
    this.parts.push(part);
    if (this.bytes > MAX_LINE_BYTES) this.dropOverwritten();
    if (this.bytes <= MAX_LINE_BYTES) return;
    this.isTooLong = true;
    this.parts = [];
    this.onTooLong();
    this.onSkipped(this.bytes);
  }

  /** A progress bar redraws its line after a carriage return, and only its last state matters. */
  private dropOverwritten(): void {
    const line = Buffer.concat(this.parts);
    const rest = line.subarray(line.lastIndexOf(13, -2) + 1);
    this.parts = [rest];
    this.bytes = rest.length;
  }
}
