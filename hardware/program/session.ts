/**
 * The session with one run of a program: sends commands as JSON lines, and validates its output.
 *
 * The program is polled. Only a report counts as an answer, because a thread may keep printing
 * while the main loop hangs and would miss a `leave`.
 */

import type { Alarm, Clock } from '../../src/runtime/ports.ts';
import { LineReader, MOST_LINE_BYTES } from './line-reader.ts';
import { type BadField, type Reading, shown, type Wrong } from './words.ts';

const ASK_EVERY_MS = 2000;
const MOST_TOLD = 20;
/** Garbage collection and slow SD cards take a second or two. */
export const ANSWER_WITHIN_MS = 4000;
/** Cameras and machine learning take long to load on a small computer. */
export const START_WITHIN_MS = 60_000;
/** A program that prints while it loads gets longer. Its member has a fault meanwhile. */
export const MAX_START_MS = 600_000;
/**
 * Timeouts count checks instead of time, so a pause of the whole machine does not blame the
 * program.
 */
const LOOK_EVERY_MS = 1000;

export interface SessionPorts {
  readonly clock: Clock;
  makeAlarm(ring: () => void): Alarm;
  /** Sends text to the program. */
  write(text: string): void;
}

export interface SessionListener<Words> {
  /** The program is about to be asked for a report. */
  onPoll?(): void;
  /** A report: its valid fields, and its invalid ones. */
  onWords(words: Words, line: string, bad: readonly BadField[]): void;
  /** A bad field, or a line that is not a report. `line` is null if it was too long to keep. */
  onWrong(wrong: Wrong, line: string | null): void;
  /** A key that this version does not know and ignores. Called once per key. */
  onUnknown?(key: string): void;
  /** The program has missed its timeout, or responds again. */
  onHung(isHung: boolean): void;
}

/** `read` parses a line as a robot's or a pad's report (read-report.ts). */
export class Session<Order extends { readonly do: string }, Words> {
  private readonly read: (line: string) => Reading<Words>;
  private readonly ports: SessionPorts;
  private readonly listener: SessionListener<Words>;
  private readonly lines: LineReader;
  private readonly alarm: Alarm;
  private readonly told = new Set<string>();
  /** Checks without an answer since the last poll; null if no answer is pending. */
  private looked: number | null = null;
  private hasReported = false;
  /**
   * The value of `missedChecks` at the last line that was not a report; null if none since the
   * poll.
   */
  private noiseAtLook: number | null = null;
  private isHung = false;
  private isOpen = true;

  constructor(
    read: (line: string) => Reading<Words>,
    ports: SessionPorts,
    listener: SessionListener<Words>,
  ) {
    this.read = read;
    this.ports = ports;
    this.listener = listener;
    this.lines = new LineReader(
      (line) => this.take(line),
      () => this.tooLong(),
    );
    this.alarm = ports.makeAlarm(() => this.look());
    this.ask();
  }

  say(order: Order | { readonly do: 'report' }): void {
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
    this.alarm.set(null);
  }

  private ask(): void {
    this.listener.onPoll?.();
    this.looked = 0;
    this.noiseAtLook = null;
    this.lookIn(LOOK_EVERY_MS);
    this.say({ do: 'report' });
  }

  private lookIn(ms: number): void {
    this.alarm.set(this.ports.clock.nowMs() + ms);
  }

  private look(): void {
    if (this.looked === null) {
      this.ask();
      return;
    }
    // The answer may have been garbled by another thread's output.
    if (this.noiseAtLook === this.looked) this.say({ do: 'report' });
    this.looked += 1;
    if (this.isHung) return;
    if (this.looked * LOOK_EVERY_MS < this.timeoutMs) {
      this.lookIn(LOOK_EVERY_MS);
      return;
    }
    this.isHung = true;
    this.listener.onHung(true);
  }

  private get timeoutMs(): number {
    if (this.hasReported) return ANSWER_WITHIN_MS;
    return Math.min(MAX_START_MS, START_WITHIN_MS + (this.noiseAtLook ?? 0) * LOOK_EVERY_MS);
  }

  private take(line: string): void {
    if (!this.isOpen) return;
    const reading = this.read(line);
    if (reading.wrong !== undefined) {
      this.noise(reading.wrong, line);
      return;
    }
    this.lives();
    const { words, bad } = reading;
    for (const field of bad) this.listener.onWrong(field, line);
    for (const key of reading.unknown) {
      if (this.told.has(key) || this.told.size === MOST_TOLD) continue;
      this.told.add(key);
      this.listener.onUnknown?.(key);
    }
    this.listener.onWords(words, line, bad);
  }

  private noise(wrong: Wrong, line: string | null): void {
    if (this.isHung && this.noiseAtLook !== this.looked) this.lookIn(LOOK_EVERY_MS);
    this.noiseAtLook = this.looked;
    this.listener.onWrong(wrong, line);
  }

  private lives(): void {
    if (this.looked !== null) this.lookIn(ASK_EVERY_MS);
    this.looked = null;
    this.hasReported = true;
    if (!this.isHung) return;
    this.isHung = false;
    this.listener.onHung(false);
  }

  private tooLong(): void {
    const what = `a line of more than ${MOST_LINE_BYTES} bytes`;
    this.noise({ what, mend: 'end each object with a new line' }, null);
  }
}

/** For example: `it wrote Motor ready: no JSON object; write ...`. */
export function wrongText({ what, mend }: Wrong, line: string | null): string {
  return line === null ? `it wrote ${what}; ${mend}` : `it wrote ${shown(line)}: ${what}; ${mend}`;
}
