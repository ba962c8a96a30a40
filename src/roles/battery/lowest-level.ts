/**
 * The level without what a voltage regains at rest. A battery runs low gradually, so a reading that
 * has dropped suddenly may rise again, as far as it has dropped.
 */
import { MAX_RECOVERY, SAME_LEVEL, SUDDEN } from './gauge.ts';

/** In multiples of `settleMs`: how long a sudden drop takes at most, and the least time between two dips. */
const DIP = { dropSettles: 5, apartSettles: 20 } as const;
/** The first reading counts as a drop from here, because a gauge may start with a wrong one. */
const UNREAD = 100;

interface Evidence {
  /** The battery may be charging, or its gauge does not follow the voltage. */
  readonly isRiseReal: boolean;
  /** The sag filter hides this gauge's dips, so a drop that passes it is real. */
  readonly isSagging?: boolean;
}

export class LowestLevel {
  percent = UNREAD;
  /** The level before the latest falls, and when they began. */
  private fall = { from: UNREAD, atMs: Number.NEGATIVE_INFINITY };
  /** The level before a sudden drop, and after it. A gradual fall from there confirms the drop. */
  private dip: { readonly from: number; readonly to: number } | null = null;
  private recoveredAtMs = Number.NEGATIVE_INFINITY;
  private readonly settleMs: number;

  constructor(settleMs: number) {
    this.settleMs = settleMs;
  }

  update(level: number, { isRiseReal, isSagging = false }: Evidence, nowMs: number): void {
    const { percent, dip } = this;
    if (isRiseReal || level > percent + MAX_RECOVERY) {
      this.percent = level;
      this.dip = null;
    } else if (level < percent) this.lower(level, { isSagging }, nowMs);
    else if (dip && level >= dip.to + SUDDEN && percent < Math.min(level, dip.from)) {
      this.percent = Math.min(level, dip.from);
      this.recoveredAtMs = nowMs;
    }
  }

  private lower(level: number, { isSagging }: Pick<Evidence, 'isSagging'>, nowMs: number): void {
    const { percent, fall, dip, settleMs } = this;
    if (nowMs >= fall.atMs + DIP.dropSettles * settleMs) this.fall = { from: percent, atMs: nowMs };
    const { from } = this.fall;
    // A reading that drops as soon as work resumes shows the voltage under load.
    const isRepeated = nowMs < this.recoveredAtMs + DIP.apartSettles * settleMs;
    if (from - level >= SUDDEN) this.dip = isRepeated || isSagging ? null : { from, to: level };
    else if (dip && (dip.from === UNREAD || Math.abs(level - dip.to) >= SAME_LEVEL))
      this.dip = null;
    this.percent = level;
  }
}
