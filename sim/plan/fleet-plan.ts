/** Capacity planning for a mixed fleet, whose robots have their own levels and fit only some pads. */
import { MAX_PADS, MAX_ROBOTS, type PadIndex } from '../../src/protocol/index.ts';
import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { taperFactor } from '../world/battery-kinds.ts';
import { type Choice, type DutyProfile, type Plan, planOf, reserveMs } from './plan.ts';

export interface PlannedRobot extends ChargingSettings {
  readonly id: string;
  /** Every robot has it if the fleet's batteries differ. */
  readonly duty?: Pick<DutyProfile, 'batteryMs' | 'chargeMs' | 'battery'>;
}

export interface PlannedPad {
  readonly id: string;
  /** As in `ChargingSettings.pads`. */
  readonly index: PadIndex;
}

/** Robots that share some pads when the load is spread as evenly as their fit allows. */
export interface GroupPlan extends Plan {
  readonly robotIds: readonly string[];
  readonly padIds: readonly string[];
  readonly reckonedWith: DutyProfile;
}

export interface FleetPlan extends Plan {
  /** The busiest first. There is only one if the fit of the robots limits nothing. */
  readonly groups: readonly GroupPlan[];
}

interface Group {
  readonly robots: readonly PlannedRobot[];
  readonly pads: readonly PlannedPad[];
}

/** `shared` gives the batteries, the drive and the schedule. Each robot must fit some pad. */
export function fleetPlanOf(fleet: Group, shared: DutyProfile): FleetPlan {
  const groups = groupsOf(fleet).map(({ robots, pads }): GroupPlan => {
    const reckonedWith = withMeanLevels(withMeanBattery(shared, robots), robots);
    return {
      ...planOf(robots.length, pads.length, reckonedWith),
      isInReach: shared.wayMs < reserveMs(weakestFirst(shared, robots)[0]!),
      robotIds: robots.map(({ id }) => id),
      padIds: pads.map(({ id }) => id),
      reckonedWith,
    };
  });
  const { robotIds: _robots, padIds: _pads, reckonedWith: _with, ...first } = groups[0]!;
  const pads = fleet.pads.length;
  if (first.pads === pads) return { ...first, groups };
  const sum = (of: (group: Plan) => number): number =>
    groups.reduce((total, group) => total + of(group), 0);
  const fewestPads = sum((group) => group.fewestPads ?? Number.POSITIVE_INFINITY);
  const relieved = { ...first, ...first.onePadMore };
  return {
    robots: fleet.robots.length,
    isInReach: groups.every(({ isInReach }) => isInReach),
    ...combine(groups, pads),
    mostRobots: Math.min(
      MAX_ROBOTS,
      sum(({ mostRobots }) => mostRobots),
    ),
    fewestPads: fewestPads <= MAX_PADS ? fewestPads : null,
    onePadMore: pads < MAX_PADS ? combine([relieved, ...groups.slice(1)], pads + 1) : null,
    groups,
  };
}

/** Each robot's profile, beginning with the one that has the least time left for the drive. */
export function weakestFirst(shared: DutyProfile, robots: readonly PlannedRobot[]): DutyProfile[] {
  return robots
    .map(({ requestBelow, chargeTo, duty }) => ({ ...shared, ...duty, requestBelow, chargeTo }))
    .sort((a, b) => reserveMs(a) - reserveMs(b));
}

/**
 * One battery that loads the pads as the robots' different ones do. Each counts as often as it is
 * charged, and its taper becomes part of the charging time.
 */
export function withMeanBattery(shared: DutyProfile, robots: readonly PlannedRobot[]): DutyProfile {
  const cycles = robots.flatMap(({ duty, requestBelow, chargeTo }) => {
    if (!duty) return [];
    const chargeMs = duty.chargeMs * taperFactor(duty.battery ?? {}, requestBelow, chargeTo);
    const rest = duty.battery?.rest ?? USUAL_PACE.restShare;
    return [{ batteryMs: duty.batteryMs, chargeMs, rest, rate: 1 / (duty.batteryMs + chargeMs) }];
  });
  if (cycles.length === 0) return shared;
  const total = cycles.reduce((sum, { rate }) => sum + rate, 0);
  const mean = (key: 'batteryMs' | 'chargeMs' | 'rest'): number =>
    cycles.reduce((sum, cycle) => sum + cycle.rate * cycle[key], 0) / total;
  return {
    ...shared,
    batteryMs: mean('batteryMs'),
    chargeMs: mean('chargeMs'),
    battery: { ...shared.battery, rest: mean('rest') },
  };
}

/**
 * Repeatedly splits off the set of pads with the most robots per pad that fit nothing else. Other
 * robots avoid such a set, because their remaining pads have shorter queues.
 */
function groupsOf({ robots, pads }: Group): Group[] {
  if (robots.length === 0) return [];
  const masks = robots.map((robot) =>
    pads.reduce(
      (mask, { index }, bit) => (robot.pads?.includes(index) === false ? mask : mask | (1 << bit)),
      0,
    ),
  );
  const alike = [...Map.groupBy(masks, (mask) => mask)];
  let busiest = { set: 0, robots: 0, pads: 1 };
  // A subset is a smaller number than its superset, so it wins a tie.
  for (let set = 1; set < 1 << pads.length; set += 1) {
    let confined = 0;
    for (const [mask, { length }] of alike) if ((mask & ~set) === 0) confined += length;
    if (confined === 0) continue;
    const size = pads.filter((_, bit) => set & (1 << bit)).length;
    if (confined * busiest.pads > busiest.robots * size)
      busiest = { set, robots: confined, pads: size };
  }
  const partOf = (isInside: boolean): Group => ({
    robots: robots.filter((_, at) => ((masks[at]! & ~busiest.set) === 0) === isInside),
    pads: pads.filter((_, bit) => ((busiest.set & (1 << bit)) !== 0) === isInside),
  });
  return [partOf(true), ...groupsOf(partOf(false))];
}

function withMeanLevels(profile: DutyProfile, robots: readonly ChargingSettings[]): DutyProfile {
  const mean = (of: (robot: ChargingSettings) => number): number =>
    Number((robots.reduce((sum, robot) => sum + of(robot), 0) / robots.length).toPrecision(12));
  const { topUpBelow: _, ...others } = profile;
  const requestBelow = mean((robot) => robot.requestBelow);
  const topUpBelow = mean((robot) => Math.max(robot.topUpBelow ?? 0, robot.requestBelow));
  const chargeTo = mean((robot) => robot.chargeTo);
  return { ...others, requestBelow, chargeTo, ...(topUpBelow > requestBelow && { topUpBelow }) };
}

/** `pads` includes those that no robot fits. */
function combine(groups: readonly Plan[], pads: number): Choice {
  const robots = groups.reduce((sum, group) => sum + group.robots, 0);
  const perRobot = (key: 'waitMs' | 'workLimit' | 'workShare' | 'waitShare'): number =>
    groups.reduce((sum, group) => sum + group.robots * group[key], 0) / robots;
  return {
    pads,
    workLimit: perRobot('workLimit'),
    waitMs: perRobot('waitMs'),
    longWaitMs: Math.max(...groups.map(({ longWaitMs }) => longWaitMs)),
    busyShare: groups.reduce((sum, group) => sum + group.pads * group.busyShare, 0) / pads,
    workShare: perRobot('workShare'),
    waitShare: perRobot('waitShare'),
    isEnough: groups.every(({ isEnough }) => isEnough),
  };
}
