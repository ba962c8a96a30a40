/** Learns the level at which a battery is full: where a longer stay on a pad buys no more work. */
import type { Targets } from '../charging/levels.ts';
import { FULL_READING, JUMP, SAME_LEVEL, SUDDEN } from './gauge.ts';
import type { GaugeKind } from './gauge-kind.ts';
import type { Learned } from './learned.ts';
import type { WorkCurve } from './work-curve.ts';

/** The level at which a charge stopped short of its goal, and how fast and for how long it had risen. */
export interface Stop {
  readonly percent: number;
  readonly atMs: number;
  readonly gain?: { readonly pointMs: number; readonly ms: number } | undefined;
}

/** How a timed charge has ended. */
interface Result extends Stop {
  readonly from: number;
  /** The charge was meant to fill the battery. */
  readonly isTest: boolean;
  /** The battery may have taken no more. */
  readonly isStop: boolean;
  /** The stay was long enough to get beyond the last stop. */
  readonly isLonger: boolean;
}

/** A full charge tests the limit after this many others. */
const TEST_EVERY = 30;

export class FullLevel {
  /** See `Learned`. */
  highest: number;
  limit: number | null;
  chargesSinceTest: number;
  /** A second stop at this level confirms the limit. */
  stop: Stop | null = null;
  private readonly curve: WorkCurve;
  private readonly kind: GaugeKind;

  constructor(curve: WorkCurve, kind: GaugeKind, learned?: Learned) {
    this.curve = curve;
    this.kind = kind;
    this.highest = learned?.highest ?? 0;
    this.limit = learned?.limit ?? null;
    this.chargesSinceTest = learned?.chargesSinceTest ?? TEST_EVERY;
  }

  /** The limit, or a guess that is above every result so far. */
  get top(): number {
    const usual = this.kind.followsVoltage ? FULL_READING.usual : 100;
    return this.limit || Math.min(100, Math.max(usual, this.highest + SUDDEN));
  }

  /** The work that remains at a level, in percent of a full battery's. */
  percentAt(level: number): number {
    const { curve, top } = this;
    return 100 * (this.kind.followsVoltage ? curve.workAt(level) / curve.workAt(top) : level / top);
  }

  /**
   * A voltage under load may never show the owner's targets, so they count as shares of a healthy
   * battery's work. A charge that tests the limit goes higher.
   */
  scale(targets: Targets): Targets {
    const { curve } = this;
    if (!this.kind.followsVoltage) return targets;
    const full = Math.max(this.limit ?? 100, FULL_READING.healthy);
    const shareOf = (level: number, percent: number): number =>
      Math.round(curve.levelAt((curve.workAt(level) * percent) / 100));
    const test = Math.min(100, targets.chargeTo + JUMP);
    const isShare = this.hasTested(test) && targets.chargeTo < 100;
    const chargeTo = isShare ? shareOf(full, targets.chargeTo) : test;
    const topUpBelow = Math.min(shareOf(targets.topUpBelow, full), Math.max(0, chargeTo - SUDDEN));
    return { ...targets, chargeTo, topUpBelow };
  }

  /** Whether a recent charge has shown that the battery reaches `level`, or where it ends instead. */
  hasTested(level = 0): boolean {
    const isKnown = this.limit !== null || this.highest >= level - SAME_LEVEL;
    return isKnown && this.chargesSinceTest < TEST_EVERY;
  }

  mayBeFullAt(level: number): boolean {
    const top = this.kind.followsVoltage ? this.top : Math.min(this.top, FULL_READING.usual);
    return level >= top - JUMP || this.isAtStop(level);
  }

  isAtStop(percent: number): boolean {
    return this.stop !== null && Math.abs(percent - this.stop.percent) <= SAME_LEVEL;
  }

  /** Returns whether the battery was full. */
  noteResult(result: Result): boolean {
    const { percent, isTest, isStop } = result;
    const { limit, stop } = this;
    const isAtLimit =
      !!limit && this.percentAt(percent) >= 100 - SAME_LEVEL && percent < limit + JUMP;
    const repeated = isStop && stop && this.repeats(stop, result) ? stop : null;
    const isConfirmed = repeated !== null && result.isLonger;
    const isFull = isAtLimit || isConfirmed || percent >= 100 - SAME_LEVEL;
    if (isAtLimit) this.limit = Math.max(limit, (percent + limit) / 2, percent - 2);
    else if (isFull) this.setLimit(Math.max(percent, (percent + (repeated ?? result).percent) / 2));
    else if (percent > (limit ?? 100)) this.limit = null;
    // A partial charge says nothing about a stop near the top, and keeps the first of a series.
    const keepsStop =
      !isTest && (repeated || (stop && stop.percent >= Math.max(percent, this.top - JUMP)));
    if (isFull || !keepsStop) this.stop = isStop && !isFull ? result : null;
    this.highest = Math.max(this.highest, percent);
    const isAtTop = isFull || percent >= this.highest - SAME_LEVEL;
    const isSurprise = isAtLimit ? percent > limit + SUDDEN : isConfirmed && !isTest;
    this.chargesSinceTest = isSurprise ? TEST_EVERY : isAtTop ? 0 : this.chargesSinceTest + 1;
    return isFull;
  }

  /** A test may end well below the one before it, because the load differs from day to day. */
  private repeats(stop: Stop, { from, percent, isTest }: Result): boolean {
    const gain = this.percentAt(percent) - this.percentAt(stop.percent);
    const lowest = Math.min(stop.percent - SUDDEN, isTest ? (from + stop.percent) / 2 : 100);
    return percent >= lowest && gain <= (isTest ? SUDDEN : 1);
  }

  /** For a gauge that can be believed. */
  noteLevel(percent: number, { isRising }: { isRising: boolean }): void {
    if (isRising) this.highest = Math.max(this.highest, percent);
    if (percent > (this.limit ?? 100) + SAME_LEVEL) this.limit = null;
  }

  noteStop(stop: Stop): void {
    this.stop = stop;
  }

  /** The highest of the matching levels counts, or each stop just below the limit would lower it. */
  confirmLimit(percent: number): void {
    const levels = [percent, this.stop?.percent ?? 0, this.limit ?? 0];
    this.setLimit(Math.max(...levels.filter((level) => level <= percent + SAME_LEVEL)));
  }

  private setLimit(percent: number): void {
    this.highest = this.limit = percent;
    this.chargesSinceTest = 0;
  }

  /** The levels so far were on the scale of another kind of gauge. */
  forget(): void {
    this.highest = 0;
    this.limit = this.stop = null;
    this.chargesSinceTest = TEST_EVERY;
  }
}
