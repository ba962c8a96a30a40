/**
 * Corrects a gauge that is based on voltage, and so reads too high while current flows. Its sudden
 * rise looks like a recalibration until the reading falls back, so the first charge ends early.
 */
import { JUMP, SUDDEN } from './gauge.ts';

/** In multiples of `settleMs`: a filter has settled when its reading has been steady this long. */
const STEADY_SETTLES = 2;
/** A fall must begin, and a rise or a fall must end, within these times. */
const BEGINS_SETTLES = 5;
const ENDS_SETTLES = 10;
/** A reading that stays closer than this to its last position is steady. */
const MOVE = 2;
const FULL = 100;

/** The readings since the charger came on. */
interface Rise {
  readonly from: number;
  peak: number;
  peakAtMs: number;
  /** The part of the gain that was too fast to be real. */
  sudden: number;
  /** The current run of increases without a steady period. */
  run: { readonly sinceMs: number; readonly suddenBefore: number; readonly from: number };
  hasJumped: boolean;
}

/** The readings since the charger went off. */
interface Fall {
  readonly rise: Rise;
  readonly isOnPad: boolean;
  sinceMs: number;
  /** The last position of the reading, and when it got there; null until it has moved. */
  position: number;
  movedAtMs: number | null;
  fastestMs: number;
  /** The last move took at least twice as long as the fastest, as it does behind a filter. */
  isSlowing: boolean;
  hasJumped: boolean;
}

export interface OffsetSample {
  /** The gauge's level before and after this update, and its unfiltered reading. */
  readonly before: number;
  readonly level: number;
  readonly raw: number;
  readonly step: number;
  readonly isDocked: boolean;
  readonly isDriving: boolean;
  /** The robot has stopped working, which would also end the fall of a fast battery. */
  readonly isCalled: boolean;
}

export class ChargerOffset {
  /** How far the reading falls back from near its maximum; null until a charge has shown it. */
  points: number | null;
  private rise: Rise | null = null;
  private fall: Fall | null = null;
  private readonly settleMs: number;

  constructor(settleMs: number, points: number | null = null) {
    this.settleMs = settleMs;
    this.points = points;
  }

  /** The true level for the gauge's level. */
  correct(level: number): number {
    if (this.fall?.isOnPad) return Math.min(level, this.levelDuring(this.fall.rise, level));
    return this.rise ? this.levelDuring(this.rise, level) : level;
  }

  /** The offset shrinks evenly from the sudden rise at the start to `points` at the top. */
  private levelDuring(rise: Rise, level: number): number {
    if (!this.lifts(rise)) return level;
    const { from, peak, sudden } = rise;
    const share = (peak - from - sudden) / Math.max(1, FULL - from - sudden);
    return from + Math.floor(share * Math.max(0, FULL - this.points! - from));
  }

  private lifts(rise: Rise | null): boolean {
    return !!this.points && rise !== null && rise.sudden >= SUDDEN;
  }

  /** The charger is raising the reading, which may then stand still although the level rises. */
  get isLifted(): boolean {
    return this.lifts(this.rise);
  }

  /** The charger has gone off, and the reading may still be too high. */
  get isSettling(): boolean {
    const { fall } = this;
    return fall !== null && fall.rise.sudden >= SUDDEN && (this.points !== 0 || fall.isOnPad);
  }

  /** When `update` must be called again with the same reading. */
  get dueMs(): number {
    const { fall, settleMs } = this;
    if (!fall) return Number.POSITIVE_INFINITY;
    if (fall.movedAtMs === null) return fall.sinceMs + BEGINS_SETTLES * settleMs;
    return fall.movedAtMs + STEADY_SETTLES * settleMs;
  }

  /** The gauge is unreadable, so the current charge shows nothing about its offset. */
  forget(): void {
    this.rise = null;
    this.fall = null;
  }

  update(sample: OffsetSample, nowMs: number): void {
    const { rise, settleMs } = this;
    const { isDocked, level, raw } = sample;
    // Without a settling time, every reading counts as it is.
    if (settleMs === 0) return;
    // The first step of a coarse gauge, up on the pad and down after it, looks like an offset.
    if (this.points && this.points <= sample.step) this.points = 0;
    const hasSunk = rise !== null && rise.peak - level >= Math.max(SUDDEN, rise.sudden / 2);
    if (rise && (!isDocked || (hasSunk && rise.sudden >= SUDDEN))) {
      const motion = { position: rise.peak, movedAtMs: null, fastestMs: Number.POSITIVE_INFINITY };
      const shape = { isSlowing: false, hasJumped: false };
      this.fall = { rise, isOnPad: isDocked, sinceMs: nowMs, ...motion, ...shape };
      this.rise = null;
    }
    const { fall } = this;
    if (fall?.isOnPad && isDocked && fall.rise.peak - raw < MOVE) {
      this.rise = fall.rise;
      this.fall = null;
    } else if (fall) this.follow(fall, sample, nowMs);
    if (isDocked && !this.fall) this.noteRise(sample, nowMs);
  }

  private noteRise({ before, level }: OffsetSample, nowMs: number): void {
    const { settleMs } = this;
    if (!this.rise || (level < this.rise.from && this.rise.sudden < SUDDEN)) {
      const from = Math.min(before, level);
      const run = { sinceMs: nowMs, suddenBefore: 0, from };
      const peakAtMs = Number.NEGATIVE_INFINITY;
      this.rise = { from, peak: from, peakAtMs, sudden: 0, run, hasJumped: false };
    }
    const { rise } = this;
    if (level <= rise.peak) return;
    if (nowMs - rise.peakAtMs >= STEADY_SETTLES * settleMs)
      rise.run = { sinceMs: nowMs, suddenBefore: rise.sudden, from: rise.peak };
    const { sinceMs, suddenBefore, from } = rise.run;
    if (level - from >= SUDDEN && nowMs - sinceMs < ENDS_SETTLES * settleMs)
      rise.sudden = suddenBefore + level - from;
    rise.hasJumped ||= level - rise.peak >= SUDDEN;
    rise.peak = level;
    rise.peakAtMs = nowMs;
  }

  private follow(fall: Fall, sample: OffsetSample, nowMs: number): void {
    const { settleMs } = this;
    const { raw, isDocked, isDriving } = sample;
    const hasReturned = isDocked && !fall.isOnPad;
    const drop = fall.position - raw;
    if (drop >= MOVE) {
      const pointMs = (nowMs - (fall.movedAtMs ?? fall.sinceMs)) / drop;
      fall.isSlowing = pointMs >= 2 * fall.fastestMs;
      if (fall.movedAtMs !== null) fall.fastestMs = Math.min(fall.fastestMs, pointMs);
      fall.hasJumped ||= drop >= JUMP;
      fall.position = raw;
      fall.movedAtMs = nowMs;
    }
    // A robot may take long to get off the contacts.
    if (isDriving && fall.movedAtMs === null) fall.sinceMs = nowMs;
    const steadyMs = nowMs - (fall.movedAtMs ?? fall.sinceMs);
    const isOverdue = drop >= MOVE && nowMs - fall.sinceMs >= ENDS_SETTLES * settleMs;
    if (!hasReturned && !isOverdue && nowMs < this.dueMs) return;
    this.fall = null;
    const hasLevelled =
      steadyMs >= settleMs && (fall.hasJumped || fall.isSlowing || !sample.isCalled);
    this.learn(fall, hasLevelled ? fall.rise.peak - fall.position : null, sample.step);
  }

  /** `size` is null if the reading kept falling, which is a discharge. */
  private learn(
    { rise, position, hasJumped, isOnPad }: Fall,
    size: number | null,
    step: number,
  ): void {
    const { from, peak, sudden } = rise;
    // A gauge that rises gradually also falls gradually, so a sudden drop is a battery swap.
    const isAlike = (isOnPad || rise.hasJumped || !hasJumped) && position > from - JUMP;
    const isLarge = size !== null && size >= (isOnPad ? JUMP : SUDDEN) && size > step;
    if (isLarge && isAlike && sudden >= SUDDEN)
      // At its maximum, the reading hides a part of the offset.
      this.points = Math.max(size, peak >= FULL ? (this.points ?? 0) : 0);
    else if (!isOnPad && peak - from >= JUMP && (!this.points || sudden < SUDDEN)) this.points = 0;
  }
}
