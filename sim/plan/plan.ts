/** Capacity planning: whether the pads are enough for the robots, and the limits of both. */
import { MAX_PADS, MAX_ROBOTS } from '../../src/protocol/index.ts';
import {
  type LevelOverrides,
  MINUTES_PER_DAY,
  MINUTES_PER_WEEK,
  minuteOfDay,
  minutesUntilChange,
  overridesAt,
  type ScheduleWindow,
  TOP_UP_PERCENT,
  targetsOf,
} from '../../src/roles/charging/index.ts';
import { USUAL_PACE } from '../../src/roles/index.ts';
import { type Battery, taperFactor } from '../world/battery-kinds.ts';
import type { Bodies } from '../world/swarm-options.ts';
import { fixedPoint, type Outlook, outlookOf } from './queue.ts';

/** The battery and travel figures of a robot. */
export interface DutyProfile {
  /** Work time on a full battery. */
  readonly batteryMs: number;
  /** From empty to full. */
  readonly chargeMs: number;
  /** Time to drive to a pad, which is reserved for the robot meanwhile. */
  readonly wayMs: number;
  /** Battery levels in percent at which a robot requests a pad, and leaves it. */
  readonly requestBelow: number;
  readonly chargeTo: number;
  readonly topUpBelow?: number | undefined;
  readonly schedule?: readonly ScheduleWindow[] | undefined;
  /** Default: a constant charge rate, and a cut-off at 0 %. */
  readonly battery?: Battery;
}

/** What a window of the schedule does to the fleet's mean battery level. */
export interface WindowOutlook {
  readonly from: string;
  readonly to: string;
  readonly usualPercent: number;
  readonly endPercent: number;
  /** A longer window would not raise the level further. */
  readonly isLongEnough: boolean;
  /** Present if the robots are parked during the window. Otherwise they keep working. */
  readonly park?: true;
}

/** Identical simulated bodies with this profile, for a scenario with the profile's levels. */
export function bodiesOf(profile: DutyProfile): Bodies {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo } = profile;
  const used = (chargeTo - requestBelow) / 100;
  const times = { workMs: used * batteryMs, chargeMs: used * chargeMs, driveMs: wayMs };
  return { ...times, restShare: USUAL_PACE.restShare, differ: 0 };
}

export interface Choice extends Outlook {
  readonly pads: number;
  /** The share of time at work that the pads' power allows, whatever the rules. */
  readonly workLimit: number;
  /** Robots lose little of their time to waiting. */
  readonly isEnough: boolean;
}

export interface Plan extends Choice {
  readonly robots: number;
  /** The charge left at `requestBelow` lasts for the drive. If not, no number of pads helps. */
  readonly isInReach: boolean;
  /** The most robots that can share these pads. */
  readonly mostRobots: number;
  /** The fewest pads for these robots; null if even a zone's maximum is too few. */
  readonly fewestPads: number | null;
  /** The same robots with one more pad; null at a zone's maximum. */
  readonly onePadMore: Choice | null;
  /** Only with a schedule. */
  readonly windows?: readonly WindowOutlook[];
}

/** The largest acceptable share of a robot's time spent waiting. */
export const MAX_WAIT_SHARE = 0.05;

export function planOf(robots: number, pads: number, profile: DutyProfile): Plan {
  const tried = (someRobots: number, somePads: number): Choice =>
    choiceOf(someRobots, somePads, profile);
  const choice = tried(robots, pads);
  return {
    robots,
    isInReach: profile.wayMs < reserveMs(profile),
    ...choice,
    mostRobots: last(pads, MAX_ROBOTS, (more) => tried(more, pads).isEnough),
    fewestPads: fewest(robots, (some) => tried(robots, some).isEnough),
    onePadMore: pads < MAX_PADS ? { ...tried(robots, pads + 1) } : null,
    ...(profile.schedule && {
      windows: profile.schedule.map((window) => windowOutlookOf(robots, pads, profile, window)),
    }),
  };
}

/** How long the battery still lasts when a robot asks for a pad. */
export function reserveMs({ batteryMs, requestBelow, battery }: DutyProfile): number {
  return (batteryMs * Math.max(0, requestBelow - (battery?.emptyAt ?? 0))) / 100;
}

/**
 * The share of time at work if docking takes no time, and a pad always delivers its full current.
 * A robot works `ratio` hours for each hour of charging, less what it uses while it waits.
 */
export function workLimitOf(robots: number, pads: number, profile: DutyProfile): number {
  const { batteryMs, chargeMs, battery } = profile;
  const ratio = batteryMs / chargeMs;
  const docked = Math.min(1, pads / robots);
  const rest = Math.min(battery?.rest ?? 0, 1 - Number.EPSILON);
  const powered = (docked * ratio - rest * (1 - docked)) / (1 - rest);
  return Math.max(0, Math.min(ratio / (1 + ratio), powered));
}

/** The mean over the working hours, with each period of the schedule in its steady state. */
function choiceOf(robots: number, pads: number, profile: DutyProfile): Choice {
  const periods = periodsOf(profile).map(({ levels, share }) => ({
    outlook: steadyState(robots, pads, levels).outlook,
    share,
    spare: sparePower(robots, pads, levels),
  }));
  const mean = (key: keyof Outlook): number =>
    periods.reduce((sum, { share, outlook }) => sum + share * outlook[key], 0);
  const spare = periods.reduce((sum, period) => sum + period.share * period.spare, 0);
  const workLimit = workLimitOf(robots, pads, profile);
  return {
    pads,
    workLimit,
    waitMs: mean('waitMs'),
    get longWaitMs() {
      return Math.max(...periods.map(({ outlook }) => outlook.longWaitMs));
    },
    busyShare: mean('busyShare'),
    // The queue model assumes that waiting costs no charge.
    workShare: Math.min(mean('workShare'), workLimit),
    waitShare: mean('waitShare'),
    isEnough: mean('waitShare') <= MAX_WAIT_SHARE && spare >= 0,
  };
}

/**
 * What pads that are never free supply to a robot beyond its use at the longest acceptable wait, as
 * a share of its working power. The queue model assumes that waiting costs no charge, which hides a
 * shortage if the idle power is high. Zero if that power is unknown, or if no robot ever waits.
 */
function sparePower(robots: number, pads: number, profile: DutyProfile): number {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo, battery } = profile;
  if (battery?.rest === undefined || robots <= pads) return 0;
  const chargingMs = ((chargeTo - requestBelow) / 100) * chargeMs;
  const chargingShare = ((pads / robots) * chargingMs) / (chargingMs + wayMs);
  const used = 1 - chargingShare - MAX_WAIT_SHARE * (1 - battery.rest);
  return (chargingShare * batteryMs) / chargeMs - used;
}

/** The distinct levels of a week's working hours, each with its share of the time. */
function periodsOf(profile: DutyProfile): { levels: DutyProfile; share: number }[] {
  const { schedule = [] } = profile;
  const periods = new Map<string, { levels: DutyProfile; minutes: number }>();
  for (let minute = 0; minute < MINUTES_PER_WEEK;) {
    const left = MINUTES_PER_WEEK - minute;
    const minutes = Math.min(minutesUntilChange(schedule, minute) ?? left, left);
    const overrides = overridesAt(schedule, minute);
    const key = JSON.stringify(overrides);
    const sum = (periods.get(key)?.minutes ?? 0) + minutes;
    if (!overrides?.park)
      periods.set(key, { levels: withOverrides(profile, overrides), minutes: sum });
    minute += minutes;
  }
  const total = [...periods.values()].reduce((sum, { minutes }) => sum + minutes, 0);
  // Robots that are parked all week work only when an operator resumes them.
  if (total === 0) return [{ levels: withOverrides(profile, null), share: 1 }];
  return [...periods.values()].map(({ levels, minutes }) => ({ levels, share: minutes / total }));
}

function withOverrides(profile: DutyProfile, overrides: LevelOverrides | null): DutyProfile {
  const { battery, requestBelow, ...levels } = profile;
  const { topUpBelow, chargeTo } = targetsOf(
    { ...levels, requestBelow, criticalBelow: 0 },
    overrides,
  );
  if (!battery) return { ...profile, topUpBelow, chargeTo };
  const top = Math.max(requestBelow + 1, Math.min(chargeTo, battery.fullAt ?? 100));
  const chargeMs = profile.chargeMs * taperFactor(battery, requestBelow, top);
  return { ...profile, topUpBelow: Math.min(topUpBelow, top - 1), chargeTo: top, chargeMs };
}

/** The search for the docking level is precise to a tenth of a point. */
const LEVEL_STEPS = 512;

/**
 * A robot that tops up joins the queue at `topUpBelow`, and works until its turn or until
 * `requestBelow`. The level at which it docks sets the length of a visit, and so that of the queue.
 */
function steadyState(
  robots: number,
  pads: number,
  profile: DutyProfile,
): { outlook: Outlook; dockPercent: number } {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo, topUpBelow = 0 } = profile;
  const queuesAt = Math.max(requestBelow, topUpBelow);
  const visitMsAt = (percent: number): number => ((chargeTo - percent) / 100) * chargeMs + wayMs;
  const outlooks = new Map<number, Outlook>();
  const outlookAt = (percent: number): Outlook =>
    outlooks.getOrInsertComputed(percent, () =>
      outlookOf({
        robots,
        pads,
        visitMs: visitMsAt(percent),
        workMs: ((chargeTo - queuesAt) / 100) * batteryMs,
        slackMs: ((queuesAt - requestBelow) / 100) * batteryMs,
      }),
    );
  const dockPercent = fixedPoint(requestBelow, queuesAt, LEVEL_STEPS, (percent) => {
    const { workShare, busyShare } = outlookAt(percent);
    const cycleMs = (visitMsAt(percent) * robots) / pads / busyShare;
    return chargeTo - (100 * workShare * cycleMs) / batteryMs;
  });
  return { outlook: outlookAt(dockPercent), dockPercent };
}

/** The fleet's mean battery level before a window of the schedule, and at its end. */
function windowOutlookOf(
  robots: number,
  pads: number,
  profile: DutyProfile,
  window: ScheduleWindow,
): WindowOutlook {
  const { batteryMs, chargeMs, wayMs, battery } = profile;
  const { from, to, park } = window;
  const docked = Math.min(pads, robots) / robots;
  const levels = withOverrides(profile, window);
  const usual = steadyState(robots, pads, withOverrides(profile, null));
  const usualPercent = (usual.dockPercent + profile.chargeTo) / 2;
  const steadyPercent = park
    ? levels.chargeTo - ((1 - docked) * TOP_UP_PERCENT) / 2
    : (steadyState(robots, pads, levels).dockPercent + levels.chargeTo) / 2;
  const minutes =
    (minuteOfDay(window.to)! - minuteOfDay(window.from)! + MINUTES_PER_DAY) % MINUTES_PER_DAY;
  const windowMs = (minutes || MINUTES_PER_DAY) * 60_000;
  // The most that the pads can add, if they are never free.
  const chargingMs = ((levels.chargeTo - usualPercent) / 100) * chargeMs;
  const drain = park ? (battery?.rest ?? USUAL_PACE.restShare) : 1;
  const gainPerMs =
    (docked * chargingMs) / (chargingMs + wayMs) / chargeMs - ((1 - docked) * drain) / batteryMs;
  // Working robots rest if the pads cannot keep up, but parked ones cannot save any more.
  const reachablePercent = Math.max(
    park ? 0 : usualPercent,
    usualPercent + 100 * gainPerMs * windowMs,
  );
  const endPercent = chargingMs > 0 ? Math.min(steadyPercent, reachablePercent) : steadyPercent;
  return {
    from,
    to,
    usualPercent,
    endPercent,
    isLongEnough: endPercent >= steadyPercent,
    ...(park && { park }),
  };
}

/** The fewest pads that are enough. `isEnough` is monotonic, so a binary search finds them. */
function fewest(robots: number, isEnough: (pads: number) => boolean): number | null {
  const max = Math.min(robots, MAX_PADS);
  if (!isEnough(max)) return null;
  return last(0, max, (pads) => pads === 0 || !isEnough(pads)) + 1;
}

/** Binary search for the last number up to `to` for which `holds` is true. It holds for `from`. */
function last(from: number, to: number, holds: (tried: number) => boolean): number {
  let [low, high] = [from, to + 1];
  while (high - low > 1) {
    // Large fleets are slow to evaluate, so the search grows from below.
    const middle = Math.min(2 * low + 1, Math.floor((low + high) / 2));
    if (holds(middle)) low = middle;
    else high = middle;
  }
  return low;
}
