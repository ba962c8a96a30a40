/**
 * Hides the sags that load peaks cause in a voltage. The level follows the reading one point at a
 * time, and so stays near its median.
 */
import { SETTLE_MS } from '../charging/levels.ts';

/** A reading that drops and recovers by `points` has sagged. A drop for `settles` counts in full. */
const SAG = { points: 7, dropSettles: 10, settles: 200, maxCount: 32, kept: 0.8 } as const;
/** A change of more than this multiple of the deepest sag has another cause, and counts at once. */
const MAX_DEPTHS = 3;
/** A drop to a critical reading is tested at rest, and counts within a minute, whatever was learned. */
const TEST = { afterSettles: 14, settles: 4 } as const;
const NEVER = Number.POSITIVE_INFINITY;

/** See `count` and `depth`. */
export interface LearnedSags {
  readonly sags?: number | undefined;
  readonly sagDepth?: number | undefined;
}

export class SagFilter {
  /** The recent sags. */
  count: number;
  /** The largest recovery from a sag, in points; 0 if unknown. */
  depth: number;
  /** When `follow` gives another result for the same reading. */
  dueMs = NEVER;
  /** The last reading, the one before it began to drop, and the lowest since a sudden drop. */
  private last = { reading: 0, from: 0, sinceMs: 0 };
  private low = 100;
  private droppedAtMs = 0;
  /** The lowest reading of the last sag, until the reading falls again. */
  private bottom = 100;
  /** On which side of the level the reading is, and since when. */
  private side = { sign: 0, sinceMs: 0 };
  private movedAtMs = 0;
  private testedAtMs = Number.NEGATIVE_INFINITY;
  private testEndsAtMs: number | null = null;
  private readonly settleMs: number;

  constructor(settleMs: number, learned: LearnedSags = {}) {
    this.settleMs = settleMs;
    this.count = learned.sags ?? 0;
    this.depth = learned.sagDepth ?? 0;
  }

  /** The level is above the reading, and falls at the filter's rate instead of the battery's. */
  get isFalling(): boolean {
    return this.side.sign < 0;
  }

  /** The robot must stand still, because a sag ends with its load, and a real drop does not. */
  get isTesting(): boolean {
    return this.testEndsAtMs !== null;
  }

  /** Called at each docking. */
  fade(): void {
    this.count *= SAG.kept;
  }

  /** `reading` is null where a rise has another cause. */
  note(reading: number | null, nowMs: number): void {
    // A drop that has counted in full was no sag, whatever the reading does later.
    if (nowMs >= this.droppedAtMs + SAG.settles * this.settleMs) this.low = 100;
    const hasRecovered = reading !== null && reading >= this.low + SAG.points;
    if (hasRecovered) this.count = Math.min(this.count + 1, SAG.maxCount);
    const { last } = this;
    if (reading === null || reading < last.reading) this.bottom = 100;
    else if (hasRecovered) this.bottom = Math.min(this.bottom, this.low);
    this.depth = Math.max(this.depth, (reading ?? 0) - this.bottom);
    const isNew =
      last.reading >= last.from || nowMs >= last.sinceMs + SAG.dropSettles * this.settleMs;
    const start = isNew ? { from: last.reading, sinceMs: nowMs } : last;
    this.last = { ...start, reading: reading ?? 0 };
    if (reading === null || hasRecovered) this.low = 100;
    else if (start.from - reading >= SAG.points)
      [this.low, this.droppedAtMs] = [Math.min(this.low, reading), start.sinceMs];
  }

  /** Returns what is left of the `gap` from the level to the reading. A point falls in `fallMs`. */
  follow(gap: number, fallMs: number, nowMs: number, { isCritical = false } = {}): number {
    const mayBeSag = this.depth === 0 || Math.abs(gap) <= MAX_DEPTHS * this.depth;
    const sign = fallMs > 0 && mayBeSag ? Math.sign(gap) : 0;
    const sinceMs = sign === this.side.sign ? this.side.sinceMs : nowMs;
    const pointMs = sign > 0 ? fallMs / 2 : fallMs;
    const isDue = sign !== 0 && nowMs >= this.movedAtMs + pointMs;
    if (isDue) this.movedAtMs = nowMs;
    const reviewAtMs = this.planTest(sinceMs, { isCritical: isCritical && sign < 0 }, nowMs);
    const hasLasted = nowMs >= reviewAtMs;
    const left = hasLasted ? 0 : sign * Math.max(0, Math.abs(gap) - (isDue ? 1 : 0));
    this.side = { sign: Math.sign(left), sinceMs };
    if (left >= 0) this.testEndsAtMs = null;
    this.dueMs = left === 0 ? NEVER : Math.min(this.movedAtMs + pointMs, reviewAtMs);
    return left;
  }

  /** Returns when a change that began at `sinceMs` is tested, or else counts in full. */
  private planTest(
    sinceMs: number,
    { isCritical }: { isCritical: boolean },
    nowMs: number,
  ): number {
    if (this.testEndsAtMs !== null) return this.testEndsAtMs;
    if (!isCritical) return sinceMs + SAG.settles * this.settleMs;
    const settleMs = Math.min(this.settleMs, SETTLE_MS);
    const [afterMs, testMs] = [TEST.afterSettles * settleMs, TEST.settles * settleMs];
    // A drop that returns with the work is no load peak.
    if (sinceMs < this.testedAtMs + afterMs) return sinceMs + testMs;
    if (nowMs < sinceMs + afterMs) return sinceMs + afterMs;
    this.testedAtMs = nowMs;
    this.testEndsAtMs = nowMs + testMs;
    return this.testEndsAtMs;
  }
}
