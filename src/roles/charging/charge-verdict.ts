/**
 * Decides when a docked robot stops charging. The target is `chargeTo`. The robot leaves earlier if
 * the battery is full below that reading, if other robots need the pad and it has enough, or if
 * charging has stalled, so that it neither stays on a dead pad nor blocks a working one.
 */
import { type ChargingSettings, midpointOf } from './levels.ts';
import { gainOf, PROOF_PERCENT, type Visit } from './visit.ts';

export type ChargeVerdict =
  | 'stay'
  /** The target level is reached. */
  | 'full'
  /** The level is sufficient and has stopped rising. */
  | 'flat'
  /** The level is sufficient, and another robot needs the pad more. */
  | 'give-way'
  /** The level is sufficient, and the robot's program has a job for it. */
  | 'called'
  /** A top-up has not started, which is normal for a battery that is almost full. */
  | 'refused'
  /** Charging stopped early, through no fault of the pad. */
  | 'paused'
  /** The pad delivers no charge. */
  | 'no-charge'
  /** A sensor reports charging current, but the gauge does not rise. */
  | 'no-gain';

export interface ChargeState extends QueueDemand {
  readonly percent: number | null;
  readonly visit: Visit;
  readonly levels: ChargingSettings;
  /** The learned charge rate in percent per millisecond; null if unknown. */
  readonly gainPerMs: number | null;
  /** The gauge is at its maximum and shows no further charge. */
  readonly isSaturated?: boolean;
  /** The level to which pads are known to charge this battery. */
  readonly reachedPercent?: number;
  /** The robot did not need this visit. */
  readonly isTopUp?: boolean;
  /** The program has stopped being idle, or has become busy, during this turn. */
  readonly isCalled?: boolean;
  /** The robot leaves below this level only for a robot that is about to run empty. */
  readonly needPercent?: number;
}

/** Demand from the robots that are waiting for this pad. */
export interface QueueDemand {
  /** A waiting robot is about to run empty. */
  readonly urgentWaits: boolean;
  /** At least one robot is waiting. */
  readonly isWanted?: boolean;
  /** The level in percent at which this robot leaves. Defaults to `chargeTo`. */
  readonly goal?: number;
}

/** A docking is worth its wear once it has gained this many percent. */
export const WORTHWHILE_PERCENT = 5;

/** A battery that is more than this far below a level that it has reached on a pad is not full. */
export const FULL_WITHIN_PERCENT = 10;

export function chargeVerdict(state: ChargeState, nowMs: number): ChargeVerdict {
  const { percent, visit, levels, isTopUp, goal = levels.chargeTo } = state;
  if (percent !== null && percent >= goal) return 'full';
  const hasEnough = percent !== null && percent > midpointOf(levels);
  const early = percent === null ? null : earlyVerdict(state, percent, hasEnough);
  if (early !== null) return early;
  if (nowMs < givesUpAtMs(state)) return 'stay';
  const isFarBelow = (level: number | null = null): boolean =>
    (percent ?? 0) < (level ?? 0) - FULL_WITHIN_PERCENT;
  // A battery that drains during standby is on a pad that has stopped charging it.
  const mayBeFull = hasEnough && !(isTopUp && isFarBelow(visit.maxPercent));
  // Beyond `chargeTo`, a battery that stops charging is full.
  if (mayBeFull && (visit.maxPercent ?? 0) >= levels.chargeTo) return 'flat';
  if (visit.isPaused) return 'paused';
  if (state.isSaturated) return 'full';
  const hasGained = gainOf(visit) >= PROOF_PERCENT;
  if (mayBeFull && (hasGained || visit.flowed)) return 'flat';
  if (mayBeFull && isTopUp && !isFarBelow(state.reachedPercent)) return 'refused';
  if (visit.flowed && visit.dryAtMs === null) return 'no-gain';
  return hasGained ? 'paused' : 'no-charge';
}

/** Why the robot leaves before its goal although charging makes progress; null if it stays. */
function earlyVerdict(
  state: ChargeState,
  percent: number,
  hasEnough: boolean,
): ChargeVerdict | null {
  const { visit, levels, urgentWaits, isWanted, isTopUp, isCalled, needPercent = 0 } = state;
  const isWorthwhile = gainOf(visit) >= WORTHWHILE_PERCENT;
  const lacksCharge = percent < needPercent;
  const isOptional = isTopUp === true && percent > levels.requestBelow && !lacksCharge;
  // A robot that lacks charge for its job asks again at once, so each of its visits must gain some.
  if (hasEnough && urgentWaits && (isWorthwhile || !lacksCharge))
    return visit.isPaused ? 'paused' : 'give-way';
  // A top-up that ended below the midpoint would soon be followed by a needed charge.
  if (isOptional && (urgentWaits || (isWanted && isWorthwhile && hasEnough))) return 'give-way';
  return isCalled && (isOptional || (hasEnough && !lacksCharge)) ? 'called' : null;
}

/**
 * When the robot leaves if charging makes no progress. It waits out a pause if no robot is queued.
 */
export function givesUpAtMs(state: ChargeState): number {
  const {
    percent,
    visit,
    levels,
    gainPerMs,
    isSaturated,
    isWanted,
    goal = levels.chargeTo,
  } = state;
  const atMs = stallsAtMs(visit, gainPerMs, isSaturated ? goal - (percent ?? goal) : 0);
  return visit.isPaused && !isWanted ? atMs + MAX_PAUSE_MS : atMs;
}

/** A queue of up to this length does not lower the target level. */
const SHORT_QUEUE = 1;
/** With this many more robots waiting, the target level reaches the midpoint. */
const QUEUE_SPAN = 4;

/**
 * The target level in percent while `waiting` robots are queued. Partial charges shorten the queue,
 * but robots also return sooner, so the target never falls below the midpoint.
 */
export function targetPercent(levels: ChargingSettings, waiting: number): number {
  const { chargeTo } = levels;
  const share = Math.min(Math.max(waiting - SHORT_QUEUE, 0) / QUEUE_SPAN, 1);
  return chargeTo - share * (chargeTo - midpointOf(levels));
}

/** The timeout when a sensor reports no current: the usual time to charge this many percent. */
const DRY_PERCENT = 2;
/** The timeout when only the gauge shows progress. Gauges lag, and may dip as a charger starts. */
const FLAT_PERCENT = 5;
/** A relay, a charger and a filter settle within this time, however fast the battery charges. */
const MIN_TIMEOUT_MS = 5000;
/**
 * Used until the charge rate is known. Chargers that test the battery first take less than this.
 */
const DRY_UNLEARNED_MS = 60_000;
/** A third of a typical 30-minute visit, in which a working gauge will have moved. */
const FLAT_UNLEARNED_MS = 600_000;

/** A typical visit, for a saturated gauge that shows no progress. */
const BLIND_UNLEARNED_MS = 30 * 60_000;
/** A hot battery has cooled down after this time. */
const MAX_PAUSE_MS = 30 * 60_000;

/** A longer timeout could only come from a wrongly learned rate. */
const MAX_TIMEOUT_MS = 3_600_000;

/** How long a sensor may report no current (`dry`), and the gauge may stay unchanged (`flat`). */
export function stallTimeoutsMs(gainPerMs: number | null): {
  readonly dry: number;
  readonly flat: number;
} {
  if (gainPerMs === null || gainPerMs <= 0)
    return { dry: DRY_UNLEARNED_MS, flat: FLAT_UNLEARNED_MS };
  const wait = (percent: number): number =>
    Math.min(Math.max(percent / gainPerMs, MIN_TIMEOUT_MS), MAX_TIMEOUT_MS);
  return { dry: wait(DRY_PERCENT), flat: wait(FLAT_PERCENT) };
}

/**
 * When charging counts as stalled unless it progresses; infinite if nothing measures progress.
 * `blindPercent` is the remaining charge that a saturated gauge cannot show.
 */
export function stallsAtMs(visit: Visit, gainPerMs: number | null, blindPercent = 0): number {
  const { gainedAtMs, dryAtMs, maxPercent } = visit;
  const { dry, flat: usual } = stallTimeoutsMs(gainPerMs);
  const blindMs = gainPerMs ? blindPercent / gainPerMs : BLIND_UNLEARNED_MS;
  const flat = blindPercent > 0 ? Math.max(usual, blindMs) : usual;
  // A robot without a gauge stays until an operator ends the visit.
  const flatAtMs = maxPercent === null ? Number.POSITIVE_INFINITY : gainedAtMs + flat;
  // A trickle may be below the sensor's threshold, so a rising gauge also counts as progress.
  return dryAtMs === null ? flatAtMs : Math.min(flatAtMs, Math.max(dryAtMs, gainedAtMs) + dry);
}
