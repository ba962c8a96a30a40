/**
 * The JSON messages between the monitor and the page.
 *
 * The event stream (/api/live) carries a snapshot and then deltas, at most ten a second. The monitor sends
 * something at least once a second, so silence means that the page is not live.
 */
import type { OperatorVerb, OrderName } from '../../src/roles/index.ts';
import type { EventName, EventRecord } from '../../src/runtime/trace.ts';
import type { AlarmView, PadView, RobotView, SwarmView, ZoneView } from './view.ts';

// The page may not import `src` itself.
export { parseJson } from '../../src/common/json.ts';

export type MonitorMessage = Snapshot | Delta | Tick | LiveEvents;

export interface Snapshot {
  readonly type: 'snapshot';
  readonly seq: number;
  readonly view: SwarmView;
  /** Whether this monitor takes commands from the page, given a token. */
  readonly commands: boolean;
}

/** Records replace those with the same id, and null removes one. Absent parts are unchanged. */
export interface Delta extends Partial<Pick<SwarmView, 'broker' | 'alarms' | 'figures' | 'hub'>> {
  readonly type: 'delta';
  /** One more than the previous message's. After a gap the page requests a new snapshot. */
  readonly seq: number;
  readonly atMs: number;
  readonly zones?: Readonly<Record<string, ZoneView | null>>;
  readonly robots?: Readonly<Record<string, RobotView | null>>;
  readonly pads?: Readonly<Record<string, PadView | null>>;
  /** Sent with `alarms`, unless that list is complete. */
  readonly omittedAlarms?: number;
}

interface Tick {
  readonly type: 'tick';
  readonly atMs: number;
}

/** Members' events as they arrive, for the timeline. Some are omitted in a flood. */
interface LiveEvents {
  readonly type: 'events';
  readonly events: readonly HistoryEvent[];
}

/** Any release may have stored it. */
export type StoredRecord = Partial<EventRecord>;

/**
 * A member's event (docs/reference/mqtt.md) with its arrival time at the monitor. `id` increases, and
 * `what` holds the complete record.
 */
export interface HistoryEvent {
  readonly id: number;
  readonly atMs: number;
  readonly from: string;
  readonly event: EventName;
  readonly pad: string | null;
  readonly what: StoredRecord;
}

/** A frame that the monitor heard on the radio topic. */
export interface HistoryFrame {
  readonly atMs: number;
  readonly zone: string;
  readonly from: string;
  readonly kind: string;
  /** The addressee, if the frame has one. */
  readonly to: string | null;
  readonly pad: string | null;
  readonly bytes: number;
}

/** A time of which the history knows nothing. `untilMs` is null while it lasts. */
export interface HistoryGap {
  readonly fromMs: number;
  readonly untilMs: number | null;
  /** The monitor was not running, had lost its broker, or could not write. */
  readonly cause: 'monitor' | 'broker' | 'disk';
}

/** With either mark, the times cover only the part that the monitor saw. */
export interface Uncertainty {
  readonly isSinceUnknown?: true;
  readonly isEndUnknown?: true;
}

/** A robot's stay on a pad. `untilMs` is null if the stay has not ended. */
export interface HistoryStay extends Uncertainty {
  readonly pad: string;
  readonly robot: string;
  readonly fromMs: number;
  readonly untilMs: number | null;
  readonly fence: readonly [number, number] | null;
  /** The levels before and after a charge, if both are known. */
  readonly battery?: readonly [before: number, after: number];
}

/** An instantaneous event on the timeline. */
export interface HistoryMark {
  readonly atMs: number;
  readonly what: 'election' | 'leader' | 'mint' | 'fault' | 'command';
  readonly from: string;
  readonly pad: string | null;
  readonly epoch: number | null;
  /** A description for the reader. */
  readonly text: string;
}

export interface RangeAnswer {
  readonly schemaVersion: 1;
  readonly fromMs: number;
  readonly toMs: number;
  /** The result is incomplete. Request a shorter range. */
  readonly truncated: boolean;
}

/** GET /api/history/timeline?from=MS&to=MS[&zone=Z] */
export interface TimelineAnswer extends RangeAnswer {
  readonly stays: readonly HistoryStay[];
  readonly marks: readonly HistoryMark[];
  /** Alarms that overlap the range. */
  readonly alarms: readonly HistoryAlarm[];
  /** Present if the range has any. */
  readonly gaps?: readonly HistoryGap[];
}

export type Activity =
  'working' | 'waiting' | 'driving' | 'charging' | 'parked' | 'fault' | 'offline';

/** `untilMs` is null if the activity has not ended. */
export interface HistoryActivity extends Uncertainty {
  readonly activity: Activity;
  readonly fromMs: number;
  readonly untilMs: number | null;
}

/** GET /api/history/activities?from=MS&to=MS&member=ID...: what each robot did, oldest first. */
export interface ActivitiesAnswer {
  readonly schemaVersion: 1;
  readonly robots: Readonly<Record<string, readonly HistoryActivity[]>>;
  /** The oldest activities are missing. Request a shorter range. */
  readonly truncated: boolean;
}

export interface HistoryAlarm extends Omit<AlarmView, 'code'>, Uncertainty {
  /** Null if an earlier release recorded the alarm. */
  readonly code: string | null;
  readonly untilMs: number | null;
}

/** GET /api/history/around?at=MS&window=MS[&zone=Z]: all events and frames of that time. */
export interface AroundAnswer extends RangeAnswer {
  readonly events: readonly HistoryEvent[];
  readonly frames: readonly HistoryFrame[];
}

/**
 * GET /api/history/series?from=MS&to=MS&name=battery[&member=ID...]. Columns of equal length, as uPlot takes them; points
 * are thinned to at most 2,000 a series.
 */
export interface SeriesAnswer {
  readonly schemaVersion: 1;
  readonly name: SeriesName;
  readonly atMs: readonly number[];
  /** Keyed by member, `p50`, `p99`, `framesPerEntry` or frame kind. Null means no data. */
  readonly series: SeriesColumns;
  /** A point is the last value of its interval. These are the extremes, unless all equal it. */
  readonly lowest?: SeriesColumns;
  readonly highest?: SeriesColumns;
  /** Present if the range has any. */
  readonly gaps?: readonly HistoryGap[];
}

type SeriesColumns = Readonly<Record<string, readonly (number | null)[]>>;

export const SERIES = ['battery', 'wait', 'frames-per-entry', 'radio-share'] as const;
export type SeriesName = (typeof SERIES)[number];

/** GET /api/history/commands?from=MS&to=MS: the command log, newest first. */
export interface CommandsAnswer {
  readonly schemaVersion: 1;
  readonly commands: readonly HistoryCommand[];
}

export interface HistoryCommand extends Omit<CommandRequest, 'verb'> {
  readonly verb: OrderName | 'looked';
  /** The zone of `travel`, or the change of `member`. */
  readonly argument?: string;
  readonly atMs: number;
  /** The token's owner, or the unverified name that another client gave. Empty if it gave none. */
  readonly by: string;
  /** `sent` until a reply arrives. */
  readonly outcome: 'sent' | 'ok' | 'refused' | 'no-answer';
  readonly error: string | null;
}

/**
 * POST /api/command with `Authorization: Bearer TOKEN`. Answers CommandAnswer with 200, 400 (not understood), 401 (no
 * such token), 403 (read-only), 504 (the member did not answer).
 */
export interface CommandRequest {
  /** `looked` acknowledges an offline member. It goes to all monitors, not to the member. */
  readonly verb: OperatorVerb | 'stop' | 'looked';
  /** A robot; or a pad, with `release`, `hold`, `drain`, `resume`, `stop` and `looked`. */
  readonly member: string;
  /** Needed to release a pad on behalf of a robot; otherwise null. */
  readonly reason: string | null;
  /** The robot that the sender has moved away. A release then ends no other robot's turn. */
  readonly moved?: string;
  /** For the `charge` of a robot: the level, and the deadline as a time or a duration. */
  readonly to?: string;
  readonly until?: string;
  /** `ID/SINCE_MS`. The command is sent only while that alarm advises it. */
  readonly alarm?: string;
}

export interface CommandAnswer {
  readonly schemaVersion: 1;
  readonly ok: boolean;
  /** Why the accepted command will not have its usual result, and the fix. */
  readonly warning?: string;
  readonly error: string | null;
  /** Present if the member refused the command because of its signature. */
  readonly code?: string;
  /** For the `charge` of a robot: the name of the request in its state. */
  readonly transaction?: string;
}

// GET /api/history/trace?from=MS&to=MS: the members' event records as NDJSON.
// GET /api/state: SwarmView. GET /metrics: Prometheus.
// GET /healthz: 200 `ok`, or 503 while the broker is down.

/** The answer of `/api/output`. */
export type { OutputLine, ProgramOutput } from '../../src/runtime/software.ts';

/** Each level includes those before it. */
export const ACCESS_LEVELS = ['none', 'read', 'charging', 'command'] as const;
export type AccessLevel = (typeof ACCESS_LEVELS)[number];

/** The answer of `/api/session`. */
export interface Session {
  readonly schemaVersion: 1;
  /** The name of the request's token, or null. */
  readonly name: string | null;
  readonly access: AccessLevel;
  /** How to get a token in this installation. */
  readonly tokenHelp: string;
  /** How long the monitor waits for a member's reply to a command. */
  readonly replyWithinMs: number;
}

/** The page sends its origin in this header, without which its cookie does not count. */
export const PAGE_HEADER = 'x-roost-page';

/** How many commands the monitor accepts from one token. */
export const COMMAND_LIMIT = { burst: 20, perSecond: 2 } as const;
