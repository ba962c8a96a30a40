/**
 * Allocates each identical robot a roster slot, which is its identity from then on.
 *
 * A robot with a new disk draws a slot that seems free and asks the others to grant it. Each member
 * stores the first claim to a slot and reports the claim that it has stored. The slot is settled
 * once a quorum has granted it (`SlotVotes`). Two robots cannot settle in one slot, because some
 * member would have had to grant both claims. In a conflict the smaller disk number keeps its
 * claim, and the other robot draws again.
 *
 * Like a member, the allocator is a pure step function. It sends only state that is already on
 * disk.
 */
import { nextFraction, nextUint32, type RandomState } from '../random.ts';
import { type MemberIndex, memberCount, type PadIndex, type Roster } from '../roster.ts';
import type { Timing } from '../timing.ts';
import {
  Backing,
  Hearsay,
  MAX_GIVEN,
  type PlaceBook,
  type Seat,
  type SeatMessage,
  withNewDisk,
  withNews,
  withNextTurn,
  withPlaceFor,
  withSettled,
} from './book.ts';

export interface SeatingConfig {
  readonly roster: Roster;
  readonly timing: Timing;
  /** The pad that this member controls; null for a robot. */
  readonly guard: PadIndex | null;
}

export type SeatingInput =
  | { readonly type: 'start' }
  | { readonly type: 'heard'; readonly message: SeatMessage }
  /** The ledger from the last `save` output is on disk. */
  | { readonly type: 'saved' }
  | { readonly type: 'tick' };

export type SeatingOutput =
  /** Store this ledger, and input `saved` once it would survive a power cut. */
  | { readonly do: 'save'; readonly book: PlaceBook }
  | { readonly do: 'say'; readonly message: SeatMessage }
  /** The slot belongs to this robot permanently. */
  | { readonly do: 'settled'; readonly place: MemberIndex }
  /** The search is taking long: all slots are taken, or too few members have answered. */
  | { readonly do: 'waits'; readonly isFull: boolean }
  /** Another robot has a copy of this disk. Both must start over with new disks. */
  | { readonly do: 'copied' };

/** Stands for the slot of a robot that currently claims none. */
const NOWHERE: MemberIndex = -1;
/** A contested claim is abandoned after this many requests without progress. */
const PATIENCE = 4;
/** With staggered answers, the number of rounds between two frames of one member. */
const ROUNDS = 3;
/** The maximum back-off between requests, in beats: normally, and while all slots are taken. */
const BEATS = 8;
const BEATS_WHEN_FULL = 400;
/** After this many requests without progress, report that the robot is waiting. */
const QUESTIONS_TO_TELL = 7;

export class Seating {
  private readonly config: SeatingConfig;
  private readonly random: RandomState;
  private book: PlaceBook;
  private onDisk: PlaceBook;
  private saving: PlaceBook | null = null;
  private readonly hearsay = new Hearsay();
  /** The grants for the current claim. */
  private backing: Backing;
  /** Some member has granted the slot to another disk, which may have abandoned it since. */
  private isContested = false;
  /** Requests sent since the last progress. */
  private questions = 0;
  /** Slots that other members have asked about. */
  private readonly asked = new Set<MemberIndex>();
  /** When to send the next request, and the next answer. */
  private askAtMs = Number.POSITIVE_INFINITY;
  private answerAtMs = Number.POSITIVE_INFINITY;
  private saidAtMs = Number.NEGATIVE_INFINITY;
  private nowMs = 0;
  private outputs: SeatingOutput[] = [];

  /** `ledger` is the stored state, and `seed` is 32 random bits. */
  constructor(config: SeatingConfig, book: PlaceBook, seed: number) {
    this.config = config;
    this.book = book;
    this.onDisk = book;
    this.backing = new Backing(book.disk);
    this.random = { word: seed >>> 0 };
    for (const seat of Object.values(book.given)) this.hearsay.note(seat);
  }

  /** This robot's permanent slot, once that is on disk; otherwise null. */
  get place(): MemberIndex | null {
    return this.onDisk.settled ? this.onDisk.place : null;
  }

  nextDeadlineMs(): number | null {
    const nextMs = Math.min(this.askAtMs, this.answerAtMs);
    return Number.isFinite(nextMs) ? nextMs : null;
  }

  /** The caller must execute all outputs, in order, before the next step. */
  step(input: SeatingInput, nowMs: number): readonly SeatingOutput[] {
    this.nowMs = Math.max(this.nowMs, nowMs);
    this.outputs = [];
    switch (input.type) {
      case 'start':
        if (!this.seeks) break;
        if (this.book.place === null) this.draw();
        this.askWithin(this.turnMs());
        break;
      case 'heard':
        this.hear(input.message);
        break;
      case 'saved':
        this.noteSaved();
        break;
      case 'tick':
        break;
    }
    if (Math.min(this.askAtMs, this.answerAtMs) <= this.nowMs) this.speak();
    this.save();
    return this.outputs;
  }

  /** Whether this is a robot without a permanent slot. */
  private get seeks(): boolean {
    return this.config.guard === null && !this.book.settled;
  }

  private hear(message: SeatMessage): void {
    const { guard, disk, turn, place, settled, asks, given } = message;
    const isOwn = guard === this.config.guard && disk === this.book.disk;
    const speaker = guard === null ? { disk, turn, place: place ?? NOWHERE, settled } : null;
    for (const seat of speaker ? [speaker, ...given] : given) this.learn(seat);
    // A shared medium may echo our own messages.
    if (isOwn) return;
    if (this.seeks) this.judge(message, speaker);
    if (speaker && place !== null && this.hearsay.isNewest(speaker))
      this.book = withPlaceFor(this.book, speaker);
    if (!asks) return;
    this.noteQuestion(place);
    this.answerWithin(this.turnMs());
  }

  private learn(seat: Seat): void {
    if (seat.disk === this.book.disk) {
      if (seat.turn > this.book.turn) this.noteCopy();
      // The sender has missed our newer claim.
      else if (seat.turn < this.book.turn) this.answerWithin(this.turnMs());
      return;
    }
    if (!this.hearsay.note(seat)) return;
    this.book = withNews(this.book, seat);
  }

  /** Counts the grants and conflicts that a message reports for the slot that this robot claims. */
  private judge({ guard, disk, given }: SeatMessage, speaker: Seat | null): void {
    const { book } = this;
    for (const seat of speaker ? [speaker, ...given] : given) {
      if (seat.place !== book.place) continue;
      if (seat.disk === book.disk) {
        if (seat.turn === book.turn && this.backing.add(guard, disk)) this.questions = 0;
        continue;
      }
      const isThere = this.hearsay.isNewest(seat);
      if (isThere && (seat.settled || seat.disk < book.disk)) {
        this.draw();
        return;
      }
      this.isContested = true;
      // Announce our claim, so that the other robot draws again.
      if (isThere) this.answerWithin(this.turnMs());
    }
    this.settle();
  }

  /** Makes the claim permanent once a quorum has granted it. */
  private settle(): void {
    if (!this.seeks || this.book.place === null) return;
    if (this.backing.isEnough(this.config.roster)) this.book = withSettled(this.book);
  }

  /** Claims another slot: an unclaimed one if possible, or else one that may still become free. */
  private draw(): void {
    const open = this.config.roster.robots
      .map((_, place) => place)
      .filter((place) => place !== this.book.place && this.mayGetPlace(place));
    const free = open.filter((place) => !this.hearsay.isWanted(place));
    const among = free.length > 0 ? free : open;
    const place = among[Math.floor(nextFraction(this.random) * among.length)] ?? null;
    if (place !== null || this.book.place !== null) this.book = withNextTurn(this.book, place);
    this.backing = new Backing(this.book.disk);
    this.isContested = false;
    if (free.length > 0) this.questions = 0;
  }

  private mayGetPlace(place: MemberIndex): boolean {
    return this.book.given[place] === undefined && !this.hearsay.isSettled(place);
  }

  /** Every slot is known to be settled. */
  private get isFull(): boolean {
    return this.config.roster.robots.every((_, place) => this.hearsay.isSettled(place));
  }

  /**
   * A later turn of our own disk number exists, so this disk was copied or restored from a backup
   * and may lack grants.
   */
  private noteCopy(): void {
    if (!this.seeks) {
      this.outputs.push({ do: 'copied' });
      return;
    }
    this.book = withNewDisk(withNextTurn(this.book, null), nextUint32(this.random) || 1);
    this.draw();
  }

  private noteQuestion(place: MemberIndex | null): void {
    if (place !== null) this.asked.add(place);
    else for (const seat of Object.values(this.book.given)) this.asked.add(seat.place);
  }

  private speak(): void {
    const isTime = this.askAtMs <= this.nowMs;
    const asks = isTime && this.seeks;
    if (isTime) this.askAtMs = Number.POSITIVE_INFINITY;
    this.answerAtMs = Number.POSITIVE_INFINITY;
    const { guard } = this.config;
    const { disk, turn, place, given } = this.onDisk;
    // The current claim is not on disk yet. The request is sent after the save.
    if (this.seeks && (turn !== this.book.turn || disk !== this.book.disk)) return;
    const told = [...this.asked].flatMap((wanted) => given[wanted] ?? []).slice(0, MAX_GIVEN);
    for (const seat of told) this.asked.delete(seat.place);
    const { settled } = this.onDisk;
    this.outputs.push({
      do: 'say',
      message: { kind: 'seat', guard, disk, turn, place, settled, asks, given: told },
    });
    this.saidAtMs = this.nowMs;
    if (asks) this.askAgain();
    if ([...this.asked].some((wanted) => given[wanted])) this.answerWithin(this.turnMs());
  }

  private askAgain(): void {
    this.questions += 1;
    if (this.questions === QUESTIONS_TO_TELL)
      this.outputs.push({ do: 'waits', isFull: this.isFull });
    if (this.book.place === null || (this.isContested && this.questions >= PATIENCE)) this.draw();
    this.askWithin(this.pauseMs());
  }

  /** The time until the next request: exponential back-off while there is no progress. */
  private pauseMs(): number {
    const { slotMs, beatMs } = this.config.timing;
    const mostMs = (this.isFull ? BEATS_WHEN_FULL : BEATS) * beatMs;
    const waitMs = Math.min(mostMs, 2 * slotMs * 2 ** this.questions) + this.roundMs();
    return waitMs * (1 + nextFraction(this.random) / 2);
  }

  private askWithin(waitMs: number): void {
    this.askAtMs = Math.min(this.askAtMs, this.nowMs + waitMs);
  }

  private answerWithin(waitMs: number): void {
    this.answerAtMs = Math.min(this.answerAtMs, this.nowMs + waitMs);
  }

  /**
   * The delay before sending. All members answer the same frame, so they take turns on a shared
   * channel and add jitter otherwise.
   */
  private turnMs(): number {
    const { timing, roster, guard } = this.config;
    const { staggerMs, slotMs } = timing;
    if (staggerMs === 0) return nextFraction(this.random) * slotMs;
    const order = guard === null ? this.book.place : roster.robots.length + guard;
    const isInOrder = order !== null && !this.seeks;
    const waitMs = isInOrder ? order * staggerMs : nextFraction(this.random) * this.roundMs();
    return Math.max(waitMs, this.saidAtMs + this.roundMs() - this.nowMs);
  }

  private roundMs(): number {
    return ROUNDS * memberCount(this.config.roster) * this.config.timing.staggerMs;
  }

  private save(): void {
    if (this.saving || this.book === this.onDisk) return;
    this.saving = this.book;
    this.outputs.push({ do: 'save', book: this.book });
  }

  private noteSaved(): void {
    if (!this.saving) return;
    const before = this.onDisk;
    this.onDisk = this.saving;
    this.saving = null;
    if (this.onDisk.settled && !before.settled)
      this.outputs.push({ do: 'settled', place: this.onDisk.place! });
    // In a swarm of one robot, its own grant is the quorum.
    this.settle();
    if (this.seeks && this.onDisk.turn !== before.turn)
      this.askWithin(this.questions === 0 ? this.turnMs() : this.pauseMs());
    else if (this.asked.size > 0) this.answerWithin(this.turnMs());
  }
}
