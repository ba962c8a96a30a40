/** The interface through which the runtime loop drives a role: a robot or a pad controller. */
import type { MemberInput, Output, PadIndex } from '../protocol/index.ts';
import type { ChargeVerdict } from './battery/charge-verdict.ts';
import type { Learned } from './battery/learned.ts';
import type { BodyCommand, BodyReport, PadCommand, PadReport } from './body.ts';
import type { ChargingSettings, LevelOverrides } from './charging/levels.ts';
import type { Calendar, RequestStatus } from './charging/requests.ts';
import type { PadReason } from './decisions/pad.ts';
import type { RestReason } from './decisions/rest.ts';
import type { RequestReason } from './decisions/situation.ts';
import type { MemberStatus } from './member/describe.ts';
import type { CommandInput } from './member/orders.ts';
import type { Wait } from './queue/wait-status.ts';
import type { Phase } from './status.ts';

/** The reasons of the decisions that have led to a phase. */
export interface Reasons {
  /** With `requesting` and `charging`. It may change in between. */
  readonly requestReason?: RequestReason;
  /** With `requesting`. */
  readonly padReason?: PadReason;
  /** With `parked`, and with a repeated phase if a queued robot stops working early. */
  readonly restReason?: RestReason;
  /** With `leaving`. */
  readonly leaveReason?: Exclude<ChargeVerdict, 'stay'>;
}

export type RoleEvent =
  | ({
      readonly event: 'body';
      readonly phase: Phase;
      readonly battery: number | null;
      /** With `fault`: the robot is only waiting for its program to start. */
      readonly isStarting?: true;
    } & Reasons)
  /** The reason or the position has changed. */
  | ({ readonly event: 'waiting' } & Wait)
  /** A request to charge is late, or has its result. */
  | ({ readonly event: 'charge' } & RequestStatus)
  /** An operator powers a flat robot for `seconds`; 0 means that this has ended. */
  | { readonly event: 'wake'; readonly pad: PadIndex; readonly seconds: number };

export type RoleInput =
  // The role itself makes the protocol's other inputs.
  | Extract<
      MemberInput,
      { type: 'message' | 'stranger' | `own-${string}` | 'call' | 'disk' | 'rest' | 'tick' }
    >
  /** The schedule applies from the start, so that a parked robot is never told to work. */
  | (Extract<MemberInput, { type: 'start' }> & {
      readonly levels?: LevelOverrides | undefined;
      readonly calendar?: Calendar | undefined;
    })
  | { readonly type: 'body'; readonly report: BodyReport }
  | { readonly type: 'pad-body'; readonly report: PadReport }
  /** The schedule's overrides from now on; null for none. A pad ignores this input. */
  | { readonly type: 'levels'; readonly levels: LevelOverrides | null }
  /** A new reading of the wall clock. A pad ignores this input. */
  | { readonly type: 'calendar'; readonly calendar: Calendar }
  /** Every save is on disk. Only a role that `awaitsDisk` gets this. */
  | { readonly type: 'all-saved' }
  /** New values for a robot's `LIVE_SETTINGS`. A pad ignores this input. */
  | { readonly type: 'charging'; readonly charging: ChargingSettings }
  /** The owner has replaced the program, which may have caused the failed turns. A pad ignores this input. */
  | { readonly type: 'new-program' }
  | CommandInput
  /** Graceful stop: a docked robot leaves first. With `now`, do not wait for the body. */
  | {
      readonly type: 'stop';
      readonly reason: string;
      readonly now: boolean;
      /** Whether a charging robot stays docked and continues after a restart. Default: if parked. */
      readonly keepsCharge?: boolean | undefined;
    };

export type RoleOutput =
  | Exclude<
      Output,
      {
        do:
          | 'named'
          | 'entered'
          | 'must-leave'
          | 'exited'
          | 'lease'
          | 'moved'
          | 'removal-ended'
          | 'recall-ended';
      }
    >
  | { readonly do: 'body'; readonly command: BodyCommand }
  | { readonly do: 'pad-body'; readonly command: PadCommand }
  | { readonly do: 'role-event'; readonly event: RoleEvent }
  /** A charge is over. The robot's next incarnation should start with this knowledge. */
  | { readonly do: 'remember'; readonly learned: Learned }
  /** A robot has changed its state, for example `waiting>approaching`. */
  | { readonly do: 'transition'; readonly transition: string }
  /** The reply to a command. `error` is the human-readable reason for a refusal, or null. */
  | { readonly do: 'reply'; readonly ticket: number; readonly error: string | null }
  /** The role has stopped, and the process may exit. */
  | { readonly do: 'finished' };

export interface Role {
  /** Only for a robot. Unlike `describe`, this is cheap enough to ask at every step. */
  readonly isParked?: boolean;
  readonly awaitsDisk?: boolean;
  /** Processes one input at `nowMs`, and returns the resulting outputs in order. */
  step(input: RoleInput, nowMs: number): readonly RoleOutput[];
  /** When the role needs a `tick`; null for never. */
  nextDeadlineMs(): number | null;
  /** The role's state, for telemetry. `nowMs` defaults to the time of the last step. */
  describe(nowMs?: number): MemberStatus;
}
