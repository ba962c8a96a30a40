/**
 * The viewer's input: plain, precomputed data. A simulator report embeds it as JSON, and the
 * monitor's page builds it from the monitor's history. Long lists are stored as columns (one array per
 * field), which keeps reports small.
 *
 * Members are indices into `members`, with -1 for the world or for none. Strings are indices into
 * `words`. Lines are indices into `lines`, with -1 for none.
 */
import type { KindGroup } from './kinds.ts';
import type { MarkerId } from './markers.ts';
import type { Span } from './span.ts';

export interface Model extends Span {
  /** The local time zone's offset from UTC. Null if times are virtual, since the start of a run. */
  readonly offsetMs: number | null;
  /** A report opens at this time instead of its last violation. */
  readonly opensAtMs?: number;
  /**
   * What is known about frames: the outcome of each delivery (`heard`), only that they were `sent`,
   * or nothing (`lanes`, for long time ranges). With `lanes`, no member lines are drawn.
   */
  readonly known: 'heard' | 'sent' | 'lanes';
  readonly wrongs: readonly Violation[];
  readonly members: readonly { readonly id: string; readonly robot: boolean }[];
  readonly lanes: readonly Lane[];
  /** Bars on the members' lines. Here `row` is the member. */
  readonly memberBars: readonly Bar[];
  readonly batteries: readonly {
    readonly member: number;
    readonly atMs: readonly number[];
    /** 0..100. */
    readonly percent: readonly number[];
  }[];
  readonly kinds: readonly { readonly name: string; readonly group: KindGroup }[];
  readonly fates: readonly DeliveryOutcome[];
  readonly sorts: readonly { readonly name: string; readonly sign: MarkerId | null }[];
  readonly words: readonly string[];
  readonly frames: FrameColumns;
  readonly arrivals: ArrivalColumns;
  readonly happenings: EventColumns;
  /** The transcript. Each line is `3 * index + type`: 0 is a frame, 1 an arrival, 2 an event. */
  readonly lines: readonly number[];
}

/** An invariant violation or an alarm. It is flagged on the axis, and one key jumps to it. */
export interface Violation {
  readonly name: string;
  readonly atMs: number;
  readonly line: number;
  /** The time range that led up to it. */
  readonly focus: Span;
}

export type OutcomeGroup = 'heard' | 'refused' | 'lost';

/** The outcome of delivering a frame to one receiver. */
export interface DeliveryOutcome {
  readonly name: string;
  readonly group: OutcomeGroup;
  /** An explanation for the reader. */
  readonly help: string;
  /** How far the frame got, from 0 at its sender to 1 at its receiver. */
  readonly reach: number;
}

export interface Lane {
  /** The lane `wrong`, and lanes whose id starts with `leaders`, also appear in the overview. */
  readonly id: string;
  readonly title: string;
  /** The tooltip that explains the lane. */
  readonly help: string;
  readonly rows: number;
  readonly bars: readonly Bar[];
}

type Paint =
  | 'robot'
  | 'epoch'
  | 'fault'
  | 'warning'
  | 'wrong'
  | 'clash'
  | 'down'
  | 'frozen'
  | 'waiting'
  | 'inside';

export interface Bar extends Span {
  /** -1 spans all rows of the lane. */
  readonly row: number;
  readonly paint: Paint;
  /** The number of the robot or the epoch, which decides the colour. */
  readonly index: number;
  /** 0..1. A bar that represents only some of the acceptors is paler. */
  readonly strength: number;
  readonly label: string;
  readonly words: string;
  readonly line: number;
  /** The name of the fault, for the filter. */
  readonly fault?: string;
}

/** In sending order. */
export interface FrameColumns {
  readonly name: readonly string[];
  readonly sender: readonly number[];
  readonly kind: readonly number[];
  readonly bytes: readonly number[];
  readonly words: readonly number[];
  readonly sentMs: readonly number[];
  /** 0 if the trace does not record the send. `sentMs` is then the frame's first appearance. */
  readonly seenSent: readonly (0 | 1)[];
}

export interface ArrivalColumns {
  readonly frame: readonly number[];
  /** -1 if the frame never left its sender. */
  readonly to: readonly number[];
  readonly atMs: readonly number[];
  readonly fate: readonly number[];
}

export interface EventColumns {
  readonly atMs: readonly number[];
  readonly member: readonly number[];
  readonly sort: readonly number[];
  readonly words: readonly number[];
}

/** Completes a lane with the number of rows that its bars need. */
export function laneOf(lane: Omit<Lane, 'rows'>): Lane {
  return { ...lane, rows: Math.max(1, ...lane.bars.map(({ row }) => row + 1)) };
}
