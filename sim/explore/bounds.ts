/**
 * The bounds of a search: a budget for each kind of fault or input. The search covers every order
 * and timing within the budgets.
 */
import type { GuardName } from '../../src/protocol/index.ts';

export interface Bounds {
  /** 1 to 6. */
  readonly robots: number;
  readonly guard: GuardName;
  /** Requests for the pad by all robots together, 0 to 127. */
  readonly requests: number;
  /** Copies that one member misses, 0 to 127. A missed copy arrives later or never. */
  readonly losses: number;
  /** Frames that are heard twice, 0 to 127. */
  readonly duplicates: number;
  /** Crashes, 0 to 127. A crashed member restarts with its disk at any time, or never. */
  readonly crashes: number;
  /** How often time advances to a member's deadline, 0 to 127. */
  readonly timeOuts: number;
  /** How often a member sleeps through one of its deadlines, 0 to 127. */
  readonly freezes: number;
  /** How often an operator releases the pad, 0 to 127. */
  readonly releases: number;
  /** How often a member's saves fail from then until its restart, 0 to 127. Default: 0. */
  readonly failedDisks?: number;
  /** How often a robot removes or adds another one without a vote, 0 to 127. Default: 0. */
  readonly repairs?: number;
  /** How often an operator joins a fork, 0 to 127. Default: 0. */
  readonly joins?: number;
  /** How often the swarm runs undisturbed for longer than a docked lease, 0 to 127. Default: 0. */
  readonly waits?: number;
  /** Frames that are delivered one by one, outside a wait, 0 to 127. Default: unlimited. */
  readonly deliveries?: number;
  /** How often the leader proposes to remove, add or replace a robot, 0 to 127. Default: 0. */
  readonly changes?: number;
  /** With the guard `hub`: restarts with an empty disk, 0 to 127. Default: 0. */
  readonly newDisks?: number;
  /** With the guard `hub`: restarts that switch to `controller` or back, 0 to 127. Default: 0. */
  readonly otherGuards?: number;
  /** With the guard `hub`: commands that hold or reopen the pad, 0 to 127. Default: 0. */
  readonly holds?: number;
  /** Docking is a step of its own, and does not follow the admission immediately. Needs `dockedLeaseMs`. */
  readonly hasLane?: boolean;
  /** How long a lease lasts, in milliseconds; the leader beats every 300 ms. */
  readonly leaseMs: number;
  /** If set, an admitted robot docks, and asks for a lease of this length. */
  readonly dockedLeaseMs?: number;
  /**
   * Starts where the controller and a leader have each made a token in the same epoch, where r1
   * has stayed on the pad beyond its docked lease or in the lane beyond its first lease, where r2
   * has docked without r1's knowledge, or where r1 and the other robots have removed each other.
   */
  readonly start?: 'two-tokens' | 'occupied' | 'stalled' | 'unheard' | 'forked' | HubStart;
}

/**
 * r1 was admitted by all robots while the hub was out of range, or by the hub while the other robots
 * were. With `removed`, the leader has removed a robot before r1 was admitted without the hub,
 * and with `added` it has since added that robot again.
 * With `adopting`, all members still have the guard `controller`, and only the hub has heard r1.
 */
type HubStart = 'without-hub' | 'with-hub' | 'removed' | 'added' | 'adopting';

export const MAX_MODEL_ROBOTS = 6;
/** The maximum of every budget. */
export const MAX_BUDGET = 127;

export const DEFAULT_BOUNDS: Bounds = {
  robots: 3,
  guard: 'controller',
  requests: 2,
  losses: 1,
  duplicates: 1,
  crashes: 1,
  timeOuts: 1,
  freezes: 1,
  releases: 0,
  // As long as the silence after which the leader of an idle swarm is suspected.
  leaseMs: 2410,
};

/** Units of the 7-bit budgets within the four integers that hold what is left of them. */
export const TIME_OUT = 1;
export const LOSS = 1 << 7;
export const DUPLICATE = 1 << 14;
export const CRASH = 1 << 21;
export const FREEZE = 1;
export const REQUEST = 1 << 7;
export const RELEASE = 1 << 14;
export const FAILED_DISK = 1 << 21;
export const REPAIR = 1;
export const JOIN = 1 << 7;
export const WAIT = 1 << 14;
export const DELIVERY = 1 << 21;
export const CHANGE = 1;
export const NEW_DISK = 1 << 7;
export const OTHER_GUARD = 1 << 14;
export const HOLD = 1 << 21;

/** The rest of a budget: each word holds four, in the order above. */
export function remainingBudget(word: number, budget: number): number {
  return (word >> (31 - Math.clz32(budget))) & MAX_BUDGET;
}

/** The words with all budgets unspent. */
export function fullBudgets(bounds: Bounds): [number, number, number, number] {
  const { timeOuts, losses, duplicates, crashes, freezes, requests, releases } = bounds;
  const { repairs = 0, joins = 0, waits = 0, deliveries = 0 } = bounds;
  const { changes = 0, newDisks = 0, otherGuards = 0, holds = 0 } = bounds;
  return [
    timeOuts * TIME_OUT + losses * LOSS + duplicates * DUPLICATE + crashes * CRASH,
    freezes * FREEZE +
      requests * REQUEST +
      releases * RELEASE +
      (bounds.failedDisks ?? 0) * FAILED_DISK,
    repairs * REPAIR + joins * JOIN + waits * WAIT + deliveries * DELIVERY,
    changes * CHANGE + newDisks * NEW_DISK + otherGuards * OTHER_GUARD + holds * HOLD,
  ];
}
