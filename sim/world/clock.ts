/**
 * A member's local clock. It starts at any offset, runs slightly fast or slow, and may change its
 * rate or jump. The protocol sees no other time (protocol.md, "Problem and system model").
 */
import type { Timeline } from '../../src/radio/timeline.ts';
import type { Clock } from '../../src/runtime/ports.ts';

export class DriftingClock implements Clock {
  /** Local milliseconds per true millisecond. */
  rate: number;
  private readonly time: Pick<Timeline, 'nowMs'>;
  private localAtMs: number;
  private sinceMs = 0;

  constructor(time: Pick<Timeline, 'nowMs'>, rate: number, offsetMs: number) {
    this.time = time;
    this.rate = rate;
    this.localAtMs = offsetMs;
  }

  nowMs(): number {
    return this.localAtMs + this.rate * (this.time.nowMs - this.sinceMs);
  }

  /** The true time at which this clock shows `localMs`, at the current rate. */
  trueMs(localMs: number): number {
    return this.sinceMs + (localMs - this.localAtMs) / this.rate;
  }

  setRate(rate: number): void {
    this.step(0);
    this.rate = rate;
  }

  /** Makes the clock jump by `byMs`. */
  step(byMs: number): void {
    this.localAtMs = this.nowMs() + byMs;
    this.sinceMs = this.time.nowMs;
  }
}
