/**
 * Replaces readings that scatter, as a noisy voltage does, with their median over time. A real step
 * begins a new median, because it shows when a charger starts. Other readings pass unchanged.
 */
import { JUMP } from './gauge.ts';

/** Readings scatter if they swing back this often within the window. */
const MIN_SWINGS = 12;
const WINDOW_SETTLES = 40;
/** Noise does not stay on one side of its median for the time of this many swings. */
const STEP_SWINGS = 12;
/** The median of n samples lies within this many times 1 / sqrt(n) of the middle rank: three sigma. */
const RANK_ERROR = 1.5;
const NEVER = Number.POSITIVE_INFINITY;

interface Timed {
  readonly points: number;
  readonly atMs: number;
}

export class Scatter {
  /** How far the result may be from the level, in points. */
  noise = 0;
  /** When `filter` must be called again with the same reading. */
  dueMs = NEVER;
  private readings: Timed[] = [];
  private readonly swings: Timed[] = [];
  private last = { change: 0, isDocked: false, atMs: 0 };
  private result = 0;
  /** Since when the readings have been above the result (1) or below it (-1). */
  private run = { side: 0, sinceMs: 0 };
  private readonly windowMs: number;

  constructor(settleMs: number) {
    this.windowMs = WINDOW_SETTLES * settleMs;
  }

  get isActive(): boolean {
    return this.swings.length >= MIN_SWINGS;
  }

  get isErratic(): boolean {
    return this.swings.filter(({ points }) => points >= JUMP).length >= MIN_SWINGS;
  }

  filter(reading: number | null, isDocked: boolean, nowMs: number): number | null {
    const { swings, windowMs } = this;
    this.dueMs = NEVER;
    if (reading === null || windowMs === 0) return reading;
    // Results are compared with earlier ones, which may have come from fewer readings.
    const earlierNoise = this.noise * (1 - (nowMs - this.last.atMs) / windowMs);
    this.note(reading, isDocked, nowMs);
    if (!this.isActive) {
      [this.result, this.noise, this.run.side] = [reading, 0, 0];
      return reading;
    }
    const side = Math.sign(reading - this.result);
    if (side !== this.run.side) this.run = { side, sinceMs: nowMs };
    const stepMs = (STEP_SWINGS * (swings.at(-1)!.atMs - swings[0]!.atMs)) / swings.length;
    const isStep = side !== 0 && nowMs >= this.run.sinceMs + stepMs;
    if (isStep) this.forgetUntil(this.run.sinceMs);
    const margin = RANK_ERROR / Math.sqrt(this.readings.length);
    const [low, median, high] = this.quantiles([0.5 - margin, 0.5, 0.5 + margin], nowMs);
    if (isStep || this.result < low! || this.result > high!) {
      this.result = median!;
      this.run = { side: Math.sign(reading - median!), sinceMs: nowMs };
    }
    if (this.run.side !== 0 && stepMs > 0) this.dueMs = this.run.sinceMs + stepMs;
    const swing = swings.reduce((sum, { points }) => sum + points, 0) / swings.length;
    this.noise = Math.max(earlierNoise, Math.min(JUMP, swing, (high! - low!) / 2));
    return this.result;
  }

  private note(reading: number, isDocked: boolean, nowMs: number): void {
    const { last, swings, windowMs } = this;
    // The charger's step is no swing, and may be too small to stand out.
    if (isDocked !== last.isDocked) [this.readings, last.change] = [[], 0];
    const change = reading - (this.readings.at(-1)?.points ?? reading);
    if (change * last.change < 0)
      swings.push({ points: Math.min(Math.abs(change), Math.abs(last.change)), atMs: nowMs });
    while (swings[0] && nowMs - swings[0].atMs > windowMs) swings.shift();
    if (change !== 0 || this.readings.length === 0)
      this.readings.push({ points: reading, atMs: nowMs });
    this.forgetUntil(nowMs - windowMs);
    this.last = { change: change || last.change, isDocked, atMs: nowMs };
  }

  private forgetUntil(atMs: number): void {
    const { readings } = this;
    while (readings[1] && readings[1].atMs <= atMs) readings.shift();
    if (readings[0]!.atMs < atMs) readings[0] = { ...readings[0]!, atMs };
  }

  /** Each reading counts for as long as it has lasted. A share beyond them gives 0 or 100. */
  private quantiles(shares: readonly number[], nowMs: number): number[] {
    const { readings } = this;
    const upToMs = new Float64Array(101);
    for (const [index, { points, atMs }] of readings.entries())
      upToMs[Math.round(points)]! += (readings[index + 1]?.atMs ?? nowMs) - atMs;
    for (let level = 1; level <= 100; level += 1) upToMs[level]! += upToMs[level - 1]!;
    const totalMs = upToMs[100]!;
    if (totalMs === 0) return shares.map(() => this.result);
    return shares.map((share) =>
      share > 1 ? 100 : upToMs.findIndex((ms) => ms >= share * totalMs),
    );
  }
}
