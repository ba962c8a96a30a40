/**
 * Statistics over the last ten minutes.
 *
 * Frames that the monitor receives itself are counted with their sizes. If it receives none, the
 * members' counts of sent frames are summed instead. Those have no sizes, so radio shares are then
 * by number of frames.
 */

import type { Measurement } from '../telemetry.ts';
import type { FiguresView } from '../view.ts';
import type { CounterIncrease } from './frames.ts';
import { nearestRank, WINDOW_MS, WindowSums, WindowValues } from './window.ts';

/** More kinds of frames than the protocol has. */
const MAX_KINDS = 64;

export class Figures {
  private readonly startedAtMs: number;
  private entriesInAll = 0;
  private readonly entries = new WindowSums(1);
  private readonly waits = new WindowValues();
  private readonly heardFrames = new WindowSums(1);
  private readonly heardBytes = new WindowSums(MAX_KINDS);
  private readonly reportedFrames = new WindowSums(MAX_KINDS);

  constructor(startedAtMs: number) {
    this.startedAtMs = startedAtMs;
  }

  noteMeasurement({ of, isCorridor, lengthMs }: Measurement, atMs: number): void {
    if (of !== 'wait' || isCorridor) return;
    this.entriesInAll += 1;
    this.entries.add('all', 1, atMs);
    if (lengthMs !== null) this.waits.add(lengthMs, atMs);
  }

  /** Adds a wait that an earlier run has measured. */
  recallWait(lengthMs: number, atMs: number): void {
    this.waits.add(lengthMs, atMs);
  }

  noteFrame(kind: string, bytes: number, atMs: number): void {
    this.heardFrames.add('all', 1, atMs);
    this.heardBytes.add(kind, bytes, atMs);
  }

  noteIncrease({ sent }: CounterIncrease, atMs: number): void {
    for (const [kind, count] of sent) this.reportedFrames.add(kind, count, atMs);
  }

  /** `starts` has the start of each wait in progress. */
  view(nowMs: number, starts: readonly number[] = []): FiguresView {
    const entries = this.entries.totals(nowMs).get('all') ?? 0;
    const heard = this.heardFrames.totals(nowMs).get('all') ?? 0;
    const shares = heard > 0 ? this.heardBytes.totals(nowMs) : this.reportedFrames.totals(nowMs);
    const sum = [...shares.values()].reduce((total, amount) => total + amount, 0);
    const frames = heard > 0 ? heard : sum;
    const watchedMs = Math.min(WINDOW_MS, nowMs - this.startedAtMs);
    const ended = this.waits.sorted(nowMs);
    const all = [...ended, ...starts.map((sinceMs) => nowMs - sinceMs)].sort((a, b) => a - b);
    // A wait in progress is only a lower bound, so it must not pull a quantile down.
    const quantile = (share: number) =>
      all.length === 0 ? null : Math.max(nearestRank(all, share)!, nearestRank(ended, share) ?? 0);
    const sinceMs = starts.reduce((a, b) => Math.min(a, b), nowMs);
    return {
      entries,
      entriesInAll: this.entriesInAll,
      waitP50Ms: quantile(0.5),
      waitP99Ms: quantile(0.99),
      ...(starts.length > 0 && { waiting: { robots: starts.length, sinceMs } }),
      framesPerEntry: entries > 0 && frames > 0 ? rounded(frames / entries) : null,
      radioShare: Object.fromEntries(
        [...shares]
          .sort(([, one], [, other]) => other - one)
          .map(([k, n]) => [k, rounded(n / sum)]),
      ),
      framesPerSecond: frames > 0 && watchedMs > 0 ? rounded((frames * 1000) / watchedMs) : null,
    };
  }
}

/** Rounds to three decimals. More precision would cause a delta on every update. */
function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}
