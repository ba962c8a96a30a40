/**
 * Classifies a pad's current: too high, too low, or leaking through an open relay.
 *
 * Each condition must persist for its own delay, because a charger draws an inrush peak and a
 * sensor is noisy near zero.
 */

type CurrentVerdict = 'over' | 'under' | 'leak';

const OVER_MS = 100;
/** A charger takes several seconds to detect its battery. */
const UNDER_MS = 10_000;
const LEAK_MS = 2000;
/** The offset of an uncalibrated ACS712. */
const MIN_LEAK_AMPS = 0.3;

export interface CurrentLimits {
  readonly minAmps: number;
  readonly maxAmps: number;
}

export class PadCurrent {
  private readonly limits: CurrentLimits;
  private verdictNow: CurrentVerdict | null = null;
  private sinceMs = 0;

  constructor(limits: CurrentLimits) {
    this.limits = limits;
  }

  /** The board was set up again, so earlier measurements are discarded. */
  begin(): void {
    this.verdictNow = null;
  }

  /** `closed` is the relay's commanded state. `amps` is null if unknown. */
  observe(amps: number | null, closed: boolean, nowMs: number): void {
    const verdict = this.judge(amps, closed);
    if (verdict === this.verdictNow) return;
    this.verdictNow = verdict;
    this.sinceMs = nowMs;
  }

  /** The current condition, if it has persisted long enough. */
  verdict(nowMs: number): CurrentVerdict | null {
    return this.verdictNow !== null && nowMs >= this.dueMs() ? this.verdictNow : null;
  }

  /** When the verdict may change without a further reading. */
  nextMs(nowMs: number): number | null {
    return this.verdictNow !== null && nowMs < this.dueMs() ? this.dueMs() : null;
  }

  private dueMs(): number {
    const delaysMs = { over: OVER_MS, under: UNDER_MS, leak: LEAK_MS };
    return this.sinceMs + (this.verdictNow === null ? 0 : delaysMs[this.verdictNow]);
  }

  /** Uses the magnitude, so the sensor may be wired in either direction. */
  private judge(measured: number | null, closed: boolean): CurrentVerdict | null {
    if (measured === null) return null;
    const amps = Math.abs(measured);
    const { minAmps, maxAmps } = this.limits;
    if (!closed) return amps > Math.max(2 * minAmps, MIN_LEAK_AMPS) ? 'leak' : null;
    if (amps > maxAmps) return 'over';
    return amps < minAmps ? 'under' : null;
  }
}
