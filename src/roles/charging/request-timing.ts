/**
 * Decides when a robot requests a pad: at `requestBelow`, or earlier if the expected wait and
 * travel time would otherwise take its battery to the critical level.
 */
import { type ChargingSettings, midpointOf } from './levels.ts';

/** Expected durations in milliseconds; null where unknown. */
export interface Forecast {
  /** Until the battery is critical. */
  readonly criticalMs: number | null;
  /** Until the turn is granted, if the robot requests it now. */
  readonly waitMs: number | null;
  /** From the grant until docking. */
  readonly travelMs: number | null;
}

/** Safety factor on the forecast: other robots may become urgent, and docking may fail. */
const MARGIN = 1.25;
/**
 * Percent to use after a visit before the next early request, or the robot would return at once.
 */
const USED_SINCE_VISIT = 5;

/** `leftAt` is the level at the end of the last visit; null before the first visit. */
export function shouldRequestPad(
  percent: number,
  levels: ChargingSettings,
  forecast: Forecast,
  leftAt: number | null,
): boolean {
  if (percent <= levels.requestBelow) return true;
  if (percent > midpointOf(levels)) return false;
  if (leftAt !== null && percent > leftAt - USED_SINCE_VISIT) return false;
  const { criticalMs, waitMs, travelMs } = forecast;
  if (criticalMs === null || waitMs === null || travelMs === null) return false;
  return criticalMs < MARGIN * (waitMs + travelMs);
}

/**
 * How long one robot occupies a pad: the learned duration, or else an estimate from the charge rate
 * and the travel time. Null if neither is known.
 */
export function visitMs(
  learnedMs: number | null,
  gainPerMs: number | null,
  travelMs: number | null,
  levels: ChargingSettings,
): number | null {
  if (learnedMs !== null) return learnedMs;
  if (gainPerMs === null || gainPerMs <= 0) return null;
  return (levels.chargeTo - levels.requestBelow) / gainPerMs + (travelMs ?? 0);
}

/** `ahead` counts the waiting robots and the occupant, which may have just arrived. */
export function expectedWaitMs(ahead: number, visit: number | null): number | null {
  if (ahead === 0) return 0;
  return visit === null ? null : ahead * visit;
}
