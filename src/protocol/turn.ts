/**
 * A robot's turn at one pad: it requests the token, asks for admission when the token arrives, and
 * then passes the token on.
 *
 * This class coordinates the request (requests.ts), the token (token.ts) and the lease (entry.ts).
 * After each method the robot is idle, waiting, asking for admission or admitted, in each case with
 * or without the token.
 */

import { packAttempt, unpackAttempt } from './attempt.ts';
import type { Context } from './context.ts';
import { type KeptCharge, withNotes } from './durable.ts';
import { Entry, UNANSWERED_LEASES } from './entry.ts';
import { type Fence, isNewer, isSame } from './fence.ts';
import type { Admit, Refuse, TokenPass } from './message.ts';
import { beginStay } from './own-stay.ts';
import { robotsAccept } from './pad-guards.ts';
import type { Presence } from './presence.ts';
import type { Urgency } from './queue.ts';
import { Requests, type Want } from './requests.ts';
import { isCorridor, type MemberIndex, type PadIndex } from './roster.ts';
import type { ExitReason } from './step.ts';
import { dockedLeaseOf, renewAfterMs } from './timing.ts';
import { PadToken } from './token.ts';
import type { View } from './view.ts';

/** A robot keeps its turn through this many lost leases. More would let a bad link block the pad. */
const MAX_RESUMES = 2;

/** A minority's grant is withdrawn after this many beats. It doubles if the others are only slow. */
const WITHDRAW_BEATS = 8;

/** A pad that refuses for one of these reasons wants its occupant to leave. */
const DISMISSALS: readonly Refuse['reason'][] = ['released', 'held', 'draining', 'fault'];

export class Turn {
  readonly token: PadToken;
  readonly requests: Requests;
  /** This robot's current entry, admitted or not. */
  entry: Entry | null = null;
  /**
   * An entry that ended while the body may still have been on the pad. Until the body is clear, the
   * robot releases no fence, because acceptors take a later one as the end of this entry too.
   */
  unreleased: Fence | null = null;
  /** The first entry of this process. */
  firstFence: Fence | null = null;
  /** The pad's promise for the last admitted entry, which outlasts its lease. */
  isReserved = false;
  /** No quorum has been available since the last withdrawal, so a new entry begins withdrawn. */
  private lacksQuorum = false;
  /** How often a quorum has seemed available after a withdrawal, and has not admitted the robot. */
  private retries = 0;
  /** A finished docked entry whose lease may still be live at an acceptor that missed the EXIT. */
  private exited: { readonly fence: Fence; readonly untilMs: number } | null = null;
  /** The token that the previous incarnation held, and the time until its loss is reported again. */
  private lost: { readonly fence: Fence; readonly gapMs: number } | null = null;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly view: View;
  private readonly presence: Presence;

  constructor(context: Context, pad: PadIndex, view: View, presence: Presence) {
    this.presence = presence;
    this.context = context;
    this.pad = pad;
    this.view = view;
    this.token = new PadToken(context, pad, view);
    this.requests = new Requests(context, pad, view);
  }

  get want(): Want | null {
    return this.requests.want;
  }

  get lastN(): number {
    return this.requests.lastN;
  }

  /**
   * Requests the pad, or raises the urgency of the open request. A robot that the pad last failed
   * to answer requests with urgency 0, so that it overtakes no other robot.
   */
  request(wanted: Urgency): void {
    const { want, view, context, requests } = this;
    const urgency = view.silence.times > 0 ? 0 : wanted;
    if (want) {
      if (urgency <= want.urgency || this.entry) return;
      want.urgency = urgency;
      view.noteRequest(context.self, want.number, urgency);
      requests.send(want);
      return;
    }
    const started = requests.start(urgency);
    if (this.token.held) this.proceed();
    else requests.send(started);
  }

  /** Whether this robot holds the token, is still passing it on, or has an entry. */
  get hasToken(): boolean {
    return this.token.held !== null || this.token.passing !== null || this.entry !== null;
  }

  /** Repeats an unanswered REQUEST. Returns true if no member was heard for a long time. */
  repeatRequest(): boolean {
    const { want, entry, token, requests } = this;
    return want !== null && !entry && !token.held && requests.repeat(want);
  }

  /**
   * Requests again under a new number. Needed after a new token, which may not know of this robot,
   * and after a change of boot number.
   */
  renewRequest(): void {
    const { want, entry, requests } = this;
    if (want && !entry) requests.renew(want);
  }

  /** Handles the list of waiting robots in a HOLD or TOKEN, which may acknowledge our request. */
  noteNames(epoch: number, names: readonly MemberIndex[]): void {
    const { context, want } = this;
    this.view.resetRequestCounts(names);
    if (!want || this.entry || epoch < this.view.fence.epoch || !names.includes(context.self))
      return;
    this.requests.noteNamed(want, epoch);
  }

  /** Withdraws the request. The body must not be on the pad. */
  cancel(): void {
    if (this.entry?.isInherited) {
      // The pad may have renewed the lease for this incarnation, whose HELLO cannot end it.
      this.unreleased = this.entry.fence;
      this.disinherit(this.entry);
    }
    if (!this.want) return;
    this.context.assert(!this.entry?.untilMs, 'a lease ends with `leave`, never with `cancel`');
    // An acceptor may already have admitted an attempt, so the entry must be released.
    if (this.entry) this.endEntry(this.entry, 'done');
    else this.serveSelf();
    this.proceed();
  }

  /**
   * The body has left the pad. Releases the entry and passes the token on, unless the robot
   * `resumes` its turn.
   */
  leave(reason: ExitReason, resumes = false): void {
    const { entry, want, token } = this;
    if (!entry) return;
    if (entry.untilMs !== null && entry.untilMs > this.context.now + this.context.timing.leaseMs) {
      this.exited = { fence: entry.fence, untilMs: entry.untilMs };
      this.planExit();
    }
    if (resumes && want && want.resumed < MAX_RESUMES && token.held && !entry.orphaned) {
      want.resumed += 1;
      this.view.noteOutside(entry.fence);
      this.enterAgain(entry, reason);
      return;
    }
    this.endEntry(entry, reason);
    this.proceed();
  }

  /** The lease has run out. That moves no body, so the token goes on without the release. */
  expire(): void {
    if (this.entry) this.unreleased = this.entry.fence;
    this.leave('lease-over');
  }

  /** The body stays, but has no more use for its lease. The token goes on without the release. */
  outstay(): void {
    const { entry } = this;
    if (!entry) return;
    this.unreleased = entry.fence;
    this.endEntry(entry, 'done');
    this.proceed();
  }

  /** The body is clear of the pad, so the entry that it outstayed can be released. */
  noteVacated(): void {
    const { unreleased: fence, context, pad, token } = this;
    if (!fence) return;
    this.unreleased = null;
    if (token.held && isSame(token.held.fence, fence)) token.held.released = fence;
    context.send({ kind: 'exit', pad, fence });
  }

  private planExit(): void {
    const { context, pad } = this;
    const { timing, now } = context;
    context.setTimer('exit', now + renewAfterMs(dockedLeaseOf(timing), timing), pad);
  }

  /** A lost EXIT would block the pad, and keep its power on, for the rest of a docked lease. */
  repeatExit(): void {
    const { context, pad, exited } = this;
    if (!exited || context.now >= exited.untilMs) return;
    context.send({ kind: 'exit', pad, fence: exited.fence });
    this.planExit();
  }

  /** Ends the entry. Sends EXIT, unless a TOKEN is about to carry the release. */
  private endEntry(entry: Entry, reason: ExitReason): void {
    const { context, view, want } = this;
    const { held } = this.token;
    this.entry = null;
    entry.end(reason !== 'lease-over' && entry.revoked ? 'released' : reason);
    // The token is void and cannot record this request as served. Without this, the robot's next
    // request would keep the old one's age and go before the others.
    if (entry.revoked && want) view.noteServed(context.self, want.number);
    this.serveSelf();
    view.noteOutside(entry.fence);
    if (this.unreleased) return;
    if (held && !entry.orphaned) {
      held.released = entry.fence;
      this.token.absorbRequests();
      if (held.queue.length > 0) return;
    }
    entry.sendExit();
  }

  /** Marks this robot's own request as served. */
  private serveSelf(): void {
    const { want } = this;
    if (!want) return;
    this.requests.end();
    this.token.serveSelf(want.number);
  }

  /**
   * Ends the entry without releasing it, because the body may still be on the pad. Drops the token.
   */
  abandon(reason: ExitReason = 'stopped'): void {
    if (!this.entry) return;
    if (this.entry.untilMs !== null) this.unreleased = this.entry.fence;
    this.entry.end(reason);
    this.entry = null;
    this.token.held = null;
    this.requests.end();
  }

  /** Leaves the docked entry to the next incarnation. */
  keep(charge: Omit<KeptCharge, 'fence' | 'attempt' | 'stoppedAtMs' | 'leaveAtMs'>): void {
    const { entry, context } = this;
    if (!entry?.docked) return;
    const { now, config, timing } = context;
    const leaveAtMs = Math.max(now, (entry.untilMs ?? now) - config.body.undockMs - timing.slotMs);
    const kept = {
      ...charge,
      fence: entry.fence,
      attempt: packAttempt({ attempt: entry.lastAttempt, isDocked: true }),
      stoppedAtMs: now,
      leaveAtMs,
      ...(entry.admittedAtMs !== undefined && { admittedAtMs: entry.admittedAtMs }),
    };
    this.abandon('restart');
    context.persist(withNotes(context.durable, { charge: kept }));
  }

  /** Renews the lease of the previous incarnation. That needs no token, and so no place in the queue. */
  continue({ fence, attempt, admittedAtMs }: KeptCharge): void {
    const { context, pad } = this;
    if (!context.mayRequest(pad)) return;
    this.entry = new Entry(context, pad, fence, null, 0);
    this.view.observe(fence, context.self);
    this.entry.inherit(unpackAttempt(attempt).attempt, admittedAtMs);
    this.lost = { fence, gapMs: context.timing.beatMs };
    context.setTimer('lost', context.now + this.lost.gapMs, pad);
  }

  /**
   * A leader that missed the restart takes the renewals as proof that the token exists, so report
   * the loss until a new token appears. Returns whether it did.
   */
  reportLostToken(): boolean {
    const { context, pad, lost } = this;
    if (!lost || isNewer(this.view.fence, lost.fence)) return false;
    const gapMs = Math.min(
      2 * lost.gapMs,
      context.renewAfterMs(dockedLeaseOf(context.timing), pad),
    );
    this.lost = { ...lost, gapMs };
    context.send({ kind: 'stuck', pad, fence: lost.fence, disk: 0 });
    context.setTimer('lost', context.now + gapMs, pad);
    return true;
  }

  /** Drops an inherited entry that was not renewed. The body is on the pad, so no EXIT is sent. */
  private disinherit(entry: Entry): void {
    this.entry = null;
    entry.end('lease-over');
    this.context.news += 1;
    this.proceed();
  }

  /**
   * This robot was removed from the roster. Its lease will not be renewed, so it leaves
   * immediately.
   */
  leavePermanently(): void {
    const { entry, token } = this;
    this.isReserved = false;
    if (entry?.untilMs) {
      entry.orphaned = true;
      entry.leaveNow();
    } else {
      entry?.end('stopped');
      this.entry = null;
    }
    token.held = null;
    token.passing = null;
    // The robot still waits, and must be served if it is added again.
    this.renewRequest();
  }

  /** If this robot holds the token and has no entry, serves the head of the queue. */
  proceed(): void {
    const { token, context } = this;
    const { held } = token;
    if (!held || this.entry) return;
    token.absorbRequests();
    const head = held.queue[0];
    if (!head) return;
    if (head.robot !== context.self) {
      token.passOn();
      return;
    }
    token.leaveQueue(context.self);
    if (this.want) this.enter();
    else this.proceed();
  }

  /** Starts an entry. Every entry takes a new fence. */
  private enter(): void {
    const { context, pad, token, view } = this;
    context.assert(this.want !== null, 'a robot enters only a pad that it has requested');
    context.clearTimer('request', pad);
    this.requests.noteAnswer();
    const fence = token.advance();
    this.firstFence ??= fence;
    this.entry = new Entry(context, pad, fence, token.held!.released, view.silence.waitedMs);
    view.noteOwnEntry(fence);
    if (this.lacksQuorum && !this.unreleased) this.entry.withdraw();
    this.entry.sendEnter();
  }

  /**
   * Handles TOKEN. A robot that takes the token enters, passes it on, or acknowledges it with HOLD.
   */
  handleToken(pass: TokenPass): void {
    const { context, token, want } = this;
    if (token.take(pass)) {
      const { held } = token;
      if (this.unreleased) held!.released = null;
      // Another incarnation was served under this number. The current request is still open.
      if (want && want.number <= (held!.lastServed[context.self] ?? 0))
        held!.lastServed[context.self] = want.number - 1;
      this.settleCancelledRequest();
      // The robot still has an entry under an older token, and must finish that first.
      if (this.entry) token.sendHold();
      else if (want) this.enter();
      else {
        this.proceed();
        token.sendHold();
      }
      return;
    }
    if (pass.to === context.self) token.answerAgain(pass);
    const queue = pass.queue.map((entry) => entry.robot);
    this.noteNames(pass.fence.epoch, [pass.to, ...queue]);
  }

  /** Marks a request as served if it was cancelled while the token was elsewhere. */
  settleCancelledRequest(): void {
    const { context, token, want, view } = this;
    const own = view.heard[context.self];
    if (!token.held || !own || want) return;
    token.serveSelf(Math.max(own.number, token.held.lastServed[context.self] ?? 0));
  }

  /**
   * Drops the token of a deaf robot, so that others do not wait for it. An admitted robot keeps it.
   */
  loseToken(): void {
    const { entry, token, context, pad } = this;
    if (!token.held || entry?.untilMs || entry?.isInherited) return;
    token.held = null;
    context.cancelAnswer('hold', pad);
    if (entry) this.giveUp(entry);
    // The silence was not the pad's fault.
    this.view.noteCutShort(0);
    this.renewRequest();
  }

  /** Ends an entry that was never admitted. */
  private giveUp(entry: Entry): void {
    this.entry = null;
    this.view.noteCutShort(entry.waitedMs);
    entry.end('lease-over');
    if (!this.unreleased) entry.sendExit();
  }

  /** Voids this robot's token and entry if their epoch is below `epoch` (S4). */
  dropOlder(epoch: number): void {
    const { token, entry, want, context, pad } = this;
    token.dropOlder(epoch);
    if (entry && entry.fence.epoch < epoch && !entry.orphaned) {
      entry.orphaned = true;
      if (entry.untilMs === null) this.giveUp(entry);
      else if (!entry.mayRenew) context.clearTimer('enter', pad);
    }
    if (want && want.namedEpoch < epoch) this.renewRequest();
  }

  /**
   * Handles another robot's REQUEST. If the holder keeps omitting that robot, it may not hear it.
   * This robot then requests the token under its own id, only to pass it on.
   */
  handleRequest(from: MemberIndex): void {
    const { view, context, entry, token } = this;
    // A docked holder answers no BEAT, so it acknowledges the request immediately.
    if (entry?.docked && view.isHolderDocked) token.sendHold();
    if (view.countRequest(from) % context.helpThreshold !== 0 || !view.hasHolderMissedRequests)
      return;
    if (this.want || this.hasToken || !context.votes || !view.isAwaitedBy(from)) return;
    this.requests.requestOnBehalfOf(from);
  }

  handleAdmit(from: MemberIndex, admit: Admit): void {
    const { entry, pad, context, exited } = this;
    // A sole acceptor admits a newer fence only after the previous lease has ended.
    if (exited && isNewer(admit.fence, exited.fence) && !robotsAccept(context.roster.pads[pad]!))
      this.exited = null;
    if (!entry || admit.robot !== context.self) return;
    if (entry.isWithdrawn) {
      if (!isSame(admit.fence, entry.fence)) return;
      // The acceptor has missed the EXIT.
      entry.sendExit();
      this.noteWilling(entry, from, admit.attempt, entry.fence);
      return;
    }
    // The acceptor has missed the PRESENT.
    if (entry.untilMs === null && this.presence.isOccupied(pad)) return;
    const isFirst = entry.noteAdmit(from, admit);
    if (entry.untilMs !== null) this.isReserved = entry.isReserved;
    if (!isFirst) return;
    context.assert(entry.untilMs! > context.now, 'a new lease ends in the future');
    // The new lease covers the body, and its release will report the departure.
    this.unreleased = null;
    this.lacksQuorum = false;
    this.retries = 0;
    this.view.endSilence();
    if (!isCorridor(context.roster, pad)) beginStay(context, { pad, fence: entry.fence });
    context.output({ do: 'entered', pad, untilMs: entry.untilMs! });
  }

  /** Handles a REFUSE of this robot's entry. Returns true if the refusal names a newer epoch. */
  handleRefuse(from: MemberIndex, refuse: Refuse): boolean {
    const { entry, token, context } = this;
    if (refuse.robot === context.self && DISMISSALS.includes(refuse.reason))
      this.isReserved = false;
    if (!entry || refuse.robot !== context.self || !isSame(entry.fence, refuse.fence)) return false;
    const { highest, reason } = refuse;
    // An operator revoked the entry. Leave immediately, although the lease has time left.
    if (reason === 'released' && entry.untilMs) {
      entry.revoked = true;
      entry.leaveNow();
    }
    if (entry.isInherited && entry.untilMs === null) {
      if (reason !== 'roster' && entry.noteEnded(from)) this.disinherit(entry);
      return false;
    }
    if (highest.epoch > entry.fence.epoch) return true;
    if (entry.untilMs !== null || !token.held) return false;
    if (reason !== 'stale') entry.noteRefusal(from, refuse);
    else if (entry.isWithdrawn) this.noteWilling(entry, from, refuse.attempt, highest);
    else this.enterBeyond(entry, highest);
    return false;
  }

  private noteWilling(entry: Entry, from: MemberIndex, attempt: number, highest: Fence): void {
    if (!entry.noteWilling(from, attempt)) return;
    this.lacksQuorum = false;
    this.retries += 1;
    this.enterBeyond(entry, highest);
  }

  /** The acceptor has seen later fences in this epoch, so enter again above them. */
  private enterBeyond(refused: Entry, highest: Fence): void {
    const held = this.token.held!;
    if (isNewer(highest, held.fence)) held.fence = highest;
    this.enterAgain(refused, 'lease-over');
  }

  /** Ends one entry, and asks for the next under the same token. */
  private enterAgain(entry: Entry, reason: ExitReason): void {
    entry.end(reason);
    if (!this.unreleased) this.token.held!.released = entry.fence;
    this.enter();
  }

  /** Retries or renews the entry. Returns true if neither the pad nor any other member answers. */
  repeatEntry(): boolean {
    const { entry, want, context } = this;
    if (!entry?.mayRenew) return false;
    if (this.letsOccupantGoFirst(entry)) return false;
    const hasTimedOut = want !== null && entry.hasTimedOut;
    // Do not yield during an outage: the token would be lost, and with it the order of the queue.
    if (hasTimedOut && !context.hearsNobody) {
      this.yieldTurn(entry);
      return false;
    }
    this.withdrawWithoutQuorum(entry);
    entry.sendEnter();
    return hasTimedOut;
  }

  /** Otherwise a robot that runs empty while it waits would close the pad without having set out. */
  private withdrawWithoutQuorum(entry: Entry): void {
    const { timing, answersMs } = this.context;
    const patienceMs = (WITHDRAW_BEATS * timing.beatMs + 4 * answersMs) * 2 ** this.retries;
    if (entry.unconfirmedMs < patienceMs || this.unreleased) return;
    this.lacksQuorum = true;
    entry.withdraw();
  }

  /**
   * Yields to a robot that is already on the pad and has requested it. That robot cannot wait
   * behind the robots that it blocks.
   */
  private letsOccupantGoFirst(entry: Entry): boolean {
    const { want, view } = this;
    const occupant = this.presence.occupantOf(this.pad);
    if (occupant === null || occupant === this.context.self) return false;
    if (!want || entry.untilMs !== null || !view.isAwaitedBy(occupant)) return false;
    this.endEntry(entry, 'done');
    this.proceed();
    this.request(want.urgency);
    return true;
  }

  /**
   * Gives up the turn because the pad does not answer this robot, and requests again behind the
   * others. This robot may not hear their requests either, so with an empty queue it passes the
   * token to a different robot each time.
   */
  private yieldTurn(entry: Entry): void {
    const { context, view, token, pad } = this;
    const { times } = view.silence;
    view.noteSilence();
    this.lacksQuorum ||= entry.unconfirmedMs > 0;
    this.retries = 0;
    this.endEntry(entry, 'done');
    const others = context.present;
    if (others.length > 0) token.handOver(others[times % others.length]!);
    this.requests.start(0);
    // Let the others go first, for longer after each failed turn.
    const { beatMs, leaseMs } = context.timing;
    const pauseMs = Math.min(beatMs * 2 ** times, UNANSWERED_LEASES * leaseMs);
    if (token.held) this.proceed();
    else context.setTimer('request', context.now + pauseMs, pad);
  }
}
