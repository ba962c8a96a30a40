/**
 * Decides when a docked robot stops charging, and why (docs/run/batteries.md). The target is
 * `chargeTo`. The robot leaves earlier if it has enough and is needed, or if charging has stalled.
 * It leaves on a guess only if that helps, and blames a part only on evidence against it.
 */

import { type ChargingSettings, midpointOf } from '../charging/levels.ts';
import { type Mark, SAME_LEVEL } from './estimator.ts';
import { gainOf, type Visit } from './visit.ts';

export type ChargeVerdict =
  | 'stay'
  /** The target level is reached, or charging has ended just below it. */
  | 'full'
  /** The battery takes no more, as an earlier charge has also shown. */
  | 'limit'
  /** The level is sufficient, and another robot needs the pad more. */
  | 'give-way'
  /** The level is sufficient, and the robot's program has a job for it. */
  | 'called'
  /** An optional charge makes no progress, which is normal for a battery that is almost full. */
  | 'refused'
  /** The gauge is unreadable, and the charge should be complete by now. */
  | 'timed'
  /** Charging has paused, and the robot will return. */
  | 'paused'
  /** Charging has stopped, because of either the battery or the pad. */
  | 'stalled'
  | 'no-charge'
  /** Current has flowed, but the level has stayed the same or has fallen. */
  | 'gauge-not-rising'
  | 'charger-weak';

/** Demand from the robots that are waiting for this pad. */
export interface QueueDemand {
  /** A waiting robot is about to run empty. */
  readonly urgentWaits: boolean;
  /** At least one robot is waiting. */
  readonly isWanted: boolean;
  /** The level in percent at which this robot leaves. */
  readonly goal: number;
}

/** Why this robot is on the pad, and who else needs it. */
export interface Purpose extends QueueDemand {
  /** The robot did not need this visit. */
  readonly isTopUp: boolean;
  /** The program has stopped being idle, or has become busy, during this turn. */
  readonly isCalled: boolean;
  readonly isIdle: boolean;
  readonly isParked?: boolean;
  /** The robot leaves below this level only for a robot that is about to run empty. */
  readonly needPercent: number;
  /** A waiting robot would run empty if this one stayed (scarcity.ts). */
  readonly mustGiveWay?: boolean;
  /** The robot could try another pad. */
  readonly hasOtherPad: boolean;
}

/** What the estimator knows about this visit. */
export interface Outlook {
  readonly percent: number | null;
  /** The points lost since the visit's highest level. */
  readonly lostPercent: number;
  /** How far the level can move without the gauge showing it, and the part that is noise. */
  readonly uncertainty: number;
  readonly noise: number;
  /** How old the reading may be. */
  readonly staleMs?: number | undefined;
  readonly pointMs: number | null;
  readonly blindPointMs: number;
  /** The time in which even a resting robot would lose a point; 0 if unknown. */
  readonly restPointMs: number;
  /** This pad has charged the robot before, or has failed to in the last turn. */
  readonly isPadKnown: boolean;
  readonly highest: number;
  readonly limit: number | null;
  readonly stop: Mark | null;
}

export interface ChargeState extends Purpose, Outlook {
  readonly visit: Visit;
  readonly levels: ChargingSettings;
}

/** The verdict that applies from `atMs` on, unless something changes. */
export type Ending = readonly [verdict: ChargeVerdict, atMs: number];

/** A docking is worth its wear once it has gained this many percent. */
export const WORTHWHILE_PERCENT = 5;
/** A level within this many points of a target or a limit is as good as reaching it. */
const NEAR = 5;
/** A battery that is more than this far below a level that it has reached on a pad is not full. */
const FAR = 10;
/** A hot battery has cooled down after this time. */
const MAX_PAUSE_MS = 30 * 60_000;
/** Longer than the usual pause of a charger. */
const CHARGER_PAUSE_MS = 15 * 60_000;
const NOW = Number.NEGATIVE_INFINITY;

export function endOfCharge(state: ChargeState): Ending {
  const { percent, visit, goal, isWanted } = state;
  if (percent !== null && percent >= goal) return ['full', NOW];
  if (state.mustGiveWay) return [visit.isPaused ? 'paused' : 'give-way', NOW];
  const early = percent === null ? null : earlyVerdict(state, percent);
  if (early !== null) return [early, NOW];
  const { doubtMs } = stallTimes(state);
  // A robot without a gauge stays until an operator ends the visit.
  if (visit.maxPercent === null)
    return ['no-charge', visit.dryAtMs === null ? Number.POSITIVE_INFINITY : doubtMs];
  // On standby, a charger lets the level sink before it starts again.
  if (visit.maxPercent >= goal && state.lostPercent <= FAR) return ['full', NOW];
  if (visit.isPaused) return ['paused', doubtMs + (isWanted ? 0 : MAX_PAUSE_MS)];
  const isDead = visit.dryAtMs !== null && visit.flowedMs === 0;
  if (visit.blind && !isDead) return endOfBlindCharge(state, visit.blind);
  const ending = endOfStall(state, visit.maxPercent);
  // Finding the cause of a stall can take hours, which an almost empty robot does not have.
  const isPressed = state.urgentWaits && (percent ?? 0) > midpointOf(state.levels);
  return isPressed && doubtMs < ending[1] ? ['give-way', doubtMs] : ending;
}

/** Why the robot leaves before its goal although charging makes progress; null if it stays. */
function earlyVerdict(state: ChargeState, percent: number): ChargeVerdict | null {
  const { visit, levels, urgentWaits, isWanted, isTopUp, isCalled, needPercent } = state;
  const hasEnough = percent > midpointOf(levels);
  const isWorthwhile = gainOf(visit) >= WORTHWHILE_PERCENT;
  const lacksCharge = percent < needPercent;
  const isOptional = isTopUp && percent > levels.requestBelow && !lacksCharge;
  // A robot that lacks charge for its job asks again at once, so each of its visits must gain some.
  if (hasEnough && urgentWaits && (isWorthwhile || !lacksCharge))
    return visit.isPaused ? 'paused' : 'give-way';
  // A top-up that ended below the midpoint would soon be followed by a needed charge.
  if (isOptional && (urgentWaits || (isWanted && isWorthwhile && hasEnough))) return 'give-way';
  return isCalled && (isOptional || (hasEnough && !lacksCharge)) ? 'called' : null;
}

/** The level at which the robot will leave if nothing changes. */
export function leavingPercent(state: ChargeState): number {
  const { visit, goal, levels, urgentWaits, isWanted, isTopUp, needPercent } = state;
  const enough = Math.floor(midpointOf(levels)) + 1;
  if (urgentWaits) return Math.min(goal, enough);
  const worthwhile = (visit.firstPercent ?? 0) + WORTHWHILE_PERCENT;
  return isTopUp && isWanted ? Math.min(goal, Math.max(enough, worthwhile, needPercent)) : goal;
}

/** The gauge is unreadable, or follows the charger. The result is measured after the robot has left. */
function endOfBlindCharge(state: ChargeState, from: Mark): Ending {
  const { percent, visit, levels, goal, limit, stop, urgentWaits, blindPointMs } = state;
  const verdict = percent === null ? 'timed' : 'full';
  if (visit.dryAtMs !== null) {
    // A second stop at one level confirms a limit, so it must outlast a pause of the charger.
    const mayConfirm = limit === null && stop !== null && visit.firstPercent! >= stop.percent - FAR;
    return [verdict, stallTimes(state)[mayConfirm && !urgentWaits ? 'sureMs' : 'doubtMs']];
  }
  const full = Math.min(goal, limit ?? goal) + NEAR;
  const target = Math.min(urgentWaits ? midpointOf(levels) : full, 100);
  const atMs = from.atMs + Math.min((target - from.percent) * blindPointMs, TIMEOUT_MS.max);
  return [urgentWaits && percent !== null ? 'give-way' : verdict, atMs];
}

/** What it means if the level stops at `top`. */
function endOfStall(state: ChargeState, top: number): Ending {
  const { visit, levels, goal, limit, stop, lostPercent, isWanted } = state;
  const { doubtMs, guessMs, sureMs, fallenMs, dryMs, flatMs } = stallTimes(state);
  const percent = state.percent ?? top;
  const hasEnough = percent > midpointOf(levels);
  const lacksCharge = percent < state.needPercent;
  const mayBeFull = percent > levels.requestBelow + FAR && lostPercent <= FAR;
  const flows = visit.flowedMs === Number.POSITIVE_INFINITY;
  if (flows && !visit.hasGained && hasFallen(state)) return ['charger-weak', fallenMs];
  if (mayBeFull && limit !== null && top >= limit - SAME_LEVEL) return ['limit', guessMs];
  // A charger may test a battery briefly, and then refuse it.
  const isAlive = visit.hasGained || visit.flowedMs > (mayBeFull ? 0 : dryMs);
  if (!isAlive) return hasEnough && mayBeFull ? endNearFull(state, percent) : endOnDeadPad(state);
  // Many gauges stop just below 100, where a pause could not withhold much either.
  if (mayBeFull && top >= goal - NEAR)
    return ['full', lacksCharge && top < 100 - SAME_LEVEL ? sureMs : guessMs];
  if (!visit.hasGained && !mayBeFull && visit.flowedMs >= flatMs) {
    // A gauge that has moved down is not stuck.
    const verdict = percent < top - 2 * state.noise ? 'charger-weak' : 'gauge-not-rising';
    return [verdict, flows && !isWanted ? sureMs : guessMs];
  }
  if (lostPercent > FAR) return ['stalled', doubtMs];
  // Other parked robots wait for standby without a request, and a guess costs this one nothing.
  if (state.isParked && hasEnough && !isWanted)
    return ['refused', Math.max(guessMs, visit.gainedAtMs + CHARGER_PAUSE_MS)];
  if (mayBeFull && stop !== null && Math.abs(top - stop.percent) <= SAME_LEVEL)
    return ['limit', sureMs];
  // A robot without enough outlasts a pause of the charger, or it would have to queue again.
  const mayWait = visit.hasGained && (!state.urgentWaits || percent <= levels.requestBelow);
  const mustStay = hasEnough ? lacksCharge : mayWait;
  if (isWanted && !mustStay) return [hasEnough ? 'give-way' : 'paused', guessMs];
  // An idle robot gains nothing by leaving.
  return [state.isIdle && hasEnough && !lacksCharge ? 'refused' : 'stalled', sureMs];
}

function hasFallen({ percent, visit, noise }: ChargeState): boolean {
  return percent !== null && percent <= visit.firstPercent! - SAME_LEVEL - 2 * noise;
}

/** The visit has shown neither current nor a gain, but the battery may be full. */
function endNearFull(state: ChargeState, percent: number): Ending {
  const { highest, stop, isTopUp, isWanted, needPercent } = state;
  const { doubtMs, sureMs, heldMs } = stallTimes(state);
  if (percent < highest - FAR) return endOnDeadPad(state);
  if (isTopUp && percent >= needPercent) return ['refused', doubtMs];
  if (stop === null || Math.abs(percent - stop.percent) > NEAR) return endOnDeadPad(state);
  // Only a working charger holds the level of a running robot.
  const provenMs = Math.max(sureMs, stop.atMs + heldMs);
  const isHeld = percent >= stop.percent && (!isWanted || provenMs === sureMs);
  return isHeld ? ['limit', provenMs] : ['stalled', sureMs];
}

/** The visit has shown neither current nor a gain. */
function endOnDeadPad(state: ChargeState): Ending {
  const { visit, isPadKnown, isWanted, hasOtherPad, uncertainty, pointMs } = state;
  const { doubtMs, fallenMs, flatMs } = stallTimes(state);
  if (hasFallen(state)) return ['no-charge', Math.min(doubtMs, fallenMs)];
  const isSharp = isPadKnown && pointMs !== null && uncertainty < NEAR;
  if (visit.dryAtMs !== null || isSharp) return ['no-charge', doubtMs];
  const leavingHelps = !isPadKnown && (isWanted || hasOtherPad);
  return leavingHelps ? ['stalled', doubtMs] : ['no-charge', doubtMs + flatMs];
}

/** A queue of up to `short` robots keeps the target level, and `span` more lower it to the midpoint. */
const QUEUE = { short: 1, span: 4 } as const;

/**
 * The target level in percent while `waiting` robots are queued. Partial charges shorten the queue,
 * but robots also return sooner, so the target never falls below the midpoint.
 */
export function targetPercent(levels: ChargingSettings, waiting: number): number {
  const { chargeTo } = levels;
  const share = Math.min(Math.max(waiting - QUEUE.short, 0) / QUEUE.span, 1);
  return chargeTo - share * (chargeTo - midpointOf(levels));
}

/** Until the rate is known: a slow charge, and longer than a charger takes to test a battery. */
const UNLEARNED = { pointMs: 120_000, dryMs: 60_000 } as const;
/** A relay, a charger and a filter settle within `min`, however fast the battery charges. */
const TIMEOUT_MS = { min: 5000, max: 3 * 3_600_000 } as const;

/** The timeouts of a visit. Each is the usual time to charge a number of points. */
export function stallTimes({
  visit,
  pointMs,
  restPointMs,
  uncertainty,
  staleMs = 0,
}: Pick<ChargeState, 'visit' | 'pointMs' | 'restPointMs' | 'uncertainty' | 'staleMs'>) {
  const bounded = (ms: number): number =>
    Math.min(Math.max(ms, TIMEOUT_MS.min, staleMs), TIMEOUT_MS.max);
  const timeFor = (points: number): number => bounded(points * (pointMs ?? UNLEARNED.pointMs));
  const { gainedAtMs, dryAtMs, flowedMs } = visit;
  const dryMs = pointMs === null ? UNLEARNED.dryMs : timeFor(2);
  // Gauges lag, and may dip as a charger starts.
  const flatPoints = 2 * uncertainty + 3;
  const flatMs = timeFor(flatPoints);
  // A trickle may be below the sensor's threshold, so a rising gauge also counts as progress.
  const fromMs = Math.max(dryAtMs ?? gainedAtMs, gainedAtMs);
  const doubtMs = fromMs + (dryAtMs === null ? flatMs : dryMs);
  const flows = flowedMs === Number.POSITIVE_INFINITY;
  const surePoints = (flows ? 20 : 4) * flatPoints;
  return {
    /** How long a sensor may report no current, and the gauge may stay unchanged. */
    dryMs,
    flatMs,
    /** From when a level below the one at docking is more than a dip. */
    fallenMs: visit.sinceMs + timeFor(NEAR),
    /** When charging has probably stopped. */
    doubtMs,
    /** Like `doubtMs`, but far later while a sensor reports current. */
    guessMs: flows ? fromMs + timeFor(4 * flatPoints) : doubtMs,
    /** When neither a pause nor a slower charger is a likely explanation. */
    sureMs: fromMs + timeFor(dryAtMs === null ? surePoints : 30),
    /** How long a level must hold to show that a charger is holding it. */
    heldMs: Math.max(timeFor(60), bounded(2 * uncertainty * restPointMs)),
  };
}
