/** The traces of several processes, read as one while they are written. */

import { closeSync, openSync, readSync } from 'node:fs';
import { until } from '../../support/until.ts';

export class Traces<Line> {
  private readonly files = new Map<string, TraceFile<Line>>();
  private readonly heard: Line[] = [];

  /** Reads this file too, from now on; it need not be there yet. */
  follow(path: string): void {
    if (!this.files.has(path)) this.files.set(path, new TraceFile(path));
  }

  /** Everything that was traced so far. */
  lines(): readonly Line[] {
    for (const file of this.files.values()) file.readInto(this.heard);
    return this.heard;
  }

  /** A place in the traces: what is read after it is news. */
  mark(): number {
    return this.lines().length;
  }

  /** Waits for a line after the mark. */
  async line(
    what: string,
    matches: (line: Line) => boolean,
    since: number,
    withinMs: number,
    isStarting?: () => boolean,
  ): Promise<Line> {
    let at = since;
    let found: Line | undefined;
    await until(
      what,
      () => {
        const lines = this.lines();
        for (; at < lines.length && !found; at += 1) if (matches(lines[at]!)) found = lines[at];
        return found !== undefined;
      },
      withinMs,
      isStarting,
    );
    return found!;
  }

  close(): void {
    for (const file of this.files.values()) file.close();
  }
}

/** Reads what was appended to a trace since the last look. */
class TraceFile<Line> {
  private readonly path: string;
  private descriptor: number | null = null;
  private at = 0;
  private rest = '';
  private readonly buffer = Buffer.alloc(64 * 1024);

  constructor(path: string) {
    this.path = path;
  }

  readInto(lines: Line[]): void {
    if (this.descriptor === null) {
      try {
        this.descriptor = openSync(this.path, 'r');
      } catch {
        return; // not there yet
      }
    }
    for (;;) {
      const bytes = readSync(this.descriptor, this.buffer, 0, this.buffer.length, this.at);
      if (bytes === 0) return;
      this.at += bytes;
      const parts = (this.rest + this.buffer.toString('utf8', 0, bytes)).split('\n');
      this.rest = parts.pop()!;
      for (const part of parts) lines.push(JSON.parse(part));
    }
  }

  close(): void {
    if (this.descriptor !== null) closeSync(this.descriptor);
    this.descriptor = null;
  }
}
