/**
 * Limits the records of a long run to what fits in one page: those nearest to one moment. Most
 * records are frames, one per receiver, so dropping those first keeps far more of the run.
 */

import { describeEvent } from '../../monitor/viewer/describe-event.ts';
import { WORLD } from '../../monitor/viewer/fields.ts';
import type { Span } from '../../monitor/viewer/span.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

/** The times within which nothing was left out. Null if that is the whole run. */
export interface Kept {
  readonly frames: Span | null;
  readonly events: Span | null;
}

const MAX_RECORDS = 120_000;

export class KeptRecords {
  private readonly focusMs: number | null;
  private readonly max: number;
  private records: TraceRecord[] = [];
  /** Records are dropped from these distances on. */
  private readonly reach = { frames: Number.POSITIVE_INFINITY, events: Number.POSITIVE_INFINITY };

  /** A null focus is the end of the run. */
  constructor(focusMs: number | null, max = MAX_RECORDS) {
    this.focusMs = focusMs;
    this.max = max;
  }

  /** Records may come in any order. */
  add(record: TraceRecord): void {
    if (this.isInReach(record)) this.records.push(record);
    if (this.records.length >= 2 * this.max) this.thin();
  }

  /** The records are in order of time. */
  end(): { readonly records: readonly TraceRecord[]; readonly kept: Kept } {
    if (this.records.length > this.max) this.thin();
    const records = this.records.sort((a, b) => a.mono - b.mono);
    const spanOf = (reach: number): Span | null => {
      if (reach === Number.POSITIVE_INFINITY) return null;
      const near = records.filter((record) => this.distanceOf(record) < reach);
      return { fromMs: near[0]?.mono ?? 0, toMs: near.at(-1)?.mono ?? 0 };
    };
    return {
      records,
      kept: { frames: spanOf(this.reach.frames), events: spanOf(this.reach.events) },
    };
  }

  private thin(): void {
    const { reach, max } = this;
    const { frames = [], events = [] } = Object.groupBy(this.records, tierOf);
    const distanceAt = (some: readonly TraceRecord[], rank: number): number =>
      Float64Array.from(some, (one) => this.distanceOf(one)).sort()[rank] ??
      Number.POSITIVE_INFINITY;
    // A run of weeks has too many events as well. Reserve half of the limit for frames.
    const maxEvents = Math.min(events.length, Math.floor(max / 2));
    reach.events = Math.min(reach.events, distanceAt(events, maxEvents));
    reach.frames = Math.min(reach.frames, reach.events, distanceAt(frames, max - maxEvents));
    this.records = this.records.filter((record) => this.isInReach(record));
  }

  private isInReach(record: TraceRecord): boolean {
    const distance = this.distanceOf(record);
    return distance < this.reach.frames || distance < this.reach[tierOf(record)];
  }

  private distanceOf({ mono }: TraceRecord): number {
    return this.focusMs === null ? -mono : Math.abs(mono - this.focusMs);
  }
}

/** What only a replay needs counts as frames. */
function tierOf(record: TraceRecord): keyof Kept {
  if (record.frame !== undefined) return 'frames';
  const isShown =
    record.event === 'battery' || describeEvent(record, record.from === WORLD) !== null;
  return isShown ? 'events' : 'frames';
}
