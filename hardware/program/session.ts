/**
 * The session with one run of a program: sends commands as JSON lines, and validates its output.
 *
 * The program is polled. Only a JSON object counts as an answer, because a thread may keep printing
 * while the main loop hangs and would miss a `leave`.
 */

import { START_WITHIN_MS } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import { LINE_OMITTED, LineReader, MAX_LINE_BYTES } from './line-reader.ts';
import type { Reading, Report, ReportIssue } from './messages.ts';
import { forLog } from './report-text.ts';

const ASK_EVERY_MS = 2000;
const MAX_UNKNOWN_KEYS = 20;
/** Garbage collection and slow SD cards take a second or two. */
export const ANSWER_WITHIN_MS = 4000;
/** A program that prints while it loads gets longer. */
export const MAX_START_MS = 600_000;
/**
 * Timeouts count checks instead of time, so a pause of the whole machine does not blame the
 * program.
 */
const CHECK_INTERVAL_MS = 1000;
/** A hang is noticed within this time, even if the checks run late. */
export const HANG_NOTICED_MS = 2 * (ASK_EVERY_MS + ANSWER_WITHIN_MS);

const NO_KNOWN_KEY: ReportIssue = {
  what: 'no known report key, so the line only shows that the program is running',
  fix: 'reply to {"do":"report"} with a full report, and write logs to stderr',
};

interface SessionPorts extends TimePorts {
  /** Sends text to the program. */
  write(text: string): void;
}

interface SessionListener<Values> {
  /** The program is about to be asked for a report. */
  onPoll?(): void;
  onReport(report: Report<Values>, line: string): void;
  /** A bad field, or a line that is not a report. `line` is null if it was too long to keep. */
  onIssue(issue: ReportIssue, line: string | null): void;
  /** A line that is not a report. */
  onPrint?(line: string): void;
  /** A key that this version does not know and ignores. Called once per key. */
  onUnknown?(key: string): void;
  /** The program has missed its timeout, or responds again. */
  onHung(isHung: boolean): void;
}

/** `read` parses a line as a robot's or a pad's report (read-report.ts). */
export class Session<Order extends { readonly do: string }, Values> {
  private readonly read: (line: string) => Reading<Values>;
  private readonly ports: SessionPorts;
  private readonly listener: SessionListener<Values>;
  private readonly lines: LineReader;
  private readonly timer: Timer;
  private readonly unknownKeys = new Set<string>();
  private readonly ignoredKeys = new Set<string>();
  /** Checks without an answer since the last poll; null if no answer is pending. */
  private missedChecks: number | null = null;
  private hasReported = false;
  private hasAcknowledged = false;
  /**
   * The value of `missedChecks` at the last line that was not a report; null if none since the
   * poll.
   */
  private noiseAtCheck: number | null = null;
  private isHung = false;
  private isOpen = true;

  constructor(
    read: (line: string) => Reading<Values>,
    ports: SessionPorts,
    listener: SessionListener<Values>,
  ) {
    this.read = read;
    this.ports = ports;
    this.listener = listener;
    this.lines = new LineReader(
      (line) => this.take(line.trimStart()),
      () => this.tooLong(),
    );
    this.timer = ports.makeTimer(() => this.check());
    this.ask();
  }

  send(order: Order | { readonly do: 'report' }): void {
    if (this.isOpen) this.ports.write(`${JSON.stringify(order)}\n`);
  }

  /** Processes bytes from the program. */
  hear(chunk: Uint8Array): void {
    if (this.isOpen) this.lines.hear(chunk);
  }

  /** Ends the session, because the program has exited or the body is closing. */
  close(): void {
    if (!this.isOpen) return;
    this.lines.end();
    this.isOpen = false;
    this.timer.set(null);
  }

  private ask(): void {
    this.listener.onPoll?.();
    this.missedChecks = 0;
    this.noiseAtCheck = null;
    this.checkIn(CHECK_INTERVAL_MS);
    this.send({ do: 'report' });
  }

  private checkIn(ms: number): void {
    this.timer.set(this.ports.clock.nowMs() + ms);
  }

  private check(): void {
    if (this.missedChecks === null) {
      this.ask();
      return;
    }
    // The answer may have been garbled by another thread's output.
    if (this.noiseAtCheck === this.missedChecks) this.send({ do: 'report' });
    this.missedChecks += 1;
    if (this.isHung) return;
    if (this.missedChecks * CHECK_INTERVAL_MS < this.timeoutMs) {
      this.checkIn(CHECK_INTERVAL_MS);
      return;
    }
    this.isHung = true;
    this.listener.onHung(true);
  }

  private get timeoutMs(): number {
    if (this.hasReported) return ANSWER_WITHIN_MS;
    return Math.min(MAX_START_MS, START_WITHIN_MS + (this.noiseAtCheck ?? 0) * CHECK_INTERVAL_MS);
  }

  private take(line: string): void {
    if (!this.isOpen) return;
    const reading = this.read(line);
    if (reading.issue !== undefined) {
      this.listener.onPrint?.(line);
      this.noise(reading.issue, line);
      return;
    }
    this.markResponsive();
    this.warnAbout(reading, line);
    this.listener.onReport(reading, line);
  }

  private warnAbout(reading: Report<Values>, line: string): void {
    if (reading.isAcknowledgement && Object.keys(reading.values as object).length === 0) {
      if (!this.hasAcknowledged) this.listener.onIssue(NO_KNOWN_KEY, line);
      this.hasAcknowledged = true;
      return;
    }
    for (const field of reading.bad) this.listener.onIssue(field, line);
    for (const field of reading.ignored) {
      if (!this.ignoredKeys.has(field.key)) this.listener.onIssue(field, line);
      this.ignoredKeys.add(field.key);
    }
    for (const key of reading.unknown) {
      if (this.unknownKeys.has(key) || this.unknownKeys.size === MAX_UNKNOWN_KEYS) continue;
      this.unknownKeys.add(key);
      this.listener.onUnknown?.(key);
    }
  }

  private noise(issue: ReportIssue, line: string | null): void {
    if (this.isHung && this.noiseAtCheck !== this.missedChecks) this.checkIn(CHECK_INTERVAL_MS);
    this.noiseAtCheck = this.missedChecks;
    this.listener.onIssue(issue, line);
  }

  private markResponsive(): void {
    if (this.missedChecks !== null) this.checkIn(ASK_EVERY_MS);
    this.missedChecks = null;
    this.hasReported = true;
    if (!this.isHung) return;
    this.isHung = false;
    this.listener.onHung(false);
  }

  private tooLong(): void {
    this.listener.onPrint?.(LINE_OMITTED);
    const what = `a line of more than ${MAX_LINE_BYTES} bytes`;
    this.noise({ what, fix: 'end each object with a newline' }, null);
  }
}

/** For example: `it wrote Motor ready: no JSON object; write ...`. */
export function formatIssue({ what, fix }: ReportIssue, line: string | null): string {
  return line === null
    ? `the program wrote ${what}; ${fix}`
    : `the program wrote ${forLog(line)}: ${what}; ${fix}`;
}
