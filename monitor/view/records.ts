/** What the fold and the history exchange, apart from the view. */

import type { AlarmView, SwarmView } from './view.ts';
import type { Delta } from './wire.ts';

export type Changes = Omit<Delta, 'type' | 'seq'>;

/**
 * How long the view needs to catch up after a gap. Members retry their broker at least every 5 s, and
 * connecting may take as long.
 */
export const CATCH_UP_MS = 15_000;

/** One robot's stay on a pad or in a corridor, as far as the fold knows it. */
export interface StayRecord {
  /** Identifies the stay within one fold. */
  readonly serial: number;
  readonly robot: string;
  readonly pad: string;
  readonly zone: string | null;
  readonly isCorridor: boolean;
  readonly fence: readonly [epoch: number, counter: number] | null;
  /** The admission, or with `isSinceUnknown`, the first sign of the stay. */
  readonly sinceMs: number;
  readonly isSinceUnknown: boolean;
  /** The monitor has seen the admission itself, so this is no stay of an earlier run. */
  readonly isEntrySeen: boolean;
  /** When the robot was last heard there. */
  readonly seenAtMs: number;
  /** When the robot or its pad reported the end. */
  readonly endedAtMs: number | null;
  readonly leaseEndsAtMs: number | null;
  readonly isOngoing: boolean;
  /** As in `HistoryCharge`, or `called-off` if the robot turned around before it docked. */
  readonly reason: string | null;
  readonly isStandby: boolean;
  readonly batteryBefore: number | null;
  readonly batteryAfter: number | null;
  /** The robot's reasons, as in logbook-text.ts. */
  readonly notes: readonly string[];
  /** The wait that the admission ended; null if it is unknown. */
  readonly waitMs: number | null;
}

export interface FoldRecords {
  /** The stays that have changed since the last call. */
  readonly stays: readonly StayRecord[];
  /** By `problemKey`: the alarms from before a gap that may turn out to continue. */
  readonly awaitedAlarms: ReadonlySet<string>;
}

/** What the history reads of the fold. */
export interface RecordedFold {
  view(): SwarmView;
  /** All raised alarms. The list in the view is capped. */
  allAlarms(): readonly AlarmView[];
  /** Call first: the wall clock's reading lets the fold notice a step. */
  records(atMs: number): FoldRecords;
}

/** What an earlier run of the monitor knew when it ended. */
export interface Recollection {
  readonly alarms: readonly AlarmView[];
  /** The waits that ended within the window of the statistics, oldest first. */
  readonly waits: readonly { readonly atMs: number; readonly lengthMs: number }[];
}
