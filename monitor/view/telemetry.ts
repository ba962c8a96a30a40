/** Validated telemetry from members: the output of monitor/ingest and the input of the fold. */

import type { AlarmStatus, BatteryFacts, PadStatus } from '../../src/roles/index.ts';
import type { LinkStatus, PublishedState, StateKey } from '../../src/runtime/member-state.ts';
import type { WaitReport } from '../../src/runtime/reason-text.ts';
import type { Received, Word } from '../../src/runtime/received.ts';
import type { ProgramError, Software } from '../../src/runtime/software.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';

export type MemberKind = 'robots' | 'pads';

export type Telemetry =
  | ({ readonly kind: MemberKind; readonly id: string } & MemberMessage)
  | {
      /** An operator has acknowledged an offline member. */
      readonly what: 'looked';
      readonly id: string;
      /** Since 1970, on the clock of the monitor that took the acknowledgement. */
      readonly atMs: number;
      /** The `t` of the member's last state at the time. */
      readonly stateT?: number;
    };

export type Message<What extends Telemetry['what']> = Telemetry & { readonly what: What };

/** A retained message may be old. */
type MemberMessage =
  | { readonly what: 'availability'; readonly online: boolean; readonly retained: boolean }
  /** Known fields are validated, and unknown ones removed. */
  | { readonly what: 'state'; readonly state: MemberState; readonly retained: boolean }
  | { readonly what: 'event'; readonly event: EventRecord }
  /** An empty message, which clears the retained topic of a removed member. */
  | { readonly what: 'cleared' };

/** What the fold has measured: a wait that ended in an admission, or a stay that ended in an exit. */
export interface Measurement {
  readonly of: 'wait' | 'stay';
  readonly robot: string;
  readonly pad: string;
  readonly isCorridor: boolean;
  /** Null if the start is unknown, and for the wait of a parked robot. */
  readonly lengthMs: number | null;
}

/** The monitor has no use for these. */
type IgnoredKey = 'v' | 'id' | 'forked' | 'pendingChange' | 'waitsFor';

/** The fields of which the monitor demands more, or less, than `Received` does. */
interface CheckedFields {
  /** The display name. Null if it is invalid. */
  readonly name?: string | null;
  /** Every active alarm, the most severe first. Absent without one. */
  readonly alarms?: readonly AlarmReport[];
  readonly parkedBy?: Word<NonNullable<PublishedState['parkedBy']>>;
  /** Null if it is invalid. */
  readonly batteryFacts?: BatteryFacts | null;
  /** Why a robot in a queue has stopped working. Null if it is invalid. */
  readonly restReason?: Word<NonNullable<PublishedState['restReason']>> | null;
  /** Null if it is invalid. */
  readonly requests?: NonNullable<PublishedState['requests']> | null;
  readonly waiting?: WaitReport | null;
  readonly pads?: readonly PadReport[];
  /** Both are absent behind a gateway, and null if they are invalid. */
  readonly software?: Software | null;
  readonly programError?: ProgramError | null;
  /** Present if the member has several links. */
  readonly links?: readonly LinkStatus[];
}

/** Unlike `Omit`, this fails to compile if the state no longer has a key. */
type StateWithout<Key extends StateKey> = Omit<PublishedState, Key>;

/** The state topic (docs/reference/mqtt.md). Other versions may omit fields. */
export interface MemberState
  extends Received<StateWithout<IgnoredKey | keyof CheckedFields>>,
    CheckedFields {}

export interface AlarmReport extends Received<Omit<AlarmStatus, 'code' | 'robot'>> {
  readonly code: string;
  readonly robot?: string | null;
}

export interface PadReport extends Received<PadStatus> {
  readonly pad: string;
}

/** The value of a state's field, if it has one. */
export type Reported<Key extends keyof MemberState> = NonNullable<MemberState[Key]>;
export type ReportedPhase = Reported<'phase'>;
export type ReportedService = NonNullable<PadReport['service']>;

/** Reasons for which the monitor drops a message. A healthy member causes none of them. */
export const DROP_REASONS = [
  'foreign-topic',
  'bad-id',
  'oversized',
  'not-utf8',
  'too-deep',
  'too-many-values',
  'not-json',
  'malformed',
  'wrong-sender',
  'too-many-members',
] as const;
export type DropReason = (typeof DROP_REASONS)[number];
