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
  MAX_GRANTS,
  type SlotClaim,
  SlotGossip,
  type SlotLedger,
  type SlotMessage,
  SlotVotes,
  withGrant,
  withNewDisk,
  withNextTurn,
  withObservedClaim,
  withSettled,
} from './ledger.ts';

export interface SlotAllocatorConfig {
  readonly roster: Roster;
  readonly timing: Timing;
  /** The pad that this member controls; null for a robot. */
  readonly guard: PadIndex | null;
}

export type SlotAllocatorInput =
  | { readonly type: 'start' }
  | { readonly type: 'heard'; readonly message: SlotMessage }
  /** The ledger from the last `save` output is on disk. */
  | { readonly type: 'saved' }
  | { readonly type: 'tick' };

export type SlotAllocatorOutput =
  /** Store this ledger, and input `saved` once it would survive a power cut. */
  | { readonly do: 'save'; readonly ledger: SlotLedger }
  | { readonly do: 'say'; readonly message: SlotMessage }
  /** The slot belongs to this robot permanently. */
  | { readonly do: 'settled'; readonly place: MemberIndex }
  /** The search is taking long: all slots are taken, or too few members have answered. */
  | { readonly do: 'waits'; readonly isFull: boolean }
  /** Another robot has a copy of this disk. Both must start over with new disks. */
  | { readonly do: 'copied' };

/** Stands for the slot of a robot that currently claims none. */
const NO_SLOT: MemberIndex = -1;
/** A contested claim is abandoned after this many requests without progress. */
const MAX_CONTESTED_REQUESTS = 4;
/** With staggered answers, the number of rounds between two frames of one member. */
const ROUNDS = 3;
/** The maximum back-off between requests, in beats: normally, and while all slots are taken. */
const BEATS = 8;
const BEATS_WHEN_FULL = 400;
/** After this many requests without progress, report that the robot is waiting. */
const REPORT_AFTER_REQUESTS = 7;

export class SlotAllocator {
  private readonly config: SlotAllocatorConfig;
  private readonly random: RandomState;
  private ledger: SlotLedger;
  private onDisk: SlotLedger;
  private saving: SlotLedger | null = null;
  private readonly gossip = new SlotGossip();
  /** The grants for the current claim. */
  private votes: SlotVotes;
  /** Some member has granted the slot to another disk, which may have abandoned it since. */
  private isContested = false;
  /** Requests sent since the last progress. */
  private requests = 0;
  /** Slots that other members have asked about. */
  private readonly asked = new Set<MemberIndex>();
  /** When to send the next request, and the next answer. */
  private askAtMs = Number.POSITIVE_INFINITY;
  private answerAtMs = Number.POSITIVE_INFINITY;
  private sentAtMs = Number.NEGATIVE_INFINITY;
  private nowMs = 0;
  private outputs: SlotAllocatorOutput[] = [];

  /** `ledger` is the stored state, and `seed` is 32 random bits. */
  constructor(config: SlotAllocatorConfig, ledger: SlotLedger, seed: number) {
    this.config = config;
    this.ledger = ledger;
    this.onDisk = ledger;
    this.votes = new SlotVotes(ledger.disk);
    this.random = { word: seed >>> 0 };
    for (const claim of Object.values(ledger.given)) this.gossip.note(claim);
  }

  /** This robot's permanent slot, once that is on disk; otherwise null. */
  get slot(): MemberIndex | null {
    return this.onDisk.settled ? this.onDisk.place : null;
  }

  nextDeadlineMs(): number | null {
    const nextMs = Math.min(this.askAtMs, this.answerAtMs);
    return Number.isFinite(nextMs) ? nextMs : null;
  }

  /** The caller must execute all outputs, in order, before the next step. */
  step(input: SlotAllocatorInput, nowMs: number): readonly SlotAllocatorOutput[] {
    this.nowMs = Math.max(this.nowMs, nowMs);
    this.outputs = [];
    switch (input.type) {
      case 'start':
        if (!this.seeks) break;
        if (this.ledger.place === null) this.draw();
        this.askWithin(this.turnMs());
        break;
      case 'heard':
        this.handleMessage(input.message);
        break;
      case 'saved':
        this.noteSaved();
        break;
      case 'tick':
        break;
    }
    if (Math.min(this.askAtMs, this.answerAtMs) <= this.nowMs) this.sendMessage();
    this.save();
    return this.outputs;
  }

  /** Whether this is a robot without a permanent slot. */
  private get seeks(): boolean {
    return this.config.guard === null && !this.ledger.settled;
  }

  private handleMessage(message: SlotMessage): void {
    const { guard, disk, turn, place: slot, settled, asks, given } = message;
    const isOwn = guard === this.config.guard && disk === this.ledger.disk;
    const senderClaim = guard === null ? { disk, turn, place: slot ?? NO_SLOT, settled } : null;
    for (const claim of senderClaim ? [senderClaim, ...given] : given) this.learn(claim);
    // A shared medium may echo our own messages.
    if (isOwn) return;
    if (this.seeks) this.countVotes(message, senderClaim);
    if (senderClaim && slot !== null && this.gossip.isNewest(senderClaim))
      this.ledger = withGrant(this.ledger, senderClaim);
    if (!asks) return;
    this.noteRequest(slot);
    this.answerWithin(this.turnMs());
  }

  private learn(claim: SlotClaim): void {
    if (claim.disk === this.ledger.disk) {
      if (claim.turn > this.ledger.turn) this.noteCopy();
      // The sender has missed our newer claim.
      else if (claim.turn < this.ledger.turn) this.answerWithin(this.turnMs());
      return;
    }
    if (!this.gossip.note(claim)) return;
    this.ledger = withObservedClaim(this.ledger, claim);
  }

  /** Counts the grants and conflicts that a message reports for the slot that this robot claims. */
  private countVotes({ guard, disk, given }: SlotMessage, senderClaim: SlotClaim | null): void {
    const { ledger } = this;
    for (const claim of senderClaim ? [senderClaim, ...given] : given) {
      if (claim.place !== ledger.place) continue;
      if (claim.disk === ledger.disk) {
        if (claim.turn === ledger.turn && this.votes.add(guard, disk)) this.requests = 0;
        continue;
      }
      const isThere = this.gossip.isNewest(claim);
      if (isThere && (claim.settled || claim.disk < ledger.disk)) {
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
    if (!this.seeks || this.ledger.place === null) return;
    if (this.votes.isQuorum(this.config.roster)) this.ledger = withSettled(this.ledger);
  }

  /** Claims another slot: an unclaimed one if possible, or else one that may still become free. */
  private draw(): void {
    const open = this.config.roster.robots
      .map((_, slot) => slot)
      .filter((slot) => slot !== this.ledger.place && this.mayGetSlot(slot));
    const free = open.filter((slot) => !this.gossip.isWanted(slot));
    const among = free.length > 0 ? free : open;
    const slot = among[Math.floor(nextFraction(this.random) * among.length)] ?? null;
    if (slot !== null || this.ledger.place !== null) this.ledger = withNextTurn(this.ledger, slot);
    this.votes = new SlotVotes(this.ledger.disk);
    this.isContested = false;
    if (free.length > 0) this.requests = 0;
  }

  private mayGetSlot(slot: MemberIndex): boolean {
    return this.ledger.given[slot] === undefined && !this.gossip.isSettled(slot);
  }

  /** Every slot is known to be settled. */
  private get isFull(): boolean {
    return this.config.roster.robots.every((_, slot) => this.gossip.isSettled(slot));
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
    this.ledger = withNewDisk(withNextTurn(this.ledger, null), nextUint32(this.random) || 1);
    this.draw();
  }

  private noteRequest(slot: MemberIndex | null): void {
    if (slot !== null) this.asked.add(slot);
    else for (const claim of Object.values(this.ledger.given)) this.asked.add(claim.place);
  }

  private sendMessage(): void {
    const isTime = this.askAtMs <= this.nowMs;
    const asks = isTime && this.seeks;
    if (isTime) this.askAtMs = Number.POSITIVE_INFINITY;
    this.answerAtMs = Number.POSITIVE_INFINITY;
    const { guard } = this.config;
    const { disk, turn, place: slot, given } = this.onDisk;
    // The current claim is not on disk yet. The request is sent after the save.
    if (this.seeks && (turn !== this.ledger.turn || disk !== this.ledger.disk)) return;
    const grants = [...this.asked].flatMap((wanted) => given[wanted] ?? []).slice(0, MAX_GRANTS);
    for (const claim of grants) this.asked.delete(claim.place);
    const { settled } = this.onDisk;
    this.outputs.push({
      do: 'say',
      message: { kind: 'seat', guard, disk, turn, place: slot, settled, asks, given: grants },
    });
    this.sentAtMs = this.nowMs;
    if (asks) this.askAgain();
    if ([...this.asked].some((wanted) => given[wanted])) this.answerWithin(this.turnMs());
  }

  private askAgain(): void {
    this.requests += 1;
    if (this.requests === REPORT_AFTER_REQUESTS)
      this.outputs.push({ do: 'waits', isFull: this.isFull });
    if (this.ledger.place === null || (this.isContested && this.requests >= MAX_CONTESTED_REQUESTS))
      this.draw();
    this.askWithin(this.pauseMs());
  }

  /** The time until the next request: exponential back-off while there is no progress. */
  private pauseMs(): number {
    const { slotMs, beatMs } = this.config.timing;
    const maxMs = (this.isFull ? BEATS_WHEN_FULL : BEATS) * beatMs;
    const waitMs = Math.min(maxMs, 2 * slotMs * 2 ** this.requests) + this.roundMs();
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
    const order = guard === null ? this.ledger.place : roster.robots.length + guard;
    const isInOrder = order !== null && !this.seeks;
    const waitMs = isInOrder ? order * staggerMs : nextFraction(this.random) * this.roundMs();
    return Math.max(waitMs, this.sentAtMs + this.roundMs() - this.nowMs);
  }

  private roundMs(): number {
    return ROUNDS * memberCount(this.config.roster) * this.config.timing.staggerMs;
  }

  private save(): void {
    if (this.saving || this.ledger === this.onDisk) return;
    this.saving = this.ledger;
    this.outputs.push({ do: 'save', ledger: this.ledger });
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
      this.askWithin(this.requests === 0 ? this.turnMs() : this.pauseMs());
    else if (this.asked.size > 0) this.answerWithin(this.turnMs());
  }
}
