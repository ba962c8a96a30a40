/**
 * Holds what one robot has learned about its battery, its travel times and the pads, and derives
 * when to request a pad and how far to charge.
 *
 * The planner only advises: robot-state-machine.ts acts. The individual rules are in the other
 * files of this folder.
 */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import {
  type BackOff,
  EVERY_PAD,
  isBackingOff,
  NO_BACK_OFF,
  nextTryMs,
  recordPadFailure,
  recordPadSuccess,
} from './back-off.ts';
import {
  type ChargeState,
  type ChargeVerdict,
  chargeVerdict,
  givesUpAtMs,
  stallsAtMs,
  stallTimeoutsMs,
} from './charge-verdict.ts';
import {
  type Activity,
  type Consumption,
  drawPerMs,
  gainPerMs,
  learnConsumption,
  UNKNOWN_CONSUMPTION,
  untilCriticalMs,
} from './consumption.ts';
import {
  addDuration,
  type DurationEstimate,
  longestMs,
  OverheardTurns,
  typicalMs,
  UNKNOWN_DURATION,
} from './duration-estimate.ts';
import type { ChargingSettings } from './levels.ts';
import { addIdleSample, decayIdleness, idleShareOf, NEVER_IDLE } from './policy.ts';
import { expectedWaitMs, type Forecast, visitMs } from './request-timing.ts';
import {
  beginVisit,
  excludeInterval,
  gainOf,
  hasGainedDuringAlarm,
  PROOF_PERCENT,
  updateVisit,
  type Visit,
} from './visit.ts';

/**
 * Safety factor on the travel time. An idle pad costs the swarm more than a few minutes of lost
 * work cost this robot.
 */
const MARGIN = 1.5;
/** Decay factor applied to the slowest trip on every later trip. */
const SLOWEST_TRIP_DECAY = 0.9;
/**
 * The first trips may all have started next to the pad, so until this many are known, the estimate
 * is at least `FIRST_TRIPS_MS`.
 */
const FIRST_TRIPS = 3;
const FIRST_TRIPS_MS = 12_000;
/** The first backoff after a failed turn equals the length of that turn, up to this limit. */
const MAX_FIRST_BACK_OFF_MS = 120_000;

export class ChargePlanner {
  /** When the verdict may change without new input; null while not docked. */
  verdictDueMs: number | null = null;
  private readonly levels: ChargingSettings;
  private consumption: Consumption = UNKNOWN_CONSUMPTION;
  private travel = UNKNOWN_DURATION;
  /** Like `travel`, but only for trips that started at work rather than near the pad. */
  private travelFromWork = UNKNOWN_DURATION;
  private slowestTripMs = 0;
  /** Travel time by pad. */
  private readonly travelByPad = new Map<PadIndex, DurationEstimate>();
  private turns = UNKNOWN_DURATION;
  /** Turn durations overheard on the radio. */
  readonly overheardTurns = new OverheardTurns();
  private backOff: BackOff = NO_BACK_OFF;
  private visit: Visit | null = null;
  /** The body's alarm is `harmless` after a gain, and may mean a `pause` if it began on a pad. */
  private alarm: { text: string | null; is: 'harmless' | 'pause' | 'unclear' } | null = null;
  private tripStartMs: number | null = null;
  private cameFromWork = false;
  private turnSinceMs: number | null = null;
  private idleness = NEVER_IDLE;
  /** When the pad's controller was last found unreachable; null while it responds. */
  private unreachableAtMs: number | null = null;
  private observedAtMs: number | null = null;

  constructor(levels: ChargingSettings) {
    this.levels = levels;
  }

  /** Learns from a body report. `activity` is what the battery was being used for. */
  observe(report: BodyReport, activity: Activity, nowMs: number): void {
    const { samples } = this.consumption.charging;
    this.consumption = learnConsumption(this.consumption, nowMs, report.batteryPercent, activity);
    const tookMs = nowMs - (this.observedAtMs ?? nowMs);
    this.idleness = addIdleSample(this.idleness, tookMs, activity === 'resting');
    this.observedAtMs = nowMs;
    const text = report.alarm;
    if (text !== this.alarm?.text) this.alarm = { text, is: this.visit ? 'pause' : 'unclear' };
    if (!this.visit) return;
    this.visit = updateVisit(this.visit, nowMs, this.withoutHarmlessAlarm(report));
    // A jump of the gauge adds no sample.
    const isRising = this.consumption.charging.samples > samples;
    if (isRising && hasGainedDuringAlarm(this.visit)) this.alarm = { text, is: 'harmless' };
  }

  private withoutHarmlessAlarm(report: BodyReport): BodyReport {
    return this.alarm?.is === 'harmless' ? { ...report, alarm: null } : report;
  }

  /** Charging has stalled, and only an alarm, which may be about anything, counts as a pause. */
  isPauseInDoubt(nowMs: number): boolean {
    const { visit, consumption, alarm } = this;
    const isUnclear = visit?.isPaused && visit.pausedAtPercent === null && alarm?.is === 'unclear';
    return isUnclear === true && nowMs >= stallsAtMs(visit, gainPerMs(consumption));
  }

  /** The turn was granted. No trip is measured if the robot is already docked (`isDocked`). */
  turnBegins(nowMs: number, fromWork: boolean, isDocked = false): void {
    this.turnSinceMs = nowMs;
    this.tripStartMs = isDocked ? null : nowMs;
    this.cameFromWork = fromWork;
  }

  docked(report: BodyReport, pad: PadIndex, nowMs: number): void {
    if (this.tripStartMs !== null) {
      const tookMs = nowMs - this.tripStartMs;
      this.travel = addDuration(this.travel, tookMs);
      this.slowestTripMs = Math.max(tookMs, SLOWEST_TRIP_DECAY * this.slowestTripMs);
      if (this.cameFromWork) this.travelFromWork = addDuration(this.travelFromWork, tookMs);
      this.travelByPad.set(pad, addDuration(this.travelByPad.get(pad) ?? UNKNOWN_DURATION, tookMs));
    }
    this.tripStartMs = null;
    this.visit = beginVisit(nowMs, this.withoutHarmlessAlarm(report));
  }

  /** The robot is off the contacts, or about to leave them. */
  undocked(): void {
    this.visit = null;
    this.verdictDueMs = null;
    this.unreachableAtMs = null;
  }

  /** The robot no longer needs the pad. Time on standby does not count as part of the visit. */
  chargeEnds(nowMs: number): void {
    if (this.turnSinceMs !== null && this.tripStartMs === null)
      this.turns = addDuration(this.turns, nowMs - this.turnSinceMs);
    this.turnSinceMs = null;
  }

  /** The turn is over, and the pad is free for other robots. */
  turnEnds(nowMs: number): void {
    this.chargeEnds(nowMs);
    this.tripStartMs = null;
    this.idleness = decayIdleness(this.idleness);
  }

  /** Time until the battery is empty if the robot has to wait; null if unknown. */
  emptyMs(percent: number | null): number | null {
    const levels = { requestBelow: this.levels.requestBelow, criticalBelow: 0 };
    return percent === null ? null : untilCriticalMs(this.consumption, percent, levels);
  }

  get idleShare(): number {
    return idleShareOf(this.idleness);
  }

  /** Typical time for which one robot occupies a pad; null if unknown. */
  get visitMs(): number | null {
    const { consumption, levels } = this;
    const learnedMs = typicalMs(this.turns) ?? typicalMs(this.overheardTurns.estimate);
    return visitMs(learnedMs, gainPerMs(consumption), longestMs(this.travel), levels);
  }

  /** What to expect if the robot requests a pad now, with `ahead` robots before it. */
  forecast(percent: number, ahead: number): Forecast {
    const draw = this.drawPerMs;
    return {
      criticalMs: untilCriticalMs(this.consumption, percent, this.levels),
      waitMs: expectedWaitMs(ahead, this.visitMs),
      travelMs: longestMs(this.travel),
      percentMs: draw === null || draw <= 0 ? null : 1 / draw,
    };
  }

  /**
   * Expected travel time to the pad once the turn is granted; null if unknown. `reachMs` is the
   * body's estimate from its current position. The robot can move closer while the robots `ahead`
   * charge.
   */
  wayMs(pad: PadIndex, ahead: number, reachMs: number | undefined): number | null {
    if (reachMs === undefined) return typicalMs(this.travelByPad.get(pad) ?? UNKNOWN_DURATION);
    return Math.max(0, reachMs - (expectedWaitMs(ahead, this.visitMs) ?? 0));
  }

  /**
   * Whether the next robot in the queue should move closer now, because the current occupant may
   * leave before it could arrive. `reachMs` is the body's travel estimate, if any.
   */
  shouldComeNear(pad: PadIndex, reachMs: number | undefined, nowMs: number): boolean {
    const sinceMs = this.overheardTurns.sinceMs(pad);
    const { visitMs } = this;
    const wayMs = reachMs ?? longestMs(this.travelFromWork);
    if (sinceMs === null || visitMs === null || wayMs === null) return false;
    return nowMs + MARGIN * wayMs >= sinceMs + visitMs;
  }

  /** The longest expected trip, from the body's estimate and past trips; null without either. */
  tripMs(reachMs: number | undefined): number | null {
    const { slowestTripMs, travel } = this;
    if (reachMs !== undefined) return Math.max(reachMs, slowestTripMs);
    if (travel.samples === 0) return null;
    return Math.max(slowestTripMs, travel.samples < FIRST_TRIPS ? FIRST_TRIPS_MS : 0);
  }

  /** Discharge rate at work, in percent per millisecond; null if unknown. */
  get drawPerMs(): number | null {
    return drawPerMs(this.consumption);
  }

  /** Whether the robot is avoiding this pad after a failed turn. */
  isBackingOff(pad: PadIndex, nowMs: number): boolean {
    return isBackingOff(this.backOff, pad, nowMs);
  }

  nextTryMs(nowMs: number): number | null {
    return nextTryMs(this.backOff, nowMs);
  }

  /** Whether the current visit has charged the battery. */
  get hasGained(): boolean {
    return this.visit !== null && gainOf(this.visit) >= PROOF_PERCENT;
  }

  /**
   * Time during which the pad's controller is unreachable does not count toward charge timeouts.
   */
  noteReachability(isReachable: boolean, nowMs: number): void {
    if (this.visit && this.unreachableAtMs !== null)
      this.visit = excludeInterval(this.visit, this.unreachableAtMs, nowMs);
    this.unreachableAtMs = isReachable ? null : nowMs;
  }

  /** Decides whether to stay on the pad, and updates `verdictDueMs`. */
  verdict(
    state: Omit<ChargeState, 'visit' | 'levels' | 'gainPerMs'>,
    nowMs: number,
  ): ChargeVerdict {
    const { visit, levels } = this;
    if (!visit) return 'stay';
    const gain = gainPerMs(this.consumption);
    const onPad = { ...state, visit, levels, gainPerMs: gain };
    const dueMs = givesUpAtMs(onPad);
    this.verdictDueMs = Number.isFinite(dueMs) && dueMs > nowMs ? dueMs : null;
    return chargeVerdict(onPad, nowMs);
  }

  /** Clears the pad's backoff if this visit has charged the battery. Returns whether it has. */
  noteProof(pad: PadIndex): boolean {
    if (!this.hasGained) return false;
    this.backOff = recordPadSuccess(this.backOff, pad);
    return true;
  }

  /**
   * Backs off after charging stalled. A paused battery would pause anywhere, so it affects all
   * pads.
   */
  noteStall(pad: PadIndex, verdict: 'no-charge' | 'no-gain' | 'paused', nowMs: number): void {
    const { dry, flat } = stallTimeoutsMs(gainPerMs(this.consumption));
    const where = verdict === 'paused' && this.visit?.isPaused ? EVERY_PAD : pad;
    this.backOff = recordPadFailure(this.backOff, where, verdict === 'no-gain' ? flat : dry, nowMs);
  }

  /** Backs off because the robot did not reach the pad in this turn. */
  noteFailedApproach(pad: PadIndex, nowMs: number): void {
    const spentMs = Math.min(nowMs - (this.turnSinceMs ?? nowMs), MAX_FIRST_BACK_OFF_MS);
    this.backOff = recordPadFailure(this.backOff, pad, spentMs, nowMs);
  }
}
