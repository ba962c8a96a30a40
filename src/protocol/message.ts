/**
 * The messages that members exchange (docs/protocol.md, "Messages").
 *
 * A message does not name its sender. The enclosing frame identifies and authenticates the sender
 * (docs/inside/wire.md).
 */
import type { Attempt } from './attempt.ts';
import type { CommittedChange, RosterChange } from './changes.ts';
import type { Docking, Removal } from './durable.ts';
import type { Fence } from './fence.ts';
import type { Queue, RequestNumber, Urgency } from './queue.ts';
import type { MemberIndex, PadIndex } from './roster.ts';

/** Sent after a start. Asks peers to prove that they are alive now. */
export interface Hello {
  readonly kind: 'hello';
  /** 32 random bits that the answer must repeat. */
  readonly nonce: number;
  /** The sender's disk number: 32 random bits, drawn when its disk was first written. */
  readonly disk: number;
  /**
   * The sender's previous incarnation has ended, and its body is not on any pad (docs/protocol.md,
   * "Restarts").
   */
  readonly offPad: boolean;
  /** The members that should answer, in roster order; absent for all. */
  readonly asks?: readonly MemberIndex[];
}

export interface WelcomeAnswer {
  readonly to: MemberIndex;
  readonly nonce: number;
  /** The highest boot on record for `to` that its current disk does not account for. */
  readonly boot: number;
  /** `to` was known with another disk, or its disk is a backup. It has lost promises (S5). */
  readonly otherDisk: boolean;
}

export interface BlockedPads {
  /** The robot is on one of these. */
  readonly pads: readonly PadIndex[];
  /** A guess neither adds its robot to a pad's record nor clears it. */
  readonly isGuess?: true;
  /** The robot blocks the pad, but is not on its contacts. */
  readonly isInFront?: true;
  /** The robot may be on the contacts, but no sensor confirms that, or which pad they belong to. */
  readonly isRemembered?: true;
}

/** Tells an acceptor that has just started which pads a robot leases or is on (quarantine.ts). */
export interface LeaseReport extends BlockedPads {
  /** The robot's version of the roster. */
  readonly version: number;
}

export interface Welcome {
  readonly kind: 'welcome';
  readonly answers: readonly WelcomeAnswer[];
  /** Absent from controllers, and from releases that have no docked lease. */
  readonly leases?: LeaseReport;
}

export interface Request {
  readonly kind: 'request';
  readonly pad: PadIndex;
  /** The newest token epoch that the sender knows. */
  readonly epoch: number;
  /** The request's number within the sender's boot. */
  readonly n: number;
  readonly urgency: Urgency;
}

export interface TokenPass {
  readonly kind: 'token';
  readonly pad: PadIndex;
  readonly to: MemberIndex;
  /**
   * The receiver's boot. A later incarnation must not take the token, because it cannot know
   * whether its predecessor already did.
   */
  readonly toBoot: number;
  readonly fence: Fence;
  /** The newest entry of this token that is over, or null. */
  readonly released: Fence | null;
  /** LN of Suzuki & Kasami: the last served request of each robot. */
  readonly lastServed: readonly RequestNumber[];
  readonly queue: Queue;
}

/** Confirms that the sender holds the token, and lists the robots whose requests it knows. */
export interface Hold {
  readonly kind: 'hold';
  readonly pad: PadIndex;
  readonly fence: Fence;
  readonly asking: readonly MemberIndex[];
}

/** Answers a repeated TOKEN that has already been passed on, with the newest known fence. */
interface Passed {
  readonly kind: 'passed';
  readonly pad: PadIndex;
  readonly fence: Fence;
}

/** Reports a token that could not be handed over, or a controller that needs a newer epoch. */
export interface Stuck {
  readonly kind: 'stuck';
  readonly pad: PadIndex;
  readonly fence: Fence;
  /** Set by a pad controller that lost its disk: its new disk number; otherwise 0. */
  readonly disk: number;
}

export interface Enter extends Attempt {
  readonly kind: 'enter';
  readonly pad: PadIndex;
  readonly fence: Fence;
  readonly released: Fence | null;
  /** Where robots accept, the roster by which the sender counts its quorum (`rosterMark`). */
  readonly roster?: number;
}

export interface Admit extends Attempt {
  readonly kind: 'admit';
  readonly pad: PadIndex;
  readonly robot: MemberIndex;
  readonly fence: Fence;
  readonly leaseMs: number;
  /** The sender has no mandate, so its grant counts only together with the controller's. */
  readonly needsController?: true;
}

export type RefuseReason =
  | 'occupied' // a lease of another fence is live
  | 'stale' // the fence is not above the highest known
  | 'quarantine' // the acceptor has just started
  | 'contact' // something stands on the pad without a lease
  | 'lost-disk' // the acceptor waits for a newer epoch
  | 'fault' // the pad is not safe to use
  | 'roster' // the acceptor and the robot have different versions of the roster
  | 'held' // an operator has put the pad on hold
  | 'draining' // the pad is draining, and serves only robots that were already waiting
  | 'released'; // an operator revoked this entry; also sent unsolicited, as attempt 0

export interface Refuse extends Attempt {
  readonly kind: 'refuse';
  readonly pad: PadIndex;
  readonly robot: MemberIndex;
  readonly fence: Fence;
  readonly reason: RefuseReason;
  readonly highest: Fence;
  /** How long to wait before asking again. */
  readonly waitMs: number;
}

interface Exit {
  readonly kind: 'exit';
  readonly pad: PadIndex;
  readonly fence: Fence;
}

/** An acceptor reports a robot that may be on the pad although its lease expired, or has left it. */
export interface DockingNotice extends Omit<Docking, 'isWoken'> {
  readonly kind: 'docking';
  readonly pad: PadIndex;
}

/** A joint pad's controller lets all robots together admit without it (mandate.ts). */
export interface MandateNotice {
  readonly kind: 'mandate';
  readonly pad: PadIndex;
  /** The name of the history whose roster may do so. */
  readonly history: number;
}

/** The controller recalls its mandate. A robot repeats the message once it has stored that. */
export interface Recall {
  readonly kind: 'recall';
  readonly pad: PadIndex;
  readonly id: number;
}

export interface Election {
  readonly kind: 'election';
  readonly epoch: number;
}

interface Answer {
  readonly kind: 'answer';
  readonly epoch: number;
}

export interface Claim {
  readonly kind: 'claim';
  readonly epoch: number;
  /** An operator has appointed the sender, so voters ignore ranks. */
  readonly appointed?: true;
  /** The candidate's roster state; absent at version 0 with no change pending. */
  readonly roster?: RosterState;
}

/** How much of the roster's history a member has stored (membership.ts). */
export interface RosterState {
  /** The number of committed changes; 0 is the configured roster. */
  readonly version: number;
  /** The epoch of the pending change that the member has agreed to; 0 for none. */
  readonly agreed: number;
}

/** What a voter knows of one pad's token. */
export interface PadKnowledge {
  readonly fence: Fence;
  readonly holder: MemberIndex | null;
  /** The voter itself holds the token. */
  readonly holds: boolean;
  readonly queue: Queue;
}

export interface Vote {
  readonly kind: 'vote';
  readonly epoch: number;
  readonly candidate: MemberIndex;
  readonly pads: readonly PadKnowledge[];
}

export interface Coordinator {
  readonly kind: 'coordinator';
  readonly epoch: number;
  /** The disk number from a STUCK that was received before this epoch was claimed, or 0. */
  readonly disk: number;
}

export interface Beat {
  readonly kind: 'beat';
  readonly epoch: number;
  /** The next beat follows after the idle interval. */
  readonly idle: boolean;
  /** An operator has appointed the sender, so higher ranks do not take over. */
  readonly appointed?: true;
  readonly pads: readonly { readonly fence: Fence; readonly holder: MemberIndex | null }[];
  /** As in CLAIM. */
  readonly roster?: RosterState;
}

/** A proposed roster change, or a committed one if `made` is set. */
export interface Change {
  readonly kind: 'change';
  /** The roster version that the change produces. */
  readonly version: number;
  /** The epoch of the leader that proposed or committed the change. */
  readonly epoch: number;
  readonly made: boolean;
  readonly change: RosterChange;
  /** A repair. */
  readonly forced?: true | undefined;
}

/** The sender's stored roster state. A member with a newer version answers with CHANGE. */
export interface Have extends RosterState {
  readonly kind: 'have';
  /** The sender agrees to the proposal with this name. */
  readonly proposal?: number;
}

/** Whether the sender agrees to any proposal. */
export function hasAgreed({ agreed, proposal }: Have): boolean {
  return agreed !== 0 || proposal !== undefined;
}

/** A conflict is `settled` if one of the histories prevails, and `open` if it needs an operator. */
export const CONFLICTS = ['none', 'settled', 'open'] as const;
type Conflict = (typeof CONFLICTS)[number];

/** Names the sender's history up to a version (forks.ts). */
export interface HistoryNotice {
  readonly kind: 'history';
  readonly version: number;
  readonly name: number;
  /** The epoch of the last join in the sender's whole history, or 0. */
  readonly joinEpoch: number;
  /** What the sender has heard itself within the last docked lease. */
  readonly conflict: Conflict;
  /** How long ago the sender last heard it, or 0. */
  readonly conflictAgoMs: number;
  /** The version of the prevailing history that the sender needs next, or 0. */
  readonly wants: number;
}

/** One change of a prevailing history, for a member that must replace its own. */
export interface Copy {
  readonly kind: 'copy';
  readonly joinEpoch: number;
  readonly version: number;
  readonly committed: CommittedChange;
}

/** The passive pads that are out of service (service.ts). All others are in service. */
export interface ClosedPads {
  readonly kind: 'closed';
  readonly at: Fence;
  readonly held: readonly PadIndex[];
  readonly draining: readonly PadIndex[];
}

/**
 * The sender's body is on one of these pads without a lease. Empty once it has left (presence.ts).
 */
interface Present extends BlockedPads {
  readonly kind: 'present';
}

/** The exclusive upper bound of a statement's age in milliseconds, which is about 25 days. */
export const STATEMENT_AGES = 2 ** 31;

/** An acceptor passes on a person's statement. */
export interface Moved extends Removal {
  readonly kind: 'moved';
  /** How long ago the person made it; null if the acceptor has restarted since. */
  readonly ageMs: number | null;
}

/** A robot is `clear`, a sensor shows it on the `contacts` or in the `lane`, or it has come back. */
export const WHEREABOUTS = ['clear', 'contacts', 'lane', 'later-stay'] as const;

/** A robot's answer to MOVED. */
export interface Whereabouts {
  readonly kind: 'whereabouts';
  readonly id: number;
  readonly answer: (typeof WHEREABOUTS)[number];
}

/** A hint for the charging rules of other robots. The protocol ignores it. A time of 0 is unknown. */
export interface Forecast {
  readonly kind: 'forecast';
  /** The sender gains charge on a pad. Otherwise it waits for one. */
  readonly charging: boolean;
  /** Until the sender's battery is almost empty, if it rests. */
  readonly lastsMs: number;
  /** The length of its next visit, or of the rest of the current one. */
  readonly needsMs: number;
}

export const DEADLINE_STAGES = ['planned', 'due', 'docked'] as const;

/** A hint that the sender needs one of these pads before a deadline. The protocol ignores it. */
export interface Deadline {
  readonly kind: 'deadline';
  readonly stage: (typeof DEADLINE_STAGES)[number];
  /** Until the deadline. 0 withdraws an earlier hint. */
  readonly inMs: number;
  /** The length of the sender's visit, or what remains of it. */
  readonly needsMs: number;
  /** A time from now. Within a stage, the visits follow each other in this order. */
  readonly rankMs: number;
  readonly pads: readonly PadIndex[];
}

/** A hint that the sender still waits for these pads, and for no others. The protocol ignores it. */
interface Waiting {
  readonly kind: 'waiting';
  readonly pads: readonly PadIndex[];
}

/** A hint that the sender's moves at a pad keep failing. The protocol ignores it, and its answer. */
interface Obstructed {
  readonly kind: 'obstructed';
}

interface Resting {
  readonly kind: 'resting';
  /** The sender rests without having made way. False withdraws an earlier answer. */
  readonly isResting: boolean;
}

export type PadMessage =
  | Request
  | TokenPass
  | Hold
  | Passed
  | Stuck
  | Enter
  | Admit
  | Refuse
  | Exit
  | DockingNotice
  | MandateNotice
  | Recall;

export type ZoneMessage =
  | Hello
  | Welcome
  | Election
  | Answer
  | Claim
  | Vote
  | Coordinator
  | Beat
  | Change
  | Have
  | HistoryNotice
  | Copy
  | ClosedPads
  | Present
  | Moved
  | Whereabouts
  | Forecast
  | Deadline
  | Waiting
  | Obstructed
  | Resting;

export type Message = PadMessage | ZoneMessage;
export type MessageKind = Message['kind'];

/** Whether a message is about one pad. */
export function isPadMessage(message: { readonly kind: string }): message is PadMessage {
  // `'pad' in message` is many times slower, and this runs for every frame.
  return (message as Partial<PadMessage>).pad !== undefined;
}
