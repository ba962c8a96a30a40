/**
 * Statistics over the last ten minutes.
 *
 * Frames that the monitor receives itself are counted with their sizes. If it receives none, the
 * members' counts of sent frames are summed instead. Those have no sizes, so radio shares are then
 * by number of frames.
 */

import type { Measurement } from '../telemetry.ts';
import type { FiguresView } from '../view.ts';
import type { CounterIncrease } from './reports.ts';

export const WINDOW_MS = 600_000;
const SPAN_MS = 10_000;
const MAX_VALUES = 10_000;
/** More kinds of frames than the protocol has. */
const MAX_KINDS = 64;

export class Figures {
  private readonly startedAtMs: number;
  private entriesInAll = 0;
  private readonly entries = new WindowSums();
  private readonly waits = new WindowValues();
  private readonly heardFrames = new WindowSums();
  private readonly heardBytes = new WindowSums();
  private readonly reportedFrames = new WindowSums();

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

// Sliding windows over the last ten minutes. Sums are kept in ten-second buckets, so memory does
// not grow with traffic.

/** Sums by key. */
class WindowSums {
  private spans: { readonly startMs: number; readonly sums: Map<string, number> }[] = [];

  add(key: string, amount: number, atMs: number): void {
    let last = this.spans.at(-1);
    if (!last || atMs - last.startMs >= SPAN_MS) {
      last = { startMs: atMs, sums: new Map() };
      this.spans.push(last);
      this.forget(atMs);
    }
    const { sums } = last;
    const known = sums.get(key);
    if (known !== undefined || sums.size < MAX_KINDS) sums.set(key, (known ?? 0) + amount);
  }

  totals(nowMs: number): Map<string, number> {
    this.forget(nowMs);
    const totals = new Map<string, number>();
    for (const { sums } of this.spans)
      for (const [key, sum] of sums) totals.set(key, (totals.get(key) ?? 0) + sum);
    return totals;
  }

  private forget(nowMs: number): void {
    while (this.spans.length > 0 && nowMs - this.spans[0]!.startMs > WINDOW_MS) this.spans.shift();
  }
}

/** Individual values. On overflow the older half is dropped. */
class WindowValues {
  private values: { readonly atMs: number; readonly value: number }[] = [];

  add(value: number, atMs: number): void {
    this.values.push({ atMs, value });
    if (this.values.length > MAX_VALUES) this.values = this.values.slice(MAX_VALUES / 2);
  }

  sorted(nowMs: number): number[] {
    this.values = this.values.filter(({ atMs }) => nowMs - atMs <= WINDOW_MS);
    return this.values.map(({ value }) => value).sort((one, other) => one - other);
  }
}

/** The nearest-rank quantile of sorted values. */
function nearestRank(sorted: readonly number[], share: number): number | null {
  if (sorted.length === 0) return null;
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)]!;
}
