/**
 * The state of a swarm at one moment, as the monitor sends it to the page, the terminal and
 * `hub/state`.
 *
 * The view is flat: small records by id, each sent whole when it changes (wire.ts). All times are
 * milliseconds since 1970 on the monitor's clock, so members' clocks are never compared. `null` means
 * unknown.
 */

import type { FixPart } from '../../src/protocol/fix.ts';
import type { GuardName } from '../../src/protocol/index.ts';
import type { BatteryFacts } from '../../src/roles/index.ts';
import type { BridgeStatus, LinkStatus, Position } from '../../src/runtime/member-state.ts';
import type { ProgramError, Software } from '../../src/runtime/software.ts';
import type { Reported, ReportedPhase, ReportedService } from './telemetry.ts';

export interface SwarmView {
  readonly schemaVersion: 1;
  readonly swarm: string;
  /** The time of this view. */
  readonly atMs: number;
  readonly broker: BrokerView;
  readonly zones: Readonly<Record<string, ZoneView>>;
  readonly robots: Readonly<Record<string, RobotView>>;
  readonly pads: Readonly<Record<string, PadView>>;
  /** Causes by severity, then by age. Each cause is followed by its consequences. */
  readonly alarms: readonly AlarmView[];
  /** How many raised alarms did not fit into `alarms`. Absent if the list is complete. */
  readonly omittedAlarms?: number;
  readonly figures: FiguresView;
  readonly hub: MonitorView;
}

/** The monitor's broker connection. While it is down, the rest of the view is stale. */
export interface BrokerView {
  readonly up: boolean;
  readonly sinceMs: number;
  /** Why the connection is down. */
  readonly reason: string | null;
  /** What an outage of the broker means for charging. Present after the connection has failed. */
  readonly effect?: string;
}

export interface ZoneView {
  readonly id: string;
  readonly leader: string | null;
  readonly epoch: number;
  readonly leaderSinceMs: number | null;
  /** The number of online members, and of all known members. */
  readonly online: number;
  readonly members: number;
}

/** What robots and pads have in common. */
export interface MemberView {
  readonly id: string;
  /** The display name, if it has one. The ID is appended if another member has the same name. */
  readonly name?: string;
  readonly zone: string | null;
  /** From the availability topic or a live message. Null before the first, and with `no-data`. */
  readonly online: boolean | null;
  /**
   * Present while the availability topic cannot be trusted. `no-data`: it says online, but the last
   * state is too old. `gateway`: it says offline only because the member's gateway went offline.
   */
  readonly unknown?: 'no-data' | 'gateway';
  /** When `online` last changed. */
  readonly onlineSinceMs: number | null;
  /** The time of the last state. A retained one counts only while it is not stale. */
  readonly heardAtMs: number | null;
  /** The data may be out of date. A recent retained state of an online member is not stale. */
  readonly stale: boolean;
  /** The member is offline and an operator has acknowledged that. Reset by its next message. */
  readonly looked: boolean;
  /** The position; null for the many members that report none. */
  readonly at: Position | null;
  readonly boot: number | null;
  readonly standing: Reported<'standing'> | null;
  readonly leader: string | null;
  readonly epoch: number | null;
  readonly fault: string | null;
  /** The stable code of `fault` (docs/run/alarms.md). Present only while there is a fault. */
  readonly faultCode?: string;
  /** Present while the member's program is starting, which is no fault. */
  readonly isStarting?: true;
  readonly alarm: string | null;
  /** The stable code of `alarm`. Present only while there is an alarm. */
  readonly alarmCode?: string;
  /** The pad that a robot's alarm is about, if any. */
  readonly alarmPad?: string;
  /** Its alarms, the most severe first, if it has any. `text` is a sentence that names the member. */
  readonly alarms?: readonly (ReportedAlarm & { readonly text: string })[];
  /** The id of the gateway that forwards the member's telemetry. */
  readonly via: string | null;
  readonly health: HealthView;
  /** Present if the member has several links. */
  readonly links?: readonly LinkStatus[];
  readonly clock: ClockView | null;
  /** Absent before the first state, and behind a gateway. */
  readonly software?: SoftwareView;
  /** The last error of the owner's program, which may have recovered since. */
  readonly programError?: ProgramError;
}

export type SoftwareView = Software;

export interface RobotView extends MemberView {
  readonly phase: ReportedPhase | null;
  readonly phaseSinceMs: number | null;
  /** Percent. */
  readonly battery: number | null;
  readonly place: Reported<'place'> | null;
  readonly charging: boolean | null;
  readonly held: boolean;
  /** Present while the robot is out of service. It then also counts as held and parked. */
  readonly disabled?: true;
  /** `operator` or `schedule`. Present in any phase while the robot has been told to park. */
  readonly parkedBy?: Reported<'parkedBy'>;
  /** `long-wait` or `outage`. Present while the robot has stopped working to save its battery. */
  readonly restReason?: string;
  /** Present while the robot is charged, and stays docked only because it is idle. */
  readonly standby?: true;
  /** The learned times to use up a full battery at work, and to charge an empty one. */
  readonly runSeconds?: number;
  readonly chargeSeconds?: number;
  readonly batteryFacts?: BatteryFacts;
  /** When the robot expects its current charge to end. */
  readonly chargeEndsAtMs?: number;
  /** As in the robot's state, or false with the reason `offline`. Absent until it has reported. */
  readonly available?: boolean;
  readonly unavailableReason?: string;
  /** When the robot expects `available` to change. */
  readonly availabilityEndsAtMs?: number;
  readonly requests?: Reported<'requests'>;
  /** Present while the robot is in a queue but keeps working. */
  readonly working?: true;
  /** False if the robot was removed from the swarm or has not been added yet. */
  readonly member: boolean;
  /** The pad that the robot reports being on. */
  readonly pad: string | null;
  /** The robot's queue entry, while it waits. */
  readonly wait: WaitView | null;
  /** Why it waits, as it reports itself. Null when it does not wait. */
  readonly waiting: WaitingView | null;
  readonly entries: number;
}

export interface WaitingView {
  /** A pad or a corridor. */
  readonly pad: string;
  /** One of those in docs/run/troubleshooting.md. */
  readonly reason: string;
  /** 1 is next. */
  readonly position: number;
  /** Until the pad has started at the latest, counted down by the monitor. Null for other reasons. */
  readonly secondsLeft: number | null;
}

export interface WaitView {
  readonly robot: string;
  readonly pad: string;
  /** 1 is next. Null if the robot has made a request but is in no reported queue. */
  readonly place: number | null;
  readonly sinceMs: number | null;
  /** 0 is routine; higher values are served sooner. */
  readonly urgency: number | null;
  /** The time from now, by the occupant's forecast and recent stays; null without an estimate. */
  readonly expectedMs: number | null;
}

export interface PadView extends MemberView {
  /** Present if the pad was removed from the swarm. */
  readonly retired?: true;
  readonly guard: GuardName | null;
  /** Robots drive through a corridor and do not charge there. */
  readonly corridor: boolean;
  /** The strip from `at` that robots keep clear, if the swarm file gives one. */
  readonly lane?: { readonly to: Position; readonly width: number };
  readonly phase: ReportedPhase | null;
  readonly power: boolean | null;
  readonly contact: boolean | null;
  /** The pad is powering a flat robot at an operator's request. */
  readonly waking: boolean;
  /** `open`, or out of service: `held`, or `draining` while waiting robots are still served. */
  readonly service: ReportedService;
  readonly fence: readonly [epoch: number, counter: number] | null;
  readonly holder: string | null;
  readonly occupant: OccupantView | null;
  /** Robots that went offline here, until they are back or acknowledged, or another one docks. */
  readonly lost: readonly string[];
  /** Present while the pad's guard reports a robot that never left. Null if it names none. */
  readonly leftBehind?: string | null;
  /** While no robot leads, the guarding robot that receives a `release` with `moved`. */
  readonly deputy?: string;
  /** In the order of service. */
  readonly queue: readonly WaitView[];
  readonly entries: number;
}

export interface OccupantView {
  readonly robot: string;
  /** The admission, or with `isSinceUnknown`, when the monitor first saw the robot there. */
  readonly sinceMs: number;
  readonly isSinceUnknown?: true;
  readonly fence: readonly [epoch: number, counter: number] | null;
}

/** A member's own counters since its start; null or empty if it reports none. */
export interface HealthView {
  readonly sent: number | null;
  readonly heard: number | null;
  /** By reason. */
  readonly dropped: Readonly<Record<string, number>>;
  /** Retransmitted frames. */
  readonly retries: number | null;
  /** From a request for admission to its answer, median of the last ones. */
  readonly roundTripMs: number | null;
  /** Since the member last saw a token move, by pad. */
  readonly tokenAgeMs: Readonly<Record<string, number>>;
}

/** The offset and drift of a member's clocks relative to the monitor's. */
export interface ClockView {
  /** Positive if the member's wall clock is ahead. Includes the network delay. */
  readonly offsetMs: number;
  /** Of the monotonic clock, in parts per million; null until there is enough data. */
  readonly driftPpm: number | null;
}

export type Severity = 'critical' | 'warning';

export const ALARM_KINDS = [
  'no-leader',
  'two-leaders',
  'two-on-a-pad',
  'token-old',
  'robot-critical-waiting',
  'member-silent',
  'member-alarm',
  'clock-drift',
  'key-mismatch',
  'hostile-input',
  'broker-down',
  'pad-out-of-service',
  'long-wait',
] as const;
type AlarmKind = (typeof ALARM_KINDS)[number];

/** An alarm as a member reports it. */
export interface ReportedAlarm {
  /** Any keyword, since it comes from the network. */
  readonly code: string;
  readonly reason: string;
  /** The pad that the alarm is about. */
  readonly pad?: string | undefined;
  /** The robot that a pad's alarm is about. */
  readonly robot?: string | null | undefined;
  /** The robots that may stand in the way. */
  readonly resting?: readonly string[] | undefined;
}

export interface AlarmView {
  /** Stable for the alarm's duration, such as `member-silent:r3`. */
  readonly id: string;
  readonly kind: AlarmKind;
  /** The specific problem (docs/run/alarms.md). A member of a later release may send a new code. */
  readonly code: string;
  readonly severity: Severity;
  readonly sinceMs: number;
  /** Present if the monitor missed the start, which may be earlier than `sinceMs`. */
  readonly isSinceUnknown?: true;
  readonly zone: string | null;
  readonly member: string | null;
  readonly pad: string | null;
  /** The problem. */
  readonly text: string;
  /** The suggested fix. */
  readonly mend: string;
  /** `mend` as text and commands. Present if it has a command. */
  readonly fix?: readonly FixPart[];
  /** The id of the alarm that explains this one. That alarm is listed, and has no cause itself. */
  readonly causedBy?: string;
  /** Present while the alarm is not notified, because a start or maintenance is likely to end it. */
  readonly deferred?: true;
  /** Consequences that are not alarms themselves, as sentences without a final full stop. */
  readonly effects?: readonly string[];
}

/** Statistics over the last ten minutes, unless noted otherwise. */
export interface FiguresView {
  readonly entries: number;
  /** Since the monitor's start. */
  readonly entriesInAll: number;
  /** Waits that have not ended yet can raise these quantiles, but never lower them. */
  readonly waitP50Ms: number | null;
  readonly waitP99Ms: number | null;
  /** Present while robots are waiting: how many, and when the longest known wait began. */
  readonly waiting?: { readonly robots: number; readonly sinceMs: number | null };
  /** Protocol frames per entry, including heartbeats and renewals. */
  readonly framesPerEntry: number | null;
  /** Each frame kind's share of the bytes sent, from 0 to 1. */
  readonly radioShare: Readonly<Record<string, number>>;
  readonly framesPerSecond: number | null;
}

/** The monitor's own status. */
export interface MonitorView {
  /** Present on a hub: what its failure would mean for charging, as a sentence. */
  readonly outageEffect?: string;
  readonly version: string;
  readonly startedAtMs: number;
  readonly messages: number;
  /** Counts of dropped messages, by reason. */
  readonly dropped: Readonly<Record<string, number>>;
  /** Events that members sent and that never arrived. */
  readonly lost?: number;
  readonly historyBytes: number | null;
  readonly historySinceMs: number | null;
  /** Present if this monitor runs the hub's bridge. */
  readonly bridge?: BridgeStatus | undefined;
}
