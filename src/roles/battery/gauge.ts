/**
 * Filters battery readings that spike, jitter or vanish, and learns the gauge's step. All durations
 * are multiples of `settleMs`, so they scale with a fast simulation.
 */

/** A change of this many points between two readings is neither noise nor real charge. */
export const JUMP = 10;
/** A change of this many points must persist to count. */
export const SUDDEN = 5;
/** Two charges that stop within this many points of each other have stopped at the same level. */
export const SAME_LEVEL = 3;
/** A voltage regains at most this many points when its load ends. */
export const MAX_RECOVERY = 20;
/** After a change of load, a reading may follow the voltage for this many `settleMs`. */
export const LOAD_SETTLES = 5;
/** The readings of a full battery under load: a usual one, the least when healthy, and when worn. */
export const FULL_READING = { usual: 85, healthy: 82, worn: 57 } as const;
/** The coarsest gauges have three steps. */
const MAX_STEP = 34;
const USUAL_STEPS: readonly number[] = [25, 20, 10, 5];
/** The number of recent changes from which the step is learned. */
const CHANGES = 4;
/** A gauge is erratic after this many transient jumps within the given time. */
const ERRATIC = { jumps: 5, settles: 200 } as const;
/** Readings that go up and down within this time are noise, whose estimate decays otherwise. */
const NOISE = { settles: 40, decay: 0.995 } as const;
/** A gauge that fails only while the motors run has recovered this long after they stop. */
const RECOVERY_SETTLES = 3;
const NEVER = Number.POSITIVE_INFINITY;

/** What a gauge is like. */
export interface GaugeTraits {
  /** The size of the last changes of the reading. */
  readonly changes: readonly number[];
  /** How far a reading may be from the level. */
  readonly noise: number;
  /** The reading has been missing, and has returned when the robot stopped. */
  readonly isIntermittent: boolean;
}

interface GaugeSample {
  readonly reading: number | null;
  /** The body's fault explains a missing reading. */
  readonly hasFault: boolean;
  /** The robot is on its way to or from a pad. */
  readonly isDriving: boolean;
  /** How long the last level may stand in for a missing reading of an intermittent gauge. */
  readonly bridgeMs: number;
  /** A load peak may explain a jump. */
  readonly maySag: boolean;
  /** Null unless the reading is the median of scattered ones. */
  readonly scatter: { readonly noise: number; readonly isErratic: boolean } | null;
}

export class Gauge {
  /** The accepted reading, and when the gauge last moved. */
  reading: number | null;
  changedAtMs = Number.NEGATIVE_INFINITY;
  /** The reading without its noise. */
  level: number | null;
  traits: GaugeTraits;
  /** A gauge that once worked gives no reading, and no fault explains it. */
  isLost = false;
  /** When `update` must be called again with the same reading. */
  dueMs = NEVER;
  /** A change that is not accepted yet. `step` is null for a missing reading. */
  private pending: { readonly sinceMs: number; readonly step: number | null } | null = null;
  private missingSinceMs = NEVER;
  /** When the gauge counts as silent, unless the robot drives or a reading arrives. */
  private silentAtMs = NEVER;
  private isSilent = false;
  private hasWorked: boolean;
  private scatter: GaugeSample['scatter'] = null;
  private jumpsAtMs: readonly number[] = [];
  /** The last changes, while their direction alternates. */
  private zigzag: readonly number[] = [];
  private readonly settleMs: number;

  constructor(reading: number | null, settleMs: number, traits?: GaugeTraits) {
    this.reading = this.level = reading;
    this.hasWorked = reading !== null || !!traits?.isIntermittent;
    this.settleMs = settleMs;
    this.traits = traits ?? { changes: [], noise: 0, isIntermittent: false };
  }

  /** The largest step that the gauge may have. Before its first change, a round reading hints at it. */
  get maxStep(): number {
    const { changes } = this.traits;
    if (changes[0] === 1) return 1;
    if (changes.length > 0) return Math.max(1, Math.min(MAX_STEP, ...changes));
    return USUAL_STEPS.find((step) => (this.reading ?? 1) % step === 0) ?? 1;
  }

  /** The smallest recent change, or 1. A single odd jump is more likely a failure than a step. */
  get seenStep(): number {
    const { changes } = this.traits;
    return changes.length > 1 || USUAL_STEPS.includes(changes[0]!) ? this.maxStep : 1;
  }

  /** The step of a gauge that has proved to be coarse; otherwise 1. */
  get step(): number {
    const { maxStep } = this;
    if (maxStep < SUDDEN) return 1;
    const equal = this.traits.changes.filter((change) => Math.abs(change - maxStep) <= 1);
    return equal.length >= CHANGES - 1 ? maxStep : 1;
  }

  get noise(): number {
    return Math.round(Math.max(this.traits.noise, this.scatter?.noise ?? 0) - 0.01);
  }

  get problem(): 'gauge-silent' | 'gauge-erratic' | null {
    if (this.isSilent) return 'gauge-silent';
    const isErratic = this.scatter?.isErratic || this.jumpsAtMs.length >= ERRATIC.jumps;
    return isErratic ? 'gauge-erratic' : null;
  }

  update(sample: GaugeSample, nowMs: number): void {
    this.scatter = sample.scatter;
    const acceptsAtMs = this.debounce(sample, nowMs);
    if (nowMs >= acceptsAtMs) {
      this.pending = null;
      this.accept(sample.reading, nowMs);
    }
    const missingDueMs = this.watchMissing(sample, nowMs);
    this.dueMs = Math.min(this.pending ? acceptsAtMs : NEVER, missingDueMs);
  }

  /** Returns when the reading counts. */
  private debounce({ reading, hasFault, bridgeMs, maySag }: GaugeSample, nowMs: number): number {
    const { pending, settleMs } = this;
    const { isIntermittent } = this.traits;
    const step = reading === null ? null : reading - (this.reading ?? reading);
    const isSurprise =
      step === null ? this.reading !== null && !hasFault : Math.abs(step) >= SUDDEN;
    const lasts =
      pending !== null && isSurprise && Math.sign(pending.step ?? 0) === Math.sign(step ?? 0);
    if (this.jumpsAtMs.length > 0)
      this.jumpsAtMs = this.jumpsAtMs.filter((atMs) => nowMs - atMs < ERRATIC.settles * settleMs);
    if (pending && !lasts) {
      const size = Math.abs(pending.step ?? (isIntermittent ? 0 : JUMP));
      if (size >= JUMP && size > this.step && !maySag)
        this.jumpsAtMs = [...this.jumpsAtMs.slice(1 - 2 * ERRATIC.jumps), nowMs];
    }
    if (!lasts) this.pending = isSurprise ? { sinceMs: nowMs, step } : null;
    const holdMs = step === null && isIntermittent ? Math.max(settleMs, bridgeMs) : settleMs;
    return this.pending ? this.pending.sinceMs + holdMs : nowMs;
  }

  private accept(reading: number | null, nowMs: number): void {
    const { reading: before, level } = this;
    if (reading === before) return;
    const change = reading === null || before === null ? null : reading - before;
    if (change !== null) this.learn(change, nowMs);
    this.reading = reading;
    this.changedAtMs = nowMs;
    // Each reading bounds the level, so the level moves only as far as the bounds require.
    const isExact = change === null || Math.abs(change) >= JUMP || this.scatter !== null;
    const noise = isExact ? 0 : this.noise;
    this.level = reading && Math.min(reading + noise, Math.max(reading - noise, level ?? reading));
  }

  private learn(change: number, nowMs: number): void {
    const { traits, settleMs } = this;
    const size = Math.abs(change);
    const isRecent = nowMs - this.changedAtMs < NOISE.settles * settleMs;
    const reverses = isRecent && size < JUMP && change * (this.zigzag.at(-1) ?? 0) < 0;
    this.zigzag = reverses ? [...this.zigzag.slice(-2), change] : [change];
    const swing = this.zigzag.length < 3 ? 0 : Math.min(size, Math.abs(this.zigzag[1]!));
    const noise = Math.max(swing / 2, NOISE.decay * traits.noise);
    this.traits = { ...traits, changes: [...traits.changes.slice(1 - CHANGES), size], noise };
  }

  /** Returns when a missing reading next changes `isLost` or `problem`. */
  private watchMissing({ reading, hasFault, isDriving }: GaugeSample, nowMs: number): number {
    const { settleMs } = this;
    if (this.isLost && reading !== null)
      this.traits = { ...this.traits, isIntermittent: !this.isSilent };
    this.hasWorked ||= reading !== null;
    // A fault explains a missing reading only if it came first.
    const isMissing = reading === null && this.hasWorked && (!hasFault || this.isLost);
    this.missingSinceMs = isMissing ? Math.min(this.missingSinceMs, nowMs) : NEVER;
    const lostAtMs = this.reading === null ? this.missingSinceMs + settleMs : NEVER;
    this.isLost = nowMs >= lostAtMs;
    const stands = this.isLost && (!isDriving || this.isSilent);
    const silentAtMs = nowMs + RECOVERY_SETTLES * settleMs;
    this.silentAtMs = stands ? Math.min(this.silentAtMs, silentAtMs) : NEVER;
    this.isSilent = nowMs >= this.silentAtMs;
    if (this.isSilent) return NEVER;
    return this.isLost ? this.silentAtMs : lostAtMs;
  }
}
