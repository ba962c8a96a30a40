/**
 * Passes a program's stderr to the log at a limited rate, so that a repeated complaint cannot fill
 * the disk that holds the member's state. The limit spans restarts of the program. Tracebacks have a
 * separate allowance, so that prints cannot crowd them out.
 */

import { plural } from '../../src/common/format.ts';
import { plainLine, plainLines } from '../../src/common/plain-text.ts';
import { hidePossibleCredentials } from '../../src/runtime/credentials.ts';
import type { Timer } from '../../src/runtime/ports.ts';
import { LINE_OMITTED, LineReader, MAX_LINE_BYTES } from './line-reader.ts';
import type { ProgramLinkPorts } from './link.ts';

const WINDOW_MS = 60_000;
export const MAX_LINES_PER_WINDOW = 200;
export const MAX_BYTES_PER_WINDOW = MAX_LINE_BYTES;
const MAX_LAST_LINE_CHARACTERS = 500;
/** How Python and Node.js name an uncaught exception. Other output stays in the log. */
const EXCEPTION = /^[\w.]*(?:Error|Exception)(?: \[\w+\])?(?::|$)/;
/** The lines of a traceback that need no context: Python's headings, and stack frames. */
const TRACEBACK =
  /Traceback \([a-z ]+\):$|^During handling of |^The above exception |^ +(File "|at .*:\d)/;
const MAX_EXCEPTION_CHARACTERS = 160;
/** A program that keeps running for longer has survived its exception. */
const FATAL_WITHIN_MS = 3000;

const NOTHING_LOGGED = { print: { lines: 0, bytes: 0 }, error: { lines: 0, bytes: 0 } };

export class StderrLog {
  private readonly ports: ProgramLinkPorts;
  private readonly reportTimer: Timer;
  private windowEndMs = Number.NEGATIVE_INFINITY;
  private logged = { ...NOTHING_LOGGED };
  /** The last line was inside a traceback, which ends with its first unindented line. */
  private isInTraceback = false;
  private dropped = { lines: 0, bytes: 0 };
  private lastDroppedLine: string | null = null;
  private exception: { readonly text: string; readonly atMs: number } | null = null;
  private isOpen = true;

  constructor(ports: ProgramLinkPorts) {
    this.ports = ports;
    this.reportTimer = ports.makeTimer(() => this.reportDropped());
  }

  /** A reader for one run of the program. */
  newReader(): LineReader {
    this.exception = null;
    return new LineReader(
      (line) => this.log(line),
      () => {
        this.ports.onOutput?.(LINE_OMITTED, 'print');
        this.drop(1, 0);
      },
      (bytes) => this.drop(0, bytes),
    );
  }

  /** The exception that the program has just printed, or null. */
  get recentException(): string | null {
    const { exception, ports } = this;
    return exception && ports.clock.nowMs() - exception.atMs <= FATAL_WITHIN_MS
      ? exception.text
      : null;
  }

  /** Also logs the last dropped line: after a crash, that line usually gives the reason. */
  reportDropped(): void {
    const { dropped, lastDroppedLine } = this;
    this.reportTimer.set(null);
    if (dropped.bytes === 0) return;
    this.dropped = { lines: 0, bytes: 0 };
    this.lastDroppedLine = null;
    const lines = plural(Math.max(1, dropped.lines), 'line');
    this.ports.onNotice(
      `dropped ${plural(dropped.bytes, 'byte')} (${lines}) of the program's stderr: the log is limited to ` +
        `${MAX_LINES_PER_WINDOW} lines or ${MAX_BYTES_PER_WINDOW / 1024} KB per minute; ` +
        'log less, or log to a separate file',
    );
    if (lastDroppedLine !== null)
      this.ports.onStderr?.(plainLine(lastDroppedLine.slice(0, MAX_LAST_LINE_CHARACTERS)));
  }

  close(): void {
    this.reportDropped();
    this.isOpen = false;
  }

  private log(line: string): void {
    if (!this.isOpen) return;
    this.advanceWindow();
    const head = line.slice(0, MAX_EXCEPTION_CHARACTERS);
    const [isFrame, isException] = [TRACEBACK.test(head), EXCEPTION.test(head.trimStart())];
    const kind = isFrame || isException || this.isInTraceback ? 'error' : 'print';
    this.isInTraceback = isFrame || (this.isInTraceback && line.startsWith(' '));
    this.ports.onOutput?.(line, kind);
    if (isException) {
      // The text reaches notification services, and exceptions often quote a URL.
      const text = hidePossibleCredentials(line.trimStart());
      const atMs = this.ports.clock.nowMs();
      this.exception = { text: plainLine(text.slice(0, MAX_EXCEPTION_CHARACTERS)), atMs };
    }
    const logged = this.logged[kind];
    if (logged.lines < MAX_LINES_PER_WINDOW) {
      // Counted after escaping, which makes a control character several times longer.
      const text = plainLines(line);
      const bytes = logged.bytes + Buffer.byteLength(text);
      if (bytes <= MAX_BYTES_PER_WINDOW) {
        this.logged[kind] = { lines: logged.lines + 1, bytes };
        this.ports.onStderr?.(text);
        return;
      }
    }
    this.drop(1, Buffer.byteLength(line));
    this.lastDroppedLine = line;
  }

  private drop(lines: number, bytes: number): void {
    if (!this.isOpen) return;
    this.advanceWindow();
    if (this.dropped.bytes === 0) this.reportTimer.set(this.windowEndMs);
    this.dropped.lines += lines;
    this.dropped.bytes += bytes;
  }

  private advanceWindow(): void {
    const nowMs = this.ports.clock.nowMs();
    if (nowMs < this.windowEndMs) return;
    this.reportDropped();
    this.windowEndMs = nowMs + WINDOW_MS;
    this.logged = { ...NOTHING_LOGGED };
  }
}
