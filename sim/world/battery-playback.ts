/** Plays a recording in a closed loop: the next charge or discharge starts at the true level. */
import {
  type BatteryRecording,
  completed,
  type RecordedPart,
  recordedBattery,
  secondAt,
} from './battery-recording.ts';
import { nextReadingMs, Settling } from './settling.ts';

/** How a battery is used in one body. Its full times are in virtual time. */
export interface BatteryPace {
  readonly workMs: number;
  readonly chargeMs: number;
  readonly restShare: number;
  readonly speed: number;
}

/** The slow share of the step between charge and discharge. Real packs show 0.2 to 0.6. */
const SLOW_SHARE = 0.4;
/** A dip that recovers within this many seconds is a load peak. */
const PEAK_SECONDS = 600;
const ROUNDING = 1e-6;

/** The parts of one kind, which are played in rotation. */
interface Track {
  readonly parts: readonly RecordedPart[];
  readonly secondsPerMs: number;
  turns: number;
}

export class BatteryPlayback {
  level = 0;
  reading = 0;
  /** The share of the full charging current, while a charge is playing. */
  current = 0;
  dueMs = 0;
  private readonly charges: Track;
  private readonly discharges: Track;
  private track: Track | null = null;
  private part: RecordedPart = [];
  private index = 0;
  private second = 0;
  private secondsPerMs = 0;
  private atMs = 0;
  private readonly settling: Settling | null;
  private readonly pace: BatteryPace;

  constructor(recording: BatteryRecording, pace: BatteryPace) {
    const recorded = recordedBattery(recording);
    const trackOf = (parts: readonly RecordedPart[], time: 'workMs' | 'chargeMs'): Track => ({
      parts: parts.map(completed),
      secondsPerMs: recorded[time] / pace[time] / 1000,
      turns: 0,
    });
    this.charges = trackOf(recording.charges, 'chargeMs');
    this.discharges = trackOf(recording.discharges, 'workMs');
    this.settling = recording.followsVoltage ? new Settling(pace.speed) : null;
    this.pace = pace;
  }

  /** The battery has been installed or exchanged. */
  setLevel(level: number): void {
    this.level = level;
    this.track = null;
  }

  /** Advances to `nowMs`, and returns the true level in whole percent. */
  advance(nowMs: number): number {
    if (this.track) {
      this.moveTo(this.second + this.secondsPerMs * (nowMs - this.atMs));
      this.level = this.valueAt(1, this.second);
    }
    this.atMs = nowMs;
    return Math.floor(this.level + ROUNDING);
  }

  /** Continues with a charge or a discharge, at a share of its recorded pace. */
  play(kind: 'charges' | 'discharges', share: number, isWorking: boolean): void {
    const { atMs, settling, pace } = this;
    const track = this[kind];
    if (track !== this.track) this.switchTo(track);
    const hasEnded = this.second >= this.part.at(-1)![0];
    this.secondsPerMs = hasEnded ? 0 : share * track.secondsPerMs;
    const floor = isWorking ? Number.NEGATIVE_INFINITY : this.recoveredReading();
    const readingAt = (ms: number): number =>
      Math.max(floor, this.valueAt(2, this.second + this.secondsPerMs * (ms - atMs))) -
      (settling?.leftAt(ms) ?? 0);
    const [from, to] = [this.part[this.index]!, this.part[this.index + 1]!];
    const slope = hasEnded ? 0 : (to[1] - from[1]) / (to[0] - from[0]);
    const edge = Math.floor(this.level + ROUNDING) + (slope > 0 ? 1 : -2 * ROUNDING);
    const seconds = Math.min(to[0] - this.second, Math.abs((edge - this.level) / slope));
    this.reading = readingAt(atMs);
    // A log may repeat a level while the current flows.
    this.current = slope > 0 ? (slope * this.secondsPerMs * pace.chargeMs) / 100 : share;
    this.dueMs = Math.min(
      atMs + (seconds + ROUNDING) / this.secondsPerMs,
      nextReadingMs(readingAt, atMs, pace.speed),
    );
  }

  private switchTo(track: Track): void {
    const steady = (): number => Math.max(this.recoveredReading(), this.valueAt(2, this.second));
    const before = this.track && steady();
    this.track = track;
    this.part = track.parts[track.turns % track.parts.length]!;
    track.turns += 1;
    this.index = 0;
    this.moveTo(secondAt(this.part, this.level));
    if (before !== null) this.settling?.add(SLOW_SHARE * (steady() - before), this.atMs);
  }

  private moveTo(second: number): void {
    const { part } = this;
    this.second = Math.min(second, part.at(-1)![0]);
    while (this.index < part.length - 2 && part[this.index + 1]![0] <= second) this.index += 1;
  }

  /** The highest reading that a discharge is about to return to. */
  private recoveredReading(): number {
    const { part, second } = this;
    let highest = Number.NEGATIVE_INFINITY;
    if (this.track === this.charges) return highest;
    for (let at = this.index + 1; at < part.length && part[at]![0] <= second + PEAK_SECONDS; at++)
      highest = Math.max(highest, part[at]![2]);
    return highest;
  }

  private valueAt(column: 1 | 2, second: number): number {
    const [from, to] = [this.part[this.index]!, this.part[this.index + 1]!];
    if (second >= to[0]) return to[column];
    return from[column] + ((second - from[0]) / (to[0] - from[0])) * (to[column] - from[column]);
  }
}
