/**
 * One member's durable record of which disk holds which roster slot, and the SEAT message that
 * shares it. Identical robots have no configured ids, so they draw slots (allocator.ts;
 * docs/reference/large-sites.md).
 *
 * A disk is identified by 32 random bits. It claims one slot at a time and numbers its claims
 * (`turn`), so a later turn proves that it has abandoned the earlier slot. A member that grants a
 * slot to one disk grants it to no other until it sees such a turn. A slot granted by a majority
 * therefore belongs to one disk only.
 *
 * Stored and wire fields call a slot `place`.
 */
import { hasController } from '../pad-guards.ts';
import { type MemberIndex, majority, type PadIndex, type Roster } from '../roster.ts';

/** One disk's claim to a slot. */
export interface SlotClaim {
  /** 32 random bits, not 0. */
  readonly disk: number;
  /** The number of this claim, which increases with each draw. */
  readonly turn: number;
  readonly place: MemberIndex;
  /** The slot belongs to the disk permanently. */
  readonly settled: boolean;
}

/** The allocator's durable state. A pad's controller claims no slot, but grants slots to robots. */
export interface SlotLedger {
  /** 0 for a pad's controller. */
  readonly disk: number;
  readonly turn: number;
  /** The claimed slot. Null before the first draw, and while no slot is free. */
  readonly place: MemberIndex | null;
  readonly settled: boolean;
  /** The claims that this member has granted, by slot, including its own. */
  readonly given: Readonly<Record<MemberIndex, SlotClaim>>;
}

/** The ledger of a new disk. `disk` is 32 random bits and not 0, or 0 for a pad's controller. */
export function newLedger(disk: number): SlotLedger {
  return { disk, turn: 0, place: null, settled: false, given: {} };
}

/**
 * Starts over under a new disk number. Keeps all grants, including that of the robot's old slot.
 */
export function withNewDisk({ given }: SlotLedger, disk: number): SlotLedger {
  return { ...newLedger(disk), given };
}

/** The ledger's own claim, or null. */
function ownClaim({ disk, turn, place: slot, settled }: SlotLedger): SlotClaim | null {
  return slot === null ? null : { disk, turn, place: slot, settled };
}

/** Abandons the current claim and starts the next turn, with a claim to another slot or to none. */
export function withNextTurn(ledger: SlotLedger, slot: MemberIndex | null): SlotLedger {
  const next = { ...ledger, turn: ledger.turn + 1, place: slot, settled: false };
  const given = without(ledger.given, ledger.disk);
  const claim = ownClaim(next);
  return { ...next, given: claim ? { ...given, [claim.place]: claim } : given };
}

/** Marks the ledger's own claim as permanent. */
export function withSettled(ledger: SlotLedger): SlotLedger {
  const claim = ownClaim({ ...ledger, settled: true })!;
  return { ...ledger, settled: true, given: { ...ledger.given, [claim.place]: claim } };
}

/** Applies an observed claim. A later turn frees the slot that its disk was granted earlier. */
export function withObservedClaim(ledger: SlotLedger, claim: SlotClaim): SlotLedger {
  const noted = Object.values(ledger.given).find(({ disk }) => disk === claim.disk);
  if (!noted || noted.settled || noted.turn > claim.turn) return ledger;
  if (noted.turn === claim.turn) return claim.settled ? withGiven(ledger, claim) : ledger;
  return { ...ledger, given: without(ledger.given, claim.disk) };
}

/** Grants the claim, unless its slot is already granted or its disk already has a grant. */
export function withGrant(ledger: SlotLedger, claim: SlotClaim): SlotLedger {
  const isTaken = ledger.given[claim.place] !== undefined;
  const isElsewhere = Object.values(ledger.given).some(({ disk }) => disk === claim.disk);
  return isTaken || isElsewhere ? ledger : withGiven(ledger, claim);
}

function withGiven(ledger: SlotLedger, claim: SlotClaim): SlotLedger {
  return { ...ledger, given: { ...ledger.given, [claim.place]: claim } };
}

function without(given: SlotLedger['given'], disk: number): SlotLedger['given'] {
  const others = Object.entries(given).filter(([, claim]) => claim.disk !== disk);
  return Object.fromEntries(others);
}

/**
 * SEAT: the sender's own claim, and its grants for the slots that it was asked about.
 *
 * A grant holds until its disk takes a later turn, so a SEAT never becomes false. Replays are
 * therefore harmless, and the message needs no sequence numbers.
 */
export interface SlotMessage {
  readonly kind: 'seat';
  /** The pad whose controller sends the message; null for a robot. */
  readonly guard: PadIndex | null;
  /** The sending robot's disk number; 0 for a pad's controller. */
  readonly disk: number;
  readonly turn: number;
  readonly place: MemberIndex | null;
  readonly settled: boolean;
  /** Asks receivers for their grant of that slot, or for all their grants if no slot is claimed. */
  readonly asks: boolean;
  readonly given: readonly SlotClaim[];
}

/** Maximum grants per message, so that it fits the smallest radio frame (XBee: 100 bytes). */
export const MAX_GRANTS = 7;

/** Counts the members that have granted this robot's current claim. */
export class SlotVotes {
  /** Robots are counted by disk number, so those without a slot count too. */
  private readonly robots = new Set<number>();
  private readonly guards = new Set<PadIndex>();

  /** `disk` is this robot's own, whose grant counts like any other. */
  constructor(disk: number) {
    this.robots.add(disk);
  }

  /**
   * Counts a grant from the controller of `guard`, or from a robot if null. False for a duplicate.
   */
  add(guard: PadIndex | null, disk: number): boolean {
    const before = this.robots.size + this.guards.size;
    if (guard === null) this.robots.add(disk);
    else this.guards.add(guard);
    return this.robots.size + this.guards.size > before;
  }

  /**
   * A quorum is as many robots as a majority of the slots, plus a majority of the controllers. Any
   * two quorums intersect, provided that no more disks than slots have taken part or that the
   * controllers have kept their disks.
   */
  isQuorum({ robots, pads }: Roster): boolean {
    const controllers = pads.filter(hasController).length;
    if (this.robots.size < majority(robots.length)) return false;
    return controllers === 0 || this.guards.size >= majority(controllers);
  }
}

/** Claims of lost or replaced disks never expire, so only this many of the newest are kept. */
const MAX_CLAIMS = 256;

/**
 * The claims heard from any source. Only a hint for choosing a slot: safety does not depend on it.
 */
export class SlotGossip {
  /** The newest claim of each disk. */
  private readonly claims = new Map<number, SlotClaim>();

  /** Records a claim. Returns false if it adds nothing new. */
  note(claim: SlotClaim): boolean {
    const known = this.claims.get(claim.disk);
    if (known && !isNewerClaim(claim, known)) return false;
    this.claims.delete(claim.disk);
    this.claims.set(claim.disk, claim);
    if (this.claims.size > MAX_CLAIMS) this.claims.delete(this.claims.keys().next().value!);
    return true;
  }

  /** Whether no later turn of the claim's disk is known. */
  isNewest({ disk, turn }: SlotClaim): boolean {
    return (this.claims.get(disk)?.turn ?? 0) <= turn;
  }

  /** Whether any disk holds or claims the slot. */
  isWanted(slot: MemberIndex): boolean {
    return [...this.claims.values()].some((claim) => claim.place === slot);
  }

  isSettled(slot: MemberIndex): boolean {
    return [...this.claims.values()].some((claim) => claim.place === slot && claim.settled);
  }
}

function isNewerClaim(claim: SlotClaim, known: SlotClaim): boolean {
  if (known.settled) return false;
  return claim.turn > known.turn || (claim.turn === known.turn && claim.settled);
}
