/**
 * Everything that a robot knows about its battery: the true level behind the gauge's reading, how
 * fast it changes, and how high it gets. Decisions see it only as a `BatteryForecast`, and
 * `learned` is what survives a restart.
 */
import { MAX_PADS, type PadIndex } from '../../protocol/index.ts';
import type { BodyCommand, BodyReport } from '../body.ts';
import { ChargerOffset } from './charger-offset.ts';
import type { BatteryForecast } from './forecast.ts';
import { Gauge, type GaugeTraits, SUDDEN } from './gauge.ts';
import { addReading, endSample, perMsOf, type Rate, UNKNOWN_RATE } from './rate.ts';
import { Trips } from './trips.ts';

/** What the battery is used for; null while the load is mixed, as on the way to a pad. */
export type Activity = 'working' | 'resting' | 'charging' | null;

export interface Learned {
  /** The body has declared itself simulated. Ask `isSimulated`, which also recognizes others. */
  readonly simulated?: boolean | undefined;
  readonly gauge: GaugeTraits;
  /** How many points too high the gauge reads on the charger; null if not measured yet. */
  readonly offset: number | null;
  /** The highest level that a charge has reached. */
  readonly highest: number;
  /** The level at which the battery takes no more, if two charges have stopped there. */
  readonly limit: number | null;
  /**
   * Milliseconds per point. The keys are an activity, `charging/DECILE`, `charging/DECILE/PAD`, and
   * `blind` or `blind/PAD` for a charge that the gauge does not show.
   */
  readonly pointMs: Readonly<Record<string, number>>;
  readonly tripMs?: number | undefined;
  /** A charge away from the pads means a cable, even if it is reported from the start (cable.ts). */
  readonly detectsCable?: boolean | undefined;
}

/** A level at a time. */
export interface Mark {
  readonly percent: number;
  readonly atMs: number;
}

/** A part of a charge that the gauge did not show. */
export interface BlindCharge {
  readonly pad: PadIndex;
  /** The levels at docking, and when the gauge last showed progress. */
  readonly firstPercent: number;
  readonly fromPercent: number;
  readonly tookMs: number;
  readonly goal: number;
  /** The robot stayed for as long as it had planned, or until the current stopped. */
  readonly isComplete: boolean;
  /** A sensor reported current. */
  readonly hasFlowed: boolean;
}

/** Two charges that stop within this many points of each other have stopped at the same level. */
export const SAME_LEVEL = 3;
/** The time per point of a blind charge: a multiple of the usual one, or half an hour in all. */
const BLIND = { factor: 1.5, pointMs: 33_000, maxChange: 3, afterOvershoot: 0.8 } as const;
/** Under load, a full battery may read as low as this on a gauge that is based on voltage. */
const SAGGING_FULL = 75;
/** Noise cannot produce this many samples of a charge in a row. */
const PROVEN_SAMPLES = 6;
/** The time per point at work, until it is learned. It errs on the short side. */
const UNLEARNED_WORK_MS = 60_000;
/** In multiples of `settleMs`: how long a missing reading is bridged at first, and at most. */
const BRIDGE_SETTLES = { first: 20, max: 200 } as const;
/** The time without a change of the reading says something after this many `settleMs`. */
const FIRST_USE_SETTLES = 40;
/** After a change of load, a reading may follow the voltage for this many `settleMs`. */
export const LOAD_SETTLES = 5;
/** No real battery fills in ten seconds. The unmarked samples of earlier releases take five. */
const MIN_REAL_POINT_MS = 100;

export function isSimulated({ simulated, pointMs }: Learned): boolean {
  return simulated || (meanChargePointMs(pointMs) ?? MIN_REAL_POINT_MS) < MIN_REAL_POINT_MS;
}

export class Estimator implements BatteryForecast {
  readonly gauge: Gauge;
  readonly offset: ChargerOffset;
  readonly trips: Trips;
  highest: number;
  limit: number | null;
  /** Where a charge last stopped short of its goal. A second stop there confirms the limit. */
  stop: Mark | null = null;
  private rates: Record<NonNullable<Activity>, Rate> = {
    working: UNKNOWN_RATE,
    resting: UNKNOWN_RATE,
    charging: UNKNOWN_RATE,
  };
  private readonly pointMs: Record<string, number>;
  private load: { readonly activity: Activity; readonly sinceMs: number } | null = null;
  /** All time and points of each discharge so far. They bound a rate that is not learned yet. */
  private readonly used = { working: { ms: 0, points: 0 }, resting: { ms: 0, points: 0 } };
  private last: Mark | null = null;
  /** The gauge has been unreadable at work. */
  private hadGap = false;
  private isBodySimulated = false;
  private readonly settleMs: number;

  constructor(reading: number | null, settleMs: number, learned?: Learned) {
    this.gauge = new Gauge(reading, settleMs, learned?.gauge);
    this.offset = new ChargerOffset(settleMs, learned?.offset);
    this.trips = new Trips(learned?.tripMs);
    this.highest = learned?.highest ?? 0;
    this.limit = learned?.limit ?? null;
    this.pointMs = { ...learned?.pointMs };
    this.settleMs = settleMs;
  }

  get learned(): Learned {
    const { gauge, offset, highest, limit } = this;
    const tripMs = this.trips.usualMs ?? undefined;
    const pointMs = { ...this.pointMs };
    const mark = this.isBodySimulated && { simulated: true };
    return { gauge: gauge.traits, offset: offset.points, highest, limit, pointMs, tripMs, ...mark };
  }

  /** The readings were simulated, and their program has gone, so real motors may follow. */
  hasSimulationEnded(report: BodyReport): boolean {
    if (this.isBodySimulated) return !report.isSimulated;
    return report.faultCode === 'program-unavailable' && isSimulated(this.learned);
  }

  /** Copies a new instance, so that no field can be left out. */
  forget(): void {
    Object.assign(this, new Estimator(null, this.settleMs));
  }

  /** The true level, or a lower bound on it while the charger lifts the reading; null if unknown. */
  get percent(): number | null {
    const { level } = this.gauge;
    return level === null ? null : this.offset.correct(level);
  }

  /** How far the level can move without the gauge showing it. */
  get uncertainty(): number {
    return this.gauge.maxStep + 2 * this.gauge.noise + (this.offset.points ? SUDDEN : 0);
  }

  get isSettling(): boolean {
    return this.offset.isSettling;
  }

  /** When `read` must be called again with the same report. */
  get dueMs(): number {
    return Math.min(this.gauge.dueMs, this.offset.dueMs);
  }

  /** Updates the level. `report` has the raw reading and the debounced place. */
  read(report: BodyReport, lastCommand: BodyCommand['do'], nowMs: number): void {
    const { gauge, settleMs } = this;
    const { batteryPercent: raw, place, fault, alarm } = report;
    this.isBodySimulated = report.isSimulated === true;
    const before = gauge.level;
    const isDocked = place === 'docked';
    const isDriving = !isDocked && place !== 'away';
    const { first, max } = BRIDGE_SETTLES;
    const usualMs = SUDDEN * (this.pointMs.working ?? (first * settleMs) / SUDDEN);
    const bridgeMs = isDocked || alarm !== null ? 0 : Math.min(usualMs, max * settleMs);
    gauge.update({ reading: raw, hasFault: fault !== null, isDriving, bridgeMs }, nowMs);
    const { level, step } = gauge;
    // Noise looks like a very fast charge until the reading falls again.
    const hasFallen = isDocked && level !== null && level < (before ?? 0) - 1;
    if (hasFallen && this.chargeSamples < PROVEN_SAMPLES) this.doubtChargeRate();
    const isCalled = lastCommand !== 'work' && lastCommand !== 'leave';
    const motion = { isDocked, isDriving, isCalled };
    if (level === null) this.offset.forget();
    else
      this.offset.update(
        { before: before ?? level, level, raw: raw ?? level, step, ...motion },
        nowMs,
      );
  }

  /** Learns the rates from the current level. `pad` is where the robot has its turn. */
  learn(given: Activity, pad: PadIndex | null, nowMs: number): void {
    const { percent, rates, offset, limit } = this;
    if (percent === null && this.load?.activity === 'working') {
      this.hadGap = true;
      return;
    }
    // A robot that has stopped only to read its gauge is still at work.
    const activity = this.hadGap ? 'working' : given;
    this.hadGap = false;
    this.noteUse(nowMs);
    if (this.load?.activity !== activity) this.load = { activity, sinceMs: nowMs };
    const mayFollowVoltage = offset.points !== 0;
    const isEarly = mayFollowVoltage && nowMs < this.load.sinceMs + LOAD_SETTLES * this.settleMs;
    const isUsable = percent !== null && !offset.isSettling;
    for (const kind of ['working', 'resting', 'charging'] as const) {
      const before = isEarly && kind === activity ? { ...rates[kind], from: null } : rates[kind];
      rates[kind] =
        kind === activity && isUsable
          ? addReading(before, nowMs, percent, kind === 'charging' ? 1 : -1, this.gauge.maxStep)
          : endSample(before);
      if (rates[kind].samples > before.samples) this.noteSample(kind, before, pad);
    }
    if (limit !== null && !offset.points && (percent ?? 0) > limit + SAME_LEVEL) this.limit = null;
  }

  private noteUse(atMs: number): void {
    const { percent, last, load, offset, gauge } = this;
    this.last = percent === null || offset.isSettling ? null : { percent, atMs };
    if (!last || !this.last || (load?.activity !== 'working' && load?.activity !== 'resting'))
      return;
    const { ms, points } = this.used[load.activity];
    const drop = last.percent - this.last.percent;
    const isJump = Math.abs(drop) >= Math.max(SUDDEN, 1.5 * gauge.step);
    const sum = { ms: ms + atMs - last.atMs, points: points + (isJump ? 0 : drop) };
    this.used[load.activity] = sum;
  }

  private noteSample(activity: NonNullable<Activity>, before: Rate, pad: PadIndex | null): void {
    const { pointMs } = this;
    const rate = this.rates[activity];
    const perMs = perMsOf(rate);
    if (perMs !== null) pointMs[activity] = 1 / perMs;
    if (activity !== 'charging') return;
    const [from, to] = [before.from!, rate.from!];
    const sampleMs = (to.atMs - from.atMs) / (to.percent - from.percent);
    this.highest = Math.max(this.highest, to.percent);
    for (let decile = decileOf(from.percent); decile <= decileOf(to.percent - 1); decile += 1)
      // The geometric mean forgets a very different battery within a few samples.
      for (const key of [`charging/${decile}`, `charging/${decile}/${pad}`])
        pointMs[key] = Math.sqrt(sampleMs * (pointMs[key] ?? sampleMs));
  }

  /** Grows while the gauge shows a real charge. A jump of the reading does not change it. */
  get chargeSamples(): number {
    return this.rates.charging.samples;
  }

  /** The time in which work uses a point; null if unknown. */
  get workPointMs(): number | null {
    return this.pointMs.working ?? null;
  }

  /** The time in which rest uses a point, or a lower bound on it; null without any evidence. */
  get restPointMs(): number | null {
    const { pointMs, used, gauge } = this;
    const atLeastMs = (kind: keyof typeof used): number =>
      pointMs[kind] ?? used[kind].ms / (Math.max(0, used[kind].points) + gauge.step + gauge.noise);
    const isEarly = used.working.ms + used.resting.ms <= FIRST_USE_SETTLES * this.settleMs;
    if (isEarly && !pointMs.working) return null;
    return Math.max(atLeastMs('working'), atLeastMs('resting'));
  }

  /** Like `workPointMs`, but measured since the start, so that it is safe to base an alarm on. */
  get measuredWorkPointMs(): number | null {
    return perMsOf(this.rates.working) === null ? null : this.workPointMs;
  }

  /**
   * The longest time that the next point should take on this pad. It is null until the rate has been
   * measured since the start, because the battery may have been replaced.
   */
  chargePointMs(pad: PadIndex, percent: number): number | null {
    const { pointMs } = this;
    if (perMsOf(this.rates.charging) === null) return null;
    return Math.max(pointMs.charging!, this.decileMs(decileOf(percent), pad) ?? 0);
  }

  private decileMs(decile: number, pad: PadIndex): number | undefined {
    return this.pointMs[PAD_KEYS[pad]![decile]!] ?? this.pointMs[DECILE_KEYS[decile]!];
  }

  /** The time to charge between two levels on this pad; null if unknown. */
  chargeMs(pad: PadIndex, from: number, to: number): number | null {
    const { pointMs } = this;
    const usualMs = pointMs.charging ?? pointMs.blind;
    if (usualMs === undefined) return null;
    const end = Math.min(to, this.limit ?? to);
    let sumMs = 0;
    for (let decile = decileOf(from); 10 * decile < end; decile += 1) {
      const points = Math.max(0, Math.min(end, 10 * decile + 10) - Math.max(from, 10 * decile));
      sumMs += points * (this.decileMs(decile, pad) ?? usualMs);
    }
    return sumMs;
  }

  hasChargedOn(pad: PadIndex): boolean {
    return PAD_KEYS[pad]!.some((key) => key in this.pointMs);
  }

  /** The rate may come from noise, or from a much smaller battery. */
  doubtChargeRate(): void {
    this.rates = { ...this.rates, charging: UNKNOWN_RATE };
  }

  blindPointMs(pad: PadIndex): number {
    const { pointMs } = this;
    const usualMs = pointMs.charging && BLIND.factor * pointMs.charging;
    return pointMs[`blind/${pad}`] ?? pointMs.blind ?? usualMs ?? BLIND.pointMs;
  }

  /** Learns from the level that the gauge shows after a blind charge. Returns whether the pad
   * has worked, or null if the charge was too short to tell. */
  noteBlindCharge(charge: BlindCharge, now: Mark): boolean | null {
    const { pad, firstPercent, fromPercent, tookMs, goal, isComplete, hasFlowed } = charge;
    const { percent } = now;
    if (percent > (this.limit ?? 100) + SAME_LEVEL) this.limit = null;
    const knownMs = this.blindPointMs(pad);
    // A worn battery may read far lower when it is full, but only a working pad shows that.
    const isAtTop = this.isAtStop(percent) || percent >= (this.limit ?? 100) - SAME_LEVEL;
    const isPadAlive = hasFlowed || (isAtTop && `blind/${pad}` in this.pointMs);
    const isHeld = isPadAlive && percent >= firstPercent;
    const hasGained = percent > firstPercent;
    if (percent < goal && (percent >= SAGGING_FULL || (isComplete && (hasGained || isHeld)))) {
      if (this.isAtStop(percent)) this.confirmLimit(percent);
      this.stop = now;
    }
    const sampleMs = tookMs / Math.max(1, percent - fromPercent);
    // A battery that became full says nothing about how slow the charger is.
    const mayBeFull = percent >= Math.min(goal, (this.limit ?? 100) - SAME_LEVEL);
    if (tookMs < SUDDEN * knownMs) return hasGained || null;
    if (!hasGained) return percent < SAGGING_FULL && !isHeld ? false : null;
    const share = percent > goal + SUDDEN ? BLIND.afterOvershoot : mayBeFull ? 1 : BLIND.maxChange;
    for (const key of ['blind', `blind/${pad}`])
      this.pointMs[key] = Math.min(sampleMs, share * knownMs);
    return true;
  }

  isAtStop(percent: number): boolean {
    return this.stop !== null && Math.abs(percent - this.stop.percent) <= SAME_LEVEL;
  }

  noteStop(stop: Mark): void {
    this.stop = stop;
  }

  /** The highest of the matching levels counts, or each stop just below the limit would lower it. */
  confirmLimit(percent: number): void {
    const levels = [percent, this.stop?.percent ?? 0, this.limit ?? 0];
    this.limit = Math.max(...levels.filter((level) => level <= percent + SAME_LEVEL));
    this.highest = this.limit;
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

  /** When `usedSince` or `restPointMs` may change although the gauge does not. */
  nextPointMs(nowMs: number): number {
    const isFirstRest =
      this.load?.activity === 'resting' &&
      !this.pointMs.working &&
      this.last &&
      this.restPointMs === null;
    if (isFirstRest && this.settleMs > 0) return nowMs + LOAD_SETTLES * this.settleMs;
    return this.gauge.step > 1 ? nowMs + this.stepPointMs : Number.POSITIVE_INFINITY;
  }

  private get stepPointMs(): number {
    return this.workPointMs ?? UNLEARNED_WORK_MS;
  }

  workMs(from: number, to: number): number | null {
    return this.workPointMs && (from - to) * this.workPointMs;
  }

  restMs(from: number, to: number): number | null {
    const { restPointMs } = this;
    return restPointMs && (from - to) * restPointMs;
  }
}

/** The times for a whole battery, as the state topic shows them. */
export function describeTimes(
  learned: Learned | undefined,
  emptyAt = 0,
): { readonly runSeconds?: number; readonly chargeSeconds?: number } {
  const { pointMs = {}, limit = null } = learned ?? {};
  const seconds = (ms: number): number => Math.ceil((((limit ?? 100) - emptyAt) * ms) / 1000);
  const chargeMs = meanChargePointMs(pointMs);
  return {
    ...(pointMs.working && { runSeconds: seconds(pointMs.working) }),
    ...(chargeMs && { chargeSeconds: seconds(chargeMs) }),
  };
}

function decileOf(percent: number): number {
  return Math.min(9, Math.floor(percent / 10));
}

const DECILE_KEYS = Array.from({ length: 10 }, (_, decile) => `charging/${decile}`);
/** By pad and decile. A newly built key would be hashed again at each lookup. */
const PAD_KEYS = Array.from({ length: MAX_PADS }, (_, pad) =>
  DECILE_KEYS.map((key) => `${key}/${pad}`),
);

/** Deciles without a sample count as the one below them, or else as the lowest known one. */
export function meanChargePointMs(pointMs: Learned['pointMs']): number | null {
  const deciles = DECILE_KEYS.map((key) => pointMs[key]);
  let lastMs = deciles.find((ms) => ms !== undefined) ?? pointMs.blind;
  let sumMs = 0;
  for (const ms of deciles) {
    lastMs = ms ?? lastMs;
    sumMs += lastMs ?? 0;
  }
  return sumMs > 0 ? sumMs / deciles.length : null;
}
