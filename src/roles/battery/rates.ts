/** The rates that a gauge shows directly: at work, at rest, and on each pad by level. */
import { MAX_PADS, type PadIndex } from '../../protocol/index.ts';
import { type Gauge, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import { addReading, endSample, perMsOf, type Rate, UNKNOWN_RATE } from './rate.ts';

/** What the battery is used for; null while the load is mixed, as on the way to a pad. */
export type Activity = 'working' | 'resting' | 'charging' | null;

interface Sample {
  readonly activity: Activity;
  /** Where the robot has its turn. */
  readonly pad: PadIndex | null;
  /** Null while a charger lifts the reading, or has just done so. */
  readonly percent: number | null;
  readonly mayFollowVoltage: boolean;
}

/** The time without a change of the reading says something after this many `settleMs`. */
const FIRST_USE_SETTLES = 40;
/** By decile that no charge has shown yet: how much slower a tapering charger gets within it. */
const UNSEEN_SLOWING: Readonly<Record<number, number>> = { 8: 2, 9: 3 };
const DECILE_KEYS = Array.from({ length: 10 }, (_, decile) => `charging/${decile}`);
/** By pad and decile. A newly built key would be hashed again at each lookup. */
const PAD_KEYS = Array.from({ length: MAX_PADS }, (_, pad) =>
  DECILE_KEYS.map((key) => `${key}/${pad}`),
);

export class Rates {
  /** See `Learned`. */
  readonly pointMs: Record<string, number>;
  /** Only since the start, because the battery may have been replaced. */
  recent = { working: UNKNOWN_RATE, resting: UNKNOWN_RATE, charging: UNKNOWN_RATE };
  activity: Activity = null;
  /** The pad of the current or the last visit. */
  pad: PadIndex = 0;
  private activitySinceMs = 0;
  /** All time and points of each discharge so far. They bound a rate that is not learned yet. */
  private readonly used = { working: { ms: 0, points: 0 }, resting: { ms: 0, points: 0 } };
  private last: { readonly percent: number; readonly atMs: number } | null = null;
  /** The gauge has been unreadable at work. */
  private hadGap = false;
  private readonly gauge: Gauge;
  private readonly settleMs: number;

  constructor(gauge: Gauge, settleMs: number, pointMs: Record<string, number>) {
    this.gauge = gauge;
    this.settleMs = settleMs;
    this.pointMs = pointMs;
  }

  learn(sample: Sample, nowMs: number): void {
    const { recent, gauge } = this;
    // A robot that has stopped only to read its gauge is still at work.
    const activity = this.hadGap && sample.pad === null ? 'working' : sample.activity;
    this.hadGap = gauge.level === null && this.activity === 'working' && sample.pad === null;
    if (this.hadGap) return;
    const { percent } = sample;
    this.noteUse(percent, nowMs);
    if (this.activity !== activity) this.activitySinceMs = nowMs;
    this.activity = activity;
    this.pad = sample.pad ?? this.pad;
    const isEarly =
      sample.mayFollowVoltage && nowMs < this.activitySinceMs + LOAD_SETTLES * this.settleMs;
    for (const kind of ['working', 'resting', 'charging'] as const) {
      const before = isEarly ? endSample(recent[kind]) : recent[kind];
      recent[kind] =
        kind === activity && percent !== null
          ? addReading(before, nowMs, percent, kind === 'charging' ? 1 : -1, gauge.maxStep)
          : endSample(before);
      if (recent[kind].samples > before.samples) this.noteSample(kind, before);
    }
  }

  private noteUse(percent: number | null, atMs: number): void {
    const { last, activity } = this;
    this.last = percent === null ? null : { percent, atMs };
    if (!last || percent === null || (activity !== 'working' && activity !== 'resting')) return;
    const drop = last.percent - percent;
    const { ms, points } = this.used[activity];
    const isJump = Math.abs(drop) >= Math.max(SUDDEN, 1.5 * this.gauge.step);
    this.used[activity] = { ms: ms + atMs - last.atMs, points: points + (isJump ? 0 : drop) };
  }

  private noteSample(activity: NonNullable<Activity>, before: Rate): void {
    const { pointMs } = this;
    const rate = this.recent[activity];
    const perMs = perMsOf(rate);
    if (perMs !== null) pointMs[activity] = 1 / perMs;
    if (activity !== 'charging') return;
    const [from, to] = [before.from!, rate.from!];
    const sampleMs = (to.atMs - from.atMs) / (to.percent - from.percent);
    for (let decile = decileOf(from.percent); decile <= decileOf(to.percent - 1); decile += 1)
      // The geometric mean forgets a very different battery within a few samples.
      for (const key of [DECILE_KEYS[decile]!, PAD_KEYS[this.pad]![decile]!])
        pointMs[key] = Math.sqrt(sampleMs * (pointMs[key] ?? sampleMs));
  }

  /** Whether the rate has been measured since the start, so that it is safe to base an alarm on. */
  isMeasured(activity: NonNullable<Activity>): boolean {
    return perMsOf(this.recent[activity]) !== null;
  }

  /** The rate may come from noise, or from a much smaller battery. */
  doubtCharging(): void {
    this.recent = { ...this.recent, charging: UNKNOWN_RATE };
  }

  /** The time in which rest uses a point, or a lower bound on it; null without any evidence. */
  restPointMs(workPointMs: number | null): number | null {
    const { pointMs, used, gauge } = this;
    const atLeastMs = (kind: keyof typeof used): number =>
      pointMs[kind] ?? used[kind].ms / (Math.max(0, used[kind].points) + gauge.step + gauge.noise);
    const isEarly = used.working.ms + used.resting.ms <= FIRST_USE_SETTLES * this.settleMs;
    if (isEarly && !workPointMs) return null;
    return Math.max(workPointMs ?? atLeastMs('working'), atLeastMs('resting'));
  }

  /** The longest time that the next point should take on this pad; null unless it is measured. */
  chargePointMs(pad: PadIndex, percent: number): number | null {
    if (!this.isMeasured('charging')) return null;
    return Math.max(this.pointMs.charging!, this.decileMs(decileOf(percent), pad) ?? 0);
  }

  private decileMs(decile: number, pad: PadIndex): number | undefined {
    return this.pointMs[PAD_KEYS[pad]![decile]!] ?? this.pointMs[DECILE_KEYS[decile]!];
  }

  chargeMs(pad: PadIndex, from: number, to: number): number | null {
    const usualMs = this.pointMs.charging;
    if (usualMs === undefined) return null;
    let sumMs = 0;
    for (let decile = decileOf(from); 10 * decile < to; decile += 1) {
      const points = Math.max(0, Math.min(to, 10 * decile + 10) - Math.max(from, 10 * decile));
      sumMs += points * (this.decileMs(decile, pad) ?? usualMs);
    }
    return sumMs;
  }

  /** A decile's rate is mostly that of its last points, so this begins nearer to the one before. */
  curveMs(pad: PadIndex, from: number, to: number): number | null {
    const usualMs = this.pointMs.charging;
    if (usualMs === undefined) return null;
    let sumMs = 0;
    let lastMs: number | undefined;
    for (let decile = Math.max(0, decileOf(from) - 1); 10 * decile < to; decile += 1) {
      const unseenMs =
        (lastMs ?? this.decileMs(decile + 1, pad) ?? usualMs) * (UNSEEN_SLOWING[decile] ?? 1);
      const endMs = this.decileMs(decile, pad) ?? unseenMs;
      const startMs = ((lastMs ?? endMs) + endMs) / 2;
      const low = Math.max(from - 10 * decile, 0);
      const high = Math.min(to - 10 * decile, 10);
      if (high > low) sumMs += (high - low) * (startMs + ((endMs - startMs) * (low + high)) / 20);
      lastMs = endMs;
    }
    return sumMs;
  }

  hasChargedOn(pad: PadIndex): boolean {
    return PAD_KEYS[pad]!.some((key) => key in this.pointMs);
  }
}

function decileOf(percent: number): number {
  return Math.min(9, Math.floor(percent / 10));
}

/** Deciles without a sample count as the one below them, or else as the lowest known one. */
export function meanChargePointMs(pointMs: Readonly<Record<string, number>>): number | null {
  const deciles = DECILE_KEYS.map((key) => pointMs[key]);
  let lastMs = deciles.find((ms) => ms !== undefined) ?? pointMs.blind;
  let sumMs = 0;
  for (const ms of deciles) {
    lastMs = ms ?? lastMs;
    sumMs += lastMs ?? 0;
  }
  return sumMs > 0 ? sumMs / deciles.length : null;
}
