/**
 * The robot's discharge rates at work and at rest, and its charge rate on a pad. They are learned
 * from its own reports, because robots and batteries differ.
 */
import { addReading, endSample, maxPerMsOf, perMsOf, type Rate, UNKNOWN_RATE } from './rate.ts';

/** What the battery is used for; null while the load is mixed, as on the way to a pad. */
export type Activity = 'working' | 'resting' | 'charging' | null;

export interface Consumption {
  readonly working: Rate;
  readonly resting: Rate;
  readonly charging: Rate;
}

export const UNKNOWN_CONSUMPTION: Consumption = {
  working: UNKNOWN_RATE,
  resting: UNKNOWN_RATE,
  charging: UNKNOWN_RATE,
};

/** Updates the rates with one report. Returns the same object if nothing changed. */
export function learnConsumption(
  known: Consumption,
  atMs: number,
  percent: number | null,
  activity: Activity,
): Consumption {
  const rateOf = (of: Exclude<Activity, null>): Rate =>
    activity === of && percent !== null
      ? addReading(known[of], atMs, percent, of === 'charging' ? 1 : -1)
      : endSample(known[of], atMs);
  const working = rateOf('working');
  const resting = rateOf('resting');
  const charging = rateOf('charging');
  const hasChanged =
    working !== known.working || resting !== known.resting || charging !== known.charging;
  return hasChanged ? { working, resting, charging } : known;
}

/** Charge rate in percent per millisecond; null if unknown. */
export function gainPerMs({ charging }: Consumption): number | null {
  return perMsOf(charging);
}

/** Discharge rate at work in percent per millisecond; null if unknown. */
export function drawPerMs({ working }: Consumption): number | null {
  return perMsOf(working);
}

/**
 * Time until the battery is critical if the robot works down to `requestBelow` and then rests. Null
 * while the rate at work is unknown.
 *
 * The resting rate is taken as the upper bound seen so far: a robot that rarely rests would need
 * hours to learn it, and one that has never rested may draw as much as at work.
 */
export function untilCriticalMs(
  { working, resting }: Consumption,
  percent: number,
  levels: { readonly requestBelow: number; readonly criticalBelow: number },
): number | null {
  const workPerMs = perMsOf(working);
  if (workPerMs === null || workPerMs <= 0) return null;
  const restPerMs = Math.min(maxPerMsOf(resting), workPerMs);
  const toWork = Math.max(0, percent - levels.requestBelow);
  const toRest = Math.max(0, Math.min(percent, levels.requestBelow) - levels.criticalBelow);
  return toWork / workPerMs + toRest / restPerMs;
}
