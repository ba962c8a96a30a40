/** The time of a charge that the gauge cannot show: the owner's, or else an estimate. */
import type { PadIndex } from '../../protocol/index.ts';
import type { Targets } from '../charging/levels.ts';
import type { FullLevel } from './full-level.ts';
import { JUMP, SAME_LEVEL, SUDDEN } from './gauge.ts';
import type { Cycle } from './settling.ts';
import { effortTo, type TimeEstimate } from './time-estimate.ts';

/** Many formulas read high in their middle, where a charge begins. */
const MARGIN = 1.03;
/** With its taper, no charge takes longer than this multiple of the stated time. */
export const MAX_STAY = 1.25;
/** So many charges must show a time beyond these multiples of the stated one. */
const DOUBT = { charges: 2, longer: 1.9, shorter: 0.65 } as const;

export class ChargeTime {
  readonly statedMs: number | undefined;
  readonly estimate: TimeEstimate;
  /** What the owner should state instead; null unless the charges contradict the stated time. */
  betterMs: number | null = null;
  private doubts = 0;
  /** By pad: how far below a stated timer the last charge settled, and whether that was foreseen. */
  private readonly misses: { readonly points: number; readonly wasForeseen: boolean }[] = [];
  private readonly full: FullLevel;

  constructor(estimate: TimeEstimate, full: FullLevel, statedMs?: number) {
    this.estimate = estimate;
    this.full = full;
    this.statedMs = statedMs;
  }

  get isKnown(): boolean {
    return !!this.statedMs || this.estimate.isKnown;
  }

  /** The level at which the timer ends. A stated time counts percent, and an estimate counts readings. */
  get top(): number {
    return this.statedMs ? 100 : this.full.top;
  }

  scale(targets: Targets): Targets {
    return this.statedMs ? targets : this.full.scale(targets);
  }

  /** The time in which the full current adds one percent. */
  percentMs(pad: PadIndex | 'last'): number {
    return this.statedMs ? this.statedMs / 100 : this.estimate.percentMs(pad);
  }

  chargeMs(pad: PadIndex | 'last', from: number, to: number): number {
    const { statedMs } = this;
    if (!statedMs) return this.estimate.chargeMs(pad, from, to);
    const effort = Math.max(0, effortTo(Math.min(to, 100)) - effortTo(from));
    return Math.ceil(Math.min((MARGIN * effort) / 100, MAX_STAY) * statedMs);
  }

  /** Whether `settledLevel` may count before the reading has settled. */
  isProven(pad: PadIndex): boolean {
    return !!(this.statedMs ? this.misses[pad]?.wasForeseen : this.estimate.isProven[pad]);
  }

  /** The reading to expect after a charge whose timer has reached `level`. */
  settledLevel(pad: PadIndex, level: number): number {
    return level - (this.misses[pad]?.points ?? 0);
  }

  learn(pad: PadIndex, cycle: Cycle, nowMs: number): void {
    if (this.statedMs) this.review(pad, cycle, this.statedMs, nowMs);
    else this.estimate.learn(pad, cycle, nowMs);
  }

  private review(pad: PadIndex, cycle: Cycle, statedMs: number, nowMs: number): void {
    const { full } = this;
    const { from, to, expected, isRising } = cycle;
    const wasForeseen = to > this.settledLevel(pad, expected) - SUDDEN;
    this.misses[pad] = { points: Math.max(0, expected - to), wasForeseen };
    full.noteLevel(to, { isRising: true });
    // A return to the pad that gets no further shows the highest reading of this battery.
    const isShort = to - from < Math.min(JUMP, (expected - from) / 2);
    if (isShort && !isRising && full.isAtStop(to)) full.confirmLimit(to);
    if (to >= from + SAME_LEVEL) full.noteStop({ percent: to, atMs: nowMs });
    if (expected - from >= 2 * JUMP && to >= from + SAME_LEVEL) this.check(cycle, statedMs);
  }

  /** The result alone proves nothing, because the owner's formula may read high or low. */
  private check({ from, to, ms, isRising, hasStopped, climbMs }: Cycle, statedMs: number): void {
    const wasFull = hasStopped || (!isRising && to >= 100 - SUDDEN);
    // Each case assumes the taper that favors the stated time.
    const effort = wasFull ? 100 - from : effortTo(to + SAME_LEVEL) - effortTo(from);
    const seenMs = (100 * (wasFull ? Math.min(ms, Math.max(ms / 2, 2 * climbMs)) : ms)) / effort;
    const isWrong = wasFull
      ? seenMs <= DOUBT.shorter * statedMs
      : isRising && seenMs >= DOUBT.longer * statedMs;
    this.doubts = Math.min(DOUBT.charges, Math.max(0, this.doubts + (isWrong ? 1 : -1 / 4)));
    if (this.doubts === DOUBT.charges) this.betterMs ??= seenMs;
    else if (this.doubts === 0) this.betterMs = null;
  }
}
