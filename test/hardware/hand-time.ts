/**
 * Time that is moved by hand, as the clock and the alarms that a body is given. Between two moments
 * promises, ticks and immediates settle, so that what passes through streams arrives.
 */

// Loaded now: what is loaded when a board is opened would take real time, while this time flies.
import '../../hardware/link/firmata-link.ts';
import '../../hardware/link/gpio-link.ts';
import { setImmediate as settled } from 'node:timers/promises';
import type { Clock, Timer } from '../../src/runtime/ports.ts';

interface Entry {
  atMs: number | null;
  order: number;
  readonly ring: () => void;
}

/** Turns of the event loop after each moment. Bytes take several to pass a real socket or pipe. */
const TURNS_WITH_IO = 4;

export class HandTime implements Clock {
  private timeMs = 0;
  private asked = 0;
  /** Those that are set: whoever lets go of an alarm is not held by it. */
  private readonly entries = new Set<Entry>();
  private readonly turns: number;

  constructor(turns = TURNS_WITH_IO) {
    this.turns = turns;
  }

  /** Much faster, for code without real I/O: one turn settles all of its promises and ticks. */
  static withoutIo(): HandTime {
    return new HandTime(1);
  }

  nowMs(): number {
    return this.timeMs;
  }

  readonly makeTimer = (fire: () => void): Timer => {
    const entry: Entry = { atMs: null, order: 0, ring: fire };
    return {
      set: (atMs) => {
        entry.atMs = atMs;
        if (atMs === null) this.entries.delete(entry);
        else this.entries.add(entry);
        this.asked += 1;
        entry.order = this.asked;
      },
    };
  };

  /** How many alarms are set: none, when everything is closed. */
  get pending(): number {
    return this.entries.size;
  }

  /** Lets so much time pass; every alarm rings at its time. */
  async pass(ms: number): Promise<void> {
    const untilMs = this.timeMs + ms;
    await this.settle();
    for (;;) {
      const next = this.nextDue(untilMs);
      if (next === null) break;
      this.timeMs = Math.max(this.timeMs, next.atMs ?? 0);
      next.atMs = null;
      this.entries.delete(next);
      next.ring();
      await this.settle();
    }
    this.timeMs = untilMs;
    await this.settle();
  }

  /** Lets time pass until the next alarm has rung. */
  async ringNext(): Promise<void> {
    const next = this.nextDue(Number.POSITIVE_INFINITY);
    if (next === null) throw new Error('no alarm is set');
    await this.pass(Math.max(0, next.atMs! - this.timeMs));
  }

  /** The process stands still for so long: afterwards everything that is due rings late, in its order. */
  async freeze(ms: number): Promise<void> {
    await this.settle();
    this.timeMs += ms;
    await this.pass(0);
  }

  /** Lets time pass until the condition holds, for a minute at most. */
  async until(what: string, condition: () => boolean): Promise<void> {
    for (let passedMs = 0; passedMs < 60_000; passedMs += 5) {
      if (condition()) return;
      // Without real I/O, nothing can happen before the next timer.
      const isQuiet = this.turns === 1 && passedMs > 0 && this.nextDue(this.timeMs + 5) === null;
      if (isQuiet) this.timeMs += 5;
      else await this.pass(5);
    }
    throw new Error(`not within a minute: ${what}`);
  }

  async settle(): Promise<void> {
    for (let i = 0; i < this.turns; i++) await settled();
  }

  private nextDue(untilMs: number): Entry | null {
    let first: Entry | null = null;
    for (const entry of this.entries) {
      if (entry.atMs === null || entry.atMs > untilMs) continue;
      const earlier =
        first === null ||
        entry.atMs < first.atMs! ||
        (entry.atMs === first.atMs && entry.order < first.order);
      if (earlier) first = entry;
    }
    return first;
  }
}
