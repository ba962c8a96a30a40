/** The battery thresholds of a swarm, and what they mean for a robot's urgency and parking. */
import type { PadIndex, Urgency } from '../../protocol/index.ts';
import { MAX_URGENCY, type PolicyName } from './policy.ts';

/** A swarm's charging settings (`charging` in swarm.yaml). Levels are in percent. */
export interface ChargingSettings {
  /** At or below this level a robot requests a pad. */
  readonly requestBelow: number;
  /** At this level a robot leaves the pad. */
  readonly chargeTo: number;
  /** At or below this level a robot may use a pad that no other robot needs. Off by default. */
  readonly topUpBelow?: number | undefined;
  /** The pads that the robot fits. Defaults to all. */
  readonly pads?: readonly PadIndex[] | undefined;
  /** The queueing policy. Defaults to `level`. */
  readonly policy?: PolicyName | undefined;
  /** At or below this level a robot parks where it is and raises an alarm. */
  readonly criticalBelow: number;
  /** The approach timeout. By default it is derived from the reported or learned travel time. */
  readonly approachMs?: number | undefined;
  /** How long an unexpected reading must persist to be accepted. Defaults to `SETTLE_MS`. */
  readonly settleMs?: number | undefined;
}

/** The levels that a schedule window replaces. */
export interface LevelOverrides {
  readonly requestBelow?: number | undefined;
  readonly topUpBelow?: number | undefined;
  readonly chargeTo?: number | undefined;
}

/**
 * The settings that `roost init` writes. Robots look for a spare pad from `topUpBelow` on, so they
 * can afford to keep working down to a lower `requestBelow` than robots that do not top up.
 */
export const RECOMMENDED_CHARGING = {
  requestBelow: 18,
  topUpBelow: 50,
  chargeTo: 90,
  criticalBelow: 10,
} as const satisfies ChargingSettings;

/** Longer than contact bounce, and than the voltage sag when motors start. */
export const SETTLE_MS = 3000;

/** The level after half a normal charge: not full, but enough to work for a while. */
export function midpointOf({ requestBelow, chargeTo }: ChargingSettings): number {
  return (requestBelow + chargeTo) / 2;
}

/** Whether the robot tops up while it works, whatever the time of day. */
export function topsUp({ topUpBelow = 0, requestBelow }: ChargingSettings): boolean {
  return topUpBelow > requestBelow;
}

/** The levels that a schedule can change. Whether a robot needs a pad never depends on them. */
export interface Targets {
  /** At or below this level the robot tops up; 0 for never. */
  readonly topUpBelow: number;
  readonly chargeTo: number;
}

/** A top-up that starts closer than this to `chargeTo` would end as soon as it has begun. */
const MIN_TOP_UP_PERCENT = 5;

/**
 * Applies a schedule's overrides so that a wrong clock costs only efficiency: a window's
 * `requestBelow` only adds top-ups, and its `chargeTo` still allows half a normal charge.
 */
export function targetsOf(levels: ChargingSettings, overrides: LevelOverrides | null): Targets {
  const { requestBelow = 0, topUpBelow = levels.topUpBelow ?? 0 } = overrides ?? {};
  const chargeTo = Math.max(overrides?.chargeTo ?? levels.chargeTo, midpointOf(levels));
  const level = Math.max(topUpBelow, requestBelow);
  return { topUpBelow: Math.max(0, Math.min(level, chargeTo - MIN_TOP_UP_PERCENT)), chargeTo };
}

/** A robot this close to `requestBelow` is about to stop working. */
const ABOUT_TO_WAIT_PERCENT = 2;

/**
 * Maps the range from `requestBelow` down to `criticalBelow` to four urgency classes. A robot with
 * an unknown level is not urgent: it requests a pad only on an operator's command. Where robots top
 * up, class 0 is left to those that keep working while they wait.
 */
export function urgencyOf(percent: number | null, levels: ChargingSettings): Urgency {
  const { requestBelow, criticalBelow } = levels;
  const share = ((percent ?? requestBelow) - criticalBelow) / (requestBelow - criticalBelow);
  if (share <= 0) return MAX_URGENCY;
  if (share <= 2 / 3) return share > 1 / 3 ? 1 : 2;
  return topsUp(levels) && percent !== null && percent <= requestBelow + ABOUT_TO_WAIT_PERCENT
    ? 1
    : 0;
}

/** Hysteresis: a parked robot's battery recovers slightly, which does not make it fit to work. */
const RECOVERED_PERCENT = 2;

/** Whether the robot must park. `was` is the previous result, which a missing reading keeps. */
export function isCritical(
  percent: number | null,
  levels: ChargingSettings,
  was: boolean,
): boolean {
  if (percent === null) return was;
  return percent <= levels.criticalBelow + (was ? RECOVERED_PERCENT : 0);
}
