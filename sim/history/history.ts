/** What happened to the robots and pads of one zone, as plain data. Times are virtual milliseconds. */
import type { RequestStatus } from '../../src/roles/index.ts';

export type Point = readonly [atMs: number, percent: number];

/** Disjoint and in order of time. */
export type Spans = readonly (readonly [fromMs: number, toMs: number])[];

export interface RobotHistory {
  readonly id: string;
  readonly levels: {
    readonly chargeTo: number;
    readonly topUpBelow: number | null;
    readonly requestBelow: number;
    readonly criticalBelow: number;
  };
  /** The true battery level. Thinning keeps the peaks and troughs. */
  readonly battery: readonly Point[];
  readonly charging: Spans;
  /** The robot has stopped working and is not yet on its way to a pad. It need not be queued. */
  readonly stopped: Spans;
  /** Exact, whereas `stopped` may have merged neighbouring spans. */
  readonly stoppedMs: number;
  readonly longestStopMs: number;
  /** A parked robot has no work to lose, so it never counts as stopped. */
  readonly parkedMs: number;
  readonly lowestBattery: number;
  readonly workedMs: number;
  readonly dockings: number;
  readonly chargesInterrupted: number;
  /** The first interrupted charges. */
  readonly interruptions: readonly Point[];
  /** Charges and trips to a pad that ended because the lease was not renewed. */
  readonly leasesLost: number;
  /** Trips to a pad that exceeded the approach timeout. */
  readonly tripsTimedOut: number;
  readonly ranEmpty: number;
  /** When the battery ran empty, for the first such events. */
  readonly emptyAtMs: readonly number[];
}

export interface PadHistory {
  readonly id: string;
  /** A robot is docked. */
  readonly charging: Spans;
  /** A robot is driving to or from the pad. */
  readonly reserved: Spans;
}

/** The result of a robot's request, with its true level at that time. */
export interface DeadlineResult extends Pick<RequestStatus, 'to' | 'status' | 'cause'> {
  readonly robot: string;
  /** The deadline, in minutes since Monday 00:00 of the first week. */
  readonly minute: number;
  readonly percent: number;
}

export interface ZoneHistory {
  readonly zone: string;
  readonly endMs: number;
  /** Only the robots that ran. */
  readonly robots: readonly RobotHistory[];
  readonly pads: readonly PadHistory[];
  /** The mean number of stopped robots in each of equal intervals from the start. */
  readonly queue: { readonly intervalMs: number; readonly means: readonly number[] };
  /** When a window of the schedule was active. */
  readonly windows: Spans;
  readonly jobs: { readonly done: number; readonly interrupted: number } | null;
  /** Each robot's battery level at each start of its shift. */
  readonly shiftStartLevels: readonly number[];
  readonly deadlines: readonly DeadlineResult[];
}
