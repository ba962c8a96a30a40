/**
 * The charging decision: whether a robot should request a pad, and why. It is a pure function of
 * the robot's own state. When a docked robot leaves is decided in charge-verdict.ts.
 */
import type { BodyReport } from '../body.ts';
import { type ChargingSettings, midpointOf, type Targets, TOP_UP_PERCENT } from './levels.ts';

export type RequestReason =
  /** The battery is low. The robot stops working while it waits. */
  | 'low'
  /** The next job needs more charge. The robot stops working while it waits. */
  | 'job'
  /** The battery would become critical if the robot asked later. It keeps working for now. */
  | 'early'
  /** The robot does not need a pad, but could use one that no other robot needs. */
  | 'top-up';

/** Expected durations in milliseconds; null where unknown. */
export interface Forecast {
  /** Until the battery is critical, if the robot rests from `requestBelow` on. */
  readonly criticalMs: number | null;
  /** Until the turn is granted, if the robot requests it now. */
  readonly waitMs: number | null;
  /** From the grant until docking. */
  readonly travelMs: number | null;
  /** The time in which work uses one percent. */
  readonly percentMs: number | null;
}

export interface LastVisit {
  /** The points used since the end of the visit. */
  readonly usedPercent: number;
  /** The most that an imprecise gauge may hide. Default: `usedPercent`. */
  readonly maxUsedPercent?: number;
  /** The level at which the battery takes no more, if known. */
  readonly limit?: number | null;
  /** The visit reached its target, or the battery took no more. */
  readonly isComplete: boolean;
  /** The highest `needPercent` that the visit has met; 100 if the battery took no more. */
  readonly metPercent: number;
  /** The schedule has raised the targets since. */
  readonly isOutdated?: boolean;
}

export interface Situation extends Pick<BodyReport, 'activity' | 'needPercent'> {
  readonly percent: number;
  /** The step of a coarse gauge; otherwise 1. */
  readonly step: number;
  readonly levels: ChargingSettings;
  readonly targets: Targets;
  readonly forecast: Forecast;
  /** Null before the first visit. */
  readonly lastVisit: LastVisit | null;
  /** The robot has already requested a pad. */
  readonly isQueued: boolean;
}

/** Safety factor on the forecast: other robots may become urgent, and docking may fail. */
const MARGIN = 1.25;
/**
 * Percent to use after a visit before the next early request, or the robot would return at once.
 */
const USED_SINCE_VISIT = 5;
/** A busy robot gives up its job this many percent above `criticalBelow`. */
const BUSY_RESERVE = 3;
/** Hysteresis: a battery recovers slightly once the job has stopped. */
const QUEUED_RESERVE = 2;

/** Why the robot should request a pad now; null if it should not. */
export function requestReason(situation: Situation): RequestReason | null {
  const { percent, step, levels, activity, needPercent, forecast, lastVisit } = situation;
  // The next reading of a coarse gauge would already be critical.
  if (step > 1 && percent - step <= levels.criticalBelow) return 'low';
  if (activity === 'busy') return reasonWhileBusy(situation);
  if (percent <= levels.requestBelow) return 'low';
  if (lacksCharge(percent, needPercent, lastVisit)) return 'job';
  const { criticalMs, waitMs, travelMs } = forecast;
  const isKnown = criticalMs !== null && waitMs !== null && travelMs !== null;
  const isLate = isKnown && criticalMs < MARGIN * (waitMs + travelMs);
  if (isLate && mayAskEarly(situation)) return 'early';
  return couldTopUp(situation) ? 'top-up' : null;
}

/**
 * Whether the next job needs more charge. A need that the last visit has met stays met for a few
 * percent, because undocking uses some and a battery may never reach the stated level.
 */
export function lacksCharge(
  percent: number,
  needPercent: number | undefined,
  lastVisit: LastVisit | null,
): boolean {
  const need = Math.min(needPercent ?? 0, 100);
  if (percent >= need) return false;
  if (!lastVisit || need > lastVisit.metPercent) return true;
  const { usedPercent, maxUsedPercent = usedPercent, limit } = lastVisit;
  // A visit may have ended a little below the limit, which then counts as used too.
  const missing = usedPercent > 1 && limit ? Math.min(need, limit) - percent : 0;
  return Math.max(maxUsedPercent, missing) >= USED_SINCE_VISIT;
}

/** A busy robot requests a pad only at the last moment that still keeps it above critical. */
function reasonWhileBusy(situation: Situation): RequestReason | null {
  const { percent, levels, forecast, isQueued } = situation;
  const { requestBelow, criticalBelow } = levels;
  const reserve = BUSY_RESERVE + (isQueued ? QUEUED_RESERVE : 0);
  const spare = percent - Math.min(criticalBelow + reserve, requestBelow);
  if (spare <= 0) return 'low';
  const { percentMs, waitMs, travelMs } = forecast;
  // A wait or a drive of unknown cost may be too long, so the robot spends only half its margin.
  if (waitMs === null || percentMs === null)
    return (waitMs !== 0 || !!travelMs) && spare <= requestBelow - percent ? 'early' : null;
  const isLate = spare * percentMs < MARGIN * (waitMs + (travelMs ?? 0));
  return isLate && (percent <= requestBelow || mayAskEarly(situation)) ? 'early' : null;
}

function mayAskEarly({ percent, levels, lastVisit }: Situation): boolean {
  return percent <= midpointOf(levels) && usedSince(lastVisit) >= USED_SINCE_VISIT;
}

function couldTopUp({ percent, targets, activity, lastVisit }: Situation): boolean {
  const { topUpBelow, chargeTo, idleTopsUp } = targets;
  const isIdle = activity === 'idle';
  const level = isIdle && idleTopsUp ? Math.max(topUpBelow, chargeTo - TOP_UP_PERCENT) : topUpBelow;
  if (percent > level || level === 0) return false;
  // An idle robot uses too little to wait for that before it finishes an interrupted top-up.
  if (lastVisit?.isOutdated || (isIdle && !lastVisit?.isComplete)) return true;
  return usedSince(lastVisit) >= Math.min(TOP_UP_PERCENT, chargeTo - level);
}

function usedSince(lastVisit: LastVisit | null): number {
  return lastVisit?.usedPercent ?? Number.POSITIVE_INFINITY;
}

/** `ahead` counts the waiting robots and the occupant, which may have just arrived. */
export function expectedWaitMs(ahead: number, visit: number | null): number | null {
  if (ahead === 0) return 0;
  return visit === null ? null : ahead * visit;
}
