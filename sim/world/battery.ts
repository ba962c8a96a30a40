/** A realistic battery during a run: the current that it takes, and what its gauge shows. */
import { type Battery, currentShareAt, DEFAULT_STEP } from './battery-kinds.ts';
import { type BatteryPace, BatteryPlayback } from './battery-playback.ts';
import type { RandomStream } from './random-stream.ts';
import { VoltageGauge } from './voltage-gauge.ts';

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
/** The longest time constant of a voltage gauge's filter. */
const MAX_LAG_MS = 6000;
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
  private size = 1;
  private noise = { points: 0, untilMs: 0 };
  private failsAtMs = NEVER;
  private readonly voltage: VoltageGauge;
  /** An intermittent gauge fails either whenever the motors run, or only near the pads. */
  private readonly failsAtWork: boolean;
  private readonly pace: BatteryPace;
  private readonly random: RandomStream;

  constructor(kind: Battery, pace: BatteryPace, random: RandomStream) {
    const { speed } = pace;
    this.pace = pace;
    this.playback = kind.recording ? new BatteryPlayback(kind.recording, pace) : null;
    this.kind = kind;
    this.random = random;
    const lagMs = random.happens(0.5) ? random.between(0, MAX_LAG_MS) / speed : 0;
    this.voltage = new VoltageGauge(kind, lagMs, speed, random);
    this.failsAtWork = random.happens(0.5);
  }

  /** A battery of this kind is put in. `size` is a multiple of the usual capacity. */
  install(percent: number, size: number): void {
    this.size = size;
    this.playback?.setLevel(percent);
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

  private isKeptFull({ supply, percent }: BatteryLoad): boolean {
    return typeof supply === 'number' && percent >= (this.kind.fullAt ?? 100);
  }

  /** The true level, or the settled reading at work if a formula puts that higher. */
  apparentLevel(percent: number): number {
    const { gauge, recording } = this.kind;
    if (gauge === 'voltage') return Math.max(percent, this.voltage.readingAt(percent));
    const sample = gauge ? null : recording?.discharges[0]?.find(([, level]) => level <= percent);
    return Math.max(percent, sample?.[2] ?? 0);
  }

  private play(playback: BatteryPlayback, load: BatteryLoad): void {
    const isCharging = this.current > 0 || this.isKeptFull(load);
    const share = isCharging ? this.current : this.drawOf(load);
    playback.play(isCharging ? 'charges' : 'discharges', share / this.size, load.isWorking);
    if (this.current > 0) this.current = playback.current * this.size;
    this.dueMs = Math.min(this.dueMs, playback.dueMs);
  }

  /** Whether the charger has slowed down during the present charge. */
  hasSlowed(nowMs: number): boolean {
    const { kind, disturbance } = this;
    return kind.charger === 'slowing' && disturbance !== null && nowMs >= disturbance.fromMs;
  }

  /** The time at the full current that the present charge has lost to that. */
  lostMs(nowMs: number): number {
    if (!this.hasSlowed(nowMs)) return 0;
    const { fromMs, toMs } = this.disturbance!;
    return (Math.min(nowMs, toMs) - fromMs) * (1 - DISTURBANCES.slowing.share);
  }

  /** The share of its current that the charger delivers now. It is disturbed once per charge. */
  private chargerShare(nowMs: number): number {
    const { charger = 'steady' } = this.kind;
    if (charger === 'steady') return 1;
    const { after, lasts, share } = DISTURBANCES[charger];
    const draw = ([low, high]: readonly [number, number]): number =>
      (this.random.between(low, high) * MINUTE_MS) / this.pace.speed;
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
    this.failsAtMs = motorsRun
      ? Math.min(this.failsAtMs, nowMs + SPIN_UP_MS / this.pace.speed)
      : NEVER;
    if (nowMs < this.failsAtMs) this.dueMs = Math.min(this.dueMs, this.failsAtMs);
    return nowMs >= this.failsAtMs;
  }

  private noiseAt(nowMs: number): number {
    if (nowMs >= this.noise.untilMs) {
      const points = this.random.below(2 * NOISE_POINTS + 1) - NOISE_POINTS;
      this.noise = { points, untilMs: nowMs + NOISE_TICK_MS / this.pace.speed };
    }
    this.dueMs = Math.min(this.dueMs, this.noise.untilMs);
    return this.noise.points;
  }

  private readVoltage(load: BatteryLoad, nowMs: number): number {
    const { percent, isDriving, isWorking } = load;
    const { current, pace, kind, voltage } = this;
    const isFloating = kind.chargerVolts !== undefined && this.isKeptFull(load);
    const cellLoad = {
      percent,
      percentPerMs:
        (100 * (current > 0 ? current / pace.chargeMs : -this.drawOf(load) / pace.workMs)) /
        this.size,
      current: current > 0 || isFloating ? current : null,
      draw: isDriving || isWorking ? 1 : (kind.rest ?? 0),
      isWorking,
    };
    const reading = voltage.read(cellLoad, nowMs);
    this.dueMs = Math.min(this.dueMs, voltage.dueMs);
    return reading;
  }
}
