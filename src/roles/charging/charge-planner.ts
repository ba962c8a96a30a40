/**
 * Follows one robot's turns, and derives from the estimator when to request a pad and when to leave
 * it. The planner only advises: robot-state-machine.ts acts.
 */
import type { AlarmCode, PadIndex } from '../../protocol/index.ts';
import {
  type ChargeVerdict,
  endOfCharge,
  leavingPercent,
  type Outlook,
  type Purpose,
  stallTimes,
} from '../battery/charge-verdict.ts';
import {
  addDuration,
  longestMs,
  OverheardTurns,
  typicalMs,
  UNKNOWN_DURATION,
} from '../battery/duration-estimate.ts';
import {
  type Activity,
  type BlindCharge,
  type Estimator,
  LOAD_SETTLES,
} from '../battery/estimator.ts';
import {
  beginVisit,
  excludeInterval,
  hasGainedDuringAlarm,
  rebaseVisit,
  updateVisit,
  type Visit,
} from '../battery/visit.ts';
import type { BodyReport } from '../body.ts';
import {
  type BackOff,
  EVERY_PAD,
  isBackingOff,
  isSuspect,
  NO_BACK_OFF,
  nextTryMs,
  recordOtherSuccess,
  recordPadFailure,
  recordPadSuccess,
} from '../queue/back-off.ts';
import { type ChargingSettings, SETTLE_MS, urgencyOf } from './levels.ts';
import { addIdleSample, decayIdleness, idleShareOf, NEVER_IDLE } from './policy.ts';
import { expectedWaitMs, type Forecast } from './request-timing.ts';

/** A resting robot draws at least this share of its working power. */
const MIN_REST_SHARE = 0.1;
/** After this many visits without progress, the next one allows for a much larger battery. */
const DOUBTED_AFTER = 3;
/** The first backoff after a failed turn equals the length of that turn, up to this limit. */
const MAX_FIRST_BACK_OFF_MS = 120_000;

export class ChargePlanner {
  /** When the verdict may change without new input; null while not docked. */
  verdictDueMs: number | null = null;
  private levels: ChargingSettings;
  private readonly estimator: Estimator;
  private turns = UNKNOWN_DURATION;
  /** Turn durations overheard on the radio. */
  overheardTurns = new OverheardTurns();
  private backOff: BackOff = NO_BACK_OFF;
  private visit: (Visit & { readonly pad: PadIndex }) | null = null;
  private lastPercent: number | null = null;
  /** The last verdict's goal, and whether the reading was falling back at the last report. */
  private goal = 0;
  private leavingPercent = 0;
  private wasSettling = false;
  /** A blind charge whose result has not been measured yet. */
  private unmeasured: (BlindCharge & { readonly hadAlarm: boolean }) | null = null;
  /** The result of the last visit, if it showed only afterwards. */
  measured: { readonly pad: PadIndex; readonly problem: AlarmCode | null } | null = null;
  /** The body's alarm is `harmless` after a gain, and may mean a `pause` if it began on a pad. */
  private alarm: { text: string | null; is: 'harmless' | 'pause' | 'unclear' } | null = null;
  private tripStartMs: number | null = null;
  private cameFromWork = false;
  private turnSinceMs: number | null = null;
  private idleness = NEVER_IDLE;
  /** When the pad's controller was last found unreachable; null while it responds. */
  private unreachableAtMs: number | null = null;
  private observedAtMs: number | null = null;

  constructor(levels: ChargingSettings, estimator: Estimator) {
    this.levels = levels;
    this.estimator = estimator;
  }

  setLevels(levels: ChargingSettings): void {
    this.levels = levels;
  }

  /** Drops all that past turns have shown, and the measurements in progress. */
  forget(): void {
    this.turns = UNKNOWN_DURATION;
    this.overheardTurns = new OverheardTurns();
    this.idleness = NEVER_IDLE;
    this.unmeasured = null;
    this.turnSinceMs = null;
    this.tripStartMs = null;
  }

  /** Learns from a body report. `activity` is what the battery was being used for. */
  observe(report: BodyReport, activity: Activity, nowMs: number): void {
    const { estimator } = this;
    const { chargeSamples, percent, offset } = estimator;
    estimator.learn(activity, this.visit?.pad ?? null, nowMs);
    const tookMs = nowMs - (this.observedAtMs ?? nowMs);
    this.idleness = addIdleSample(this.idleness, tookMs, activity === 'resting');
    this.observedAtMs = nowMs;
    this.lastPercent = percent ?? this.lastPercent;
    const hasSettled = this.wasSettling && !offset.isSettling && !!offset.points;
    this.wasSettling = offset.isSettling;
    if (this.unmeasured && percent !== null && report.place !== 'docked' && !offset.isSettling) {
      const { pad, tookMs, hadAlarm } = this.unmeasured;
      const hasWorked = estimator.noteBlindCharge(this.unmeasured, { percent, atMs: nowMs });
      // The body's alarm may have stopped the charge, so it is no evidence against the pad.
      const problem = hadAlarm ? 'charge-paused' : 'no-charge';
      if (hasWorked !== null) this.measured = { pad, problem: hasWorked ? null : problem };
      if (hasWorked === false) this.backOff = recordPadFailure(this.backOff, pad, tookMs, nowMs);
      if (hasWorked) this.backOff = recordPadSuccess(this.backOff, pad);
      this.unmeasured = null;
    }
    const text = report.alarm;
    if (text !== this.alarm?.text) this.alarm = { text, is: this.visit ? 'pause' : 'unclear' };
    if (!this.visit) return;
    const recoveredAtMs = this.visit.sinceMs + LOAD_SETTLES * (this.levels.settleMs ?? SETTLE_MS);
    const gauge = {
      isLifted: offset.isLifted,
      isSettling: nowMs < recoveredAtMs,
      noise: estimator.gauge.noise,
    };
    let visit = updateVisit(this.visit, nowMs, { ...this.withoutHarmlessAlarm(report), ...gauge });
    if (hasSettled && percent !== null) visit = rebaseVisit(visit, { percent, atMs: nowMs });
    this.visit = { ...this.visit, ...visit };
    const isRising = estimator.chargeSamples > chargeSamples;
    if (isRising && hasGainedDuringAlarm(visit)) this.alarm = { text, is: 'harmless' };
  }

  private withoutHarmlessAlarm(report: BodyReport): BodyReport {
    return this.alarm?.is === 'harmless' ? { ...report, alarm: null } : report;
  }

  /** Charging has stalled, and only an alarm, which may be about anything, counts as a pause. */
  isPauseInDoubt(nowMs: number): boolean {
    const { visit, alarm } = this;
    const isUnclear = visit?.isPaused && visit.pausedAtPercent === null && alarm?.is === 'unclear';
    return isUnclear === true && this.isStalling(nowMs);
  }

  /** The current visit has made no progress for so long that charging has probably stopped. */
  isStalling(nowMs: number): boolean {
    const { visit } = this;
    return !visit || nowMs >= stallTimes({ visit, ...this.outlook(nowMs) }).doubtMs;
  }

  /** The turn was granted. No trip is measured if the robot is already docked (`isDocked`). */
  turnBegins(nowMs: number, fromWork: boolean, isDocked = false): void {
    this.turnSinceMs = nowMs;
    this.tripStartMs = isDocked ? null : nowMs;
    this.cameFromWork = fromWork;
  }

  docked(report: BodyReport, pad: PadIndex, nowMs: number): void {
    if (this.tripStartMs !== null)
      this.estimator.trips.add(pad, nowMs - this.tripStartMs, this.cameFromWork);
    this.tripStartMs = null;
    this.unmeasured = null;
    this.measured = null;
    const visit = beginVisit(nowMs, this.withoutHarmlessAlarm(report), this.lastPercent);
    this.visit = { ...visit, pad };
  }

  /** The robot is off the contacts, or about to leave them. Returns whether it charged blindly. */
  undocked(nowMs: number, isComplete = false): boolean {
    const { visit, goal } = this;
    if (visit?.blind && !visit.isPaused) {
      const tookMs = (visit.dryAtMs ?? nowMs) - visit.blind.atMs;
      this.unmeasured = {
        pad: visit.pad,
        firstPercent: visit.firstPercent!,
        fromPercent: visit.blind.percent,
        tookMs,
        goal,
        isComplete,
        hadAlarm: visit.alarm !== null,
        hasFlowed: visit.flowedMs > 0,
      };
    }
    this.visit = null;
    this.verdictDueMs = null;
    this.unreachableAtMs = null;
    return !!visit?.blind;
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
    const { requestBelow, emptyAt = 0 } = this.levels;
    return percent === null ? null : this.estimator.timeLeftMs(percent, requestBelow, emptyAt);
  }

  get idleShare(): number {
    return idleShareOf(this.idleness);
  }

  /** Typical time for which one robot occupies a pad; null if unknown. */
  get visitMs(): number | null {
    const { estimator, levels } = this;
    const learnedMs = typicalMs(this.turns) ?? typicalMs(this.overheardTurns.estimate);
    if (learnedMs !== null) return learnedMs;
    const pointMs = estimator.meanChargePointMs;
    const span = levels.chargeTo - levels.requestBelow;
    return pointMs && span * pointMs + (longestMs(estimator.trips.all) ?? 0);
  }

  /** What to expect if the robot requests a pad now, with `ahead` robots before it. */
  forecast(percent: number, ahead: number, reachMs?: number): Forecast {
    const { estimator, levels } = this;
    const learnedMs = longestMs(estimator.trips.all);
    return {
      criticalMs: estimator.timeLeftMs(percent, levels.requestBelow, levels.criticalBelow),
      waitMs: expectedWaitMs(ahead, this.visitMs),
      travelMs: reachMs === undefined ? learnedMs : Math.max(reachMs, learnedMs ?? 0),
      percentMs: estimator.workPointMs,
    };
  }

  /**
   * Expected travel time to the pad once the turn is granted; null if unknown. `reachMs` is the
   * body's estimate from its current position. The robot can move closer while the robots `ahead`
   * charge.
   */
  wayMs(pad: PadIndex, ahead: number, reachMs: number | undefined): number | null {
    if (reachMs === undefined) return typicalMs(this.estimator.trips.to(pad));
    return Math.max(0, reachMs - (expectedWaitMs(ahead, this.visitMs) ?? 0));
  }

  /** Until the current turn at `pad` has had the usual length; null if unknown. */
  usualRestOfTurnMs(pad: PadIndex, nowMs: number): number | null {
    const sinceMs = this.overheardTurns.sinceMs(pad);
    const { visitMs } = this;
    return sinceMs === null || visitMs === null ? null : Math.max(0, sinceMs + visitMs - nowMs);
  }

  /** How far the current visit has come. The level of a blind charge follows from the time. */
  progress(nowMs: number): { spentMs: number; percent: number; gain: number } | null {
    const { visit, estimator } = this;
    if (!visit || visit.firstPercent === null) return null;
    const { blind, pad, sinceMs, firstPercent } = visit;
    const percent = blind
      ? blind.percent + (nowMs - blind.atMs) / estimator.blindPointMs(pad)
      : (estimator.percent ?? firstPercent);
    return {
      spentMs: nowMs - (this.turnSinceMs ?? sinceMs),
      percent,
      gain: percent - firstPercent,
    };
  }

  /** Until the robot leaves its pad; null unless the charge has made progress at a known rate. */
  restOfChargeMs(nowMs: number): number | null {
    const { visit, estimator, verdictDueMs } = this;
    if (!visit?.hasGained) return null;
    if (visit.blind) return verdictDueMs && verdictDueMs - nowMs;
    const chargeMs = estimator.chargeMs(visit.pad, visit.maxPercent!, this.leavingPercent);
    // A charge that is overdue is expected to take as long again.
    return chargeMs === null ? null : Math.abs(visit.peakAtMs + chargeMs - nowMs);
  }

  /** Whether the robot prefers any working pad to this one, after a failed turn. */
  isSuspect(pad: PadIndex, nowMs: number): boolean {
    return isSuspect(this.backOff, pad, urgencyOf(this.lastPercent, this.levels) > 1, nowMs);
  }

  /** Whether the robot is backing off from this pad after several failed turns in a row. */
  keepsFailing(pad: PadIndex, nowMs: number): boolean {
    return (this.backOff.get(pad)?.times ?? 0) >= DOUBTED_AFTER && this.isBackingOff(pad, nowMs);
  }

  /** Another robot gains charge on `pad`. */
  noteWorks(pad: PadIndex): void {
    this.backOff = recordOtherSuccess(this.backOff, pad);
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
    return this.visit?.hasGained ?? false;
  }

  /**
   * Time during which the pad's controller is unreachable does not count toward charge timeouts.
   */
  noteReachability(isReachable: boolean, nowMs: number): void {
    if (this.visit && this.unreachableAtMs !== null)
      this.visit = { ...this.visit, ...excludeInterval(this.visit, this.unreachableAtMs, nowMs) };
    this.unreachableAtMs = isReachable ? null : nowMs;
  }

  /** The points that the battery has lost on the pad. */
  lostPercent(nowMs: number): number {
    const { maxPercent = null, peakAtMs: atMs = nowMs } = this.visit ?? {};
    return maxPercent === null ? 0 : this.estimator.usedSince({ percent: maxPercent, atMs }, nowMs);
  }

  private outlook(nowMs: number): Outlook {
    const { estimator } = this;
    const { percent, uncertainty, highest, limit, stop } = estimator;
    const { pad, maxPercent } = this.visit!;
    const levels = { percent, uncertainty, noise: estimator.gauge.noise, highest, limit, stop };
    return {
      ...levels,
      staleMs: this.levels.staleMs,
      lostPercent: this.lostPercent(nowMs),
      pointMs: estimator.chargePointMs(pad, maxPercent ?? 0),
      blindPointMs: estimator.blindPointMs(pad),
      restPointMs: (estimator.workPointMs ?? 0) / MIN_REST_SHARE,
      isPadKnown: this.backOff.has(pad) || estimator.hasChargedOn(pad),
    };
  }

  /** Decides whether to stay on the pad, and updates `verdictDueMs`. */
  verdict(purpose: Purpose, nowMs: number): ChargeVerdict {
    const { visit, levels, estimator } = this;
    this.verdictDueMs = null;
    if (!visit || estimator.offset.isSettling) return 'stay';
    this.goal = purpose.goal;
    const state = { ...purpose, ...this.outlook(nowMs), visit, levels };
    this.leavingPercent = leavingPercent(state);
    const [verdict, atMs] = endOfCharge(state);
    if (nowMs < atMs) {
      if (Number.isFinite(atMs)) this.verdictDueMs = atMs;
      return 'stay';
    }
    const top = visit.maxPercent ?? 0;
    if (verdict === 'limit' && estimator.isAtStop(top)) estimator.confirmLimit(top);
    const hasStopped =
      verdict === 'stalled' ||
      verdict === 'paused' ||
      (verdict === 'give-way' && !visit.blind && nowMs >= stallTimes(state).guessMs);
    if (hasStopped && !visit.isPaused && (visit.hasGained || visit.flowedMs > 0))
      estimator.noteStop({ percent: top, atMs: nowMs });
    return verdict;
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
  noteStall(verdict: ChargeVerdict, nowMs: number): void {
    const { estimator } = this;
    const visit = this.visit!;
    const { dryMs, flatMs } = stallTimes({ visit, ...this.outlook(nowMs) });
    const where = verdict === 'paused' && visit.isPaused ? EVERY_PAD : visit.pad;
    const delayMs = verdict === 'gauge-not-rising' ? flatMs : dryMs;
    this.backOff = recordPadFailure(this.backOff, where, delayMs, nowMs, visit.hasGained);
    if (
      verdict === 'no-charge' &&
      visit.dryAtMs === null &&
      this.backOff.get(where)!.times === DOUBTED_AFTER
    )
      estimator.doubtChargeRate();
  }

  /** Backs off because the robot did not reach the pad in this turn. */
  noteFailedApproach(pad: PadIndex, nowMs: number): void {
    const spentMs = Math.min(nowMs - (this.turnSinceMs ?? nowMs), MAX_FIRST_BACK_OFF_MS);
    this.backOff = recordPadFailure(this.backOff, pad, spentMs, nowMs);
  }
}
