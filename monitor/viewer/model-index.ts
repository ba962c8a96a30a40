/** Indices over a model, for fast lookups by time window and by transcript line. */
import type { Model } from './model.ts';
import type { Span } from './span.ts';

/** The types of transcript lines. */
export const LINE_TYPE = { frame: 0, arrival: 1, event: 2 } as const;

/** Window queries skip frames in chunks of this size. */
const CHUNK = 128;

/**
 * Identifies a line by its time and its position among lines with the same time. Unlike a line
 * index, this stays valid when the model is rebuilt.
 */
export interface Moment {
  readonly atMs: number;
  readonly nth: number;
}

export class ModelIndex {
  readonly model: Model;
  /** Indexed by line: its type, its index in that type's columns, and its time. */
  readonly what: Uint8Array;
  readonly ref: Int32Array;
  readonly atMs: Float64Array;
  readonly lineOfFrame: Int32Array;
  readonly lineOfArrival: Int32Array;
  readonly lineOfEvent: Int32Array;
  readonly sentMs: Float64Array;
  readonly eventTimesMs: Float64Array;
  /** Arrival indices sorted by frame, and the offset at which each frame's arrivals start. */
  private readonly byFrame: Int32Array;
  private readonly firstOf: Int32Array;
  /** The latest arrival time in each chunk of frames. */
  private readonly lastMs: Float64Array;

  constructor(model: Model) {
    this.model = model;
    const { lines, frames, arrivals, happenings } = model;
    this.what = Uint8Array.from(lines, (line) => line % 3);
    this.ref = Int32Array.from(lines, (line) => Math.floor(line / 3));
    const times = [frames.sentMs, arrivals.atMs, happenings.atMs];
    this.atMs = Float64Array.from(lines, (line) => times[line % 3]![Math.floor(line / 3)]!);
    const linesOf = times.map(({ length }) => new Int32Array(length).fill(-1));
    lines.forEach((_, line) => {
      linesOf[this.what[line]!]![this.ref[line]!] = line;
    });
    [this.lineOfFrame, this.lineOfArrival, this.lineOfEvent] = linesOf as [
      Int32Array,
      Int32Array,
      Int32Array,
    ];
    this.sentMs = Float64Array.from(frames.sentMs);
    this.eventTimesMs = Float64Array.from(happenings.atMs);

    const count = frames.name.length;
    this.firstOf = new Int32Array(count + 1);
    for (const frame of arrivals.frame) this.firstOf[frame + 1]! += 1;
    for (let frame = 0; frame < count; frame += 1) this.firstOf[frame + 1]! += this.firstOf[frame]!;
    this.byFrame = new Int32Array(arrivals.frame.length);
    this.lastMs = new Float64Array(Math.ceil(count / CHUNK)).fill(Number.NEGATIVE_INFINITY);
    const next = this.firstOf.slice();
    arrivals.frame.forEach((frame, arrival) => {
      this.byFrame[next[frame]!] = arrival;
      next[frame]! += 1;
      const chunk = Math.floor(frame / CHUNK);
      this.lastMs[chunk] = Math.max(this.lastMs[chunk]!, arrivals.atMs[arrival]!);
    });
  }

  /** The member that a line is about, -1 for the world. */
  memberOf(line: number): number {
    const { frames, arrivals, happenings } = this.model;
    return [frames.sender, arrivals.to, happenings.member][this.what[line]!]![this.ref[line]!]!;
  }

  /** The frame that a line is about, or -1. */
  frameOf(line: number): number {
    const ref = this.ref[line]!;
    if (this.what[line] === LINE_TYPE.frame) return ref;
    return this.what[line] === LINE_TYPE.arrival ? this.model.arrivals.frame[ref]! : -1;
  }

  /** The first line at or after `atMs`, or the last line if there is none. */
  lineAt(atMs: number): number {
    return Math.min(lowerBound(this.atMs, atMs), this.atMs.length - 1);
  }

  momentOf(line: number): Moment {
    const atMs = this.atMs[line]!;
    return { atMs, nth: line - lowerBound(this.atMs, atMs) };
  }

  /** The line that a moment identifies, or else the line nearest in time. */
  lineOf({ atMs, nth }: Moment): number {
    const first = lowerBound(this.atMs, atMs);
    if (this.atMs[first + nth] === atMs) return first + nth;
    const [before, after] = [this.atMs[first - 1], this.atMs[first]];
    if (before === undefined) return Math.min(first, this.atMs.length - 1);
    return after === undefined || atMs - before < after - atMs ? first - 1 : first;
  }

  /** Frames sent or received within a window, in sending order. May include a few others. */
  framesWithin(view: Span): number[] {
    const found: number[] = [];
    const end = lowerBound(this.sentMs, view.toMs);
    for (let from = 0; from < end; from += CHUNK) {
      const to = Math.min(end, from + CHUNK);
      // Skip a chunk whose frames were all sent and received before the window.
      if (this.lastMs[from / CHUNK]! < view.fromMs && this.sentMs[to - 1]! < view.fromMs) continue;
      for (let frame = from; frame < to; frame += 1) found.push(frame);
    }
    return found;
  }

  /** The indices of a frame's arrivals. */
  arrivalsOf(frame: number): Int32Array {
    return this.byFrame.subarray(this.firstOf[frame], this.firstOf[frame + 1]);
  }

  nameOf(member: number): string {
    return this.model.members[member]?.id ?? 'world';
  }
}

/** Binary search: the index of the first value in a sorted list that is at least `min`. */
export function lowerBound(values: ArrayLike<number>, min: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (values[middle]! < min) low = middle + 1;
    else high = middle;
  }
  return low;
}
