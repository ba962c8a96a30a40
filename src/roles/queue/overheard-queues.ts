/**
 * The robots that wait for each pad, inferred from the frames that a member hears and sends. The
 * result is for operators and for estimates of the wait. No guarantee depends on it.
 *
 * The protocol's view has only the queue of the last TOKEN, which is as old as the current charge.
 * This adds the REQUESTs, HOLDs and WAITINGs since then. A robot whose WAITING is lost
 * stays listed until it restarts, enters another pad or misses its turn.
 */
import {
  type Admit,
  canAdmit,
  compareFences,
  type Enter,
  enqueue,
  type Fence,
  type Group,
  type Hold,
  isCorridor,
  isPadMessage,
  isRobotMember,
  isSame,
  MAX_OVERTAKES,
  type Member,
  type MemberConfig,
  type MemberIndex,
  type MemberInput,
  type Message,
  memberCount,
  type PadFacts,
  type PadIndex,
  type PadMessage,
  type Queue,
  type QueueEntry,
  requestNumber,
  type TokenPass,
  type Urgency,
} from '../../protocol/index.ts';
import { MISSED, waitingIntervalMs } from './hints.ts';

/** A waiting robot that no holder names repeats its request after two idle beats at most. */
const SILENT_IDLE_BEATS = 12;

const NEVER = Number.POSITIVE_INFINITY;

export type Listed = Pick<QueueEntry, 'robot' | 'urgency'>;

type HeardRequests = PadFacts['view']['heard'];

interface Waiter {
  urgency: Urgency;
  /** Its entry in the token's queue; null while the holder has yet to sort it in. */
  entry: QueueEntry | null;
  /** When it last requested the pad, or was named by a holder. */
  heardAtMs: number;
  isNamed: boolean;
  /** It no longer waits, although a holder that does not know this may still name it. */
  isDone: boolean;
  /** When it counts as crashed, unless it repeats its WAITING. */
  silentAtMs: number;
}

function newWaiter(entry: QueueEntry | null, urgency: Urgency, heardAtMs: number): Waiter {
  return { urgency, entry, heardAtMs, isNamed: entry !== null, isDone: false, silentAtMs: NEVER };
}

/** An entry that overtakes no robot and that no robot overtakes. */
function fixedEntry(robot: MemberIndex): QueueEntry {
  return { robot, life: 0, urgency: 3, overtaken: MAX_OVERTAKES };
}

class PadQueue {
  /** In the order in which the token's holder knows them. */
  private waiters = new Map<MemberIndex, Waiter>();
  /** The newest entry, and the members that have agreed to it. */
  private turn: { readonly fence: Fence; readonly admitters: Set<MemberIndex> } | null = null;
  /** The receiver of the last TOKEN, until it requests again or another robot has the token. */
  private receiver: MemberIndex | null = null;
  /** Waiting robots are silent behind a docked robot, so none times out before its lease ends. */
  private quietUntilMs = Number.NEGATIVE_INFINITY;
  private sorted: readonly Listed[] | null = null;
  /** No waiter in `sorted` times out before this. */
  private completeUntilMs = Number.NEGATIVE_INFINITY;
  /** The list that a holder sent last, and its waiters, while there are no others. */
  private named: { readonly names: readonly MemberIndex[]; readonly waiters: Waiter[] } | null =
    null;
  private readonly timeoutMs: number;
  private readonly maxOvertakes: number;

  constructor(timeoutMs: number, maxOvertakes: number) {
    this.timeoutMs = timeoutMs;
    this.maxOvertakes = maxOvertakes;
  }

  /** `hasChanged` is false before this time, unless a frame changes the queue. */
  get unchangedUntilMs(): number {
    return this.sorted === null ? -NEVER : this.completeUntilMs;
  }

  /** Also true once a waiter has timed out. */
  hasChanged(nowMs: number): boolean {
    if (this.sorted === null) return true;
    if (nowMs < this.completeUntilMs) return false;
    this.completeUntilMs = NEVER;
    for (const { robot } of this.sorted)
      this.completeUntilMs = Math.min(this.completeUntilMs, this.listedUntilMs(robot));
    return nowMs >= this.completeUntilMs;
  }

  /** The waiting robots in the order in which they will be served. */
  robots(nowMs: number): readonly Listed[] {
    if (this.sorted && !this.hasChanged(nowMs)) return this.sorted;
    this.completeUntilMs = nowMs;
    this.sorted = this.sort()
      .filter(({ robot }) => nowMs < this.listedUntilMs(robot))
      .map(({ robot }) => ({ robot, urgency: this.waiters.get(robot)!.urgency }));
    return this.sorted;
  }

  private listedUntilMs(robot: MemberIndex): number {
    const waiter = this.waiters.get(robot)!;
    return waiter.isDone ? -NEVER : Math.min(this.timesOutAtMs(waiter), waiter.silentAtMs);
  }

  noteRequest(robot: MemberIndex, urgency: Urgency, silentAtMs: number, nowMs: number): void {
    if (robot === this.receiver) this.receiver = null;
    let waiter = this.waiters.get(robot);
    if (!waiter || waiter.isDone || nowMs >= this.timesOutAtMs(waiter)) {
      waiter = newWaiter(null, urgency, nowMs);
      this.remove(robot);
      this.waiters.set(robot, waiter);
    }
    if (urgency > waiter.urgency || nowMs >= waiter.silentAtMs) this.sorted = null;
    if (urgency > waiter.urgency) waiter.urgency = urgency;
    // A repeated REQUEST keeps the deadline of the last WAITING, unless that has passed.
    if (silentAtMs < NEVER || nowMs >= waiter.silentAtMs) waiter.silentAtMs = silentAtMs;
    waiter.heardAtMs = nowMs;
    this.completeUntilMs = Math.min(this.completeUntilMs, silentAtMs);
  }

  noteToken({ to, queue, lastServed }: TokenPass, heard: HeardRequests, nowMs: number): void {
    this.noteHolder(to);
    this.receiver = to;
    const entries = [fixedEntry(to), ...queue];
    this.quietUntilMs = Math.min(this.quietUntilMs, nowMs);
    this.noteNames(
      entries.map(({ robot }) => robot),
      nowMs,
    );
    for (const entry of entries) {
      const waiter = this.waiters.get(entry.robot)!;
      waiter.entry = entry;
      if (entry.robot !== to && entry.urgency > waiter.urgency) waiter.urgency = entry.urgency;
    }
    // A robot may have had the token unnoticed, from a holder that this member cannot hear.
    for (const [robot, { isNamed }] of this.waiters)
      if (!isNamed && (heard[robot]?.number ?? NEVER) <= (lastServed[robot] ?? 0))
        this.remove(robot);
    this.sorted = null;
  }

  noteHold(holder: MemberIndex, { fence, asking }: Hold, nowMs: number): void {
    this.noteHolder(holder);
    const isEntering = this.turn !== null && isSame(this.turn.fence, fence);
    this.noteNames(isEntering && this.waiters.has(holder) ? [holder, ...asking] : asking, nowMs);
  }

  /** A holder waits at the head of the queue for as long as it is not admitted. */
  noteEnter(robot: MemberIndex, { fence }: Enter, nowMs: number): void {
    this.noteHolder(robot);
    if (this.turn && isSame(this.turn.fence, fence)) {
      const known = this.waiters.get(robot);
      if (known) this.noteAlive(known, nowMs);
      return;
    }
    this.turn = { fence, admitters: new Set() };
    const first = newWaiter(fixedEntry(robot), 0, nowMs);
    const isFirst = this.waiters.keys().next().value === robot;
    if (!isFirst) this.waiters = new Map([[robot, first], ...this.waiters]);
    this.waiters.set(robot, first);
    this.named = null;
    this.sorted = null;
  }

  /** Returns the members that are known to agree to the entry, the robot itself included. */
  noteAdmit(from: MemberIndex, { robot, fence }: Admit): Group {
    if (!this.turn || compareFences(fence, this.turn.fence) > 0)
      this.turn = { fence, admitters: new Set() };
    return isSame(fence, this.turn.fence) ? this.turn.admitters.add(robot).add(from) : new Set();
  }

  noteDockedLease(leaseMs: number, nowMs: number): void {
    if (nowMs >= this.quietUntilMs)
      for (const [robot, waiter] of this.waiters)
        if (nowMs >= this.timesOutAtMs(waiter)) this.remove(robot);
    this.quietUntilMs = nowMs + leaseMs;
  }

  /** An EXIT is repeated for minutes, and only the first one says anything about the queue. */
  noteExit(robot: MemberIndex, fence: Fence, nowMs: number): void {
    if (!this.turn || !isSame(this.turn.fence, fence)) return;
    this.turn = null;
    this.completeUntilMs = nowMs;
    this.quietUntilMs = Math.min(this.quietUntilMs, nowMs);
    this.markDone(robot);
  }

  markDone(robot: MemberIndex): void {
    const waiter = this.waiters.get(robot);
    if (!waiter || waiter.isDone) return;
    waiter.isDone = true;
    this.sorted = null;
  }

  /** A robot that let the token go has had its turn. A new token may still list a dead one. */
  private noteHolder(holder: MemberIndex): void {
    if (this.receiver === null || this.receiver === holder) return;
    this.markDone(this.receiver);
    this.receiver = null;
  }

  private remove(robot: MemberIndex): void {
    this.waiters.delete(robot);
    this.named = null;
    this.sorted = null;
  }

  /** Adopts a holder's list. A recent request that it has never named may still be on its way. */
  private noteNames(names: readonly MemberIndex[], nowMs: number): void {
    const before = this.waiters;
    if (before.size === 0 && names.length === 0) return;
    // A holder repeats its list at every beat.
    const { named } = this;
    if (
      named?.names.length === names.length &&
      names.every((robot, at) => robot === named.names[at])
    ) {
      for (const waiter of named.waiters) this.noteAlive(waiter, nowMs);
      return;
    }
    const waiters = new Map<MemberIndex, Waiter>();
    for (const robot of names) {
      // The urgency of a request that this member missed is unknown.
      const waiter = before.get(robot) ?? newWaiter(fixedEntry(robot), 0, nowMs);
      this.noteAlive(waiter, nowMs);
      waiter.isNamed = true;
      waiters.set(robot, waiter);
    }
    for (const [robot, waiter] of before)
      if (!waiter.isNamed && nowMs - waiter.heardAtMs < this.timeoutMs) waiters.set(robot, waiter);
    const order = before.keys();
    const isUnchanged = [...waiters.keys()].every((robot) => robot === order.next().value);
    if (!isUnchanged || waiters.size !== before.size) this.sorted = null;
    this.waiters = waiters;
    this.named = waiters.size === names.length ? { names, waiters: [...waiters.values()] } : null;
  }

  private noteAlive(waiter: Waiter, nowMs: number): void {
    if (nowMs >= this.timesOutAtMs(waiter)) this.sorted = null;
    waiter.heardAtMs = nowMs;
  }

  private timesOutAtMs({ heardAtMs }: Waiter): number {
    return Math.max(heardAtMs, this.quietUntilMs) + this.timeoutMs;
  }

  /** Sorts by urgency, as the holder will when it passes the token (protocol/token.ts). */
  private sort(): Queue {
    const { waiters, maxOvertakes } = this;
    let queue: QueueEntry[] = [];
    waiters.forEach(({ entry, urgency }, robot) => {
      if (entry) queue.push(entry);
      else queue = [...enqueue(queue, { robot, life: 0, urgency }, maxOvertakes)];
    });
    for (const entry of queue) {
      const { urgency } = waiters.get(entry.robot)!;
      if (urgency > entry.urgency) queue = [...enqueue(queue, { ...entry, urgency }, maxOvertakes)];
    }
    return queue;
  }
}

export class OverheardQueues {
  private readonly member: Member;
  private readonly queues: readonly PadQueue[];
  private readonly boots: number[] = [];
  /** No queue changes before this time. Most frames change none, and then none needs to be read. */
  private unchangedUntilMs = -NEVER;
  /** By robot: it is known to be done at every pad, so its renewals change nothing. */
  private isServed: boolean[] = [];

  constructor(member: Member, { timing, roster, maxOvertakes }: MemberConfig) {
    const { beatMs, idleFactor, staggerMs } = timing;
    const timeoutMs =
      SILENT_IDLE_BEATS * idleFactor * beatMs + 12 * memberCount(roster) * staggerMs;
    this.member = member;
    this.queues = member.pads.map(() => new PadQueue(timeoutMs, maxOvertakes));
  }

  /** Call before the protocol handles the message, since its answers come later. */
  heard({ from, boot, message }: MemberInput & { type: 'message' }, nowMs: number): void {
    if (from === this.member.facts.self) return;
    const known = this.boots[from] ?? boot;
    if (boot > known) {
      for (const queue of this.queues) queue.markDone(from);
      this.unchangedUntilMs = -NEVER;
    }
    this.boots[from] = Math.max(boot, known);
    const { kind } = message;
    if (kind === 'beat') return;
    if (kind === 'request') {
      const served = this.member.pads[message.pad]?.view.lastServed[from] ?? 0;
      if (requestNumber(boot, message.n) <= served) return;
    }
    this.observe(from, message, nowMs);
  }

  sent(message: Message, nowMs: number): void {
    this.observe(this.member.facts.self, message, nowMs);
  }

  /** Whether a queue has changed since it was last read. */
  hasChanged(nowMs: number): boolean {
    if (nowMs < this.unchangedUntilMs) return false;
    if (this.queues.some((queue) => queue.hasChanged(nowMs))) return true;
    this.unchangedUntilMs = Math.min(...this.queues.map((queue) => queue.unchangedUntilMs));
    return false;
  }

  /** The robots that wait for the pad, next first. */
  at(pad: PadIndex, nowMs: number): readonly Listed[] {
    const { roster } = this.member.facts;
    const queue = this.queues[pad]!;
    const robots = queue.robots(nowMs);
    this.unchangedUntilMs = Math.min(this.unchangedUntilMs, queue.unchangedUntilMs);
    const isMember = ({ robot }: Listed): boolean => isRobotMember(roster, robot);
    return robots.every(isMember) ? robots : robots.filter(isMember);
  }

  private observe(from: MemberIndex, message: Message, nowMs: number): void {
    if (!isPadMessage(message)) {
      if (message.kind === 'waiting') this.noteWaiting(from, message.pads, nowMs);
      return;
    }
    const queue = this.queues[message.pad];
    if (!queue) return;
    const { kind } = message;
    if (kind === 'admit') this.noteAdmit(from, message, nowMs);
    else if (kind === 'exit') queue.noteExit(from, message.fence, nowMs);
    else if (kind === 'enter' && message.isDocked) this.noteServed(from, message.pad);
    else this.noteWaiters(queue, from, message, nowMs);
    this.unchangedUntilMs = Math.min(this.unchangedUntilMs, queue.unchangedUntilMs);
  }

  /** The frames that may add robots to a queue. */
  private noteWaiters(
    queue: PadQueue,
    from: MemberIndex,
    message: PadMessage,
    nowMs: number,
  ): void {
    const { view } = this.member.pads[message.pad]!;
    const { kind } = message;
    this.isServed[from] = false;
    if (kind === 'request') queue.noteRequest(from, message.urgency, NEVER, nowMs);
    else if (kind !== 'token' && kind !== 'hold' && kind !== 'enter') return;
    else if (compareFences(message.fence, view.fence) < 0) return;
    else if (kind === 'enter') queue.noteEnter(from, message, nowMs);
    else if (kind === 'hold') {
      for (const robot of message.asking) this.isServed[robot] = false;
      queue.noteHold(from, message, nowMs);
    } else {
      this.isServed = [];
      queue.noteToken(message, view.heard, nowMs);
    }
  }

  private noteWaiting(robot: MemberIndex, pads: readonly PadIndex[], nowMs: number): void {
    const { facts } = this.member;
    const silentAtMs = nowMs + MISSED * waitingIntervalMs(facts);
    this.isServed[robot] = false;
    this.unchangedUntilMs = -NEVER;
    this.queues.forEach((queue, pad) => {
      if (pads.includes(pad)) queue.noteRequest(robot, 0, silentAtMs, nowMs);
      else queue.markDone(robot);
    });
  }

  private noteAdmit(from: MemberIndex, admit: Admit, nowMs: number): void {
    const { roster, timing } = this.member.facts;
    const { pad, robot, leaseMs } = admit;
    const queue = this.queues[pad]!;
    if (leaseMs > timing.leaseMs) queue.noteDockedLease(leaseMs, nowMs);
    if (canAdmit(roster, pad, queue.noteAdmit(from, admit))) this.noteServed(robot, pad);
  }

  /** A robot that gets one pad withdraws from the others. Corridors are requested separately. */
  private noteServed(robot: MemberIndex, pad: PadIndex): void {
    const { roster } = this.member.facts;
    if (isCorridor(roster, pad)) this.queues[pad]!.markDone(robot);
    else if (!this.isServed[robot]) {
      this.isServed[robot] = true;
      this.unchangedUntilMs = -NEVER;
      for (let other = 0; other < this.queues.length; other += 1)
        if (!isCorridor(roster, other)) this.queues[other]!.markDone(robot);
    }
  }
}
