/**
 * All that a robot's four decisions read: request.ts, pad.ts, rest.ts and leave.ts. They change
 * nothing, and each returns its reason.
 */
import type { Timing } from '../../protocol/index.ts';
import type { BatteryForecast } from '../battery/forecast.ts';
import type { BodyReport } from '../body.ts';
import { type ChargingSettings, type Targets, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import type { PadOutlook } from '../queue/outlook.ts';

export type RequestReason =
  | 'low' // the battery is low, or its last charge was interrupted
  | 'job' // the next job needs more charge
  | 'deadline' // a request's level must be reached in time
  | 'early' // the battery would run too low in the queue if the robot asked later
  | 'top-up' // the robot could use a pad that no other robot needs
  | 'command'; // an operator has asked for a charge

/** Why the robot wants a pad, and what has become of its recent requests. */
export interface Demand {
  /** The reason for the current request or turn. */
  readonly reason: RequestReason;
  /**
   * An operator's `charge` command, during which the program cannot call the robot back. A
   * `standing` one also makes the robot request a pad.
   */
  readonly command: 'standing' | 'this-turn' | null;
  /** A charge was interrupted, so the robot returns to a pad regardless of its battery level. */
  readonly isUnfinished: boolean;
  readonly askedAtPercent: number;
  /** Requests that were withdrawn since the last turn. */
  readonly withdrawals: number;
  /** The others may ask first, after many withdrawals or a restart that has ended a charge. */
  readonly pausedUntilMs: number;
  /** Recent top-ups that gained too little to be worth a docking, less the visits that were. */
  readonly shortTopUps: number;
  /** Since when the robot could have topped up; null while it cannot. */
  readonly topUpSinceMs: number | null;
  /** The level that a request sets for the visit. */
  readonly goal?: number | undefined;
  /** The robot must charge for a deadline now, or must keep its level until then. */
  readonly deadline?: 'due' | 'met' | undefined;
  /** A later top-up would delay the visits for a deadline. */
  readonly topsUpUntilMs?: number | undefined;
}

export interface LastVisit {
  /** The level at its end. */
  readonly percent: number;
  /** The points used since, and the most that an imprecise gauge may hide. */
  readonly usedPercent: number;
  readonly maxUsedPercent: number;
  readonly goal: number;
  /** The visit reached its goal, or the battery took no more. */
  readonly isComplete: boolean;
  /** The highest `needPercent` that the visit has met; 100 if the battery took no more. */
  readonly metPercent: number;
  /** The schedule has raised the targets since. */
  readonly isOutdated?: boolean;
}

export interface Situation {
  readonly nowMs: number;
  readonly id: string;
  readonly timing: Timing;
  readonly settleMs: number;
  readonly levels: ChargingSettings;
  readonly targets: Targets;
  readonly battery: BatteryForecast;
  readonly isCritical: boolean;
  /** The robot's gauge or contacts seem to have failed, so it has no priority. */
  readonly defect: 'gauge' | 'contacts' | 'slipping' | null;
  readonly report: Pick<BodyReport, 'isStranded' | 'activity' | 'needPercent' | 'reachMs'>;
  readonly isParked: boolean;
  readonly demand: Demand;
  /** Null before the first visit. */
  readonly lastVisit: LastVisit | null;
  /** The recent share of time that the robot has spent waiting. */
  readonly idleShare: number;
  /** The pads that the robot fits. */
  readonly pads: readonly PadOutlook[];
  /** For how long none of them has worked. */
  readonly outageMs: number;
  /** The usual length of a visit; null if unknown. */
  readonly visitMs: number | null;
  /** The times from the start of a turn until docking; null if unknown. */
  readonly trips: {
    readonly usualMs: number | null;
    readonly longestMs: number | null;
    readonly fromWorkMs: number | null;
    usualMsTo(pad: number): number | null;
  };
  padId(pad: number): string;
}

/** The robot charges this far beyond a stated need: undocking uses some, and timing is imprecise. */
const NEED_MARGIN = { shown: 2, timed: 4 } as const;

export function marginOf({ followsVoltage }: BatteryForecast): number {
  return NEED_MARGIN[followsVoltage ? 'timed' : 'shown'];
}

export function needGoal({ report: { needPercent }, battery }: Situation): number {
  return needPercent === undefined ? 0 : Math.min(needPercent + marginOf(battery), 100);
}

export function isFull(situation: Situation): boolean {
  const { battery, targets, demand } = situation;
  const goal = Math.max(targets.chargeTo, demand.goal ?? 0, needGoal(situation));
  return (battery.percent ?? 0) >= goal && !battery.isSettling;
}

/**
 * Whether a visit could add a worthwhile amount of charge. A robot that `isSaving` for it needs
 * less room, because its reading rises at rest.
 */
export function hasRoom({ levels, targets, battery }: Situation, isSaving = false): boolean {
  const top = Math.min(levels.chargeTo, targets.chargeTo, battery.limit ?? 100);
  return (battery.percent ?? top) <= top - (isSaving ? 1 : 2) * WORTHWHILE_PERCENT;
}

/**
 * Whether the next job needs more charge. A need that the last visit has met stays met for a few
 * percent, because undocking uses some and a battery may never reach the stated level.
 */
export function lacksCharge(situation: Situation): boolean {
  const { percent, limit } = situation.battery;
  const need = Math.min(situation.report.needPercent ?? 0, 100);
  if (percent === null || percent >= need) return false;
  const { lastVisit } = situation;
  if (!lastVisit || need > lastVisit.metPercent) return true;
  // A visit may have ended a little below the limit, which then counts as used too.
  const missing = lastVisit.usedPercent > 1 && limit ? Math.min(need, limit) - percent : 0;
  return Math.max(lastVisit.maxUsedPercent, missing) >= WORTHWHILE_PERCENT;
}

/** The stated need once it is met; otherwise undefined. */
export function metNeed(situation: Situation): number | undefined {
  const { battery, report } = situation;
  const isUnsure = battery.percent === null || battery.isSettling;
  return isUnsure || lacksCharge(situation) ? undefined : report.needPercent;
}

/** A battery has almost reached a level this many points above it, plus the gauge's noise. */
const LAST_POINTS = 5;

/** Until a battery at `percent` is almost critical or empty, if the robot rests until its drive. */
export function lastsMs(
  { battery, levels, trips }: Situation,
  percent: number | null,
  until: 'critical' | 'empty',
): number | null {
  if (percent === null) return null;
  const level = until === 'critical' ? levels.criticalBelow : (levels.emptyAt ?? 0);
  const floor = level + LAST_POINTS + battery.gauge.noise;
  const restMs = battery.restMs(percent, floor);
  return restMs && restMs * (1 - (trips.usualMs ?? 0) / (battery.workMs(percent, floor) ?? restMs));
}
