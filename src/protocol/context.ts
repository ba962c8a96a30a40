/**
 * The state that all layers of a member share: identity, roster, clock, durable state, timers,
 * random generator and output buffer. Layers keep no clock, random source or outputs of their own.
 */

import { type RosterChange, rosterAfter } from './changes.ts';
import { Congestion, type PeerFrame } from './congestion.ts';
import { type Durable, type Notes, notesOf } from './durable.ts';
import type { History } from './history.ts';
import { isPadMessage, type Message, type MessageKind, type RosterState } from './message.ts';
import { hasController, isAcceptor, robotsAccept } from './pad-guards.ts';
import { nextFraction, nextUint32, type RandomState } from './random.ts';
import {
  isRobotMember,
  type MemberIndex,
  mayEnter,
  memberCount,
  type PadEntry,
  type PadIndex,
  type Roster,
  robotMembers,
  robotOrder,
} from './roster.ts';
import { Saves } from './saves.ts';
import { Stalls } from './stalls.ts';
import type { MemberEvent, Output, Send } from './step.ts';
import {
  type AnswerName,
  isPausable,
  type PadTimer,
  type TimerKey,
  Timers,
  timerKey,
  type ZoneTimer,
} from './timers.ts';
import { renewAfterMs, type Timing } from './timing.ts';

export interface MemberConfig {
  readonly roster: Roster;
  readonly timing: Timing;
  readonly self: MemberIndex;
  /** How many times a request may be overtaken (L2). */
  readonly maxOvertakes: number;
  /** How long the body needs to leave the pad. */
  readonly undockMs: number;
}

/** Options for an answer that several members send to the same frame. */
interface AnswerOptions {
  readonly name: AnswerName;
  /** The number of members that answer first. */
  readonly position: number;
  /** How many answers the asking member needs. Default: none. */
  readonly needed?: number;
  /** Equal for the answers to a frame and to its repetitions. */
  readonly subject?: string | undefined;
  readonly pad?: PadIndex;
  /** Send only after the state is on disk. */
  readonly durable: boolean;
}

/** Message kinds that loop back to the sender if it is one of the pad's acceptors. */
const HEARD_BY_ACCEPTORS: ReadonlySet<MessageKind> = new Set(['enter', 'exit', 'token']);

/**
 * A new disk that must act before it has joined takes a random boot number above this. Few members
 * boot this often, so the number is unlikely to have been used with an earlier disk.
 */
const RANDOM_BOOT_BASE = 1000;

/**
 * How many unanswered requests the first robot in the roster overhears before it helps the sender.
 * Each later robot waits for two more.
 */
const HELP_THRESHOLD = 5;

/** A silence of this many idle beats may be an outage. */
const OUTAGE_BEATS = 3;

/** Without staggering, this many members answer together, in addition to those that are needed. */
export const WAVE = 8;

const NO_OUTPUTS: readonly Output[] = [];
const NO_CHANGES: History = [];
const NO_MEMBERS: ReadonlySet<MemberIndex> = new Set();

export class Context {
  /** A copy: the caller's `undockMs` may be a getter, which slows every read of its object. */
  readonly config: Omit<MemberConfig, 'undockMs'> & {
    readonly body: Pick<MemberConfig, 'undockMs'>;
  };
  readonly timers = new Timers();
  readonly saves = new Saves();
  readonly stalls: Stalls;
  private readonly congestion: Congestion;
  /** The last save that changed this member's standing, or a disk number that it knows. */
  identitySave = 0;
  readonly random: RandomState;
  durable: Durable;
  /** `notesOf(durable)`, which every frame needs. */
  notes: Notes;
  /** The highest known boot of each peer: a copy of `durable.peers` for fast per-frame lookup. */
  readonly boots: number[] = [];
  /** The member's monotonic clock at this step, in milliseconds. */
  now = 0;
  /** The newest epoch seen in any message, won or not. The next claim must exceed it. */
  epochSeen: number;
  /** When a message from another member last arrived. */
  heardAtMs = Number.NEGATIVE_INFINITY;
  /** When messages last resumed after a silence long enough to be an outage. */
  reconnectedAtMs = Number.NEGATIVE_INFINITY;
  /**
   * Robots that appear to have stopped: each passed its token to a robot that had not requested it,
   * and has been silent since.
   */
  departed: ReadonlySet<MemberIndex> = NO_MEMBERS;
  /**
   * No member answered our HELLO, and none has been heard since. A deaf member does not lead, hold
   * the token, send requests or claim.
   */
  isDeaf = false;
  /** Until this time, a member that restarted into a running swarm lets others lead (join.ts). */
  newcomerUntilMs = Number.NEGATIVE_INFINITY;
  /**
   * Incremented whenever the known state of a pad changes (view.ts). Most frames change nothing, so
   * callers use this to skip work.
   */
  news = 0;
  private isDeferring = false;
  /** The outputs of the current step; null if there are none. */
  private outputs: Output[] | null = null;
  /** The roster after all committed changes; null while it is the configured one. */
  private laterRoster: Roster | null = null;
  /** Staggered answers that have not been sent yet, keyed by the timer that sends them. */
  private pendingAnswers: Map<TimerKey, Send> | null = null;
  private readonly lastAnswers = new Map<TimerKey, { subject: string; atMs: number }>();

  constructor(config: MemberConfig, durable: Durable, seed: number) {
    const { roster, timing, self, maxOvertakes } = config;
    this.config = { roster, timing, self, maxOvertakes, body: config };
    this.congestion = new Congestion(self);
    this.stalls = new Stalls(timing);
    this.durable = durable;
    this.notes = notesOf(durable);
    for (const [peer, { boot }] of Object.entries(durable.peers)) this.boots[Number(peer)] = boot;
    this.epochSeen = durable.epoch;
    this.random = { word: seed >>> 0 };
    if (durable.changes || this.notes.mandates) this.setRoster(rosterAfter(roster, this.history));
  }

  get self(): MemberIndex {
    return this.config.self;
  }

  /** The newest roster that this member knows (membership.ts). */
  get roster(): Roster {
    return this.laterRoster ?? this.config.roster;
  }

  get history(): History {
    return this.durable.changes ?? NO_CHANGES;
  }

  /** The roster version: the number of committed changes. */
  get version(): number {
    return this.history.length;
  }

  /**
   * Switches to `roster`. The change that produced it must already be in the durable state. A pad
   * returns from the guard `hub` to `controller` only once its mandate has ended (mandate.ts).
   */
  setRoster(roster: Roster): void {
    const { mandates } = this.notes;
    const pads = roster.pads.map((pad, index): PadEntry => {
      const { guard } = this.config.roster.pads[index]!;
      const isKept = guard === 'controller' && mandates?.[index] !== undefined;
      return { ...pad, guard: isKept ? 'hub' : guard };
    });
    this.laterRoster = { ...roster, pads };
  }

  /** The `roster` field of CLAIM and BEAT. Omitted at version 0 with no change pending. */
  get rosterField(): { readonly roster?: RosterState } {
    const { version } = this;
    const agreed = this.durable.agreed?.epoch ?? 0;
    return version === 0 && agreed === 0 ? {} : { roster: { version, agreed } };
  }

  get timing(): Timing {
    return this.config.timing;
  }

  /** Whether this is a voting robot. Only those vote, lead and guard passive pads (S5). */
  get votes(): boolean {
    return this.durable.standing === 'member' && isRobotMember(this.roster, this.self);
  }

  /**
   * A new disk counts boots from 1 again. While this is true, the member could mistake a TOKEN
   * addressed to an incarnation with a lost disk for its own.
   */
  get mayReuseBoot(): boolean {
    const { standing, boot } = this.durable;
    return standing === 'joining' && boot <= RANDOM_BOOT_BASE;
  }

  /** Whether this member may request the pad and take its token. */
  mayRequest(pad: PadIndex): boolean {
    const { roster, self, durable, mayReuseBoot } = this;
    // On a passive pad, too few answers to join also means too few to be admitted.
    const isHeard = durable.standing !== 'joining' || hasController(roster.pads[pad]!);
    return isHeard && !mayReuseBoot && mayEnter(roster, self, pad);
  }

  /** A random boot number that an incarnation with an earlier disk is unlikely to have used. */
  unusedBoot(): number {
    return RANDOM_BOOT_BASE + 1 + (this.uint32() % (4 * RANDOM_BOOT_BASE));
  }

  /** Whether this robot is a voter, or becomes one through the pending `change`. */
  mayVote(change: RosterChange | undefined = this.durable.agreed?.change): boolean {
    if (this.votes) return true;
    const { disk } = this.durable;
    return change?.place === this.self && 'disk' in change && change.disk === disk;
  }

  /** How many unanswered requests this robot overhears before it helps the sender. */
  get helpThreshold(): number {
    return HELP_THRESHOLD + 2 * robotOrder(this.roster, this.self);
  }

  /** No other member has been heard for a whole lease. */
  get hearsNobody(): boolean {
    return this.now - this.heardAtMs >= this.timing.leaseMs;
  }

  /** Whether this robot still lets others lead, regardless of rank. */
  get isNewcomer(): boolean {
    return this.now < this.newcomerUntilMs;
  }

  /** The other voting robots in the roster that this member has ever heard. */
  get known(): MemberIndex[] {
    const { roster, self, durable } = this;
    return robotMembers(roster).filter((robot) => robot !== self && durable.peers[robot]);
  }

  /** The known robots that do not appear to have stopped. */
  get present(): MemberIndex[] {
    return this.known.filter((robot) => !this.departed.has(robot));
  }

  /** The clock of timeouts, which pauses while the network is busy. Leases use `now`. */
  get quietMs(): number {
    return this.congestion.quietMs(this.now);
  }

  /** How much longer the network is expected to be busy. */
  get pauseMs(): number {
    return this.congestion.remainingMs(this.now);
  }

  /** Records a frame on the network. Null stands for this member's own, and for unread frames. */
  noteFrame(frame: PeerFrame | null): void {
    const { roster, timing, now } = this;
    // Staggered answers have fixed positions, and the timing allows for all of them.
    if (this.isStaggered) return;
    const pauseMs = this.congestion.noteFrame(frame, memberCount(roster), timing, now);
    if (pauseMs === 0) return;
    // WELCOME waits only to collect HELLOs. Further pauses would be measured as a slow network.
    this.timers.postpone(
      pauseMs,
      (key) => isPausable(key) || (key === 'welcome' && frame?.message.kind === 'hello'),
    );
  }

  /** Records a message from another member, which ends any deafness or outage. */
  notePeerHeard(from: MemberIndex): void {
    if (this.departed.size > 0 && this.departed.has(from))
      this.departed = this.departedWithout(from);
    const { beatMs, idleFactor } = this.timing;
    const isBack = this.now - this.heardAtMs > OUTAGE_BEATS * beatMs * idleFactor;
    if (isBack && Number.isFinite(this.heardAtMs)) this.reconnectedAtMs = this.now;
    this.heardAtMs = this.now;
    this.isDeaf = false;
  }

  /** Records that `robot` passed its token unrequested, as a stopping robot does. */
  noteDeparture(robot: MemberIndex): void {
    this.departed = new Set(this.departed).add(robot);
  }

  private departedWithout(robot: MemberIndex): ReadonlySet<MemberIndex> {
    const others = [...this.departed].filter((other) => other !== robot);
    return others.length > 0 ? new Set(others) : NO_MEMBERS;
  }

  noteEpoch(epoch: number): void {
    this.epochSeen = Math.max(this.epochSeen, epoch);
  }

  output(output: Output): void {
    if (output.do === 'send' && output.durable) this.saveDeferred();
    if (output.do === 'send' && output.air) this.noteFrame(null);
    if (this.outputs) this.outputs.push(output);
    else this.outputs = [output];
  }

  assert(holds: boolean, assumption: string): void {
    if (!holds) this.output({ do: 'assertion-failed', assumption });
  }

  /** The current step has done more than exchange frames. */
  get hasEvent(): boolean {
    return this.outputs?.some((output) => output.do === 'event') ?? false;
  }

  drain(): readonly Output[] {
    const drained = this.outputs;
    if (!drained) return NO_OUTPUTS;
    this.outputs = null;
    return drained;
  }

  event(event: MemberEvent): void {
    this.output({ do: 'event', event });
  }

  /** Broadcasts a message immediately, without waiting for the disk. */
  send(message: Message): void {
    const self =
      HEARD_BY_ACCEPTORS.has(message.kind) &&
      isPadMessage(message) &&
      isAcceptor(this.roster, this.self, message.pad);
    this.output({ do: 'send', message, durable: false, air: true, self });
  }

  /** Sends a promise: a message that leaves only after all earlier saves are on disk (S5). */
  sendDurable(message: Message, to = { air: true, self: false }): void {
    this.output({ do: 'send', message, durable: true, ...to });
  }

  /** Whether members answer one at a time. On a shared channel simultaneous answers collide. */
  get isStaggered(): boolean {
    return this.timing.staggerMs > 0;
  }

  /** Whether some members answer after others, and may then find their answer redundant. */
  get answersInTurn(): boolean {
    return this.isStaggered || memberCount(this.roster) > WAVE;
  }

  /** How long one frame occupies the medium: given for a shared channel, and measured otherwise. */
  get frameMs(): number {
    return this.timing.staggerMs || this.congestion.frameMs;
  }

  /** How long it takes for all members to answer one frame; 0 if that is negligible. */
  get answersMs(): number {
    return memberCount(this.roster) * this.frameMs;
  }

  /** The time in which every member can announce or answer once. */
  get roundMs(): number {
    return this.timing.beatMs + 2 * this.answersMs;
  }

  /** When a lease is renewed. Where robots accept, renewals must leave most of the medium free. */
  renewAfterMs(grantedMs: number, pad: PadIndex): number {
    const { pads } = this.roster;
    const crowded = robotsAccept(pads[pad]!) ? pads.filter(robotsAccept).length : 0;
    return renewAfterMs(grantedMs, this.timing, 2 * crowded * this.answersMs);
  }

  /**
   * Broadcasts an answer that other members also send, delayed until its position in the order of
   * answers. Replaces a pending answer with the same name and pad.
   */
  answer(
    { name, position, needed = 0, subject, pad, durable }: AnswerOptions,
    message: Message,
  ): void {
    if (subject !== undefined && this.isAnswerQueued(timerKey(`answer-${name}`, pad), subject))
      return;
    this.cancelAnswer(name, pad);
    const send: Send = { do: 'send', message, durable, air: true, self: false };
    const waitMs = this.answerDelayMs(position, needed);
    if (waitMs === 0) {
      this.output(send);
      return;
    }
    const key = timerKey(`answer-${name}`, pad);
    this.pendingAnswers ??= new Map();
    this.pendingAnswers.set(key, send);
    this.schedule(key, this.now + waitMs);
  }

  private answerDelayMs(position: number, needed: number): number {
    const { staggerMs, slotMs, beatMs } = this.timing;
    if (this.isStaggered) return position * staggerMs;
    const wavesAfter = (first: number): number =>
      Math.max(0, Math.floor((position - first) / WAVE));
    // A whole quorum at once could overflow the queue of a slow network.
    const first = this.answersMs > beatMs ? Math.min(needed, WAVE) : needed;
    return wavesAfter(first) * slotMs + wavesAfter(needed) * WAVE * this.frameMs;
  }

  /** On a busy network, a repetition that arrives before any quiet moment has crossed the answer. */
  private isAnswerQueued(key: TimerKey, subject: string): boolean {
    if (this.pauseMs === 0) return false;
    const last = this.lastAnswers.get(key);
    if (last?.subject === subject && this.quietMs - last.atMs < this.timing.slotMs) return true;
    this.lastAnswers.set(key, { subject, atMs: this.quietMs });
    return false;
  }

  /** Cancels a pending staggered answer. */
  cancelAnswer(name: AnswerName, pad?: PadIndex): void {
    if (!this.pendingAnswers?.size) return;
    const key = timerKey(`answer-${name}`, pad);
    if (this.pendingAnswers.delete(key)) this.timers.delete(key);
  }

  /** Sends the staggered answer that was waiting for this timer. Returns false if there is none. */
  sendPendingAnswer(key: TimerKey): boolean {
    const send = this.pendingAnswers?.get(key);
    if (!send) return false;
    this.pendingAnswers!.delete(key);
    this.output(send);
    return true;
  }

  /** `isIdentity`: HELLO and WELCOME depend on the change. */
  persist(change: Partial<Durable>, isIdentity = 'standing' in change || 'boot' in change): void {
    const { boot, epoch, votedFor } = this.durable;
    this.durable = { ...this.durable, ...change };
    const { durable } = this;
    this.notes = notesOf(durable);
    this.assert(durable.boot >= boot && durable.epoch >= epoch, 'stored counters never decrease');
    const keepsVote = durable.epoch > epoch || votedFor === null || durable.votedFor === votedFor;
    this.assert(keepsVote, 'a vote never changes within its epoch');
    if (this.isDeferring && !isIdentity) {
      if (!this.timers.has('save')) this.setTimer('save', this.now + this.roundMs);
      return;
    }
    this.clearTimer('save');
    this.saves.count();
    if (isIdentity) this.identitySave = this.saves.newestSave;
    this.output({ do: 'persist', durable });
  }

  /**
   * Leaves the changes of `act` to the next save, which is expected within a round. No promise
   * overtakes them (docs/protocol.md, "Saves in a hand-over").
   */
  deferSaves(act: () => void): void {
    this.isDeferring = true;
    act();
    this.isDeferring = false;
  }

  saveDeferred(): void {
    this.isDeferring = false;
    if (this.timers.has('save')) this.persist({});
  }

  setTimer(name: ZoneTimer, atMs: number): void;
  setTimer(name: PadTimer, atMs: number, pad: PadIndex): void;
  setTimer(name: ZoneTimer | PadTimer, atMs: number, pad?: PadIndex): void {
    this.assert(!Number.isNaN(atMs), 'a timer has a time');
    this.schedule(timerKey(name, pad), atMs);
  }

  private schedule(key: TimerKey, atMs: number): void {
    const { pauseMs } = this;
    this.timers.set(key, pauseMs > 0 && isPausable(key) ? atMs + pauseMs : atMs);
  }

  clearTimer(name: ZoneTimer): void;
  clearTimer(name: PadTimer, pad: PadIndex): void;
  clearTimer(name: ZoneTimer | PadTimer, pad?: PadIndex): void {
    this.timers.delete(timerKey(name, pad));
  }

  /** A random number in [0, 1). */
  fraction(): number {
    return nextFraction(this.random);
  }

  uint32(): number {
    return nextUint32(this.random);
  }
}

/**
 * Counts the members that have already sent the answer that this member is about to send, so that a
 * redundant answer can be cancelled. Does nothing if all members answer at once.
 */
export class AnswerCounter {
  private readonly context: Context;
  /** Identifies the request that is being answered. */
  private to = '';
  private readonly by = new Set<MemberIndex>();

  constructor(context: Context) {
    this.context = context;
  }

  /** Restarts the count. A repeated request means that its sender missed some answers. */
  begin(to: string): void {
    if (!this.context.answersInTurn) return;
    this.to = to;
    this.by.clear();
  }

  /**
   * Counts `from` if it answered the current request. Returns the count, or 0 for another request.
   */
  count(to: string, from: MemberIndex): number {
    if (!this.context.answersInTurn || this.to !== to) return 0;
    this.by.add(from);
    return this.by.size;
  }

  /** Whether `member` was counted for the current request. */
  has(member: MemberIndex): boolean {
    return this.by.has(member);
  }
}
