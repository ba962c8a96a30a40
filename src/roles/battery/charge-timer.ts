/** Measures for how long current flows on a pad. A voltage shows that by rising suddenly. */
import { JUMP, LOAD_SETTLES, SAME_LEVEL, SUDDEN } from './gauge.ts';

/** A charge that may only have paused gets this long before the robot docks again. */
export const SHORT_PAUSE_MS = 12 * 60_000;

interface Sample {
  readonly level: number | null;
  /** Null if only the reading can tell. */
  readonly charging: boolean | null;
  readonly offset: number;
}

export class ChargeTimer {
  readonly settleMs: number;
  /** A gauge that can otherwise be believed is unreadable. */
  readonly isBlind: boolean;
  /** How far a charger usually lifts the reading; 0 if it is not known to. */
  offset = 0;
  /** The level before the current began, and the highest reading since. */
  from: number;
  peak: number;
  flows = false;
  flowedMs = 0;
  /** The time does not count during a reported pause, even if the reading stays high. */
  isPaused = false;
  /** No stop has split the charge. */
  isWhole = true;
  /** The largest rise of the reading without a steady moment, and the largest single one. */
  sudden = 0;
  jump = 0;
  /** The separate rises that were about as large as `jump`. A charger lifts a voltage only once. */
  jumps = 0;
  readonly ramp: Ramp;
  /** Until when current has flowed, or else when the robot docked. */
  private flowedAtMs: number;
  private stoppedAt = 0;
  private plateau = { level: 0, atMs: 0 };
  /** The current run of increases, and when the reading last moved. */
  run: { readonly from: number; readonly to: number; readonly atMs: number };

  constructor(start: { from: number; isBlind: boolean }, settleMs: number, nowMs: number) {
    this.settleMs = settleMs;
    this.ramp = new Ramp(start.from, settleMs);
    this.isBlind = start.isBlind;
    this.from = this.peak = start.from;
    this.run = { from: start.from, to: start.from, atMs: nowMs };
    this.flowedAtMs = nowMs;
  }

  /** From when a charge without current has more than paused, and the reading counts again. */
  get stopsAtMs(): number {
    const pauseMs = this.isBlind ? 0 : Math.min(SHORT_PAUSE_MS, 3 * this.flowedMs);
    return this.flowedAtMs + Math.max(pauseMs, 4 * LOAD_SETTLES * this.settleMs);
  }

  /** The reading has kept rising after its sudden lift. */
  get hasClimbed(): boolean {
    return this.peak - this.from - this.sudden >= SUDDEN;
  }

  /** The reading has risen less than a charger lifts it, as it also does when the motors stop. */
  get mayBeRecovery(): boolean {
    return this.peak - this.from < this.offset && this.peak < 100 && !this.hasClimbed;
  }

  /** The reading has risen as only a voltage does: at once, or suddenly and then slowly. */
  get hasSlowed(): boolean {
    return this.jump >= JUMP || (this.sudden >= JUMP && this.peak - this.from - this.sudden >= 2);
  }

  /** The reading has stood still for the last quarter of a long charge, as that of a full battery does. */
  get hasPlateau(): boolean {
    return 4 * this.plateauMs > Math.max(this.flowedMs, SHORT_PAUSE_MS);
  }

  /** The rise has died away in ever smaller steps, as a charger's lift does in a smoothed reading. */
  get hasTapered(): boolean {
    return this.hasSlowed && 4 * this.ramp.lastTwoRises <= this.jump;
  }

  get plateauMs(): number {
    return this.flowedAtMs - this.plateau.atMs;
  }

  notePause(isPaused: boolean): void {
    this.isPaused = isPaused;
  }

  update({ level, charging, offset }: Sample, nowMs: number): void {
    this.offset = offset;
    const hasStopped = !this.flows && nowMs >= this.stopsAtMs;
    const hasFlowed = this.flows;
    if (hasFlowed && !this.isPaused) this.flowedMs += nowMs - this.flowedAtMs;
    if (level !== null) this.follow(level, nowMs);
    const { from, to } = this.run;
    const lift = Math.max(SAME_LEVEL, offset / 3);
    const hasSunk = !charging && this.peak - to >= Math.max(SUDDEN, offset / 2);
    const staysLifted = !hasStopped && !hasSunk && to >= Math.min(100, this.from + lift);
    this.flows = charging !== false && (level === null || to - from >= lift || staysLifted);
    if (this.flows || hasFlowed) this.flowedAtMs = nowMs;
    if (!hasStopped) this.stoppedAt = to;
    // The count goes on after a stop, unless the battery has lost charge meanwhile.
    const goesOn = this.flowedMs > 0 && from > this.stoppedAt - SUDDEN + 1;
    if (!this.flows || !hasStopped || level === null || goesOn) return;
    this.isWhole &&= this.flowedMs === 0;
    [this.from, this.peak, this.flowedMs] = [from, to, 0];
  }

  private follow(level: number, nowMs: number): void {
    const { from, to, atMs } = this.run;
    const change = level - to;
    const isNew = change < 0 || nowMs >= atMs + 2 * this.settleMs;
    this.run = { from: isNew ? Math.min(level, to) : from, to: level, atMs: change ? nowMs : atMs };
    if (Math.abs(level - this.plateau.level) >= SAME_LEVEL) this.plateau = { level, atMs: nowMs };
    this.jump = Math.max(this.jump, change);
    if (isNew && change >= Math.max(SUDDEN, this.jump / 2)) this.jumps += 1;
    this.sudden = Math.max(this.sudden, level - this.run.from);
    // What a fast battery loses on the pad must not look like the drop after a charge.
    this.peak =
      !this.offset && change === -1 && !this.hasSlowed ? this.peak - 1 : Math.max(this.peak, level);
  }
}

/** The fewest rises, the most `settleMs` per rise, and the last interval relative to the mean. */
const RAMP = { rises: 3, settles: 1.5, lastInterval: 1.4 } as const;

/** Recognizes the charge of a test program: fast and even to its end, where a voltage slows down. */
class Ramp {
  /** The time per point after the first rise, which may be a charger's lift; null without a ramp. */
  pointMs: number | null = null;
  points = 0;
  lastTwoRises = Number.POSITIVE_INFINITY;
  private readonly rises: { readonly to: number; readonly atMs: number }[] = [];
  private readonly from: number;
  private readonly settleMs: number;

  constructor(from: number, settleMs: number) {
    this.from = from;
    this.settleMs = settleMs;
  }

  /** `reading` is unfiltered, because the filter merges fast steps. */
  note(reading: number | null, nowMs: number): void {
    const { rises } = this;
    const [first, last] = [rises[0], rises.at(-1)];
    if (reading === null || reading <= (last?.to ?? this.from)) return;
    rises.push({ to: reading, atMs: nowMs });
    if (!first || !last || rises.length < RAMP.rises) return;
    const [points, ms] = [reading - first.to, nowMs - first.atMs];
    const intervals = rises.length - 1;
    this.lastTwoRises = reading - rises.at(-3)!.to;
    const isEven =
      (nowMs - last.atMs) * intervals <= RAMP.lastInterval * ms &&
      2 * (last.to - rises.at(-3)!.to) * intervals > points;
    const isFast = points >= JUMP && ms > 0 && ms < intervals * RAMP.settles * this.settleMs;
    this.points = points;
    this.pointMs = isEven && isFast ? ms / points : null;
  }
}
