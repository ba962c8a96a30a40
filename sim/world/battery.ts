/** A realistic battery during a run: the current that it takes, and what its gauge shows. */
import {
  type Battery,
  CHEMISTRIES,
  type Chemistry,
  currentShareAt,
  DEFAULT_STEP,
} from './battery-kinds.ts';
import { type BatteryPace, BatteryPlayback } from './battery-playback.ts';
import type { Chance } from './chance.ts';

/** The condition of a pad's charger: its share of the usual current, or a defect. */
export type Supply = number | 'dead' | 'weak';

export interface BatteryLoad {
  /** The true level. */
  readonly percent: number;
  /** Null unless the body is docked on powered contacts. */
  readonly supply: Supply | null;
  /** The body is on its way to or from a pad. */
  readonly isDriving: boolean;
  readonly isWorking: boolean;
  /** The body has been stopped, perhaps on its way. */
  readonly isStopped: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;
const MINUTE_MS = 60_000;
/** In minutes of body time: when a charger slows down or pauses, and for how long. */
const DISTURBANCES = {
  slowing: { after: [5, 30], lasts: [15, 40], share: 1 / 7 },
  pausing: { after: [5, 30], lasts: [2, 10], share: 0 },
} as const;
/** A weak charger leaves this share of the robot's resting consumption to the battery. */
export const WEAK_SHARE = -0.5;
/** The voltage drop at work, as a share of the rise on the charger. */
const SAG_SHARE = 0.4;
/** A battery's resistance doubles when it has lost this many points. */
const WORN_POINTS = 50;
/** The longest time constant of a voltage gauge's filter, and how often that gauge reports. */
const MAX_LAG_MS = 6000;
const LAG_TICK_MS = 500;
/** An intermittent gauge fails this long after the motors start. */
const SPIN_UP_MS = 300;
const NOISE_POINTS = 3;
const NOISE_TICK_MS = 20_000;

export class SimulatedBattery {
  readonly kind: Battery;
  /** A recording has varying rates, so it keeps the true level in place of the body's model. */
  readonly playback: BatteryPlayback | null;
  reading: number | null = null;
  /** The share of the usual charging current. A negative one is a share of the resting draw. */
  current = 0;
  /** When `update` is due, unless the load changes first. */
  dueMs = NEVER;
  private disturbance: { readonly fromMs: number; readonly toMs: number } | null = null;
  /** The difference from the resting voltage: after the gauge's filter, and before it. */
  private shift = { shown: 0, actual: 0, atMs: 0 };
  private noise = { points: 0, untilMs: 0 };
  private failsAtMs = NEVER;
  private readonly lagMs: number;
  /** An intermittent gauge fails either whenever the motors run, or only near the pads. */
  private readonly failsAtWork: boolean;
  private readonly pace: BatteryPace;
  private readonly speed: number;
  private readonly random: Chance;

  constructor(kind: Battery, pace: BatteryPace, random: Chance) {
    const { speed } = pace;
    this.pace = pace;
    this.playback = kind.recording ? new BatteryPlayback(kind.recording, pace) : null;
    this.kind = kind;
    this.speed = speed;
    this.random = random;
    this.lagMs = random.happens(0.5) ? random.between(0, MAX_LAG_MS) / speed : 0;
    this.failsAtWork = random.happens(0.5);
  }

  update(load: BatteryLoad, nowMs: number): void {
    const { supply, percent } = load;
    this.dueMs = NEVER;
    if (supply === null) this.disturbance = null;
    if (typeof supply !== 'number') this.current = supply === 'weak' ? WEAK_SHARE : 0;
    else
      this.current = Math.min(
        supply * this.chargerShare(nowMs),
        currentShareAt(this.kind, percent),
      );
    if (this.playback) this.play(this.playback, load);
    const reading = this.read(load, nowMs);
    this.reading = reading === null ? null : Math.min(100, Math.max(0, Math.round(reading)));
  }

  /** The share of the working consumption that the battery supplies. */
  private drawOf({ supply, isWorking, isDriving, isStopped }: BatteryLoad): number {
    const { restShare } = this.pace;
    if (supply !== null) return Math.max(0, -this.current) * restShare;
    return isWorking || (isDriving && !isStopped) ? 1 : restShare;
  }

  private play(playback: BatteryPlayback, load: BatteryLoad): void {
    const isKeptFull = typeof load.supply === 'number' && load.percent >= (this.kind.fullAt ?? 100);
    if (this.current > 0 || isKeptFull) playback.play('charges', this.current, load.isWorking);
    else playback.play('discharges', this.drawOf(load), load.isWorking);
    if (this.current > 0) this.current = playback.current;
    this.dueMs = Math.min(this.dueMs, playback.dueMs);
  }

  /** The share of its current that the charger delivers now. It is disturbed once per charge. */
  private chargerShare(nowMs: number): number {
    const { charger = 'steady' } = this.kind;
    if (charger === 'steady') return 1;
    const { after, lasts, share } = DISTURBANCES[charger];
    const draw = ([low, high]: readonly [number, number]): number =>
      (this.random.between(low, high) * MINUTE_MS) / this.speed;
    if (!this.disturbance) {
      const fromMs = nowMs + draw(after);
      this.disturbance = { fromMs, toMs: fromMs + draw(lasts) };
    }
    const { fromMs, toMs } = this.disturbance;
    if (nowMs < toMs) this.dueMs = nowMs < fromMs ? fromMs : toMs;
    return nowMs >= fromMs && nowMs < toMs ? share : 1;
  }

  private read(load: BatteryLoad, nowMs: number): number | null {
    const { percent, isDriving, isWorking } = load;
    const { gauge = 'smooth', step = DEFAULT_STEP } = this.kind;
    if (this.playback && !this.kind.gauge) return this.playback.reading;
    switch (gauge) {
      case 'smooth':
        return percent;
      case 'stepped':
        return step * Math.floor(percent / step);
      case 'voltage':
        return this.readVoltage(load, nowMs);
      case 'noisy':
        return percent + this.noiseAt(nowMs);
      case 'intermittent':
        return this.isDisturbed(isDriving || (isWorking && this.failsAtWork), nowMs)
          ? null
          : percent;
    }
  }

  private isDisturbed(motorsRun: boolean, nowMs: number): boolean {
    this.failsAtMs = motorsRun ? Math.min(this.failsAtMs, nowMs + SPIN_UP_MS / this.speed) : NEVER;
    if (nowMs < this.failsAtMs) this.dueMs = Math.min(this.dueMs, this.failsAtMs);
    return nowMs >= this.failsAtMs;
  }

  private noiseAt(nowMs: number): number {
    if (nowMs >= this.noise.untilMs) {
      const points = this.random.below(2 * NOISE_POINTS + 1) - NOISE_POINTS;
      this.noise = { points, untilMs: nowMs + NOISE_TICK_MS / this.speed };
    }
    this.dueMs = Math.min(this.dueMs, this.noise.untilMs);
    return this.noise.points;
  }

  /** The gauge knows the resting curve, but not the current. */
  private readVoltage({ percent, isDriving, isWorking }: BatteryLoad, nowMs: number): number {
    const { chemistry = 'ideal', fullAt = 100, rest = 0 } = this.kind;
    const { millivolts, liftMillivolts } = CHEMISTRIES[chemistry];
    const draw = isDriving || isWorking ? 1 : rest;
    const share = this.current > 0 ? this.current : -SAG_SHARE * draw;
    const actual = share * liftMillivolts * (1 + (100 - fullAt) / WORN_POINTS);
    const { shift, lagMs } = this;
    const left = (shift.shown - shift.actual) * Math.exp((shift.atMs - nowMs) / (lagMs || 1));
    const shown = lagMs === 0 ? actual : shift.actual + left;
    this.shift = { shown, actual, atMs: nowMs };
    if (Math.abs(shown - actual) > 0.5)
      this.dueMs = Math.min(this.dueMs, nowMs + LAG_TICK_MS / this.speed);
    return interpolate(millivolts, interpolate(millivolts, percent, 0) + shown, 1);
  }
}

/** Looks `value` up in one column of a curve, and returns the matching value of the other. */
function interpolate(curve: Chemistry['millivolts'], value: number, column: 0 | 1): number {
  const other = column === 0 ? 1 : 0;
  const above = curve.findIndex((point, index) => index > 0 && point[column] >= value);
  const [low, high] = above < 0 ? curve.slice(-2) : curve.slice(above - 1);
  const part = (value - low![column]) / (high![column] - low![column]);
  return low![other] + part * (high![other] - low![other]);
}
