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
 * Reports and commands wait until they would leave a reserve in the bucket for the protocol.
 */
import type { DutyCycleRule } from './profile.ts';

/** The bucket's capacity and initial level, as shares of one period's budget. */
const CAPACITY_SHARE = 0.1;
const INITIAL_SHARE = 0.005;
/** The limit holds for up to this many restarts in one period. */
export const RESTARTS = 10;
const INFLOW_SHARE = 1 - CAPACITY_SHARE - RESTARTS * INITIAL_SHARE;

/** The largest share of the bucket that is reserved, and the share of the budget for reports. */
const MAX_RESERVE_SHARE = 0.5;
export const REPORT_SHARE = 0.4;

/** Added to a computed ready time, so that rounding cannot leave the bucket slightly short. */
const ROUNDING_MS = 1;

interface DutyBudgetOptions {
  readonly rule: DutyCycleRule;
  /**
   * The longest delay from `spend` until the frame has left the air. A window can contain frames
   * that were paid for this much earlier.
   */
  readonly lagMs: number;
  /** The air time that only the protocol may use. */
  readonly reserveMs: number;
  readonly nowMs: number;
}

/** The most air time that a member can save up. */
export function burstMs({ share, windowMs }: DutyCycleRule): number {
  return CAPACITY_SHARE * share * windowMs;
}

/** About how long a member has to wait until it has sent this much besides the protocol's frames. */
export function budgetWaitMs(rule: DutyCycleRule, airMs: number): number {
  const spareMs = (1 - MAX_RESERVE_SHARE) * burstMs(rule);
  return Math.max(0, airMs - spareMs) / (REPORT_SHARE * rule.share);
}

export class DutyBudget {
  private readonly capacityMs: number;
  private readonly reserveMs: number;
  /** The refill rate: air time gained per millisecond. */
  private readonly perMs: number;
  private levelMs: number;
  private atMs: number;

  constructor({ rule, lagMs, reserveMs, nowMs }: DutyBudgetOptions) {
    const budgetMs = rule.share * rule.windowMs;
    this.capacityMs = burstMs(rule);
    this.reserveMs = Math.min(reserveMs, MAX_RESERVE_SHARE * this.capacityMs);
    this.perMs = (INFLOW_SHARE * budgetMs) / (rule.windowMs + lagMs);
    this.levelMs = INITIAL_SHARE * budgetMs;
    this.atMs = nowMs;
  }

  /** Deducts the air time of a frame that is sent now. Returns false if too little is left. */
  spend(nowMs: number, airMs: number): boolean {
    if (this.levelAt(nowMs) < airMs) return false;
    this.levelMs -= airMs;
    return true;
  }

  /** When `airMs` will be left beyond the reserve if nothing else is sent; Infinity for never. */
  spareMs(nowMs: number, airMs: number): number {
    const neededMs = Math.min(airMs + this.reserveMs, Math.max(airMs, this.capacityMs));
    const missingMs = neededMs - this.levelAt(nowMs);
    if (missingMs <= 0) return nowMs;
    if (neededMs > this.capacityMs) return Number.POSITIVE_INFINITY;
    return nowMs + missingMs / this.perMs + ROUNDING_MS;
  }

  private levelAt(nowMs: number): number {
    const gainedMs = Math.max(0, nowMs - this.atMs) * this.perMs;
    this.levelMs = Math.min(this.capacityMs, this.levelMs + gainedMs);
    this.atMs = nowMs;
    return this.levelMs;
  }
}
