/**
 * Detects a measurement that a program used to report on a timer and has stopped reporting.
 *
 * The library cannot poll, so only identical reports prove a timer: a program that reports changes
 * never sends them. The proof holds per command, since a program may report from its work loop and
 * be silent while it waits.
 */

import { isDeepStrictEqual } from 'node:util';
import type { BadField } from '../../hardware/program/messages.ts';
import type { Clock, TimePorts, Timer } from '../../src/runtime/ports.ts';

const MIN_REPEATS = 10;
export const MIN_SILENCE_MS = 60_000;
/** The allowed silence, as a multiple of the longest gap so far. */
const GAPS = 10;

export class SilenceWatch {
  private readonly key: string;
  private readonly clock: Clock;
  private readonly timer: Timer;
  /** How many identical reports each command has seen. */
  private readonly repeats = new Map<string, number>();
  private command = '';
  private last: object | null = null;
  private sinceMs = 0;
  private longestGapMs = 0;
  private isStale = false;
  private isOpen = true;

  constructor(key: string, ports: TimePorts, onStale: (field: BadField) => void) {
    this.key = key;
    this.clock = ports.clock;
    this.timer = ports.makeTimer(() => {
      this.isStale = true;
      const fix = 'check the sensor and the timer that calls report()';
      onStale({ key, what: `${key} is no longer being reported`, fix, isMeasured: true });
    });
  }

  hear(values: object): void {
    if (!(this.key in values)) return;
    const { command, repeats, last } = this;
    if (last !== null && !this.isStale)
      this.longestGapMs = Math.max(this.longestGapMs, this.clock.nowMs() - this.sinceMs);
    if (isDeepStrictEqual(values, last)) repeats.set(command, (repeats.get(command) ?? 0) + 1);
    // Null says that nothing measures the field, so it cannot go stale.
    this.last = Reflect.get(values, this.key) === null ? null : values;
    this.isStale = false;
    this.restart();
  }

  commanded(command: string): void {
    if (command === this.command) return;
    const wasRunning = this.isRegular;
    this.command = command;
    // Commands that alternate quickly must not hide a silence.
    if (!wasRunning || !this.isRegular) this.restart();
  }

  close(): void {
    this.isOpen = false;
    this.timer.set(null);
  }

  private get isRegular(): boolean {
    return this.last !== null && (this.repeats.get(this.command) ?? 0) >= MIN_REPEATS;
  }

  private restart(): void {
    this.sinceMs = this.clock.nowMs();
    const allowedMs = Math.max(MIN_SILENCE_MS, GAPS * this.longestGapMs);
    this.timer.set(this.isOpen && this.isRegular ? this.sinceMs + allowedMs : null);
  }
}
