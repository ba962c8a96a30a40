/**
 * Filters battery readings that sag, spike, vanish, or rise with the charger's voltage. All
 * durations are multiples of `settleMs`, so they scale with a fast simulation.
 */
import { ChargerBias, JUMP } from './charger-bias.ts';

export type GaugeProblem = 'gauge-silent' | 'gauge-biased' | 'gauge-erratic';

/** No battery moves this many points between two readings, so such a step must persist to count. */
const STEP = 5;
/** A gauge is erratic after this many transient jumps within `ERRATIC_SETTLES`. */
const ERRATIC_JUMPS = 5;
const ERRATIC_SETTLES = 200;
const FULL = 100;

interface PendingChange {
  readonly sinceMs: number;
  /** The new reading minus the accepted one; null for a missing reading. */
  readonly step: number | null;
}

export class Gauge {
  /** When the accepted reading last changed. */
  changedAtMs = Number.NEGATIVE_INFINITY;
  readonly bias: ChargerBias;
  private reading: number | null;
  private pending: PendingChange | null = null;
  /** When a previously working gauge stopped reporting. Null while the body has a fault. */
  private missingSinceMs: number | null = null;
  private hasWorked: boolean;
  private isSilent = false;
  private jumpsAtMs: readonly number[] = [];
  private readonly settleMs: number;

  constructor(reading: number | null, settleMs: number) {
    this.reading = reading;
    this.hasWorked = reading !== null;
    this.bias = new ChargerBias(settleMs);
    this.settleMs = settleMs;
  }

  get percent(): number | null {
    return this.reading === null ? null : this.bias.levelOf(this.reading);
  }

  /** The charger holds the reading at its maximum, so the gauge shows no further charge. */
  get isSaturated(): boolean {
    return this.bias.points > 0 && (this.reading ?? 0) >= FULL;
  }

  get problem(): GaugeProblem | null {
    if (this.isSilent) return 'gauge-silent';
    if (this.bias.points > 0) return 'gauge-biased';
    return this.jumpsAtMs.length >= ERRATIC_JUMPS ? 'gauge-erratic' : null;
  }

  /** When `update` must be called again with the same reading; infinite for never. */
  get dueMs(): number {
    const { pending, missingSinceMs, isSilent, settleMs } = this;
    const sinceMs = pending?.sinceMs ?? (isSilent ? null : missingSinceMs);
    return (sinceMs ?? Number.POSITIVE_INFINITY) + settleMs;
  }

  /** `hasFault`: the body's fault explains a missing reading. */
  update(reading: number | null, isDocked: boolean, hasFault: boolean, nowMs: number): void {
    const { settleMs, reading: before } = this;
    this.hasWorked ||= reading !== null;
    const isMissing = reading === null && this.hasWorked && !hasFault;
    this.missingSinceMs = isMissing ? (this.missingSinceMs ?? nowMs) : null;
    this.isSilent = this.missingSinceMs !== null && nowMs >= this.missingSinceMs + settleMs;
    if (!this.isPending(reading, hasFault, nowMs)) {
      this.reading = reading;
      this.pending = null;
    }
    if (this.reading !== before) this.changedAtMs = nowMs;
    if (this.reading !== null)
      this.bias.update(before ?? this.reading, this.reading, isDocked, nowMs);
  }

  private isPending(reading: number | null, hasFault: boolean, nowMs: number): boolean {
    const { pending, settleMs } = this;
    const step = reading === null ? null : reading - (this.reading ?? reading);
    const isSurprise = step === null ? this.reading !== null && !hasFault : Math.abs(step) >= STEP;
    const lasts =
      pending !== null && isSurprise && Math.sign(pending.step ?? 0) === Math.sign(step ?? 0);
    if (this.jumpsAtMs.length > 0)
      this.jumpsAtMs = this.jumpsAtMs.filter((atMs) => nowMs - atMs < ERRATIC_SETTLES * settleMs);
    if (pending && !lasts && Math.abs(pending.step ?? JUMP) >= JUMP)
      this.jumpsAtMs = [...this.jumpsAtMs.slice(1 - 2 * ERRATIC_JUMPS), nowMs];
    if (!lasts) this.pending = isSurprise ? { sinceMs: nowMs, step } : null;
    return this.pending !== null && nowMs < this.pending.sinceMs + settleMs;
  }
}
