/**
 * Causal order of transcript lines, computed with vector clocks. Each line of a member is one of
 * its events, and receiving a frame merges the sender's clock into the receiver's.
 */
import { LINE_TYPE, type ModelIndex } from './model-index.ts';
import {
  concurrent,
  happenedBefore,
  receive,
  start,
  tick,
  type VectorTime,
} from './vector-time.ts';

/** The causal relation of one line to another. */
export type Relation = 'before' | 'after' | 'concurrent';

export class Causality {
  private readonly data: ModelIndex;
  /** Indexed by line. Computed on first use. */
  private times: readonly (VectorTime | null)[] | null = null;

  constructor(data: ModelIndex) {
    this.data = data;
  }

  /** The relation of `line` to `other`. Null for the same line, or if either has no vector time. */
  relation(line: number, other: number): Relation | null {
    if (line === other || other < 0) return null;
    const [time, otherTime] = [this.timeOf(line), this.timeOf(other)];
    if (!time || !otherTime) return null;
    if (concurrent(time, otherTime)) return 'concurrent';
    return happenedBefore(time, otherTime) ? 'before' : 'after';
  }

  /** Null for world events and lost frames, and if the model has no delivery information. */
  timeOf(line: number): VectorTime | null {
    if (this.data.model.known !== 'heard') return null;
    this.times ??= timesOf(this.data);
    return this.times[line] ?? null;
  }
}

function timesOf(data: ModelIndex): (VectorTime | null)[] {
  const clocks = data.model.members.map((_, __, { length }) => start(length));
  const times: (VectorTime | null)[] = [];
  for (let line = 0; line < data.atMs.length; line += 1) {
    const member = data.memberOf(line);
    const clock = clocks[member];
    if (!clock || isLost(data, line)) {
      times.push(null);
      continue;
    }
    // A frame's line precedes the lines of its arrivals.
    const sent = times[data.lineOfFrame[data.frameOf(line)] ?? -1];
    const time = sent ? receive(clock, sent, member) : tick(clock, member);
    clocks[member] = time;
    times.push(time);
  }
  return times;
}

/** A lost frame does not advance the receiver's clock. */
function isLost({ what, ref, model }: ModelIndex, line: number): boolean {
  if (what[line] !== LINE_TYPE.arrival) return false;
  return model.fates[model.arrivals.fate[ref[line]!]!]!.group === 'lost';
}
