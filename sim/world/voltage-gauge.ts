/** A gauge that converts the voltage of a cell to a level, without knowing the current. */
import { type Battery, type Cell, cellModelOf, cellOf, lookUp } from './battery-kinds.ts';
import type { RandomStream } from './random-stream.ts';
import { nextReadingMs, Settling } from './settling.ts';

export interface CellLoad {
  /** The true level in whole percent, and how fast it is changing. */
  readonly percent: number;
  readonly percentPerMs: number;
  /** The share of the full charging current; null unless a charger sets the voltage. */
  readonly current: number | null;
  /** The share of the working consumption. */
  readonly draw: number;
  readonly isWorking: boolean;
}

/** How often a gauge reports while its filter follows a step. */
const LAG_TICK_MS = 500;
/** How often the libraries read a gauge. */
const NOISE_TICK_MS = 200;
/** In body time: the pause between two load peaks, and the length of one. */
const PEAKS = { afterMs: [240_000, 720_000], lastsMs: [5000, 60_000] } as const;

export class VoltageGauge {
  /** When `read` is due, unless the load changes first. */
  dueMs = 0;
  /** The difference from the resting voltage: after the gauge's filter, and before it. */
  private shift = { shown: 0, actual: 0, atMs: 0 };
  private level = { percent: 0, percentPerMs: 0, atMs: 0 };
  private peak = { fromMs: 0, toMs: 0 };
  private noise = { millivolts: 0, untilMs: 0 };
  private readonly kind: Battery;
  private readonly cell: Cell;
  private readonly settling: Settling;
  private readonly lagMs: number;
  private readonly speed: number;
  private readonly random: RandomStream;

  /** `lagMs` is the time constant of the gauge's filter, or 0. */
  constructor(kind: Battery, lagMs: number, speed: number, random: RandomStream) {
    this.kind = kind;
    this.cell = cellOf(kind);
    this.settling = new Settling(speed);
    this.lagMs = lagMs;
    this.speed = speed;
    this.random = random;
  }

  read(load: CellLoad, nowMs: number): number {
    const { cell, settling } = this;
    const { settling: slowShare = 0 } = this.kind;
    this.dueMs = Number.POSITIVE_INFINITY;
    this.followLevel(load, nowMs);
    const actual =
      load.current === null
        ? -load.draw * cell.sag - (load.isWorking ? this.peakAt(nowMs) : 0)
        : load.current * cell.lift + cell.surgeAt(load.percent);
    settling.add(actual - this.shift.actual, nowMs);
    const fast = (1 - slowShare) * this.filter(actual, nowMs);
    const noise = this.noiseAt(nowMs);
    const readingAt = (atMs: number): number => {
      const shift = fast + slowShare * (actual - settling.leftAt(atMs));
      return this.convert(Math.min(cell.limit, cell.restingAt(this.levelAt(atMs)) + shift) + noise);
    };
    this.dueMs = Math.min(this.dueMs, nextReadingMs(readingAt, nowMs, this.speed));
    return readingAt(nowMs);
  }

  /** The settled reading at work. */
  readingAt(percent: number): number {
    return this.convert(this.cell.restingAt(percent) - this.cell.sag);
  }

  private get isLinear(): boolean {
    return (this.kind.emptyVolts ?? this.kind.fullVolts) !== undefined;
  }

  private convert(millivolts: number): number {
    const [empty, full] = this.cell.ends;
    if (this.isLinear) return (100 * (millivolts - empty)) / (full - empty);
    return lookUp(cellModelOf(this.kind.chemistry).millivolts, millivolts, 1);
  }

  /** Where the curve is steep, a linear formula shows several points within one true percent. */
  private followLevel({ percent, percentPerMs }: CellLoad, atMs: number): void {
    const exact = Math.min(100, percent + 1, Math.max(percent, this.levelAt(atMs)));
    this.level = this.isLinear
      ? { percent: exact, percentPerMs, atMs }
      : { percent, percentPerMs: 0, atMs };
  }

  private levelAt(atMs: number): number {
    const { level } = this;
    return Math.max(0, level.percent + level.percentPerMs * (atMs - level.atMs));
  }

  private filter(actual: number, nowMs: number): number {
    const { shift, lagMs } = this;
    const left = (shift.shown - shift.actual) * Math.exp((shift.atMs - nowMs) / (lagMs || 1));
    const shown = lagMs === 0 ? actual : shift.actual + left;
    this.shift = { shown, actual, atMs: nowMs };
    if (Math.abs(shown - actual) > 0.5)
      this.dueMs = Math.min(this.dueMs, nowMs + LAG_TICK_MS / this.speed);
    return shown;
  }

  /** White noise in millivolts, by the Box-Muller transform. */
  private noiseAt(nowMs: number): number {
    const { kind, random, speed } = this;
    if (!kind.noiseVolts) return 0;
    if (nowMs >= this.noise.untilMs) {
      const radius = 1000 * kind.noiseVolts * Math.sqrt(-2 * Math.log(1 - random.between(0, 1)));
      const millivolts = radius * Math.cos(random.between(0, 2 * Math.PI));
      this.noise = { millivolts, untilMs: nowMs + NOISE_TICK_MS / speed };
    }
    this.dueMs = Math.min(this.dueMs, this.noise.untilMs);
    return this.noise.millivolts;
  }

  /** The extra drop at work, in millivolts. The working time already includes what peaks consume. */
  private peakAt(nowMs: number): number {
    const { kind, random, speed } = this;
    if (!kind.peakVolts) return 0;
    if (nowMs >= this.peak.toMs) {
      const fromMs = nowMs + random.between(...PEAKS.afterMs) / speed;
      this.peak = { fromMs, toMs: fromMs + random.between(...PEAKS.lastsMs) / speed };
    }
    const { fromMs, toMs } = this.peak;
    this.dueMs = Math.min(this.dueMs, nowMs < fromMs ? fromMs : toMs);
    return nowMs < fromMs ? 0 : 1000 * kind.peakVolts;
  }
}
