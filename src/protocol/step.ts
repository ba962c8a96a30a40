/**
 * The inputs, outputs and trace events of a member's step.
 *
 * Outputs must be executed in order. A `durable` send may leave only after every earlier `persist`
 * is on disk, so that no peer receives a promise that a crash could erase (S5).
 */

import type { Alarm } from './alarm.ts';
import type { PadUse } from './attempt.ts';
import type { RosterChange } from './changes.ts';
import type { Durable, KeptCharge, Notes } from './durable.ts';
import type { Fence } from './fence.ts';
import type { BlockedPads, Hello, Message, RefuseReason, Whereabouts } from './message.ts';
import type { Urgency } from './queue.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import type { DiskReport } from './saves.ts';

/** A received message, with the sender information from its authenticated frame. */
export interface Heard {
  readonly from: MemberIndex;
  readonly boot: number;
  readonly sequence: number;
  readonly message: Message;
  /** The sender has proved that it is alive. Until then only HELLO and WELCOME are delivered. */
  readonly proven: boolean;
}

export type MemberInput =
  /** The process has started. `offPad`: the body is not on any pad, as far as it knows. */
  | {
      readonly type: 'start';
      readonly offPad: boolean;
      readonly isGuessed?: boolean;
      readonly reason: string;
    }
  | ({ readonly type: 'message' } & Heard)
  /** A frame arrived from an unverified peer. Its message serves only to measure the network. */
  | { readonly type: 'stranger'; readonly from: MemberIndex; readonly message?: Message }
  /** Another process sent a HELLO under this member's identity. */
  | { readonly type: 'own-hello'; readonly boot: number; readonly hello: Hello }
  /** Any other frame under this member's identity, from the current or a later boot. */
  | { readonly type: 'own-frame'; readonly boot: number }
  | { readonly type: 'want'; readonly pad: PadIndex; readonly urgency: Urgency }
  /** The pad is no longer wanted. Also ends an entry that has not been admitted yet. */
  | { readonly type: 'cancel'; readonly pad: PadIndex }
  /** The body stands on the pad, so the robot needs the docked lease. Repeated when `use` changes. */
  | { readonly type: 'docked'; readonly pad: PadIndex; readonly use?: PadUse }
  /** The body is clear of the pad. `resumes`: it will return, and keeps its turn if possible. */
  | {
      readonly type: 'leave';
      readonly pad: PadIndex;
      readonly reason?: LeaveReason;
      readonly resumes?: boolean;
    }
  /** The body is clear of a pad whose lease ended before it had left. */
  | { readonly type: 'vacated'; readonly pad: PadIndex }
  /** Precedes `stop`: the body stays docked, and the next incarnation continues the entry. */
  | {
      readonly type: 'keep';
      readonly charge: Omit<KeptCharge, 'fence' | 'attempt' | 'stoppedAtMs' | 'leaveAtMs'>;
    }
  /** Asks to renew the lease that the previous incarnation kept. `cancel` withdraws this. */
  | { readonly type: 'continue'; readonly charge: KeptCharge }
  /** Saves what the role must remember, such as an operator's lasting command. */
  | { readonly type: 'notes'; readonly change: Notes }
  /** The body has left the pad that it was on when the process started. */
  | { readonly type: 'off-pad'; readonly isGuessed?: boolean }
  /** The body is on one of these pads without a lease. Empty once it has left. */
  | { readonly type: 'present'; readonly blocked: BlockedPads }
  /** The pad's sensor readings. `contact` is null without a contact sensor. */
  | {
      readonly type: 'contact';
      readonly pad: PadIndex;
      readonly contact: boolean | null;
      /** The pad is not safe to use, so no new lease is granted. */
      readonly faulty: boolean;
      /** `contact` comes from a sensor that also detects a switched-off robot. */
      readonly hasSensor?: boolean;
    }
  /** An operator has put a switched-off robot on the pad. */
  | { readonly type: 'wake'; readonly pad: PadIndex }
  /** An operator revokes the pad's current entry. */
  | { readonly type: 'release'; readonly pad: PadIndex }
  /** An operator states that they have moved the robot away. `removal-ended` repeats the ticket. */
  | {
      readonly type: 'moved';
      readonly pad: PadIndex;
      readonly robot: MemberIndex;
      readonly ticket: number;
    }
  /** The body's answer to the notice `moved`. */
  | ({ readonly type: 'whereabouts' } & Omit<Whereabouts, 'kind'>)
  /** Ends the turn although the body stays. As after a lease's end, `vacated` releases the pad. */
  | { readonly type: 'outstay'; readonly pad: PadIndex }
  /** An operator changes the roster. Only the leader acts on this (membership.ts). */
  | { readonly type: 'change' | 'repair'; readonly change: RosterChange }
  /** An operator makes this robot's history prevail over conflicting ones (forks.ts). */
  | { readonly type: 'join' }
  /** Announces this member's disk and roster version, so that its peers are ready for a change. */
  | { readonly type: 'introduce' }
  /** Asks all peers to answer, which shows whether any is reachable. */
  | { readonly type: 'call' }
  /** An operator takes the pad out of service or returns it. `recall-ended` repeats a ticket. */
  | {
      readonly type: 'service';
      readonly pad: PadIndex;
      readonly service: Service;
      readonly ticket?: number;
    }
  /** An operator appoints this robot as leader. */
  | { readonly type: 'lead' }
  | { readonly type: 'stop'; readonly reason: string }
  /** Follows `stop` when the whole swarm was stopped on purpose (`markCleanStop` in member.ts). */
  | { readonly type: 'rest' }
  | { readonly type: 'disk'; readonly report: DiskReport }
  | { readonly type: 'tick' };

/** Why a robot left a pad while its lease was still live. */
export type LeaveReason =
  | 'done' // it has charged as much as it planned to
  | 'released' // an operator sent it off
  | 'not-renewed' // its lease was about to end, because no renewal came
  | 'no-charge' // the battery gained nothing
  | 'paused' // the charge paused, and the robot returns later
  | 'slipped' // the charge stopped for no known reason, so the robot docks again
  | 'missed-dock' // it did not find the contacts
  | 'timed-out' // it did not arrive in time
  | 'pad-occupied' // another robot has docked there without a turn
  | 'fault' // it cannot drive
  | 'gauge-lost' // its battery level was unknown, so the charge was timed
  | 'shutdown'; // its member is stopping

/** Why a robot no longer believes that it may occupy the pad. */
export type ExitReason =
  | LeaveReason
  | 'lease-over' // its lease ended while it was there
  | 'restart' // it stays docked while its member restarts
  | 'stopped'; // the member was told to stop

/** Why a token was minted (docs/protocol.md, "Minting"). */
export type MintReason =
  | 'first-token'
  | 'holder-silent'
  | 'holder-restarted'
  | 'token-stuck'
  | 'pad-lost-disk'
  | 'last-resort' // the pad's controller issued it, because no holder or leader served a request
  | 'roster' // the roster changed, and with it the robots that accept
  | 'released'; // an operator revoked the current entry

/** Why an acceptor's lease ended. */
export type ReleaseReason = 'released' | 'lease-over' | 'restarted';

/** A pad's service state. `draining` serves only robots that were already waiting, `held` none. */
export type Service = 'open' | 'draining' | 'held';

/** Trace events, with roster indices in place of ids. */
export type MemberEvent =
  | { readonly event: 'boot' | 'stop'; readonly reason: string }
  | {
      readonly event: 'request';
      readonly pad: PadIndex;
      readonly epoch: number;
      readonly number: readonly [boot: number, n: number];
      readonly urgency: Urgency;
    }
  | {
      readonly event: 'token';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly to: MemberIndex;
      readonly queue: readonly MemberIndex[];
    }
  | {
      readonly event: 'mint';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly reason: MintReason;
    }
  | {
      readonly event: 'enter' | 'renew';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly untilMs: number;
      /** The entry began before a restart, under the same fence. */
      readonly resumed?: true;
      /** With `resumed`: the time since the first admission, if that is known. */
      readonly stayMs?: number;
    }
  | {
      readonly event: 'exit';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly reason: ExitReason;
    }
  | {
      /** `readmit`: a restarted acceptor renews the docked lease that it found on its disk. */
      readonly event: 'admit' | 'readmit';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly robot: MemberIndex;
    }
  | {
      readonly event: 'refuse';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly robot: MemberIndex;
      readonly reason: RefuseReason;
    }
  | {
      readonly event: 'release';
      readonly pad: PadIndex;
      readonly fence: Fence;
      readonly robot: MemberIndex;
      readonly reason: ReleaseReason;
    }
  | { readonly event: 'service'; readonly pad: PadIndex; readonly service: Service }
  | { readonly event: 'suspect' | 'trust'; readonly member: MemberIndex }
  | { readonly event: 'election'; readonly epoch: number }
  | { readonly event: 'leader'; readonly leader: MemberIndex; readonly epoch: number }
  /** The member has switched to a new roster version. `who` is the id of the affected robot. */
  | {
      readonly event: 'roster';
      readonly version: number;
      readonly change: RosterChange['do'];
      readonly who: string;
    }
  /** `pad` is set if a robot's alarm is about a particular pad. */
  | ({ readonly event: 'alarm'; readonly pad?: PadIndex } & Alarm);

export type RemovalResult =
  | Whereabouts['answer']
  | 'silent' // the robot seems to be off, so the statement applies
  | 'unanswered' // the robot is running and still blocks the pad
  | 'felt' // the pad's own sensor still feels the robot
  | 'absent'; // the robot was not keeping the pad closed

/** The result of the input `moved`. */
export interface RemovalEnded {
  readonly do: 'removal-ended';
  readonly ticket: number;
  readonly pad: PadIndex;
  readonly robot: MemberIndex;
  readonly result: RemovalResult;
}

/** The result of taking a joint pad out of service. */
export interface RecallEnded {
  readonly do: 'recall-ended';
  readonly ticket: number;
  readonly pad: PadIndex;
  /** The pad would stay out of service without its controller. */
  readonly isConfirmed: boolean;
}

/** Notifications from the protocol to the role that drives it. */
type Notice =
  | RecallEnded
  | RemovalEnded
  /** A person has moved this robot during its present stay. The role answers with `whereabouts`. */
  | {
      readonly do: 'moved';
      readonly id: number;
      readonly pad: PadIndex;
      /** When the person made the statement, on this member's clock. */
      readonly madeAtMs: number;
    }
  | { readonly do: 'named'; readonly pad: PadIndex }
  | { readonly do: 'entered'; readonly pad: PadIndex; readonly untilMs: number }
  /** The lease cannot be renewed in time. The body must be clear of the pad by `byMs`. */
  | {
      readonly do: 'must-leave';
      readonly pad: PadIndex;
      readonly byMs: number;
      /** An operator has ended the turn, so the robot does not come back to finish. */
      readonly revoked?: true;
    }
  | { readonly do: 'exited'; readonly pad: PadIndex; readonly reason: ExitReason }
  /** An acceptor's lease began, was renewed or ended; `untilMs` is when it ends at the latest. */
  | {
      readonly do: 'lease';
      readonly pad: PadIndex;
      readonly lease: {
        readonly robot: MemberIndex;
        readonly untilMs: number;
        /** An operator has revoked the lease, so power must be off. */
        readonly revoked: boolean;
        /** The lease was restored from disk and not renewed since, so power must stay off. */
        readonly unconfirmed?: true;
      } | null;
    };

export interface Send {
  readonly do: 'send';
  readonly message: Message;
  readonly durable: boolean;
  /** Transmit the message on the radio. */
  readonly air: boolean;
  /** Loop the message back as an input, because the sender is itself an acceptor or a voter. */
  readonly self: boolean;
}

export type Output =
  | Send
  | { readonly do: 'persist'; readonly durable: Durable }
  | { readonly do: 'event'; readonly event: MemberEvent }
  /** The peer has proved that it is alive in this boot. Accept its frames after this sequence. */
  | {
      readonly do: 'prove';
      readonly peer: MemberIndex;
      readonly boot: number;
      readonly sequence: number;
    }
  /** The member continues under this higher boot number. */
  | { readonly do: 'reboot'; readonly boot: number }
  /** Another process uses this member's identity, so this process must stop. */
  | { readonly do: 'twin'; readonly reason: string }
  /** An assumption of this code does not hold. That fails a test, but never stops a member. */
  | { readonly do: 'assertion-failed'; readonly assumption: string }
  | Notice;
