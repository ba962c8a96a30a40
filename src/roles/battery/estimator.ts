/**
 * Everything that a robot knows about its battery: its level, how fast that changes, and how high it
 * gets. Decisions see it only as a `BatteryForecast`, and `learned` is what survives a restart.
 */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyCommand, BodyReport } from '../body.ts';
import type { StatedBattery } from '../charging/levels.ts';
import { ChargeReview } from './charge-review.ts';
import { ChargeTime } from './charge-time.ts';
import { CycleWatch } from './cycle-watch.ts';
import type { BatteryFacts } from './facts.ts';
import type { BatteryForecast } from './forecast.ts';
import { FullLevel } from './full-level.ts';
import { Gauge, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import { GaugeKind } from './gauge-kind.ts';
import { isSimulated, type Learned } from './learned.ts';
import { type Activity, meanChargePointMs, Rates } from './rates.ts';
import { Scatter } from './scatter.ts';
import { TimeEstimate } from './time-estimate.ts';
import { Trips } from './trips.ts';
import { WorkCurve } from './work-curve.ts';

/** A level at a time. */
export interface Mark {
  readonly percent: number;
  readonly atMs: number;
}

/** Noise cannot produce this many samples of a charge in a row. */
const PROVEN_SAMPLES = 6;
/** The time per point at work, until it is learned. It errs on the short side. */
const UNLEARNED_WORK_MS = 60_000;
/** In multiples of `settleMs`: how long a missing reading is bridged at first, and at most. */
const BRIDGE_SETTLES = { first: 20, max: 200 } as const;

export class Estimator implements BatteryForecast {
  readonly gauge: Gauge;
  readonly rates: Rates;
  readonly kind: GaugeKind;
  readonly estimate: TimeEstimate;
  readonly curve: WorkCurve;
  readonly full: FullLevel;
  readonly time: ChargeTime;
  readonly review: ChargeReview;
  readonly cycle: CycleWatch;
  readonly trips: Trips;
  private readonly stated: StatedBattery;
  private isBodySimulated = false;
  private readonly scatter: Scatter;
  private readonly settleMs: number;

  constructor(
    reading: number | null,
    settleMs: number,
    learned?: Learned,
    stated: StatedBattery = {},
  ) {
    this.stated = stated;
    this.gauge = new Gauge(reading, settleMs, learned?.gauge);
    this.scatter = new Scatter(settleMs);
    this.kind = new GaugeKind(this.gauge, settleMs, stated, learned);
    this.rates = new Rates(this.gauge, settleMs, { ...learned?.pointMs });
    this.curve = new WorkCurve(learned?.workCurve);
    this.full = new FullLevel(this.curve, this.kind, learned);
    const { gauge, kind, rates, curve, full } = this;
    this.estimate = new TimeEstimate({ kind, rates, curve, full, settleMs }, learned);
    this.time = new ChargeTime(this.estimate, full, stated.chargeMs);
    const parts = { gauge, kind, rates, curve, full, time: this.time, settleMs };
    this.review = new ChargeReview(parts);
    this.cycle = new CycleWatch({ ...parts, review: this.review });
    this.trips = new Trips(learned?.tripMs);
    this.settleMs = settleMs;
  }

  get learned(): Learned {
    const { gauge, full } = this;
    return {
      gauge: gauge.traits,
      sags: this.kind.sags,
      offset: this.kind.offset,
      highest: full.highest,
      limit: full.limit,
      chargesSinceTest: full.chargesSinceTest,
      pointMs: { ...this.rates.pointMs },
      timedMs: this.estimate.timedMs,
      fastestMs: this.estimate.fastestMs,
      workCurve: this.curve.measured,
      tripMs: this.trips.usualMs ?? undefined,
      ...(this.isBodySimulated && { simulated: true }),
    };
  }

  get facts(): BatteryFacts {
    const { stated, kind, estimate, limit } = this;
    return {
      ...kind.facts,
      ...(stated.chargeMs && { statedChargeSeconds: Math.ceil(stated.chargeMs / 1000) }),
      ...(estimate.isKnown && {
        estimatedChargeSeconds: Math.ceil(estimate.percentMs('last') / 10),
      }),
      ...(limit && { fullPercent: limit }),
    };
  }

  /** The readings were simulated, and their program has gone, so real motors may follow. */
  hasSimulationEnded(report: BodyReport): boolean {
    if (this.isBodySimulated) return !report.isSimulated;
    return report.faultCode === 'program-unavailable' && isSimulated(this.learned);
  }

  /** Copies a new instance, so that no field can be left out. */
  forget(): void {
    // A timed charge goes on from its level, because the lifted reading would end it.
    const isTimed = this.followsVoltage && !this.isBodySimulated && this.cycle.timed?.isRunning;
    Object.assign(
      this,
      new Estimator(isTimed ? this.percent : null, this.settleMs, undefined, this.stated),
    );
  }

  /** The swarm file describes the real battery, and applies again after `forget`. */
  private ignoreStated(): void {
    const { stated, gauge, settleMs } = this;
    if (stated.gauge || stated.chargeMs)
      Object.assign(this, new Estimator(gauge.reading, settleMs), { stated });
  }

  get percent(): number | null {
    return this.cycle.percent;
  }

  get limit(): number | null {
    return this.full.limit && Math.round(this.full.limit);
  }

  get followsVoltage(): boolean {
    return this.kind.followsVoltage;
  }

  get uncertainty(): number {
    return this.gauge.maxStep + 2 * this.gauge.noise + (this.followsVoltage ? SUDDEN : 0);
  }

  get isSettling(): boolean {
    return this.cycle.isSettling;
  }

  /** Only a rest shows whether a low reading is a sag under load. */
  get needsRest(): boolean {
    return this.cycle.needsRest;
  }

  /** When `read` must be called again with the same report. */
  get dueMs(): number {
    return Math.min(this.scatter.dueMs, this.gauge.dueMs, this.cycle.dueMs);
  }

  /** Updates the level. `report` has the raw reading and the debounced place. */
  read(
    report: BodyReport,
    lastCommand: BodyCommand['do'],
    nowMs: number,
    criticalBelow: number,
  ): void {
    if (report.isSimulated && !this.isBodySimulated) this.ignoreStated();
    const { gauge, rates, cycle, settleMs } = this;
    const { place, fault, alarm } = report;
    this.isBodySimulated = report.isSimulated === true;
    const before = gauge.level;
    const isDocked = place === 'docked';
    const isDriving = !isDocked && place !== 'away';
    const { first, max } = BRIDGE_SETTLES;
    const usualMs = SUDDEN * (this.review.workPointMs ?? (first * settleMs) / SUDDEN);
    const bridgeMs = isDocked || alarm !== null ? 0 : Math.min(usualMs, max * settleMs);
    const maySag = !isDocked && cycle.hidesSags;
    const reading = this.scatter.filter(report.batteryPercent, isDocked, nowMs);
    const scatter = this.scatter.isActive ? this.scatter : null;
    gauge.update(
      { reading, scatter, hasFault: fault !== null, isDriving, bridgeMs, maySag },
      nowMs,
    );
    // Noise looks like a very fast charge until the reading falls again.
    const hasFallen = isDocked && gauge.level !== null && gauge.level < (before ?? 0) - 1;
    if (hasFallen && rates.recent.charging.samples < PROVEN_SAMPLES) rates.doubtCharging();
    const filtered = scatter === null ? report : { ...report, batteryPercent: reading };
    cycle.update(filtered, lastCommand, criticalBelow, nowMs);
  }

  /** Learns the rates. Returns whether the gauge has shown a real charge, rather than a jump. */
  learn(activity: Activity, pad: PadIndex | null, nowMs: number): boolean {
    const { rates, cycle, percent } = this;
    const { samples } = rates.recent.charging;
    // The filter would hide what a resting robot uses.
    const level = cycle.isLifted ? null : activity === 'working' ? percent : this.gauge.level;
    rates.learn(
      { activity, pad, percent: level, mayFollowVoltage: this.kind.name !== 'fuel' },
      nowMs,
    );
    const isRising = rates.recent.charging.samples > samples;
    if (percent !== null && !this.followsVoltage) this.full.noteLevel(percent, { isRising });
    return isRising;
  }

  chargeMs(pad: PadIndex, from: number, to: number): number | null {
    const { time, rates } = this;
    const isTimed = this.followsVoltage || this.cycle.timed !== null;
    const shownMs = isTimed ? null : rates.chargeMs(pad, from, Math.min(to, this.limit ?? to));
    return shownMs ?? (isTimed || time.isKnown ? time.chargeMs(pad, from, to) : null);
  }

  /** Like `chargeMs`, but follows the taper closely, as a plan for several visits must. */
  plannedChargeMs(pad: PadIndex, from: number, to: number): number | null {
    const isTimed = this.followsVoltage || this.cycle.timed !== null;
    const shownMs = isTimed ? null : this.rates.curveMs(pad, from, Math.min(to, this.limit ?? to));
    const plainMs = this.chargeMs(pad, from, to);
    // A coarse gauge has measured each decile as a whole.
    return shownMs !== null && this.gauge.step > 1
      ? Math.max(shownMs, plainMs!)
      : (shownMs ?? plainMs);
  }

  hasChargedOn(pad: PadIndex): boolean {
    return pad in this.estimate.timedMs || this.rates.hasChargedOn(pad);
  }

  /** The points used since `mark`. A coarse gauge shows a whole step as soon as one point is gone. */
  usedSince(mark: Mark, nowMs: number): number {
    const used = mark.percent - (this.percent ?? mark.percent);
    if (used <= 1 || used > this.gauge.step) return used;
    return Math.min(used, Math.floor((nowMs - mark.atMs) / this.stepPointMs));
  }

  /** The points that work may have used since `mark` without an imprecise gauge showing them. */
  mayHaveUsedSince(mark: Mark, nowMs: number): number {
    return this.uncertainty > 1 ? Math.ceil((nowMs - mark.atMs) / this.stepPointMs) + 1 : 0;
  }

  /** When `usedSince` or `restMs` may change although the gauge does not. */
  nextPointMs(nowMs: number): number {
    const isResting = this.rates.activity === 'resting' && this.percent !== null;
    if (isResting && this.settleMs > 0 && this.restMs(1, 0) === null)
      return nowMs + LOAD_SETTLES * this.settleMs;
    return this.gauge.step > 1 ? nowMs + this.stepPointMs : Number.POSITIVE_INFINITY;
  }

  private get stepPointMs(): number {
    return this.review.workPointMs ?? UNLEARNED_WORK_MS;
  }

  workMs(from: number, to: number): number | null {
    return this.lastsMs(from, to, this.review.workPointMs);
  }

  restMs(from: number, to: number): number | null {
    return this.lastsMs(from, to, this.rates.restPointMs(this.review.workPointMs));
  }

  private lastsMs(from: number, to: number, pointMs: number | null): number | null {
    const { curve } = this;
    const points = this.followsVoltage ? curve.workAt(from) - curve.workAt(to) : from - to;
    return pointMs && points * pointMs;
  }

  /** The times for a whole battery, as the state topic shows them. */
  times(emptyAt = 0): { readonly runSeconds?: number; readonly chargeSeconds?: number } {
    const { time, rates, followsVoltage } = this;
    const { top } = this.full;
    const runMs = this.workMs(top, emptyAt);
    const shownMs = (top - emptyAt) * (meanChargePointMs(rates.pointMs) ?? 0);
    const chargeMs =
      time.isKnown && (followsVoltage || !shownMs)
        ? time.chargeMs('last', emptyAt, time.top)
        : shownMs;
    return {
      ...(runMs && { runSeconds: Math.ceil(runMs / 1000) }),
      ...(chargeMs && { chargeSeconds: Math.ceil(chargeMs / 1000) }),
    };
  }
}
