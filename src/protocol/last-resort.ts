/**
 * A pad's controller issues a token itself when robots keep requesting its free pad and neither a
 * holder nor a leader serves them (docs/protocol.md, "The controller's token").
 *
 * S1 rests on admission, so no token can violate it. The token is then passed like any other.
 */
import type { Acceptor } from './acceptor.ts';
import type { Context } from './context.ts';
import { CONTROLLER_COUNTERS, type Fence, isSame, NO_FENCE } from './fence.ts';
import type { Enter, TokenPass } from './message.ts';
import { incarnationOf } from './queue.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import { lastServedToSend } from './token.ts';
import type { View } from './view.ts';

/** A robot that sends REQUESTs. */
interface Requester {
  readonly boot: number;
  /** When its current series of requests began, and when the last one arrived. */
  readonly sinceMs: number;
  readonly lastMs: number;
  /** Tokens that it was sent and did not use. It may be deaf. */
  readonly offers: number;
  /** A holder has queued it, so its turn will come. */
  readonly isQueued: boolean;
}

/** The timeout is multiplied by this while a leader is heard. */
const LEADER_FACTOR = 3;
/** Each unused token doubles the wait for the next, up to this many times. */
const MAX_DOUBLINGS = 6;
/** A robot that has lost this many turns while the pad was occupied is served out of turn. */
const MAX_LOST_TURNS = 2;
/** Beats between two notices that the pad is in quarantine. */
const NOTICE_BEATS = 10;

type Pace = Pick<Context, 'timing' | 'answersMs'>;

/** How long requests go unserved before the controller steps in: longer than an election takes. */
function timeoutMs({ timing, answersMs }: Pace): number {
  return 20 * timing.beatMs + 8 * answersMs;
}

/** The longest that a robot requests a free pad before the controller first issues it a token. */
export function lastResortMs(context: Pace): number {
  return LEADER_FACTOR * timeoutMs(context);
}

/** Within this time, a controller that hears a robot has served it or sent a refusal. */
export function answerTimeoutMs(context: Context): number {
  return 1.5 * lastResortMs(context);
}

export class LastResort {
  private readonly requesters = new Map<MemberIndex, Requester>();
  /** For each robot, how many of its turns in a row found the pad leased to another robot. */
  private readonly blocked = new Map<MemberIndex, { fence: Fence; turns: number }>();
  /** The last token issued; null once any robot sends ENTER. */
  private offer: TokenPass | null = null;
  /** When a token was last issued or used. */
  private activeAtMs = Number.NEGATIVE_INFINITY;
  private noticeAtMs = Number.NEGATIVE_INFINITY;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly view: View;

  constructor(context: Context, pad: PadIndex, view: View) {
    this.context = context;
    this.pad = pad;
    this.view = view;
  }

  /** Records which robots a HOLD or TOKEN lists as queued. */
  noteQueue(robots: readonly MemberIndex[]): void {
    for (const [robot, requester] of this.requesters)
      if (requester.isQueued !== robots.includes(robot))
        this.requesters.set(robot, { ...requester, isQueued: !requester.isQueued });
  }

  /**
   * Handles ENTER, which shows that a token is in use. If holders or the leader keep skipping a
   * robot that they cannot hear, issues a token to that robot between two turns and returns it.
   */
  handleEnter(from: MemberIndex, enter: Enter, acceptor: Acceptor): TokenPass | null {
    const { requesters, context, view } = this;
    requesters.delete(from);
    this.countBlockedTurn(from, enter, acceptor);
    this.offer = null;
    if (requesters.size === 0) return null;
    this.activeAtMs = context.quietMs;
    if (!acceptor.hasNoLiveLease) return null;
    const [passedOver] = [...requesters].find((entry) => this.isPassedOver(...entry)) ?? [];
    if (passedOver === undefined) return null;
    view.putHolderFirst();
    const others = view.waiting().filter(({ robot }) => robot !== passedOver);
    return this.issue(acceptor, [passedOver, ...others.map(({ robot }) => robot)]);
  }

  private countBlockedTurn(
    robot: MemberIndex,
    { fence, released }: Enter,
    { lease }: Acceptor,
  ): void {
    const before = this.blocked.get(robot);
    // An ENTER that overtakes its TOKEN ends the previous lease itself.
    const isFree = !lease || (released !== null && isSame(released, lease.fence));
    if (isFree || lease.robot === robot) this.blocked.delete(robot);
    else if (!before || !isSame(before.fence, fence))
      this.blocked.set(robot, { fence, turns: (before?.turns ?? 0) + 1 });
  }

  private isPassedOver(robot: MemberIndex, requester: Requester): boolean {
    const lostTurns = this.blocked.get(robot)?.turns ?? 0;
    if (lostTurns >= MAX_LOST_TURNS && this.view.isAwaitedBy(robot)) return true;
    const waitedMs = this.context.quietMs - requester.sinceMs;
    return (
      !requester.isQueued &&
      this.isRequesting(requester) &&
      waitedMs >= this.timeoutOf(requester, true)
    );
  }

  /**
   * Handles a request from a robot that the pad would serve. Returns the token if one was issued.
   */
  handleRequest(
    from: MemberIndex,
    boot: number,
    acceptor: Acceptor,
    hasLeader: boolean,
  ): TokenPass | null {
    const { context, offer, view } = this;
    const requester = this.noteRequest(from, boot);
    if (!acceptor.hasNoLiveLease) {
      this.explainQuarantine(from, requester, acceptor);
      return null;
    }
    const waitedMs = context.quietMs - Math.max(requester.sinceMs, this.activeAtMs);
    if (waitedMs >= this.timeoutOf(requester, hasLeader))
      return this.issue(acceptor, this.takeLine());
    if (offer?.to === from && offer.toBoot === boot && isSame(offer.fence, view.fence))
      context.sendDurable(offer);
    return null;
  }

  private timeoutOf({ offers }: Requester, hasLeader: boolean): number {
    const factor = (hasLeader ? LEADER_FACTOR : 1) * 2 ** Math.min(offers, MAX_DOUBLINGS);
    return factor * timeoutMs(this.context);
  }

  private noteRequest(from: MemberIndex, boot: number): Requester {
    const { quietMs: now } = this.context;
    const found = this.requesters.get(from);
    const known = found?.boot === boot ? found : null;
    const sinceMs = known && this.continuesRequest(known) ? known.sinceMs : now;
    const requester = {
      boot,
      sinceMs,
      lastMs: now,
      offers: known?.offers ?? 0,
      isQueued: known?.isQueued ?? false,
    };
    this.requesters.set(from, requester);
    return requester;
  }

  private isRequesting({ lastMs }: Requester): boolean {
    return this.context.quietMs - lastMs <= timeoutMs(this.context) / 2;
  }

  /** A robot pauses its requests while a holder has queued it, even one that cannot reach the pad. */
  private continuesRequest(requester: Requester): boolean {
    const { lastMs } = requester;
    const isPause = this.context.quietMs - lastMs <= lastResortMs(this.context);
    return this.isRequesting(requester) || (isPause && this.activeAtMs < lastMs);
  }

  /**
   * Reports the quarantine unasked. Without a token no robot sends ENTER, so none would be told.
   */
  private explainQuarantine(robot: MemberIndex, { sinceMs }: Requester, acceptor: Acceptor): void {
    const { context, pad } = this;
    const { now, quietMs, timing, answersMs } = context;
    const { isOver, untilMs } = acceptor.quarantine;
    if (isOver || quietMs < Math.max(sinceMs + 2 * timing.beatMs, this.noticeAtMs)) return;
    this.noticeAtMs = quietMs + NOTICE_BEATS * timing.beatMs + 4 * answersMs;
    const entry = { robot, fence: NO_FENCE, attempt: 0, highest: NO_FENCE };
    context.sendDurable({
      kind: 'refuse',
      pad,
      ...entry,
      reason: 'quarantine',
      waitMs: untilMs - now,
    });
  }

  /**
   * Returns the robots that are still requesting, in queue order but with fewer unused tokens
   * first. Marks the requests of the other waiting robots as served.
   */
  private takeLine(): MemberIndex[] {
    const { view } = this;
    view.putHolderFirst();
    const requesting = new Map(
      [...this.requesters].filter(([, requester]) => this.isRequesting(requester)),
    );
    const waiting = view.waiting().map(({ robot }) => robot);
    for (const robot of waiting) if (!requesting.has(robot)) view.noteLastServed(robot);
    // Append robots that are still requesting although the view has them as served.
    const line = new Set([
      ...waiting.filter((robot) => requesting.has(robot)),
      ...requesting.keys(),
    ]);
    return [...line].sort((a, b) => requesting.get(a)!.offers - requesting.get(b)!.offers);
  }

  /**
   * Issues a token in a new epoch to the first robot of `line`, which must be a known requester.
   */
  private issue(acceptor: Acceptor, line: readonly MemberIndex[]): TokenPass {
    const { context, pad, view } = this;
    const [to, ...others] = line as [MemberIndex, ...MemberIndex[]];
    const requester = this.requesters.get(to)!;
    const epoch = Math.max(context.epochSeen, acceptor.highestKnown.epoch) + 1;
    const fence = {
      epoch,
      counter: CONTROLLER_COUNTERS + (context.uint32() % CONTROLLER_COUNTERS),
    };
    acceptor.reserve(fence);
    const queue = others.map((robot) => ({
      robot,
      life: incarnationOf(context.boots[robot] ?? 0),
      urgency: view.heard[robot]?.urgency ?? 0,
      overtaken: 0,
    }));
    const lastServed = lastServedToSend({ fence, lastServed: view.lastServed }, to);
    const token = { fence, released: null, lastServed, queue };
    this.offer = { kind: 'token', pad, to, toBoot: requester.boot, ...token };
    this.requesters.set(to, {
      ...requester,
      sinceMs: context.quietMs,
      offers: requester.offers + 1,
    });
    this.blocked.delete(to);
    this.activeAtMs = context.quietMs;
    context.event({ event: 'mint', pad, fence, reason: 'last-resort' });
    context.event({ event: 'token', pad, fence, to, queue: others });
    context.sendDurable(this.offer);
    return this.offer;
  }
}
