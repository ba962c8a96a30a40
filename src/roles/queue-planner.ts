/**
 * Plans a robot's time in a queue from its battery and the others' forecasts: when to stop working,
 * when to move near the pad, and when to give the pad up.
 */
import type { Forecast, Member, PadIndex } from '../protocol/index.ts';
import { WORTHWHILE_PERCENT } from './battery/charge-verdict.ts';
import { typicalMs } from './battery/duration-estimate.ts';
import type { Estimator } from './battery/estimator.ts';
import { topsUp } from './charging/levels.ts';
import { MAX_URGENCY } from './charging/policy.ts';
import { type Prospect, shouldPass, timeToGiveWayMs } from './charging/scarcity.ts';
import type { Forecasts } from './queue/forecasts.ts';
import type { RobotBattery } from './robot-battery.ts';

/** A battery is almost empty this many points above its cut-off, plus the gauge's noise. */
const LAST_POINTS = 5;
/** A robot saves for this share of the announced visits. Their robots cut them short if necessary. */
const PLANNED_SHARE = 0.7;
/** Safety factor on the drive to the pad: an idle pad costs more than a robot that is early. */
const DRIVE_MARGIN = 1.5;
/** The next robot goes back to work only for more than this share of a visit. */
const STAY_SHARE = 1 / 4;
/** A robot that finds no spare pad queues so as to dock this many points above `requestBelow`. */
const SPARE_POINTS = 8;
const UNKNOWN: Prospect = { lastsMs: null, needsMs: null };

export class QueuePlanner {
  private readonly member: Member;
  private readonly battery: RobotBattery;
  private readonly estimator: Estimator;
  private readonly forecasts: Forecasts;

  constructor(member: Member, battery: RobotBattery, estimator: Estimator, forecasts: Forecasts) {
    this.member = member;
    this.battery = battery;
    this.estimator = estimator;
    this.forecasts = forecasts;
  }

  /** Until the occupant of `pad` leaves; null if unknown. */
  private freeInMs(pad: PadIndex, nowMs: number): number | null {
    const { forecasts } = this;
    const { planner, levels } = this.battery;
    const occupant = forecasts.occupant(pad);
    if (occupant === null) return 0;
    const announcedMs = forecasts.of(occupant, true, nowMs)?.needsMs ?? null;
    // With top-ups, visits vary too much in length to guess the end of one.
    return announcedMs ?? (topsUp(levels) ? null : planner.usualRestOfTurnMs(pad, nowMs));
  }

  /** Until this robot's turn, from its position if it `isQueued`, or else from the end of the queue. */
  private waitMs(pad: PadIndex, isQueued: boolean): number {
    const { forecasts } = this;
    const nowMs = forecasts.refreshedAtMs;
    const freeInMs = this.freeInMs(pad, nowMs);
    const usualMs = this.battery.planner.visitMs ?? freeInMs ?? 0;
    let waitMs = freeInMs ?? usualMs;
    for (const robot of forecasts.waiting(pad, isQueued))
      waitMs += forecasts.of(robot, false, nowMs)?.needsMs ?? usualMs;
    return waitMs;
  }

  /**
   * Whether resting for `waitMs` would make the battery critical. A robot that `isSaving` already
   * resumes only for a worthwhile amount of work.
   */
  isShort(waitMs: number, isSaving: boolean): boolean {
    const { percent, levels } = this.battery;
    const { restPointMs, uncertainty } = this.estimator;
    if (percent === null || restPointMs === null || waitMs === 0) return false;
    const hysteresis = isSaving ? Math.max(WORTHWHILE_PERCENT, uncertainty) : 0;
    return (percent - levels.criticalBelow - hysteresis) * restPointMs < PLANNED_SHARE * waitMs;
  }

  /**
   * Whether the robot must join a queue now to outlast it. The longest queue counts, because a pad
   * that the other robots avoid may have failed.
   */
  mustQueue(pads: readonly PadIndex[], isQueued: boolean, isParked: boolean): boolean {
    const { member, battery } = this;
    const isTooLong = (pad: PadIndex): boolean =>
      member.lines.ahead(pad) > 1 && this.isShort(this.waitMs(pad, false), isQueued);
    return battery.hasRoom && (pads.some(isTooLong) || (!isParked && this.missesTopUp(pads)));
  }

  /** A top-up starts only at a free pad, which then idles for the drive. A queue keeps it busy. */
  private missesTopUp(pads: readonly PadIndex[]): boolean {
    const { levels, percent, isBusy, hasEnough } = this.battery;
    const { workPointMs } = this.estimator;
    if (!topsUp(levels) || isBusy || hasEnough || workPointMs === null) return false;
    const workMs = Math.max(0, percent! - levels.requestBelow - SPARE_POINTS) * workPointMs;
    return pads.every((pad) => workMs < this.waitMs(pad, false));
  }

  /** Whether a queued robot must stop working, to outlast its queue or to arrive in time. */
  mustStop(pad: PadIndex, isStopped: boolean, reachMs: number | undefined, nowMs: number): boolean {
    const { forecasts, estimator, battery } = this;
    if (this.isShort(this.waitMs(pad, true), isStopped)) return true;
    if (battery.isBusy || !this.isNext(pad)) return false;
    if (forecasts.occupant(pad) === null) return isStopped;
    const freeInMs = this.freeInMs(pad, nowMs);
    const usualMs = typicalMs(estimator.trips.fromWork) ?? typicalMs(estimator.trips.all) ?? 0;
    // The body's estimate shrinks as it comes near, which must not send it back to work.
    const stayMs = isStopped ? usualMs + STAY_SHARE * (battery.planner.visitMs ?? 0) : 0;
    const leadMs = DRIVE_MARGIN * (reachMs ?? usualMs) + stayMs;
    return freeInMs === null ? isStopped : freeInMs <= leadMs;
  }

  /** The pad among `others` with the fewest robots, if that is fewer than at every `awaited` pad. */
  sooner(
    awaited: readonly PadIndex[],
    others: readonly PadIndex[],
    isQueued: boolean,
  ): PadIndex | null {
    const { forecasts } = this;
    const count = (pad: PadIndex, isIn: boolean): number =>
      forecasts.isStalled(pad) ? Number.POSITIVE_INFINITY : forecasts.rivals(pad, isIn);
    const ahead = others.map((pad) => count(pad, isQueued));
    const fewest = Math.min(...ahead);
    const isSooner = awaited.every((pad) => fewest < count(pad, true));
    return isSooner ? others[ahead.indexOf(fewest)]! : null;
  }

  isNext(pad: PadIndex): boolean {
    return this.forecasts.waiting(pad, true).length === 0;
  }

  /** Until a battery at `percent` has only the charge for the drive left, if the robot rests. */
  private lastsMs(percent: number | null): number | null {
    const { restPointMs, workPointMs, gauge } = this.estimator;
    if (percent === null || restPointMs === null) return null;
    const floor = (this.battery.levels.emptyAt ?? 0) + LAST_POINTS + gauge.noise;
    return (percent - floor - this.tripMs / (workPointMs ?? restPointMs)) * restPointMs;
  }

  private get tripMs(): number {
    return typicalMs(this.estimator.trips.all) ?? 0;
  }

  /** How much longer this robot may charge before another one needs the pad to survive. */
  timeToGiveWayMs(pad: PadIndex, nowMs: number): number {
    const { forecasts, battery, member } = this;
    const robots = forecasts.waiting(pad, false);
    const progress = robots.length === 0 ? null : battery.planner.progress(nowMs);
    if (!progress || progress.gain < WORTHWHILE_PERCENT) return Number.POSITIVE_INFINITY;
    const { spentMs, percent } = progress;
    // A critical robot without a forecast is assumed to have a battery like this robot's.
    const criticalMs =
      (this.lastsMs(battery.levels.criticalBelow) ?? Number.POSITIVE_INFINITY) - spentMs;
    const urgent = member.lines.waitingAt(pad).filter(({ urgency }) => urgency === MAX_URGENCY);
    const queue = robots.map(
      (robot) =>
        forecasts.of(robot, false, nowMs) ?? {
          lastsMs: urgent.some((one) => one.robot === robot) ? criticalMs : null,
          needsMs: null,
        },
    );
    return timeToGiveWayMs({ spentMs, lastsMs: this.lastsMs(percent), swapMs: this.tripMs }, queue);
  }

  /** Whether the robot should pass up the turn that it has just got, for one that cannot wait. */
  shouldPass(pad: PadIndex, nowMs: number): boolean {
    const { forecasts, estimator } = this;
    const { percent, isCritical } = this.battery;
    const ownMs = this.lastsMs(percent);
    if (ownMs === null || isCritical) return false;
    const chargeMs = estimator.chargeMs(pad, percent!, percent! + WORTHWHILE_PERCENT);
    const queue = forecasts
      .waiting(pad, false)
      .map((robot) => forecasts.of(robot, false, nowMs) ?? UNKNOWN);
    return chargeMs !== null && shouldPass(ownMs, chargeMs + this.tripMs, queue);
  }

  /** The frame to send now, if any. `pad` is where the robot waits or charges. */
  announce(pad: PadIndex | null, isCharging: boolean, nowMs: number): Forecast | null {
    const { forecasts } = this;
    const rivals = pad === null ? 0 : forecasts.rivals(pad, false);
    if (rivals > 0 && !isCharging && forecasts.defers(rivals, nowMs)) return null;
    const own = rivals === 0 ? null : this.prospect(pad!, isCharging, nowMs);
    return forecasts.announce(own, isCharging, rivals, nowMs);
  }

  /** Null if the robot knows nothing that would help the others. */
  private prospect(pad: PadIndex, isCharging: boolean, nowMs: number): Prospect | null {
    const { percent, planner } = this.battery;
    const lastsMs = this.lastsMs(percent);
    if (!isCharging) return lastsMs === null ? null : { lastsMs, needsMs: this.visitMs(pad) };
    const chargeMs = planner.restOfChargeMs(nowMs);
    if (chargeMs === null) return null;
    return { lastsMs, needsMs: Math.min(chargeMs, this.timeToGiveWayMs(pad, nowMs)) };
  }

  /** The length of this robot's next visit, from the level that it will have by then. */
  private visitMs(pad: PadIndex): number | null {
    const { estimator, battery, member } = this;
    const used = this.waitMs(pad, true) / (estimator.workPointMs ?? Number.POSITIVE_INFINITY);
    const from = Math.max((battery.percent ?? 0) - used, battery.levels.criticalBelow);
    const chargeMs = estimator.chargeMs(pad, from, battery.queueDemand(member, pad).goal);
    return chargeMs && chargeMs + this.tripMs;
  }
}
