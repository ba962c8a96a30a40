/**
 * The token, after Suzuki & Kasami 1985. Its holder is next to request admission, and afterwards
 * passes the token to the head of the queue that it carries (docs/protocol.md, "Token").
 *
 * Passing is final: the sender repeats TOKEN until it hears the receiver act on that fence, and
 * never takes the token back. On a timeout it sends STUCK, and the leader mints a new token. The
 * old token is then harmless, wherever it is (docs/protocol.md, "Minting").
 */
import type { Context } from './context.ts';
import { compareFences, type Fence, isNewer, isSame, NO_FENCE, next } from './fence.ts';
import type { TokenPass } from './message.ts';
import {
  bootOf,
  enqueue,
  incarnationOf,
  type Queue,
  type RequestNumber,
  withoutOldIncarnation,
  withoutRobot,
} from './queue.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import { newestServed, paddedTo, type View } from './view.ts';

interface Token {
  fence: Fence;
  /** LN of Suzuki & Kasami: the last served request of each robot. */
  lastServed: RequestNumber[];
  queue: Queue;
  /** The newest entry under this token that is over. */
  released: Fence | null;
}

/** A token that was sent and is not yet known to have arrived. */
interface Passing {
  readonly pass: TokenPass;
  tries: number;
  giveUpAtMs: number;
}

/** A TOKEN between two other members, and how many copies its sender has been heard to send. */
interface OverheardToken {
  readonly pass: TokenPass;
  readonly from: MemberIndex;
  copies: number;
  /** This robot has forwarded it. */
  forwarded: boolean;
}

/**
 * A TOKEN that its sender repeats this often is not reaching its receiver. Fewer copies can be
 * explained by ordinary loss.
 */
const FORWARD_AFTER_COPIES = 4;
/** Up to this many robots, a TOKEN carries all of LN. Beyond that only a part fits in the frame. */
const SMALL_SWARM = 16;
const SERVED_PER_TOKEN = 12;
/** Converting between the two clocks may leave this much of a timeout. */
const ROUNDING_MS = 1e-3;

/** How long the receiver of a TOKEN may stay silent before the sender reports STUCK. */
export function passTimeoutMs({ timing }: Context): number {
  return 2 * timing.beatMs + timing.slotMs;
}

/** One robot's state for one pad's token. */
export class PadToken {
  /** Null unless this robot holds the token. */
  held: Token | null = null;
  passing: Passing | null = null;
  /** The newest fence at which this incarnation held the token. Prevents taking a TOKEN twice. */
  taken: Fence = NO_FENCE;
  /** On a busy network: the quiet time before which no BEAT is answered. */
  private nextHoldAtMs = Number.NEGATIVE_INFINITY;
  private overheard: OverheardToken | null = null;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly view: View;

  constructor(context: Context, pad: PadIndex, view: View) {
    this.context = context;
    this.pad = pad;
    this.view = view;
  }

  /**
   * Whether the TOKEN is addressed to this incarnation, is not stale, and has not been taken yet.
   */
  private isNew(pass: TokenPass): boolean {
    const { context, pad } = this;
    const { durable, self } = context;
    return (
      context.mayRequest(pad) &&
      pass.to === self &&
      pass.toBoot === durable.boot &&
      isNewer(pass.fence, this.taken) &&
      pass.fence.epoch >= this.view.fence.epoch
    );
  }

  /** Takes the token if the TOKEN is new and addressed to this robot. Returns whether it did. */
  take(pass: TokenPass): boolean {
    if (!this.isNew(pass)) return false;
    const { self } = this.context;
    this.taken = pass.fence;
    this.passing = null;
    this.held = {
      fence: pass.fence,
      lastServed: paddedTo(newestServed(this.view.lastServed, pass.lastServed), self),
      queue: withoutRobot(this.withoutOldRequests(pass.queue), self),
      released: pass.released,
    };
    return true;
  }

  /** Creates a new token. Only the leader may call this (leader.ts). */
  mint(fence: Fence): void {
    this.context.assert(isNewer(fence, this.taken), 'a new token is above every token held before');
    this.held = {
      fence,
      lastServed: paddedTo(this.view.lastServed, this.context.self),
      queue: this.withoutOldRequests(this.view.queue),
      released: null,
    };
    this.taken = fence;
  }

  /**
   * Removes the requests of each robot's previous incarnation. Looks only one back: in two bits,
   * two incarnations ago equals two ahead, and the queue may be newer than our knowledge.
   */
  private withoutOldRequests(queue: Queue): Queue {
    const { boots } = this.context;
    return queue.reduce((left, { robot }) => {
      const boot = boots[robot];
      return boot === undefined ? left : withoutOldIncarnation(left, robot, boot, 1);
    }, queue);
  }

  /** Adds all overheard requests to the queue, oldest first, and applies increased urgencies. */
  absorbRequests(): void {
    const { held, view } = this;
    if (!held) return;
    const { maxOvertakes } = this.context.config;
    for (const robot of view.unqueued(held.lastServed, held.queue)) {
      const { number, urgency } = view.heard[robot]!;
      held.queue = enqueue(
        held.queue,
        { robot, life: incarnationOf(bootOf(number)), urgency },
        maxOvertakes,
      );
    }
    for (const entry of held.queue) {
      const heard = view.heard[entry.robot];
      if (
        heard &&
        heard.urgency > entry.urgency &&
        heard.number > (held.lastServed[entry.robot] ?? 0)
      )
        held.queue = enqueue(held.queue, { ...entry, urgency: heard.urgency }, maxOvertakes);
    }
  }

  /** Marks this robot's request as served and removes it from the queue. */
  serveSelf(number: RequestNumber): void {
    if (!this.held) return;
    this.held.lastServed[this.context.self] = number;
    this.leaveQueue(this.context.self);
  }

  leaveQueue(robot: MemberIndex): void {
    if (this.held) this.held.queue = withoutRobot(this.held.queue, robot);
  }

  /** Advances the fence, as each pass and each entry does. */
  advance(): Fence {
    const held = this.held!;
    held.fence = next(held.fence);
    this.taken = held.fence;
    return held.fence;
  }

  /** Sends the token to the robot at the head of its queue. */
  passOn(): void {
    const { context, pad, held } = this;
    const head = held?.queue[0];
    if (!held || !head) return;
    context.assert(head.robot !== context.self, 'a robot never passes the token to itself');
    const pass: TokenPass = {
      kind: 'token',
      pad,
      to: head.robot,
      toBoot: context.boots[head.robot] ?? 0,
      fence: this.advance(),
      released: held.released,
      lastServed: lastServedToSend(held, context.self),
      queue: withoutRobot(held.queue, head.robot),
    };
    context.cancelAnswer('hold', pad);
    this.held = null;
    this.passing = { pass, tries: 1, giveUpAtMs: context.quietMs + passTimeoutMs(context) };
    this.view.notePass(pass);
    const queue = pass.queue.map((entry) => entry.robot);
    context.event({ event: 'token', pad, fence: pass.fence, to: pass.to, queue });
    context.send(pass);
    context.setTimer('pass', context.now + context.timing.retryMs, pad);
  }

  /** Passes the token on, to `successor` if the queue is empty. Used when this robot stops or yields. */
  handOver(successor: MemberIndex): void {
    const { held } = this;
    if (!held) return;
    if (held.queue.length === 0) {
      const life = incarnationOf(this.context.boots[successor] ?? 0);
      held.queue = [{ robot: successor, life, urgency: 0, overtaken: 0 }];
    }
    this.passOn();
  }

  /** Repeats an unacknowledged TOKEN, or STUCK after the timeout. Returns true if it sent STUCK. */
  repeatPass(): boolean {
    const { context, pad, passing } = this;
    if (!passing) return false;
    const { timing, now } = context;
    const leftMs = passing.giveUpAtMs - context.quietMs;
    if (leftMs < ROUNDING_MS) {
      context.send({ kind: 'stuck', pad, fence: passing.pass.fence, disk: 0 });
      context.setTimer('pass', now + timing.beatMs, pad);
      return true;
    }
    context.send(passing.pass);
    const waitMs = Math.min(timing.beatMs, timing.retryMs * 1.5 ** passing.tries);
    passing.tries += 1;
    context.setTimer('pass', now + Math.min(waitMs, leftMs), pad);
    return false;
  }

  /**
   * Stops repeating a TOKEN once its receiver acts on that fence, or any member on a later one.
   * Another member's report that the receiver is the holder does not prove arrival.
   */
  noteArrival(from: MemberIndex, fence: Fence): void {
    const { passing } = this;
    if (!passing) return;
    const order = compareFences(fence, passing.pass.fence);
    if (order < 0 || (order === 0 && from !== passing.pass.to)) return;
    this.passing = null;
    this.context.clearTimer('pass', this.pad);
  }

  /**
   * Handles a TOKEN for another robot. If it keeps being repeated, its receiver may not hear its
   * sender, so this robot forwards it. A token is taken only once, so an extra copy is harmless.
   */
  overhear(from: MemberIndex, pass: TokenPass): void {
    const { context, pad, overheard } = this;
    if (!overheard || isNewer(pass.fence, overheard.pass.fence)) {
      this.overheard = { pass, from, copies: 1, forwarded: false };
      return;
    }
    if (!isSame(pass.fence, overheard.pass.fence)) return;
    if (from !== overheard.from) {
      // Another robot has already forwarded it.
      context.clearTimer('carry', pad);
      return;
    }
    overheard.copies += 1;
    const isUnderWay = isSame(this.view.fence, pass.fence);
    // A sender that cannot reach the receiver may not hear its acknowledgement either.
    if (overheard.forwarded && !isUnderWay)
      context.send({ kind: 'passed', pad, fence: this.view.fence });
    else if (
      !overheard.forwarded &&
      isUnderWay &&
      overheard.copies >= FORWARD_AFTER_COPIES &&
      context.votes
    )
      context.setTimer(
        'carry',
        context.now + (context.fraction() * context.timing.beatMs) / 2,
        pad,
      );
  }

  forward(): void {
    const { overheard, context, view } = this;
    if (!overheard || !isSame(view.fence, overheard.pass.fence)) return;
    overheard.forwarded = true;
    context.send(overheard.pass);
  }

  /** A robot has restarted. Drops its old request, and gives up on a TOKEN that was sent to it. */
  forgetOldIncarnation(robot: MemberIndex, boot: number): void {
    if (this.held) this.held.queue = withoutOldIncarnation(this.held.queue, robot, boot);
    if (this.passing?.pass.to !== robot) return;
    this.passing.giveUpAtMs = this.context.quietMs;
    this.repeatPass();
  }

  /** Drops a held or in-flight token of an epoch below `epoch` (S4). */
  dropOlder(epoch: number): void {
    if (this.passing && this.passing.pass.fence.epoch < epoch) {
      this.passing = null;
      this.context.clearTimer('pass', this.pad);
    }
    if (this.held && this.held.fence.epoch < epoch) this.held = null;
    if (!this.held) this.context.cancelAnswer('hold', this.pad);
  }

  /** Beats do not slow down on a busy network, but the leader's timeout does, and so does HOLD. */
  answerBeat(position: number): void {
    const { pauseMs, quietMs, timing } = this.context;
    if (!this.held || quietMs < this.nextHoldAtMs) return;
    if (pauseMs > 0) this.nextHoldAtMs = quietMs + timing.beatMs / 2;
    this.sendHold(position);
  }

  /** If this robot holds the token, sends HOLD with the robots that it knows to be waiting. */
  sendHold(position = 0): void {
    const { context, pad, held, view } = this;
    if (!held) return;
    const asking = [
      ...held.queue.map((entry) => entry.robot),
      ...view.unqueued(held.lastServed, held.queue),
    ].filter((robot) => robot !== context.self);
    context.answer(
      { name: 'hold', position, needed: context.roster.pads.length, pad, durable: false },
      { kind: 'hold', pad, fence: held.fence, asking },
    );
  }

  /**
   * Answers a TOKEN that names this robot but was not taken: STUCK if it is for another
   * incarnation, otherwise the acknowledgement that its sender missed.
   */
  answerAgain(pass: TokenPass): void {
    const { context, pad, view } = this;
    if (pass.toBoot !== context.durable.boot)
      context.send({ kind: 'stuck', pad, fence: pass.fence, disk: 0 });
    else if (this.held) this.sendHold();
    else if (isNewer(view.fence, pass.fence))
      context.send({ kind: 'passed', pad, fence: view.fence });
  }
}

/**
 * The part of LN that a TOKEN carries. In a large swarm this is the sender's own number and a
 * window that rotates with the fence counter. Receivers keep what they know of the other robots.
 */
export function lastServedToSend(
  token: { readonly fence: Fence; readonly lastServed: readonly RequestNumber[] },
  self: MemberIndex,
): RequestNumber[] {
  const robots = token.lastServed.length;
  if (robots <= SMALL_SWARM) return [...token.lastServed];
  const first = (token.fence.counter * SERVED_PER_TOKEN) % robots;
  const isIncluded = (robot: MemberIndex) =>
    (robot - first + robots) % robots < SERVED_PER_TOKEN - 1;
  return token.lastServed.map((number, robot) =>
    robot === self || isIncluded(robot) ? number : 0,
  );
}
