/**
 * A robot's failed turns at each pad, and whether the pad or the robot is to blame. The backoff is
 * capped, so a dead pad or a blocked route is still retried periodically.
 */
import type { PadIndex } from '../../protocol/index.ts';
import type { PadOutlook } from './outlook.ts';

interface Failure {
  readonly times: number;
  readonly untilMs: number;
  /** Until this time, the robot uses the pad only if no other one works. */
  readonly suspectUntilMs: number | null;
  /** The pad has charged another robot since the first of these failures. */
  readonly worksForOthers: boolean;
}

/** The key for a backoff from all pads, used when the robot itself caused the failure. */
export const EVERY_PAD: PadIndex = -1;

/** The first delay equals the time to detect the failure. It then doubles, up to these limits. */
const BACK_OFF = { maxFactor: 8, maxMs: 30 * 60_000 } as const;
/** A pad is suspect for this many times the detection time, growing with each failure up to a cap. */
const SUSPECT = { factor: 16, growth: 4, maxMs: 12 * 3_600_000 } as const;

export class PadFailures {
  private readonly failures = new Map<PadIndex, Failure>();
  /** The pads that gave nothing since the last gain, and whether each has charged another robot since. */
  private readonly fruitless = new Map<PadIndex, boolean>();

  /** Returns the number of failures in a row. A pad on which the robot `hasGained` is not suspect. */
  noteFailure(pad: PadIndex, detectionMs: number, nowMs: number, hasGained = false): number {
    const { times = 0, worksForOthers = false } = this.failures.get(pad) ?? {};
    const delayMs = detectionMs * Math.min(2 ** times, BACK_OFF.maxFactor);
    const suspectMs = detectionMs * SUSPECT.factor * SUSPECT.growth ** times;
    this.failures.set(pad, {
      times: times + 1,
      untilMs: nowMs + Math.min(delayMs, BACK_OFF.maxMs),
      suspectUntilMs: hasGained ? null : nowMs + Math.min(suspectMs, SUSPECT.maxMs),
      worksForOthers,
    });
    return times + 1;
  }

  noteFruitless(pad: PadIndex): void {
    this.fruitless.set(pad, this.chargesOnlyOthers(pad));
  }

  /** After a visit without gain, the pad has charged another robot. */
  chargesOnlyOthers(pad: PadIndex): boolean {
    return this.fruitless.get(pad) ?? false;
  }

  noteSuccess(pad: PadIndex): void {
    this.failures.delete(pad);
    this.failures.delete(EVERY_PAD);
    this.fruitless.clear();
  }

  /** The pad may have been repaired. That counts only once, because a pad may fail for one robot. */
  noteOtherSuccess(pad: PadIndex): void {
    const failure = this.failures.get(pad);
    if (this.fruitless.has(pad)) this.fruitless.set(pad, true);
    if (failure && failure.suspectUntilMs !== null && !failure.worksForOthers)
      this.failures.set(pad, { ...failure, suspectUntilMs: null, worksForOthers: true });
  }

  has(pad: PadIndex): boolean {
    return this.failures.has(pad);
  }

  suspectUntilMs(pad: PadIndex): number | null {
    return this.failures.get(pad)?.suspectUntilMs ?? null;
  }

  backOff(pad: PadIndex, nowMs: number): PadOutlook['backOff'] {
    if (this.failures.size === 0) return null;
    const { times = 0, untilMs: ownMs = nowMs } = this.failures.get(pad) ?? {};
    const untilMs = Math.max(ownMs, this.failures.get(EVERY_PAD)?.untilMs ?? nowMs);
    return nowMs < untilMs ? { times, untilMs } : null;
  }
}
