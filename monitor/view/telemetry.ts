/** Validated telemetry from members: the output of monitor/ingest and the input of the fold. */

import type { BatteryFacts } from '../../src/roles/index.ts';
import type { WaitReport } from '../../src/runtime/reason-text.ts';
import type { ProgramError, Software } from '../../src/runtime/software.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

export type MemberKind = 'robots' | 'pads';

export type Telemetry =
  | {
      readonly what: 'availability';
      readonly kind: MemberKind;
      readonly id: string;
      readonly online: boolean;
      /** A retained message, which may be old. */
      readonly retained: boolean;
    }
  | {
      readonly what: 'state';
      readonly kind: MemberKind;
      readonly id: string;
      /** Known fields are validated, and unknown ones removed. */
      readonly state: MemberState;
      readonly retained: boolean;
    }
  | {
      readonly what: 'event';
      readonly kind: MemberKind;
      readonly id: string;
      readonly event: TraceRecord;
    }
  | {
      /** An empty message, which clears the retained topic of a removed member. */
      readonly what: 'cleared';
      readonly kind: MemberKind;
      readonly id: string;
    }
  | {
      /** An operator has acknowledged an offline member. */
      readonly what: 'looked';
      readonly id: string;
      /** Since 1970, on the clock of the hub that took the acknowledgement. */
      readonly atMs: number;
      /** The `t` of the member's last state at the time. Absent from older hubs. */
      readonly stateT?: number;
    };

/** The last join of a fork, and the members that have been out since before it. */
export interface JoinReport {
  readonly epoch?: number;
  readonly out?: readonly string[];
}

/** The state topic (docs/reference/mqtt.md). Other versions may omit fields. */
export interface MemberState {
  /** The display name. Null if it is invalid. */
  readonly name?: string | null;
  readonly zone?: string;
  /** The member's wall and monotonic clocks at the time of sending. */
  readonly t?: number;
  readonly mono?: number;
  readonly phase?: string;
  readonly battery?: number | null;
  readonly place?: string;
  /** In metres, in the coordinates of the robot's own map. */
  readonly at?: Position;
  readonly charging?: boolean | null;
  readonly power?: boolean;
  readonly contact?: boolean | null;
  readonly fault?: string | null;
  /** The stable code of `fault` (docs/run/alarms.md). Present only while there is a fault. */
  readonly faultCode?: string;
  readonly alarm?: string | null;
  /** The stable code of `alarm`. Present only while there is an alarm. */
  readonly alarmCode?: string;
  /** The pad that a robot's alarm is about, if any. */
  readonly alarmPad?: string;
  /**
   * Every active alarm, the most severe first. Absent without one, and before 0.4.0. A gateway of an
   * earlier release forwards most of them without `reason`.
   */
  readonly alarms?: readonly {
    readonly code: string;
    readonly reason?: string;
    readonly pad?: string;
    readonly robot?: string | null;
    /** Robots that may cause a failed move, because they rest without having made way. */
    readonly resting?: readonly string[];
  }[];
  readonly held?: boolean;
  readonly parkedBy?: string;
  readonly standby?: boolean;
  /** The learned times to use up a full battery at work, and to charge an empty one. */
  readonly runSeconds?: number;
  readonly chargeSeconds?: number;
  /** Null if it is invalid. */
  readonly batteryFacts?: BatteryFacts | null;
  readonly chargeSecondsLeft?: number;
  /** The robot is in a queue, but keeps working. */
  readonly working?: boolean;
  /** Why a robot in a queue has stopped working. Null if it is invalid. */
  readonly restReason?: string | null;
  readonly waiting?: WaitReport | null;
  readonly waking?: boolean;
  readonly boot?: number;
  readonly standing?: string;
  readonly leader?: string | null;
  readonly epoch?: number;
  readonly via?: string;
  /** False if the robot was removed from the swarm or has not been added yet. */
  readonly member?: boolean;
  /** Names the changes of the roster. Absent up to release 0.4.0. */
  readonly history?: string;
  /** Present once the roster has been changed. */
  readonly roster?: {
    readonly version?: number;
    readonly join?: JoinReport;
    /** Ranks by robot id. */
    readonly robots?: Readonly<Record<string, number>>;
    /** The ids of removed robots, and of retired pads. */
    readonly removed?: readonly string[];
    readonly retired?: readonly string[];
  };
  readonly pads?: readonly PadReport[];
  /** Both are absent up to release 0.4.0 and behind a gateway, and null if they are invalid. */
  readonly software?: Software | null;
  readonly programError?: ProgramError | null;
  readonly frames?: FrameCounts;
  readonly health?: MemberHealth;
  /** Present if the member has several links. */
  readonly links?: readonly LinkReport[];
}

export interface LinkReport {
  /** `udp`, `serial`, or a broker's URL. */
  readonly name: string;
  readonly transport: string;
  readonly up: boolean;
  /** Why the link is down. */
  readonly reason: string | null;
}

/** A position in metres. */
export type Position = readonly [x: number, y: number];

export interface PadReport {
  readonly pad: string;
  readonly fence?: readonly [number, number];
  readonly holder?: string | null;
  readonly queue?: readonly string[];
  readonly occupied?: boolean;
  readonly lease?: string | null;
  /** The robots that have left or were removed. Only with `waitUntilClear`, and from 0.6.0 on. */
  readonly cleared?: readonly string[];
  /** `open`, `draining` or `held`. Absent if the pad has always been open. */
  readonly service?: string;
}

/** Counters since the member's start: `sent` and `heard` by kind, `dropped` by reason. */
export interface FrameCounts {
  readonly sent?: Readonly<Record<string, number>>;
  readonly heard?: Readonly<Record<string, number>>;
  readonly dropped?: Readonly<Record<string, number>>;
}

/** The `health` field of the state topic. */
export interface MemberHealth {
  /** Retransmitted frames since the start. */
  readonly retries?: number;
  /** From ENTER to ADMIT, median of the last sixteen; null before the first. */
  readonly roundTripMs?: number | null;
  /** By pad: the time since this member last saw the fence increase. */
  readonly tokenAgeMs?: Readonly<Record<string, number>>;
  /** By pad: the number of waiting robots. */
  readonly queueLengths?: Readonly<Record<string, number>>;
  /** Frames queued for the radio; 0 if the radio sends immediately. */
  readonly unsent?: number;
}
