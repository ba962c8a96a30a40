/**
 * Limits the records of a long run to what fits in one report: all events, but only the latest
 * frames. Most records are frames, one per receiver, so dropping those first keeps far more of the
 * run.
 */
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { describeEvent } from '../../viewer/describe-event.ts';
import { WORLD } from '../../viewer/fields.ts';

/** Times in milliseconds; 0: nothing was left out. */
export interface LeftOut {
  /** Frames before this time were dropped. */
  readonly framesBeforeMs: number;
  /** All records before this time were dropped. */
  readonly allBeforeMs: number;
}

const MAX_RECORDS = 120_000;

export class KeptRecords {
  private readonly max: number;
  private records: TraceRecord[] = [];
  private left: LeftOut = { framesBeforeMs: 0, allBeforeMs: 0 };

  constructor(max = MAX_RECORDS) {
    this.max = max;
  }

  add(record: TraceRecord): void {
    this.records.push(record);
    if (this.records.length >= 2 * this.max) this.thin();
  }

  end(): { readonly records: readonly TraceRecord[]; readonly left: LeftOut } {
    if (this.records.length > this.max) this.thin();
    return { records: this.records, left: this.left };
  }

  private thin(): void {
    // A run of weeks has too many events as well. Reserve half of the limit for frames.
    const events = this.records.filter((record) => !isBulk(record));
    const first = events[events.length - Math.floor(this.max / 2)];
    if (first !== undefined && events[0] !== first) {
      this.records.splice(0, this.records.indexOf(first));
      this.left = { framesBeforeMs: first.mono, allBeforeMs: first.mono };
    }
    let over = this.records.length - this.max;
    this.records = this.records.filter((record) => {
      if (over <= 0 || !isBulk(record)) return true;
      over -= 1;
      this.left = { ...this.left, framesBeforeMs: record.mono };
      return false;
    });
  }
}

/** Frames, and what only a replay needs. */
function isBulk(record: TraceRecord): boolean {
  if (record.frame !== undefined) return true;
  return record.event !== 'battery' && describeEvent(record, record.from === WORLD) === null;
}
