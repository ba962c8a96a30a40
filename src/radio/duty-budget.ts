/**
 * Enforces a band's duty cycle with a token bucket of air time.
 *
 * ETSI EN 300 220-1 limits the share of an observation period, normally an hour, that all
 * transmissions take. It does not say when the period starts, so the limit must hold for every
 * sliding window. A bucket guarantees that: a window uses at most the initial level plus the
 * inflow. Fixed windows would allow two budgets around a boundary, and a log of the past hour would
 * be lost in a restart. The bucket starts nearly empty, with only a small allowance for the first
 * HELLO. The budget reserves that allowance for `RESTARTS` restarts per period.
 *
 * Reports also draw on a second bucket of half the size and rate. They therefore use at most half
 * of the budget, and coordination traffic that stays within the other half is never refused.
 */
import type { DutyCycleRule } from './profile.ts';

/** Protocol frames, or telemetry. */
export type FrameClass = 'coordination' | 'report';

/** The bucket's capacity and initial level, as shares of one period's budget. */
const CAPACITY_SHARE = 0.1;
const INITIAL_SHARE = 0.005;
/** The limit holds for up to this many restarts in one period. */
export const RESTARTS = 10;
const INFLOW_SHARE = 1 - CAPACITY_SHARE - RESTARTS * INITIAL_SHARE;

/** The share of the budget that reports may use. */
const REPORT_SHARE = 0.5;

/** Added to a computed ready time, so that rounding cannot leave the bucket slightly short. */
const ROUNDING_MS = 1;

interface DutyBudgetOptions {
  readonly rule: DutyCycleRule;
  /**
   * The longest delay from `spend` until the frame has left the air. A window can contain frames
   * that were paid for this much earlier.
   */
  readonly lagMs: number;
  readonly nowMs: number;
}

export class DutyBudget {
  private readonly all: Bucket;
  private readonly reports: Bucket;

  constructor({ rule, lagMs, nowMs }: DutyBudgetOptions) {
    const budgetMs = rule.share * rule.windowMs;
    const sizes = {
      capacityMs: CAPACITY_SHARE * budgetMs,
      perMs: (INFLOW_SHARE * budgetMs) / (rule.windowMs + lagMs),
      levelMs: INITIAL_SHARE * budgetMs,
    };
    this.all = new Bucket(sizes, nowMs);
    this.reports = new Bucket(
      {
        capacityMs: REPORT_SHARE * sizes.capacityMs,
        perMs: REPORT_SHARE * sizes.perMs,
        levelMs: REPORT_SHARE * sizes.levelMs,
      },
      nowMs,
    );
  }

  /** Deducts the air time of a frame that is sent now. Returns false if too little is left. */
  spend(kind: FrameClass, nowMs: number, airMs: number): boolean {
    const buckets = this.bucketsFor(kind);
    if (buckets.some((bucket) => bucket.levelAt(nowMs) < airMs)) return false;
    for (const bucket of buckets) bucket.take(airMs);
    return true;
  }

  /**
   * When `airMs` will be available if nothing else is sent; Infinity if it exceeds the capacity.
   */
  readyMs(kind: FrameClass, nowMs: number, airMs: number): number {
    return Math.max(...this.bucketsFor(kind).map((bucket) => bucket.readyMs(nowMs, airMs)));
  }

  private bucketsFor(kind: FrameClass): readonly Bucket[] {
    return kind === 'report' ? [this.all, this.reports] : [this.all];
  }
}

interface BucketSizes {
  readonly capacityMs: number;
  /** The refill rate: air time gained per millisecond. */
  readonly perMs: number;
  /** The initial level. */
  readonly levelMs: number;
}

class Bucket {
  private readonly sizes: BucketSizes;
  private levelMs: number;
  private atMs: number;

  constructor(sizes: BucketSizes, nowMs: number) {
    this.sizes = sizes;
    this.levelMs = sizes.levelMs;
    this.atMs = nowMs;
  }

  levelAt(nowMs: number): number {
    const { capacityMs, perMs } = this.sizes;
    this.levelMs = Math.min(capacityMs, this.levelMs + Math.max(0, nowMs - this.atMs) * perMs);
    this.atMs = nowMs;
    return this.levelMs;
  }

  take(airMs: number): void {
    this.levelMs -= airMs;
  }

  readyMs(nowMs: number, airMs: number): number {
    const missingMs = airMs - this.levelAt(nowMs);
    if (missingMs <= 0) return nowMs;
    if (airMs > this.sizes.capacityMs) return Number.POSITIVE_INFINITY;
    return nowMs + missingMs / this.sizes.perMs + ROUNDING_MS;
  }
}
