/**
 * One member's durable record of which disk holds which roster slot, and the SEAT message that
 * shares it. Identical robots have no configured ids, so they draw slots (allocator.ts;
 * docs/run/identical-robots.md).
 *
 * A disk is identified by 32 random bits. It claims one slot at a time and numbers its claims
 * (`turn`), so a later turn proves that it has abandoned the earlier slot. A member that grants a
 * slot to one disk grants it to no other until it sees such a turn. A slot granted by a majority
 * therefore belongs to one disk only.
 *
 * Stored and wire fields call a slot `place`.
 */
import { type MemberIndex, majority, type PadIndex, type Roster } from '../roster.ts';

/** One disk's claim to a slot. */
export interface Seat {
  /** 32 random bits, not 0. */
  readonly disk: number;
  /** The number of this claim, which increases with each draw. */
  readonly turn: number;
  readonly place: MemberIndex;
  /** The slot belongs to the disk permanently. */
  readonly settled: boolean;
}

/** The allocator's durable state. A pad's controller claims no slot, but grants slots to robots. */
export interface PlaceBook {
  /** 0 for a pad's controller. */
  readonly disk: number;
  readonly turn: number;
  /** The claimed slot. Null before the first draw, and while no slot is free. */
  readonly place: MemberIndex | null;
  readonly settled: boolean;
  /** The claims that this member has granted, by slot, including its own. */
  readonly given: Readonly<Record<MemberIndex, Seat>>;
}

/** The ledger of a new disk. `disk` is 32 random bits and not 0, or 0 for a pad's controller. */
export function newBook(disk: number): PlaceBook {
  return { disk, turn: 0, place: null, settled: false, given: {} };
}

/**
 * Starts over under a new disk number. Keeps all grants, including that of the robot's old slot.
 */
export function withNewDisk({ given }: PlaceBook, disk: number): PlaceBook {
  return { ...newBook(disk), given };
}

/** The ledger's own claim, or null. */
function ownSeat({ disk, turn, place, settled }: PlaceBook): Seat | null {
  return place === null ? null : { disk, turn, place, settled };
}

/** Abandons the current claim and starts the next turn, with a claim to another slot or to none. */
export function withNextTurn(book: PlaceBook, place: MemberIndex | null): PlaceBook {
  const next = { ...book, turn: book.turn + 1, place, settled: false };
  const given = without(book.given, book.disk);
  const seat = ownSeat(next);
  return { ...next, given: seat ? { ...given, [seat.place]: seat } : given };
}

/** Marks the ledger's own claim as permanent. */
export function withSettled(book: PlaceBook): PlaceBook {
  const seat = ownSeat({ ...book, settled: true })!;
  return { ...book, settled: true, given: { ...book.given, [seat.place]: seat } };
}

/** Applies an observed claim. A later turn frees the slot that its disk was granted earlier. */
export function withNews(book: PlaceBook, seat: Seat): PlaceBook {
  const noted = Object.values(book.given).find(({ disk }) => disk === seat.disk);
  if (!noted || noted.settled || noted.turn > seat.turn) return book;
  if (noted.turn === seat.turn) return seat.settled ? withGiven(book, seat) : book;
  return { ...book, given: without(book.given, seat.disk) };
}

/** Grants the claim, unless its slot is already granted or its disk already has a grant. */
export function withPlaceFor(book: PlaceBook, seat: Seat): PlaceBook {
  const isTaken = book.given[seat.place] !== undefined;
  const isElsewhere = Object.values(book.given).some(({ disk }) => disk === seat.disk);
  return isTaken || isElsewhere ? book : withGiven(book, seat);
}

function withGiven(book: PlaceBook, seat: Seat): PlaceBook {
  return { ...book, given: { ...book.given, [seat.place]: seat } };
}

function without(given: PlaceBook['given'], disk: number): PlaceBook['given'] {
  const others = Object.entries(given).filter(([, seat]) => seat.disk !== disk);
  return Object.fromEntries(others);
}

/**
 * SEAT: the sender's own claim, and its grants for the slots that it was asked about.
 *
 * A grant holds until its disk takes a later turn, so a SEAT never becomes false. Replays are
 * therefore harmless, and the message needs no sequence numbers.
 */
export interface SeatMessage {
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
  readonly given: readonly Seat[];
}

/** Maximum grants per message, so that it fits the smallest radio frame (XBee: 100 bytes). */
export const MAX_GIVEN = 7;

/** Counts the members that have granted this robot's current claim. */
export class Backing {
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
  isEnough({ robots, pads }: Roster): boolean {
    const controllers = pads.filter(({ guard }) => guard === 'controller').length;
    if (this.robots.size < majority(robots.length)) return false;
    return controllers === 0 || this.guards.size >= majority(controllers);
  }
}

/** Claims of lost or replaced disks never expire, so only this many of the newest are kept. */
const KEPT = 256;

/**
 * The claims heard from any source. Only a hint for choosing a slot: safety does not depend on it.
 */
export class Hearsay {
  /** The newest claim of each disk. */
  private readonly seats = new Map<number, Seat>();

  /** Records a claim. Returns false if it adds nothing new. */
  note(seat: Seat): boolean {
    const known = this.seats.get(seat.disk);
    if (known && !isNews(seat, known)) return false;
    this.seats.delete(seat.disk);
    this.seats.set(seat.disk, seat);
    if (this.seats.size > KEPT) this.seats.delete(this.seats.keys().next().value!);
    return true;
  }

  /** Whether no later turn of the claim's disk is known. */
  isNewest({ disk, turn }: Seat): boolean {
    return (this.seats.get(disk)?.turn ?? 0) <= turn;
  }

  /** Whether any disk holds or claims the slot. */
  isWanted(place: MemberIndex): boolean {
    return [...this.seats.values()].some((seat) => seat.place === place);
  }

  isSettled(place: MemberIndex): boolean {
    return [...this.seats.values()].some((seat) => seat.place === place && seat.settled);
  }
}

function isNews(seat: Seat, known: Seat): boolean {
  if (known.settled) return false;
  return seat.turn > known.turn || (seat.turn === known.turn && seat.settled);
}
