/** Owns the battery's level from docking to docking: filtered at work, and timed where a charger lifts or hides the reading. */
import type { BodyCommand, BodyReport } from '../body.ts';
import type { ChargeReview, ReviewParts } from './charge-review.ts';
import { ChargeTimer } from './charge-timer.ts';
import { type Gauge, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import { LAG_SETTLES, LevelFilter } from './level-filter.ts';
import { Settling, WARM_UP_SETTLES } from './settling.ts';
import { type TimedLevel, timedLevel } from './timed-level.ts';

interface Parts extends ReviewParts {
  readonly gauge: Gauge;
  readonly review: ChargeReview;
}

const LATE_FALL_SETTLES = 40;
const MIN_POLL_MS = 100;
const NEVER = Number.POSITIVE_INFINITY;

export class CycleWatch {
  percent: number | null;
  /** The level may still be too high after a charge. */
  isSettling = false;
  /** The level at the end of the last charge, before the wait for the reading used some. */
  chargedTo = 0;
  dueMs = NEVER;
  timer: ChargeTimer | null = null;
  timed: TimedLevel | null = null;
  private settling: Settling | null = null;
  private filter: LevelFilter | null = null;
  /** A `charging` that is always true says nothing. */
  private hasBeenOff = false;
  /** Otherwise the program may work while it states a need. */
  private reportsJobs = false;
  private last: { level: number | null; atMs: number; mayWork: boolean; workedMs: number };
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
    this.percent = parts.gauge.level;
    this.last = { level: this.percent, atMs: 0, mayWork: false, workedMs: 0 };
  }

  /** A charger lifts the reading, or has just done so. */
  get isLifted(): boolean {
    const isFalling =
      this.hidesSags && (this.settling?.workedMs ?? NEVER) < WARM_UP_SETTLES * this.parts.settleMs;
    return this.isSettling || isFalling || !!this.timed?.isRunning;
  }

  get needsRest(): boolean {
    return !!this.filter?.needsRest;
  }

  get hidesSags(): boolean {
    const { kind, time, settleMs } = this.parts;
    // The median would still show the charger's lift when a short charge is judged.
    if (this.settling && this.settling.windowMs < 2 * LAG_SETTLES * settleMs) return false;
    const isSlow = !!time.statedMs && time.percentMs('last') > 2 * settleMs;
    return kind.isSagging || (kind.followsVoltage && isSlow);
  }

  private isCharging({ charging, isPlugged }: BodyReport): boolean {
    return !!isPlugged || (!!charging && this.hasBeenOff);
  }

  /** Nothing in the report rules out a load. The last command decides whether there is one. */
  private mayWork(report: BodyReport): boolean {
    const { activity, needPercent } = report;
    const awaitsReady = (this.isSettling || !!this.timer) && needPercent !== undefined;
    return (
      !this.isCharging(report) && (activity === 'busy' || (activity !== 'idle' && !awaitsReady))
    );
  }

  /** Called after the gauge has read `report`. */
  update(
    report: BodyReport,
    lastCommand: BodyCommand['do'],
    criticalBelow: number,
    nowMs: number,
  ): void {
    const { gauge, kind, full, review } = this.parts;
    const { place, batteryPercent } = report;
    this.hasBeenOff ||= report.charging === false;
    if (!this.timer) kind.noteBody(report.gauge, review);
    if (!full.hasTested()) kind.ruleOutStep();
    const mayWork = place === 'away' && this.mayWork(report);
    this.reportsJobs ||= report.activity === 'busy';
    const awaitsJob = this.reportsJobs && report.activity !== 'busy' && !!report.needPercent;
    const isLoaded = mayWork && lastCommand === 'work' && !awaitsJob;
    this.percent = gauge.level;
    this.dueMs = NEVER;
    this.applyFilter(report, { isLoaded, criticalBelow }, nowMs);
    const level = this.percent ?? this.last.level;
    const workedMs = this.noteWork(lastCommand, nowMs);
    if (place === 'docked') this.time(report, nowMs);
    else if (this.timer) this.undock(this.timer, nowMs);
    this.timer?.ramp.note(batteryPercent, nowMs);
    if (this.settling && batteryPercent !== null) {
      this.settling.follow(batteryPercent, place !== 'away', nowMs);
      const isFree = lastCommand === 'work' || lastCommand === 'leave';
      this.settle(this.settling, report, { isFree, criticalBelow }, nowMs);
    }
    this.last = { level, atMs: nowMs, mayWork, workedMs };
  }

  private applyFilter(
    report: BodyReport,
    load: { isLoaded: boolean; criticalBelow: number },
    nowMs: number,
  ): void {
    const { gauge, kind, settleMs } = this.parts;
    const isDocked = report.place === 'docked';
    if (gauge.level === null || isDocked) {
      this.filter = null;
      return;
    }
    // The noise filter must not delay parking.
    const level = Math.min(
      gauge.level,
      gauge.reading! <= load.criticalBelow ? gauge.reading! : 100,
    );
    this.percent = level;
    const isBelieved = kind.name === 'fuel' || settleMs === 0 || this.isCharging(report);
    if (isBelieved || report.place === 'leaving') this.filter = null;
    else this.filter ??= new LevelFilter(level, settleMs, nowMs);
    const { filter, hidesSags } = this;
    if (!filter) return;
    filter.update({ ...load, level, lift: kind.lift, hidesSags }, nowMs);
    if (filter.hasSagged) kind.noteSag();
    [this.percent, this.dueMs] = [filter.percent, filter.dueMs];
  }

  /** Returns for how long the robot has worked without a break. */
  private noteWork(lastCommand: BodyCommand['do'], nowMs: number): number {
    const { rates, curve, settleMs } = this.parts;
    const { level, atMs, mayWork, workedMs } = this.last;
    const isWorking = mayWork && (lastCommand === 'work' || rates.activity === 'working');
    if (level === null) return 0;
    const isWarm = isWorking && workedMs >= WARM_UP_SETTLES * settleMs;
    // For a moment after a rest, the level is still the recovered one.
    const showsLoad = isWorking && workedMs + nowMs - atMs >= LOAD_SETTLES * settleMs;
    if (this.settling)
      this.settling.pass(level, nowMs - atMs, {
        isWorking: showsLoad,
        lagMs: this.hidesSags ? LAG_SETTLES * settleMs : 0,
      });
    else if (isWarm) curve.note(level, this.percent ?? level, nowMs - atMs);
    // The command to work may have come only at the end of a long rest without reports.
    return isWorking && rates.activity !== 'resting' ? workedMs + nowMs - atMs : 0;
  }

  private dock(isStranded: boolean, nowMs: number): void {
    const { gauge, review } = this.parts;
    if (this.settling && gauge.level !== null && !isStranded)
      review.conclude(this.settling, this.last.level!, null, nowMs);
    this.settling = null;
    this.isSettling = false;
    review.noteDocking(nowMs);
  }

  private time({ charging, isStranded = false }: BodyReport, nowMs: number): void {
    const { gauge, kind, rates, time, full, review, settleMs } = this.parts;
    const { level } = gauge;
    if (!this.timer) this.dock(isStranded, nowMs);
    const isBlind = level === null && !kind.followsVoltage;
    const from = this.timer?.isBlind ? level : (this.last.level ?? level);
    if (from !== null && this.timer?.isBlind !== isBlind)
      this.timer = new ChargeTimer({ from, isBlind }, settleMs, nowMs);
    const { timer } = this;
    if (!timer) return;
    const isOff = level === null && this.timed !== null && rates.activity !== 'charging';
    review.noteStay(timer, { isStranded });
    timer.update({ level, charging: isOff ? false : charging, offset: kind.lift }, nowMs);
    const charge = { timer, time, full, pad: rates.pad, level, charging };
    this.timed = kind.followsVoltage || isBlind ? timedLevel(charge, nowMs) : null;
    if (this.timed && level !== null) this.percent = this.timed.percent;
    // `isOff` lags by two updates, and without a reading no report may come to cause them.
    const pollAtMs = level === null ? nowMs + Math.max(settleMs, MIN_POLL_MS) : NEVER;
    this.dueMs = Math.min(this.timed?.dueMs ?? NEVER, pollAtMs);
  }

  private undock(timer: ChargeTimer, nowMs: number): void {
    const { kind, curve, time } = this.parts;
    timer.update({ level: null, charging: false, offset: timer.offset }, nowMs);
    const end = { expected: this.expectedOf(timer), isFast: time.estimate.rampMs !== null };
    this.settling = new Settling(timer, end, curve, nowMs);
    this.isSettling = kind.followsVoltage || (kind.name === null && timer.sudden >= SUDDEN);
    this.timer = this.timed = null;
  }

  /** See `Settling`. A charge that was believed had no plan, and a short one shows only the lift. */
  private expectedOf({
    from,
    flowedMs,
    isWhole,
    hasClimbed,
    hasPlateau,
  }: ChargeTimer): number | null {
    const { timed, parts } = this;
    if (timed?.isRunning && parts.time.statedMs) return timed.percent;
    if (timed?.isOver) return Math.max(from, parts.time.top);
    if (flowedMs === 0 || !isWhole) return null;
    if (timed) return timed.isRunning ? timed.percent : null;
    if (!hasClimbed || flowedMs < 2 * WARM_UP_SETTLES * parts.settleMs) return null;
    return hasPlateau ? 100 : from;
  }

  private settle(
    settling: Settling,
    report: BodyReport,
    { isFree, criticalBelow }: { isFree: boolean; criticalBelow: number },
    nowMs: number,
  ): void {
    const { kind, rates, curve, time, review, settleMs } = this.parts;
    const { charge, expected, sinceMs, windowMs, usedMs } = settling;
    const quietMs = kind.isSagging && this.mayWork(report) ? windowMs : settling.quietMs;
    const timedMs = settling.hasWorked ? windowMs : 2 * windowMs;
    // A program may smooth its reading, or measure only once a minute.
    const watchMs = Math.max(quietMs, review.isReal ? LATE_FALL_SETTLES * settleMs : 0);
    const endMs = sinceMs + (kind.followsVoltage ? timedMs : charge.sudden < SUDDEN ? 0 : watchMs);
    const isProven = expected !== null && time.isProven(rates.pad);
    const sureAtMs = Math.min(endMs, sinceMs + (isProven ? LOAD_SETTLES * settleMs : quietMs));
    this.isSettling &&= nowMs < sureAtMs;
    if (nowMs >= endMs) {
      review.conclude(settling, this.percent!, isFree ? nowMs : null, nowMs);
      this.settling = null;
      if (!charge.offset && kind.followsVoltage && !settling.hasWorked)
        this.retime(charge, criticalBelow, nowMs);
    } else this.dueMs = Math.min(this.dueMs, this.isSettling ? sureAtMs : endMs);
    if (this.settling && kind.followsVoltage && expected !== null) {
      const end = isProven
        ? Math.max(charge.from, time.settledLevel(rates.pad, expected))
        : expected;
      this.percent = Math.min(this.percent!, Math.round(curve.levelBefore(end, -usedMs)));
    }
    this.chargedTo = curve.levelBefore(this.percent!, usedMs);
  }

  /** A charge that was believed had no timer, and the reading at rest overstates its result. */
  private retime({ from, flowedMs }: ChargeTimer, criticalBelow: number, nowMs: number): void {
    const { time, rates, settleMs } = this.parts;
    const guess = from + Math.floor(flowedMs / time.percentMs(rates.pad));
    // Only a reading may raise the alarm.
    this.percent = Math.min(this.percent!, Math.max(guess, criticalBelow + 1));
    this.filter = new LevelFilter(this.percent, settleMs, nowMs);
  }
}
