/**
 * What a member has overheard about one pad. TOKEN and REQUEST are broadcast, so every member can
 * track the queue, the holder and the newest fence without extra frames.
 *
 * A view may be out of date, so no safety property depends on it. It tells a holder which robot to
 * serve, a leader what to mint, and a robot which pad to wait for.
 */
import type { PadUse } from './attempt.ts';
import type { Context } from './context.ts';
import { compareFences, type Fence, isNewer, isSame, NO_FENCE } from './fence.ts';
import type { Admit, PadKnowledge, Refuse, RefuseReason, TokenPass } from './message.ts';
import {
  bootOf,
  incarnationOf,
  isQueued,
  type Queue,
  type RequestNumber,
  type Urgency,
  withoutOldIncarnation,
  withoutRobot,
} from './queue.ts';
import type { MemberIndex } from './roster.ts';

/** A robot's newest known request: RN of Suzuki & Kasami, plus the fields that order it. */
interface HeardRequest {
  readonly number: RequestNumber;
  readonly urgency: Urgency;
  readonly heardAtMs: number;
}

/** A waiting robot and its highest known urgency. */
export interface Waiting {
  readonly robot: MemberIndex;
  readonly urgency: Urgency;
}

/** Refusals that may last until an operator acts or a robot without a lease leaves. */
const UNUSABLE_REASONS: ReadonlySet<RefuseReason> = new Set(['fault', 'held', 'contact']);

/** An unusable pad is tried again after 60 beats. With slow beats, low robots cannot wait so long. */
function faultyMs(beatMs: number): number {
  return Math.min(60 * beatMs, Math.max(5 * beatMs, 120_000));
}

/**
 * Beats for which a robot avoids a pad that did not answer it. Doubles each time, up to the cap.
 */
const SILENCE_BEATS = 60;
const MAX_SILENCE_BEATS = 64 * SILENCE_BEATS;
/** Queue entries per VOTE across all pads, so that it fits in one frame. */
const QUEUES_IN_VOTE = 24;

interface Silence {
  /** How many times in a row the pad has failed to answer this robot. */
  readonly times: number;
  /** Until this time the robot prefers other pads. */
  readonly untilMs: number;
  /** Unanswered time from turns that a newer token cut short. */
  readonly waitedMs: number;
}

/** A docked lease that was granted and is not known to have ended. */
interface Docked {
  readonly robot: MemberIndex;
  readonly fence: Fence;
  readonly untilMs: number;
}

/** Shared by all views, because most frames read it while it is empty. */
const NO_REQUEST_COUNTS: ReadonlyMap<MemberIndex, number> = new Map();

const NO_SILENCE: Silence = { times: 0, untilMs: Number.NEGATIVE_INFINITY, waitedMs: 0 };

export class View {
  /** The newest known fence, and the token's holder at that fence. */
  fence: Fence = NO_FENCE;
  holder: MemberIndex | null = null;
  /** This pad's share of `Context.news`. */
  news = 0;
  /** LN by robot, and the queue, as of the newest TOKEN. */
  lastServed: readonly RequestNumber[];
  queue: Queue = [];
  /** The newest request of each robot; null if none was heard. */
  heard: readonly (HeardRequest | null)[];
  /** The fence of the entry that appears to be on the pad, or null. */
  inside: Fence | null = null;
  /** When that entry was last heard. */
  insideAtMs = 0;
  /** An acceptor was heard to admit that entry. */
  private isAdmitted = false;
  silence = NO_SILENCE;
  /** The docked lease. Tracked separately from the token, because it survives a newer token. */
  private lease: Docked | null = null;
  /** The use that an entry last announced. */
  private announced: { readonly fence: Fence; readonly use: PadUse } | null = null;
  /** How many REQUESTs each robot has sent since a holder last named it. */
  private requestCounts: ReadonlyMap<MemberIndex, number> = NO_REQUEST_COUNTS;
  /**
   * The holder omitted a requesting robot. It is alive, so requesting on that robot's behalf may
   * help.
   */
  hasHolderMissedRequests = false;
  /** The newest known entry, and the request that it serves. */
  private entry: {
    readonly fence: Fence;
    readonly robot: MemberIndex;
    readonly number: RequestNumber;
  } | null = null;
  /** The pad counts as unusable until this time, after a refusal for a fault, hold or contact. */
  private faultyUntilMs = Number.NEGATIVE_INFINITY;
  /** This robot avoids the pad until this time, after a `draining` refusal. */
  private turnedAwayUntilMs = Number.NEGATIVE_INFINITY;
  private readonly context: Context;

  constructor(context: Context) {
    const robots = context.config.roster.robots.length;
    this.context = context;
    this.lastServed = new Array(robots).fill(0);
    this.heard = new Array(robots).fill(null);
  }

  /** The pad recently reported that it is unusable, or did not answer this robot. */
  get isOutOfOrder(): boolean {
    return this.context.now < Math.max(this.faultyUntilMs, this.silence.untilMs);
  }

  get isTurnedAway(): boolean {
    return this.context.now < this.turnedAwayUntilMs;
  }

  /** The robot that has its turn. One that a pad refuses or ignores is still waiting. */
  get served(): MemberIndex | null {
    return this.docked?.robot ?? (this.inside && this.isAdmitted ? this.holder : null);
  }

  /** The live docked lease, or null. */
  get docked(): Docked | null {
    return this.lease && this.context.now < this.lease.untilMs ? this.lease : null;
  }

  /** A docked robot holds the token, which will not move until that robot leaves. */
  get isHolderDocked(): boolean {
    const { docked, fence } = this;
    return docked !== null && isSame(docked.fence, fence);
  }

  /** Why the occupant is on the pad; null if the pad appears to be free. */
  get use(): PadUse | null {
    const fence = this.docked?.fence ?? this.inside;
    if (fence === null) return null;
    return this.announced && isSame(this.announced.fence, fence) ? this.announced.use : 'charge';
  }

  /** Records the use that an ENTER or ADMIT announces. */
  noteUse(fence: Fence, use: PadUse = 'charge'): void {
    const { announced } = this;
    const before = announced && isSame(announced.fence, fence) ? announced.use : 'charge';
    if (use === before) return;
    this.announced = { fence, use };
    this.noteChange();
  }

  /** Records a lease that an acceptor has granted. */
  noteLease(robot: MemberIndex, fence: Fence, leaseMs: number): void {
    const { now, timing } = this.context;
    const isPast = fence.epoch === this.fence.epoch && isNewer(this.fence, fence);
    const before = this.docked?.robot;
    if (leaseMs > timing.leaseMs && !isPast) this.lease = { robot, fence, untilMs: now + leaseMs };
    else if (this.lease && isNewer(fence, this.lease.fence)) this.lease = null;
    if (this.docked?.robot !== before) this.noteChange();
  }

  /** Records that `holder` had the token at `fence`. The view's fence never decreases (S4). */
  observe(fence: Fence, holder: MemberIndex | null): void {
    const order = compareFences(fence, this.fence);
    if (order < 0) return;
    if (order === 0 && (holder === null || this.holder === holder)) return;
    if (fence.epoch > this.fence.epoch) this.inside = null;
    if (order > 0 && fence.epoch === this.lease?.fence.epoch) this.lease = null;
    this.fence = fence;
    this.holder = holder;
    this.noteChange();
  }

  private noteChange(): void {
    this.news += 1;
    this.context.news += 1;
  }

  noteRequest(robot: MemberIndex, number: RequestNumber, urgency: Urgency): void {
    const heard = this.heard[robot];
    if (heard && (heard.number > number || (heard.number === number && heard.urgency >= urgency)))
      return;
    // A request that is renumbered before it was served keeps its age.
    const waits = heard && heard.number > (this.lastServed[robot] ?? 0);
    const heardAtMs = waits ? heard.heardAtMs : this.context.now;
    this.setHeard(robot, { number, urgency, heardAtMs });
  }

  countRequest(robot: MemberIndex): number {
    const count = (this.requestCounts.get(robot) ?? 0) + 1;
    this.requestCounts = new Map(this.requestCounts).set(robot, count);
    return count;
  }

  /** How many REQUESTs the robot has sent since a holder last named it. */
  requestCountOf(robot: MemberIndex): number {
    return this.requestCounts.get(robot) ?? 0;
  }

  /** Resets the request counts of robots that a holder has named or that have entered. */
  resetRequestCounts(robots: readonly MemberIndex[]): void {
    if (this.requestCounts.size === 0) return;
    const others = [...this.requestCounts].filter(([robot]) => !robots.includes(robot));
    this.requestCounts = others.length === 0 ? NO_REQUEST_COUNTS : new Map(others);
    this.hasHolderMissedRequests = others.length > 0;
  }

  private setHeard(robot: MemberIndex, request: HeardRequest | null): void {
    const heard = [...this.heard];
    heard[robot] = request;
    this.heard = heard;
    this.noteChange();
  }

  /** Records a TOKEN, unless a newer fence is known. */
  notePass(pass: TokenPass): void {
    if (isNewer(this.fence, pass.fence)) return;
    this.observe(pass.fence, pass.to);
    this.lastServed = newestServed(this.lastServed, pass.lastServed);
    this.queue = pass.queue;
    this.leaveEmpty();
  }

  /** Whether `robot` is known to be waiting for the token. */
  isAwaitedBy(robot: MemberIndex): boolean {
    return (
      isQueued(this.queue, robot) || this.unqueued(this.lastServed, this.queue).includes(robot)
    );
  }

  /** Records an ENTER, which is taken to serve the robot's newest known request. */
  noteEnter(robot: MemberIndex, fence: Fence): void {
    this.resetRequestCounts([robot]);
    this.observe(fence, robot);
    if (!this.entry || isNewer(fence, this.entry.fence))
      this.entry = { fence, robot, number: this.heard[robot]?.number ?? 0 };
    this.noteInside(fence);
  }

  noteAdmit({ robot, fence, use, leaseMs }: Admit): void {
    this.noteUse(fence, use);
    this.observe(fence, robot);
    this.noteLease(robot, fence, leaseMs);
    this.noteInside(fence);
    if (!this.isAdmitted && this.inside && isSame(this.inside, fence)) {
      this.isAdmitted = true;
      this.noteChange();
    }
    this.faultyUntilMs = Number.NEGATIVE_INFINITY;
    if (robot === this.context.self) this.turnedAwayUntilMs = Number.NEGATIVE_INFINITY;
  }

  private noteInside(fence: Fence): void {
    if (compareFences(fence, this.fence) >= 0) this.setInside(fence);
  }

  /** A renewal updates the time but does not count as a change. */
  private setInside(fence: Fence): void {
    this.insideAtMs = this.context.now;
    if (this.inside && isSame(this.inside, fence)) return;
    this.inside = fence;
    this.isAdmitted = false;
    this.noteChange();
  }

  /** Records this robot's own entry. */
  noteOwnEntry(fence: Fence): void {
    this.observe(fence, this.context.self);
    this.setInside(fence);
  }

  noteRefusal({ reason, robot, waitMs }: Refuse): void {
    const { now, timing, self } = this.context;
    if (UNUSABLE_REASONS.has(reason)) this.faultyUntilMs = now + faultyMs(timing.beatMs);
    if (reason === 'draining' && robot === self) this.turnedAwayUntilMs = now + waitMs;
    this.noteChange();
  }

  /** A robot that blocked the pad has left it. */
  noteCleared(): void {
    this.faultyUntilMs = Number.NEGATIVE_INFINITY;
  }

  /** Records an EXIT. */
  noteExit(robot: MemberIndex, fence: Fence): void {
    this.observe(fence, robot);
    this.settle(robot, fence);
    this.noteOutside(fence);
  }

  /** Marks the request that a finished entry served as served. Later requests stay open. */
  settle(robot: MemberIndex, fence: Fence): void {
    const { entry } = this;
    if (entry && entry.robot === robot && compareFences(fence, entry.fence) >= 0)
      this.noteServed(robot, entry.number);
  }

  /** Records that the entry with this fence, or any older one, has left the pad. */
  noteOutside(fence: Fence): void {
    if (this.lease && isSame(this.lease.fence, fence)) {
      this.lease = null;
      this.noteChange();
    }
    if (this.inside && compareFences(this.inside, fence) <= 0) this.leaveEmpty();
  }

  private leaveEmpty(): void {
    this.isAdmitted = false;
    this.inside = null;
    this.noteChange();
  }

  /**
   * Assumes that an entry has ended and its EXIT was lost if it was not heard for a whole lease.
   */
  forgetOldEntry(): void {
    const { now, timing } = this.context;
    if (this.inside && !this.isHolderDocked && now - this.insideAtMs > timing.leaseMs)
      this.leaveEmpty();
  }

  /** Marks the robot's requests up to `number` as served. */
  noteServed(robot: MemberIndex, number: RequestNumber): void {
    if (number <= (this.lastServed[robot] ?? 0)) return;
    const lastServed = paddedTo(this.lastServed, robot);
    lastServed[robot] = number;
    this.lastServed = lastServed;
    if ((this.heard[robot]?.number ?? 0) <= number) this.queue = withoutRobot(this.queue, robot);
    this.noteChange();
  }

  /** Marks the robot's newest known request as served. */
  noteLastServed(robot: MemberIndex): void {
    this.noteServed(robot, this.heard[robot]?.number ?? 0);
  }

  /**
   * Moves the holder to the head of the queue if it still waits. Used when the token was lost
   * through no fault of the holder.
   */
  putHolderFirst(): void {
    const { holder: robot } = this;
    const heard = robot === null ? null : this.heard[robot];
    if (robot === null || !heard || heard.number <= (this.lastServed[robot] ?? 0)) return;
    const life = incarnationOf(bootOf(heard.number));
    const first = { robot, life, urgency: heard.urgency, overtaken: 0 };
    this.queue = [first, ...withoutRobot(this.queue, robot)];
    this.noteChange();
  }

  /** Records that the pad did not answer this robot, and backs off from it. */
  noteSilence(): void {
    const { now, timing } = this.context;
    const times = this.silence.times + 1;
    const beats = Math.min(MAX_SILENCE_BEATS, SILENCE_BEATS * 2 ** (times - 1));
    this.silence = { times, untilMs: now + beats * timing.beatMs, waitedMs: 0 };
  }

  /** Records the unanswered time of a turn that a newer token has ended. */
  noteCutShort(waitedMs: number): void {
    this.silence = { ...this.silence, waitedMs };
  }

  /** The pad has admitted this robot, which resets the back-off. */
  endSilence(): void {
    this.silence = NO_SILENCE;
  }

  /** Forgets the request and the docked lease of a robot's previous incarnation. */
  forgetOldIncarnation(robot: MemberIndex, boot: number): void {
    const heard = this.heard[robot];
    if (heard && bootOf(heard.number) < boot) this.setHeard(robot, null);
    this.queue = withoutOldIncarnation(this.queue, robot, boot);
    if (this.lease?.robot === robot) this.lease = null;
    this.noteChange();
  }

  /** Forgets the request of a robot that was removed from the roster. */
  forget(robot: MemberIndex): void {
    this.setHeard(robot, null);
    this.queue = withoutRobot(this.queue, robot);
  }

  /** The robots with an unserved request that are not in the queue, oldest request first. */
  unqueued(lastServed: readonly RequestNumber[], queue: Queue): MemberIndex[] {
    const { heard } = this;
    const queued: boolean[] = new Array(heard.length).fill(false);
    for (const { robot } of queue) queued[robot] = true;
    const robots: MemberIndex[] = [];
    for (let robot = 0; robot < heard.length; robot += 1)
      if ((heard[robot]?.number ?? 0) > (lastServed[robot] ?? 0) && !queued[robot])
        robots.push(robot);
    if (robots.length < 2) return robots;
    return robots.sort((a, b) => heard[a]!.heardAtMs - heard[b]!.heardAtMs || a - b);
  }

  /** The robots that are known to be waiting, in order. */
  waiting(): Waiting[] {
    const { queue, lastServed, heard } = this;
    const urgent = (robot: MemberIndex, queued: Urgency): Urgency => {
      const { number = 0, urgency = 0 } = heard[robot] ?? {};
      return number > (lastServed[robot] ?? 0) && urgency > queued ? urgency : queued;
    };
    const waiting: Waiting[] = [];
    for (const { robot, urgency } of queue)
      waiting.push({ robot, urgency: urgent(robot, urgency) });
    for (const robot of this.unqueued(lastServed, queue))
      waiting.push({ robot, urgency: urgent(robot, 0) });
    return waiting;
  }

  /** This pad's part of a VOTE in a zone with `pads` pads. */
  summary(holds: boolean, pads: number): PadKnowledge {
    const queue = this.queue.slice(0, Math.floor(QUEUES_IN_VOTE / pads));
    return { fence: this.fence, holder: this.holder, holds, queue };
  }

  /** Merges a voter's knowledge into the view. */
  learn(known: PadKnowledge): void {
    if (isNewer(known.fence, this.fence)) {
      this.observe(known.fence, known.holder);
      this.queue = known.queue;
    } else if (known.holds && compareFences(known.fence, this.fence) === 0)
      this.holder = known.holder;
    this.noteChange();
  }
}

/** Merges two LN arrays by taking each robot's maximum, because LN only increases. */
export function newestServed(
  known: readonly RequestNumber[],
  received: readonly RequestNumber[],
): readonly RequestNumber[] {
  let newest: RequestNumber[] | null = null;
  for (let robot = 0; robot < received.length; robot += 1) {
    const number = received[robot] ?? 0;
    if (number <= (known[robot] ?? 0)) continue;
    newest ??= paddedTo(known, received.length - 1);
    newest[robot] = number;
  }
  return newest ?? known;
}

/**
 * A copy padded with zeros to include `robot`, which may have been added after the array was made.
 */
export function paddedTo(numbers: readonly RequestNumber[], robot: MemberIndex): RequestNumber[] {
  const copy = [...numbers];
  while (copy.length <= robot) copy.push(0);
  return copy;
}
