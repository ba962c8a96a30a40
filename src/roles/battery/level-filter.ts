/**
 * The level away from a pad. A median hides what a voltage loses in a load peak or regains at rest,
 * and a floor makes a low reading count within a minute.
 */
import { SETTLE_MS } from '../charging/levels.ts';
import { LOAD_SETTLES, MAX_RECOVERY, SUDDEN } from './gauge.ts';

/** One sample in `LOAD_SETTLES` gives a median of about three minutes. */
const SAMPLES = 13;
export const LAG_SETTLES = (SAMPLES * LOAD_SETTLES) / 2;
/** In multiples of `settleMs`: a sudden critical reading stops the robot, and then counts. */
const DROP = { stopSettles: 14, restSettles: 4 } as const;
/** A reading that returns from this far below the median has sagged. */
const SAG_POINTS = 7;
/** A load peak may last for this many samples, or ten minutes. A sample without one pays back some. */
const PEAK = { samples: 40, payback: 4 } as const;
const NEVER = Number.POSITIVE_INFINITY;

interface Sample {
  readonly level: number;
  readonly criticalBelow: number;
  /** The robot works or drives, so a voltage shows nothing that it has only regained. */
  readonly isLoaded: boolean;
  /** How far a charger lifts the reading, which rest cannot exceed; 0 unless it is a voltage. */
  readonly lift: number;
  /** Otherwise every fall counts at once, because the battery may be a test program's fast one. */
  readonly hidesSags: boolean;
}

export class LevelFilter {
  percent: number;
  dueMs = NEVER;
  /** The robot must stand still, because a sag ends with its load, and a real drop does not. */
  needsRest = false;
  /** A sag has ended with the last sample. */
  hasSagged = false;
  private samples: number[];
  private median: number;
  private last: Pick<Sample, 'level' | 'isLoaded' | 'hidesSags'> & { readonly value: number };
  private peakSamples = 0;
  /** The last sample at work that was no load peak. */
  private usual: number;
  private sampleAtMs: number;
  private restsSinceMs = Number.NEGATIVE_INFINITY;
  private lowestInSag = NEVER;
  /** A low level that has proved real. */
  private floor = NEVER;
  private droppedAtMs = NEVER;
  private stoppedAtMs = Number.NEGATIVE_INFINITY;
  private readonly settleMs: number;

  constructor(level: number, settleMs: number, nowMs: number) {
    this.percent = this.median = level;
    this.samples = Array(SAMPLES).fill(level);
    this.last = { level, value: level, isLoaded: false, hidesSags: false };
    // The first work after a charge ends the charger's lift, and adds the usual load.
    this.usual = level - 2 * MAX_RECOVERY + SAG_POINTS;
    this.settleMs = settleMs;
    this.sampleAtMs = nowMs;
  }

  update(sample: Sample, nowMs: number): void {
    const { level, isLoaded, lift, hidesSags } = sample;
    const everyMs = LOAD_SETTLES * this.settleMs;
    this.takeSamples(everyMs, nowMs);
    const { median, samples } = this;
    this.restsSinceMs = isLoaded ? NEVER : Math.min(this.restsSinceMs, nowMs);
    const isRegained = lift > 0 && !isLoaded && level <= median + Math.max(lift, MAX_RECOVERY);
    const value = isRegained ? Math.min(level, median) : level;
    this.noteSag(sample);
    const floorAtMs = this.updateFloor(sample, nowMs);
    this.last = { level, value, isLoaded, hidesSags };
    const maySag = hidesSags && nowMs < this.restsSinceMs + everyMs;
    this.percent = Math.min(this.floor, maySag ? median : value);
    if (maySag && median <= sample.criticalBelow + SUDDEN) this.floor = this.percent;
    const isSteady = !maySag || (value === median && samples.at(-1) === value);
    this.dueMs = Math.min(floorAtMs, isSteady ? NEVER : this.sampleAtMs);
  }

  private takeSamples(everyMs: number, nowMs: number): void {
    const count = Math.floor((nowMs - this.sampleAtMs) / everyMs) + 1;
    if (count < 1) return;
    const value = this.skipsPeak(count) ? this.median : this.last.value;
    const added = Array(Math.min(count, SAMPLES)).fill(value);
    this.samples = [...this.samples, ...added].slice(-SAMPLES);
    this.median = this.samples.toSorted((a, b) => a - b)[SAMPLES >> 1]!;
    this.sampleAtMs += count * everyMs;
  }

  /** A load peak begins with a step, and may outlast the median. Even a steep curve falls gradually. */
  private skipsPeak(count: number): boolean {
    const { value, isLoaded, hidesSags } = this.last;
    if (!isLoaded) return false;
    const isPeak = hidesSags && value <= Math.min(this.usual, this.median) - SAG_POINTS;
    if (!isPeak) this.usual = value;
    this.peakSamples = Math.max(0, this.peakSamples + count * (isPeak ? 1 : -PEAK.payback));
    return isPeak && this.peakSamples <= PEAK.samples;
  }

  private noteSag({ level, isLoaded }: Sample): void {
    this.hasSagged = level >= this.lowestInSag + SAG_POINTS;
    if (this.hasSagged || this.median < this.lowestInSag + SAG_POINTS) this.lowestInSag = NEVER;
    if (isLoaded && level < this.last.level) this.lowestInSag = Math.min(this.lowestInSag, level);
  }

  /** Returns when a critical reading next has an effect. */
  private updateFloor({ level, criticalBelow, hidesSags }: Sample, nowMs: number): number {
    if (level > this.floor + MAX_RECOVERY) this.floor = NEVER;
    const before = Math.max(this.last.level, hidesSags ? this.percent : this.samples.at(-1)!);
    const isGradual = level < this.last.level && before - level < SUDDEN;
    if (isGradual && level <= criticalBelow + SUDDEN) this.floor = Math.min(this.floor, level);
    const hasDropped = level <= criticalBelow && level < this.floor;
    const settleMs = Math.min(this.settleMs, SETTLE_MS);
    const [workMs, restMs] = [DROP.stopSettles * settleMs, DROP.restSettles * settleMs];
    const hasStopped = this.needsRest || this.percent <= criticalBelow;
    // A battery that is nearly empty cannot recover this far.
    const wasPeak = hidesSags && level > criticalBelow + MAX_RECOVERY;
    if (wasPeak) this.stoppedAtMs = Number.NEGATIVE_INFINITY;
    else if (!hasDropped && hasStopped && this.droppedAtMs < NEVER) this.stoppedAtMs = nowMs;
    this.droppedAtMs = hasDropped ? Math.min(this.droppedAtMs, nowMs) : NEVER;
    // A drop that returns with the work is no load peak.
    const hasReturned = this.droppedAtMs < this.stoppedAtMs + workMs;
    const stopAtMs = hidesSags ? this.droppedAtMs + workMs : NEVER;
    const countsAtMs = hasReturned
      ? this.droppedAtMs + (hidesSags ? restMs : 0)
      : stopAtMs + restMs;
    this.needsRest = nowMs >= stopAtMs && nowMs < countsAtMs;
    if (nowMs < countsAtMs) return this.needsRest || hasReturned ? countsAtMs : stopAtMs;
    this.floor = level;
    return NEVER;
  }
}
