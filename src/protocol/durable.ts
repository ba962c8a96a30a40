/**
 * The state that a member keeps on disk (docs/protocol.md, "Restarts"). All other state is
 * lost in a restart. Field names are part of the stored format.
 */
import type { CommittedChange } from './changes.ts';
import type { ChargeRequest } from './charge-request.ts';
import type { Fence } from './fence.ts';
import type { MemberIndex, PadIndex } from './roster.ts';

/**
 * Whether a member's disk can be trusted to hold all of its promises (S5).
 *
 * - `joining`: the disk is new, and peers have not yet confirmed that there was no earlier one.
 * - `member`: takes part fully.
 * - `outsider`: an earlier disk may have been lost. The robot may request pads, but neither votes
 *   nor admits.
 */
export type Standing = 'joining' | 'member' | 'outsider';

/** A docked robot's live lease, which the acceptor restores after a restart. */
export interface DockedRecord {
  readonly robot: MemberIndex;
  readonly boot: number;
  readonly fence: Fence;
  /** The acceptor's own boot. A release that does not know the record leaves this unchanged. */
  readonly savedInBoot: number;
}

/** An acceptor's state. After a restart it grants no new lease at or below the ceiling (S3). */
export interface AcceptorRecord {
  readonly ceiling: Fence;
  /** The length of the longest lease that may be live. Sets the quarantine after a restart. */
  readonly leaseMs: number;
  readonly docked?: DockedRecord | undefined;
  /** Another majority may have granted a lease, so the next start has a full quarantine. */
  readonly foreign?: true | undefined;
  /** The lowest epoch that may be admitted. A controller admits none while this is 0. */
  readonly floorEpoch: number;
  /** Set by a planned stop that left no live lease, so the next start needs no quarantine. */
  readonly atRest?: true | undefined;
}

/** What a member stores about a peer, so that it can detect the loss of that peer's disk. */
export interface PeerRecord {
  /** The highest boot heard from the peer. */
  readonly boot: number;
  /** The first disk number heard from the peer; 0 if unknown. */
  readonly disk: number;
  /** The disk of the highest boot, and the highest boot heard with a different disk. */
  readonly bootDisk: number;
  readonly otherBoot: number;
  /** The newest HELLO. Another nonce in the same boot reveals a restored backup. */
  readonly hello?: { readonly boot: number; readonly nonce: number } | undefined;
}

/**
 * The robots that an out-of-service pad still serves; empty if the pad is on hold. A draining
 * passive pad uses `who-waits`, because each robot knows whether it was already waiting.
 */
export type Guests = readonly MemberIndex[] | 'who-waits';

/** The pads that an operator has taken out of service (service.ts). */
export interface Closures {
  /** The version of this record: an epoch and a counter within it. The newest version wins. */
  readonly at: Fence;
  readonly guests: Readonly<Record<PadIndex, Guests>>;
}

/** A member in the numbering that a state was written with. A stored one may have only two fields. */
export interface ListedMember {
  readonly id: string;
  /** The zone started without this member, which may never have joined. */
  readonly added?: true | undefined;
  readonly kind?: 'robot' | 'visitor' | 'pad' | 'corridor' | undefined;
  readonly rank?: number | undefined;
  readonly guard?: 'controller' | 'robots' | undefined;
  /** Only the order of the swarm file gave the member its index. */
  readonly assumed?: true | undefined;
  /** The roster version at the last start with a swarm file that lacked the member. */
  readonly unlistedAt?: number | undefined;
}

/** A charge that continues through a planned restart (docs/protocol.md, "Restarting on a pad"). */
export interface KeptCharge {
  readonly pad: PadIndex;
  readonly fence: Fence;
  /** The entry's last attempt (`packAttempt`). No number is reused, so an old ADMIT cannot count (S1). */
  readonly attempt: number;
  /** When the robot stopped, and when it must leave without a renewal, on the machine's clock. */
  readonly stoppedAtMs: number;
  readonly leaveAtMs: number;
  /** On the same clock. */
  readonly admittedAtMs?: number | undefined;
  readonly isTopUp: boolean;
  readonly isCommanded: boolean;
  readonly batteryPercent: number | null;
}

/** A robot that has been on a pad, or on its way there (occupancy-record.ts). */
export interface Docking {
  readonly robot: MemberIndex;
  readonly boot: number;
  readonly fence: Fence;
  readonly hasLeft: boolean;
  /** Only a wake has made this entry, so no other guard can know that it has ended (wake.ts). */
  readonly isWoken?: true | undefined;
}

export type Visit = Pick<Docking, 'boot' | 'fence'>;

/** The robot came without a lease. In place of a fence, it has the sequence number of its PRESENT. */
export function isStray({ fence }: Docking): boolean {
  return fence.epoch === 0;
}

/** A person's statement that they have moved a robot out of the way (removals.ts). */
export interface Removal {
  /** A random number, which tells two statements about one stay apart. */
  readonly id: number;
  readonly robot: MemberIndex;
  /** The pad that the person has named. */
  readonly left: PadIndex;
  /** What that pad knew of the stay: the robot's boot, its last entry, and its recorded PRESENT. */
  readonly boot: number;
  readonly fence: Fence;
  readonly sequence: number | null;
}

/** When a robot last came to a pad. It has no `turn` if it came without one. */
export interface Stay {
  readonly boot: number;
  readonly turn?: { readonly pad: PadIndex; readonly fence: Fence } | undefined;
}

/** State that older releases preserve without updating it, so that it is void once one has run. */
export interface Notes {
  /** An operator has put this robot on hold. */
  readonly held?: true | undefined;
  /** An operator has taken this robot out of service. It is also `held` and `parked`. */
  readonly disabled?: true | undefined;
  /** It is `disabled` only because a person has moved it while it was on hold. */
  readonly movedOnHold?: true | undefined;
  /** An operator has parked this robot. */
  readonly parked?: true | undefined;
  /** This robot has charged without a turn, and may still be on a pad. */
  readonly mayBeDocked?: true | undefined;
  /** How many approaches have ended in a fault since this robot last docked. */
  readonly dockCrashes?: number | undefined;
  /** This robot's open requests to charge, and its latest results. */
  readonly requests?: readonly ChargeRequest[] | undefined;
  /** Only the next incarnation may use this. */
  readonly charge?: KeptCharge | undefined;
  /** The occupancy record: the occupant under a lease, or else the last departure. */
  readonly dockings?: Readonly<Record<PadIndex, Docking>> | undefined;
  /** Further entries under a lease, for which `dockings` has no room. */
  readonly otherDockings?: Readonly<Record<PadIndex, readonly Docking[]>> | undefined;
  /** Each robot's last entry without a lease. */
  readonly strays?: Readonly<Record<PadIndex, readonly Docking[]>> | undefined;
  /** By robot: the last entry in which it docked, which covers its earlier ones. */
  readonly lastDocked?:
    | Readonly<Record<PadIndex, Readonly<Record<MemberIndex, Visit>>>>
    | undefined;
  /** The history for which a controller has given its mandate, or null if it is void (mandate.ts). */
  readonly mandates?: Readonly<Record<PadIndex, number | null>> | undefined;
  /** The statements that their robots have yet to answer. */
  readonly removals?: readonly Removal[] | undefined;
  readonly stay?: Stay | undefined;
  /** The ids of the statements that this robot's sensors have contradicted during that stay. */
  readonly refuted?: readonly number[] | undefined;
  /** The ids of the statements that its body has followed. */
  readonly accepted?: readonly number[] | undefined;
}

const NO_NOTES: Notes = {};

export function notesOf({ notes, boot }: Durable): Notes {
  return notes?.savedInBoot === boot ? notes : NO_NOTES;
}

/** A pad's record. Entries under a lease come first: the occupants, and then the most recent. */
export function dockingsOf(durable: Durable, pad: PadIndex): Docking[] {
  const { dockings, otherDockings, strays } = notesOf(durable);
  const last = dockings?.[pad];
  const first = last ? [last] : [];
  if (!otherDockings && !strays) return first;
  return first.concat(otherDockings?.[pad] ?? [], strays?.[pad] ?? []);
}

/** The stored notes after `change`, for a save in `savedInBoot`. */
export function withNotes(
  durable: Durable,
  change: Notes,
  savedInBoot = durable.boot,
): Pick<Durable, 'notes'> {
  const entries = Object.entries({ ...notesOf(durable), ...change });
  return { notes: { ...Object.fromEntries(entries.filter(([, value]) => value)), savedInBoot } };
}

/** The change that begins an incarnation. */
export function withBoot(durable: Durable, boot: number): Partial<Durable> {
  return { boot, ...(durable.notes && withNotes(durable, { charge: undefined }, boot)) };
}

export interface Durable {
  /** The boot number, which increases at each start. Each boot is one incarnation of the member. */
  readonly boot: number;
  /** The disk number: 32 random bits, drawn when the disk was first written. */
  readonly disk: number;
  readonly standing: Standing;
  /**
   * The newest epoch that this robot voted in or promised itself to, and its vote in that epoch.
   */
  readonly epoch: number;
  readonly votedFor: MemberIndex | null;
  readonly acceptors: Readonly<Record<PadIndex, AcceptorRecord>>;
  readonly peers: Readonly<Record<MemberIndex, PeerRecord>>;
  /** The committed roster changes, in order; absent if there are none. */
  readonly changes?: readonly CommittedChange[] | undefined;
  /** The next roster change, which this robot has agreed to but not yet seen committed. */
  readonly agreed?: CommittedChange | undefined;
  /** A controller stores its own pad here, a robot the passive pads. Absent until first used. */
  readonly closures?: Closures | undefined;
  /** Read these with `notesOf`. */
  readonly notes?: (Notes & { readonly savedInBoot: number }) | undefined;
  /**
   * The members by roster index, as this state knows them. The protocol only preserves the list: the
   * firmware takes the numbering from it. A stored state may lack it.
   */
  readonly listed?: readonly ListedMember[] | undefined;
}

/** The state of a disk that was never written. `disk` is 32 random bits, not 0. */
export function freshDurable(disk: number): Durable {
  return {
    boot: 0,
    disk,
    standing: 'joining',
    epoch: 0,
    votedFor: null,
    acceptors: {},
    peers: {},
  };
}

/**
 * The initial state of a robot that has just settled in a slot (slots/allocator.ts). No promise was
 * ever made from that slot, so the robot needs no witnesses. Any other state is returned unchanged.
 */
export function atNewSlot(durable: Durable): Durable {
  const isFresh = durable.standing === 'joining' && durable.boot === 0;
  return isFresh ? { ...durable, standing: 'member' } : durable;
}

/**
 * Marks the acceptors of `pads` as stopped with no live lease, so that the next start skips their
 * quarantine.
 *
 * A marked acceptor admits no robot, and the next incarnation clears the mark before it promises
 * anything. A mark is therefore never on disk while a lease may be live (S1).
 */
export function withCleanStopMarks(
  { acceptors }: Durable,
  pads: readonly PadIndex[],
): Pick<Durable, 'acceptors'> {
  const marked = pads.map((pad) => [pad, { ...acceptors[pad]!, atRest: true as const }]);
  return { acceptors: { ...acceptors, ...Object.fromEntries(marked) } };
}

/** The pads that a planned stop has marked. */
export function cleanlyStoppedPads({ acceptors }: Durable): ReadonlySet<PadIndex> {
  const marked = Object.entries(acceptors).filter(([, { atRest }]) => atRest);
  return new Set(marked.map(([pad]) => Number(pad)));
}

/** The acceptor records without the marks of a planned stop. */
export function withoutCleanStopMarks({ acceptors }: Durable): Pick<Durable, 'acceptors'> {
  const unmarked = Object.entries(acceptors).map(([pad, { atRest: _, ...record }]) => [
    pad,
    record,
  ]);
  return { acceptors: Object.fromEntries(unmarked) as Record<PadIndex, AcceptorRecord> };
}
