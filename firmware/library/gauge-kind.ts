/**
 * Recognizes a battery level that comes from `percentOfVolts`, by the Python module's rule. A program
 * may round or cache the result, so the calls must continue, and the level must stay near their results.
 */

/** One call of `percentOfVolts`. */
export interface Conversion {
  readonly volts: number;
  readonly level: number;
}

/** Seeding a coulomb counter takes fewer readings. */
const MIN_READINGS = 3;
const PAUSE_MS = 2000;
/** The coarsest rounding and the slowest smoothing that are recognized. */
const ROUNDING_POINTS = 5;
const SMOOTHING_MS = 600_000;

export class GaugeKind {
  /** The readings that followed a call, and the range of the recent results. */
  private readings = 0;
  private firstAtMs = 0;
  private lastAtMs = 0;
  private low = 0;
  private high = 0;
  private hasOtherSource = false;

  /** `results` are those of the calls since the previous reading. */
  note(level: number, results: readonly number[], nowMs: number): 'voltage' | null {
    if (results.length > 0) this.noteResults(Math.min(...results), Math.max(...results), nowMs);
    const { readings, firstAtMs, lastAtMs, low, high } = this;
    this.hasOtherSource ||= readings > 0 && Math.max(low - level, level - high) > ROUNDING_POINTS;
    const hasStopped = nowMs - lastAtMs > lastAtMs - firstAtMs + PAUSE_MS;
    return readings >= MIN_READINGS && !hasStopped && !this.hasOtherSource ? 'voltage' : null;
  }

  private noteResults(low: number, high: number, nowMs: number): void {
    if (this.readings === 0) this.firstAtMs = nowMs;
    const kept = this.readings === 0 ? 0 : Math.exp((this.lastAtMs - nowMs) / SMOOTHING_MS);
    this.low = low - kept * Math.max(0, low - this.low);
    this.high = high + kept * Math.max(0, this.high - high);
    this.readings += 1;
    this.lastAtMs = nowMs;
  }
}
