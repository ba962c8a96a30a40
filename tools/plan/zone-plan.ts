/** The capacity plan of one zone, which `roost plan` prints, and `init` and `check` warn about. */

import {
  type ChargingConfig,
  robotCharging,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import type { Battery } from '../../sim/index.ts';
import {
  type DutyProfile,
  type FleetPlan,
  fleetPlanOf,
  longWaitText,
  outOfReachText,
  type PlannedPad,
  type PlannedRobot,
  shortageTexts,
  weakestFirst,
  withMeanBattery,
} from '../../sim/plan/index.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { windowsOf, withReserve } from '../../src/roles/charging/index.ts';
import { DUTY_DEFAULTS, type GivenTimes, timesOf } from './duty-defaults.ts';

export interface Fleet {
  readonly robots: readonly PlannedRobot[];
  readonly pads: readonly PlannedPad[];
  readonly charging: ChargingConfig;
}

export interface ZonePlan {
  readonly robots: readonly PlannedRobot[];
  readonly profile: DutyProfile;
  readonly plan: FleetPlan;
  /** Why robots may run empty, or null. */
  readonly warning: string | null;
}

export function fleetOf(config: SwarmConfig): Fleet {
  const { roster, charging } = config;
  return {
    robots: allRobots(roster).map(({ id }) => ({ ...robotCharging(config, id), id })),
    pads: roster.pads.flatMap(({ id, corridor }, index) => (corridor ? [] : [{ id, index }])),
    charging,
  };
}

/** `batteries` are by the robots' position. */
export function zonePlanOf(
  fleet: Fleet,
  batteries: readonly (Battery | undefined)[],
  given: GivenTimes = {},
): ZonePlan {
  const { requestBelow, topUpBelow, chargeTo, emptyAt } = withReserve(fleet.charging);
  const dutyOf = (battery: Battery | undefined, cutOff = emptyAt) => {
    const { workMs, chargeMs } = timesOf(battery, given);
    return {
      batteryMs: workMs,
      chargeMs,
      ...((battery || cutOff) && { battery: { emptyAt: cutOff, ...battery } }),
    };
  };
  const isMixed = new Set(batteries).size > 1;
  const robots = fleet.robots.map((robot, position) => ({
    ...robot,
    ...withReserve(robot),
    ...(isMixed && { duty: dutyOf(batteries[position], robot.emptyAt) }),
  }));
  const shared: DutyProfile = {
    ...dutyOf(isMixed ? undefined : batteries[0]),
    wayMs: given.drive ?? DUTY_DEFAULTS.wayMs,
    requestBelow,
    chargeTo,
    topUpBelow,
    schedule: fleet.charging.schedule && windowsOf(fleet.charging.schedule),
  };
  const plan = fleetPlanOf({ ...fleet, robots }, shared);
  const warning = warningOf(plan, shared, robots);
  return { robots, profile: withMeanBattery(shared, robots), plan, warning };
}

/** Why the fleet does not fit its pads. Empty if it does. */
export function capacityProblems(
  config: SwarmConfig,
  batteries: readonly (Battery | undefined)[],
): string[] {
  const { plan, warning } = zonePlanOf(fleetOf(config), batteries);
  const shortages = plan.isInReach ? shortageTexts(plan) : [];
  return shortages.length > 0 || warning === null ? shortages : [warning];
}

function warningOf(
  plan: FleetPlan,
  shared: DutyProfile,
  robots: readonly PlannedRobot[],
): string | null {
  if (!plan.isInReach) return outOfReachText(weakestFirst(shared, robots)[0]!);
  const warnings = plan.groups.flatMap(({ robotIds, longWaitMs }) => {
    const queued = robots.filter(({ id }) => robotIds.includes(id));
    return weakestFirst(shared, queued).flatMap((one) => longWaitText(one, longWaitMs) ?? []);
  });
  return warnings[0] ?? null;
}
