/** Splits a program's output into lines, and defines the buffer limits for both directions. */

/** A program that never writes a newline must not exhaust the memory. */
export const MAX_LINE_BYTES = 64 * 1024;

/** Further input is dropped. A program that leaves this much unread has long been hung. */
export const MAX_UNREAD_BYTES = 1024 * 1024;

export class LineReader {
  private readonly onLine: (line: string) => void;
  private readonly onTooLong: () => void;
  private readonly onSkipped: (bytes: number) => void;
  private parts: Uint8Array[] = [];
  private bytes = 0;
  private isTooLong = false;

  /**
   * `onLine` receives each non-empty line, trimmed. `onSkipped` receives the size of each chunk of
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
    const line = Buffer.concat(parts).toString('utf8').trim();
    if (line !== '') this.onLine(line);
  }

  private add(part: Uint8Array): void {
    if (part.length === 0) return;
    if (this.isTooLong) {
      this.onSkipped(part.length);
      return;
    }
    this.bytes += part.length;
    if (this.bytes > MAX_LINE_BYTES) {
      this.isTooLong = true;
      this.parts = [];
      this.onTooLong();
      this.onSkipped(this.bytes);
    } else this.parts.push(part);
  }
}
