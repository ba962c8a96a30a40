/**
 * One member's state for one pad: what it has overheard (view.ts), its turn as a robot (turn.ts)
 * and its role as an acceptor (acceptor.ts). This file dispatches the pad's messages and timers to
 * those three.
 */

import { Acceptor } from './acceptor.ts';
import type { RosterChange } from './changes.ts';
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { compareFences, type Fence, isControllerFence, isSame } from './fence.ts';
import type { Join } from './join.ts';
import { LastResort } from './last-resort.ts';
import { Mandate, type Stance } from './mandate.ts';
import type {
  BlockedPads,
  Hold,
  MandateNotice,
  PadMessage,
  Recall,
  Refuse,
  Stuck,
  TokenPass,
} from './message.ts';
import { OverheardDockings } from './overheard-dockings.ts';
import { isAcceptor, isJoint, isPassive, robotsAccept } from './pad-guards.ts';
import type { Presence } from './presence.ts';
import { requestNumber } from './queue.ts';
import {
  controllerOf,
  isRobot,
  isRobotMember,
  type MemberIndex,
  type PadEntry,
  type PadIndex,
} from './roster.ts';
import type { Services } from './service.ts';
import type { Heard, Service } from './step.ts';
import type { PadTimer } from './timers.ts';
import { Turn } from './turn.ts';
import { View } from './view.ts';

/** A holder that leaves this many REQUESTs of a robot unanswered may not hear that robot. */
const UNHEARD_REQUESTS = 3;

/** The messages about a pad's token and its admissions. */
export type TurnMessage = Exclude<PadMessage, MandateNotice | Recall>;

/** Why the pad needs a new token. */
type TokenLoss = 'token-stuck' | 'pad-lost-disk' | 'released';

/** The read-only state of a pad that is visible outside the protocol. */
export interface PadFacts {
  readonly index: PadIndex;
  readonly view: Readonly<
    Pick<
      View,
      'fence' | 'holder' | 'served' | 'heard' | 'lastServed' | 'queue' | 'inside' | 'docked' | 'use'
    >
  >;
  /** This robot's open request, and its entry. */
  readonly turn: {
    readonly want: object | null;
    readonly entry: { readonly untilMs: number | null } | null;
  };
  /** Whether the pad is in service, as far as this member knows. */
  readonly service: Service;
  /** The current lease and occupant; null unless this member is one of the pad's acceptors. */
  readonly acceptor:
    | (Readonly<Pick<Acceptor, 'lease' | 'occupant' | 'leftBehind'>> & {
        readonly record: Pick<Acceptor['record'], 'occupants' | 'cleared'>;
      })
    | null;
  /** Another robot that may still be on the pad, although its lease has expired. */
  readonly leftRobot: MemberIndex | null;
  /** The robots, possibly including this one, that the pad has recorded and is waiting to hear from. */
  readonly missing: readonly MemberIndex[];
  /** The pad's record names this robot, other than for its present grant or announcement. */
  readonly isSelfRecorded: boolean;
}

export class Pad implements PadFacts {
  readonly index: PadIndex;
  readonly view: View;
  readonly turn: Turn;
  readonly mandate: Mandate;
  /** Null unless this member is one of the pad's acceptors. */
  acceptor: Acceptor | null = null;
  /** The end of the lease that this member granted before the last roster change. */
  private formerRosterUntilMs = 0;
  private readonly overheard: OverheardDockings;
  /** Null unless this member is the pad's controller. */
  private readonly lastResort: LastResort | null;
  private readonly context: Context;
  private readonly services: Services;
  private readonly presence: Presence;

  constructor(context: Context, services: Services, presence: Presence, index: PadIndex) {
    this.context = context;
    this.services = services;
    this.presence = presence;
    this.index = index;
    this.view = new View(context);
    this.overheard = new OverheardDockings(context, index);
    this.turn = new Turn(context, index, this.view, presence);
    this.mandate = new Mandate(context, index);
    const isController = context.self === controllerOf(context.roster, index);
    this.lastResort = isController ? new LastResort(context, index, this.view) : null;
  }

  private get entry(): PadEntry {
    return this.context.roster.pads[this.index]!;
  }

  /**
   * Whether `from` has the right role for the message: robots request and pass, acceptors answer.
   */
  maySend(from: MemberIndex, message: PadMessage): boolean {
    const { roster } = this.context;
    if (message.kind === 'admit' || message.kind === 'refuse')
      return isAcceptor(roster, from, this.index);
    if (message.kind === 'docking')
      return isAcceptor(roster, from, this.index) || (!!this.lastResort && !message.hasLeft);
    if (message.kind === 'recall' && this.lastResort) return isRobotMember(roster, from);
    const isOrder = message.kind === 'mandate' || message.kind === 'recall';
    if (isOrder || (message.kind === 'stuck' && message.disk !== 0))
      return from === controllerOf(roster, this.index);
    if (message.kind === 'token' && from === controllerOf(roster, this.index))
      return isControllerFence(message.fence);
    return message.kind === 'exit' ? this.knows(from) : isRobot(roster, from);
  }

  /** After a join, the record may name a robot that the roster lacks, and that can still report. */
  knows(robot: MemberIndex): boolean {
    return isRobot(this.context.roster, robot) || !!this.acceptor?.record.entriesOf(robot).length;
  }

  /** On the controller, issues a token to a requesting robot that no holder or leader serves. */
  serveAsLastResort(from: MemberIndex, boot: number, hasLeader: boolean): void {
    const { lastResort, acceptor, services, index } = this;
    if (
      !lastResort ||
      !acceptor ||
      this.context.saves.haveFailed ||
      services.refusalOf(index, from)
    )
      return;
    this.noteIssued(lastResort.handleRequest(from, boot, acceptor, hasLeader));
  }

  private noteIssued(pass: TokenPass | null): void {
    if (!pass) return;
    this.noteEpoch(pass.fence.epoch);
    this.view.notePass(pass);
  }

  /**
   * Handles a message from another member. The caller passes a REFUSE to `handleRefuse` as well.
   */
  handleMessage(from: MemberIndex, boot: number, message: TurnMessage): TokenLoss | null {
    const { view, turn, acceptor, context } = this;
    const { token } = turn;
    this.noteEpoch(epochOf(message));
    if (!acceptor) this.overheard.overhear(message);
    switch (message.kind) {
      case 'docking':
        context.news += 1;
        acceptor?.noteDocking(message);
        if (message.hasLeft) this.noteCleared(message);
        return null;
      case 'request':
        view.noteRequest(from, requestNumber(boot, message.n), message.urgency);
        turn.proceed();
        turn.handleRequest(from);
        acceptor?.askForMissing(false);
        if (acceptor) this.services.turnAway(this.index, from);
        if (view.requestCountOf(from) >= UNHEARD_REQUESTS) this.endStandby(from);
        return null;
      case 'token':
        token.noteArrival(from, message.fence);
        // A robot that passes its token unrequested is probably stopping.
        if (!view.isAwaitedBy(message.to)) context.noteDeparture(from);
        view.notePass(message);
        this.lastResort?.noteQueue(message.queue.map(({ robot }) => robot));
        turn.handleToken(message);
        if (message.to !== context.self) token.overhear(from, message);
        if (message.released) acceptor?.releaseBeforeGrant(from, message.released);
        return null;
      case 'hold':
        view.observe(message.fence, from);
        token.noteArrival(from, message.fence);
        turn.noteNames(message.fence.epoch, message.asking);
        if (acceptor) this.noteWaiting(from, message);
        this.lastResort?.noteQueue(message.asking);
        return null;
      case 'passed':
        view.observe(message.fence, null);
        token.noteArrival(from, message.fence);
        return null;
      case 'stuck':
        return this.handleStuck(message);
      case 'enter':
        view.noteEnter(from, message.fence);
        view.noteUse(message.fence, message.use);
        token.noteArrival(from, message.fence);
        // A controller with a new disk admits no token until it has an epoch of its own.
        if (acceptor?.mayAdmit && this.lastResort && !context.saves.haveFailed)
          this.noteIssued(this.lastResort.handleEnter(from, message, acceptor));
        acceptor?.handleEnter(from, boot, message);
        this.endStandby(from);
        return null;
      case 'admit':
        view.noteAdmit(message);
        token.noteArrival(message.robot, message.fence);
        acceptor?.overhear(from, message);
        if (!message.needsController && !message.isDocked) this.repeatRecall();
        turn.requests.noteAnswer();
        turn.handleAdmit(from, message);
        return null;
      case 'refuse':
        view.noteRefusal(message);
        turn.requests.noteAnswer();
        acceptor?.overhear(from, message);
        if (message.reason === 'released') acceptor?.overhearRevoked(message);
        token.noteArrival(message.robot, message.fence);
        return this.noteReleased(message);
      case 'exit':
        // The holder may be waiting for this release, also if the pad has missed an earlier copy.
        if (turn.entry?.isRefused || (view.docked?.robot === from && !view.isHolderDocked))
          turn.entry?.sendEnterBy(context.now);
        view.noteExit(from, message.fence);
        acceptor?.release(from, message.fence);
        return null;
    }
  }

  /**
   * Handles one of this member's own messages, looped back because it is an acceptor of the pad.
   */
  handleOwnMessage(boot: number, message: PadMessage): TokenLoss | null {
    const { self } = this.context;
    if (message.kind === 'enter') this.acceptor?.handleEnter(self, boot, message);
    if (message.kind === 'exit') this.acceptor?.release(self, message.fence);
    if (message.kind === 'token' && message.released)
      this.acceptor?.release(self, message.released);
    if (message.kind === 'admit') this.turn.handleAdmit(self, message);
    if (message.kind !== 'refuse') return null;
    if (message.reason === 'released') this.noteEpoch(message.highest.epoch);
    return this.noteReleased(message);
  }

  handleMandate(heard: Heard, message: MandateNotice | Recall): void {
    const lease = this.acceptor?.lease;
    // Only the controller has recorded that grant (S10).
    if (message.kind === 'mandate' && lease?.needsController && !lease.docked) return;
    if (!this.lastResort) this.mandate.handleOrder(heard, message);
    else if (message.kind === 'recall') this.mandate.handleConfirmation(message);
  }

  /** The controller announces its mandate again, and a robot checks whether an ending one is over. */
  reviewMandate(inMs: number): void {
    if (isJoint(this.entry) && (this.lastResort || this.mandate.isEnding)) this.mandate.hurry(inMs);
  }

  /** A recall ends with its first confirmation, so a robot that was off still has the mandate. */
  private repeatRecall(): void {
    if (!this.lastResort || !isJoint(this.entry) || this.service === 'open') return;
    this.mandate.assumeGranted();
    this.reviewMandate(0);
  }

  private onMandateTimer(): void {
    const { acceptor, mandate, context, index } = this;
    if (!isJoint(this.entry)) return;
    if (this.lastResort) {
      if (acceptor) mandate.announce(this.stanceOf(acceptor));
      return;
    }
    // The robots may have admitted an occupant that the controller does not know of.
    const isFree = acceptor?.hasNoLiveLease && acceptor.record.occupants.length === 0;
    if (isFree || !isAcceptor(context.roster, context.self, index)) {
      this.acceptor = null;
      mandate.end();
    } else this.reviewMandate(context.roundMs);
  }

  /** Robots may be unaware of an occupant that is missing or on its way, and of an earlier lease. */
  private stanceOf({ lease, quarantine, missing }: Acceptor): Stance {
    const { context, formerRosterUntilMs } = this;
    if (this.service !== 'open' || this.mandate.isEnding) return 'recall';
    const isKnown = lease === null || (lease.docked && context.now >= formerRosterUntilMs);
    const isSettled = quarantine.isOver && isKnown && missing.length === 0;
    return isSettled && !context.saves.haveFailed ? 'grant' : 'wait';
  }

  /**
   * A robot on standby leaves only when it knows that the pad is needed. It may not hear the robot
   * that is `asking`, and it cannot know that a controller is draining, so the acceptor tells it.
   */
  private endStandby(asking: MemberIndex): void {
    const { acceptor, view, services, index, service, context } = this;
    const robot = acceptor?.lease?.robot;
    if (robot === undefined || robot === context.self || view.use !== 'standby') return;
    if (robot !== asking || service === 'draining') services.dismiss(index, robot);
  }

  /** A robot that was refused because of this occupant need not wait for the end of its lease. */
  private noteCleared({ fence }: Docking): void {
    const { view, turn, context, acceptor } = this;
    view.noteCleared();
    if (!acceptor?.lease && view.docked && isSame(view.docked.fence, fence))
      view.noteOutside(fence);
    if (turn.entry?.untilMs === null) turn.entry.sendEnterBy(context.now + context.answersMs);
  }

  /** Announces the missing occupants, and returns the other robots that must be asked where they are. */
  onDockingTimer(join: Join): readonly MemberIndex[] {
    const { acceptor, context } = this;
    this.overheard.expire();
    context.news += 1;
    this.reportDepartures(join);
    acceptor?.record.announce(acceptor.missing);
    if (acceptor?.record.isCutOff) return [];
    return [...new Set(this.missing)].filter((robot) => robot !== context.self);
  }

  /** The quarantine also waits for this robot's own report, which no WELCOME carries. */
  noteOwnAbsence({ offPad }: Join): void {
    const { roster, self, version } = this.context;
    if (!offPad || !isRobot(roster, self) || this.isInOwnUse) return;
    this.acceptor?.noteReport(self, { version, pads: [] });
  }

  /**
   * Releases the entries that still name this robot, if its body is clear. Each answer concerns one
   * entry that is over for good, so a late copy cannot clear a later visit.
   */
  reportDepartures(join: Join, dockings = this.missingDockings): void {
    const { context, index: pad, turn, presence, acceptor } = this;
    const { self } = context;
    if (this.isInOwnUse) return;
    for (const docking of dockings) {
      const { robot, fence, hasLeft } = docking;
      const isOpen = turn.entry !== null && isSame(turn.entry.fence, fence);
      if (robot !== self || hasLeft || isOpen) continue;
      if (!join.mayReleaseEarlierEntries(pad) && !this.isOfThisProcess(docking)) continue;
      if (isStray(docking)) this.noteOwnPresent(presence.repeat());
      else {
        context.send({ kind: 'exit', pad, fence });
        acceptor?.release(self, fence);
      }
      this.overheard.forget((each) => each.robot === self && isSame(each.fence, fence));
    }
  }

  noteOwnPresent(blocked: BlockedPads): void {
    const { self: robot, durable } = this.context;
    this.acceptor?.notePresent({ robot, boot: durable.boot, sequence: null, blocked });
  }

  private isOfThisProcess({ boot, fence }: Docking): boolean {
    const { firstFence } = this.turn;
    return (
      boot === this.context.durable.boot && !!firstFence && compareFences(fence, firstFence) >= 0
    );
  }

  get isSelfRecorded(): boolean {
    const { context, acceptor, overheard, presence, index } = this;
    return (acceptor?.record.occupants ?? overheard.missing).some(
      (each) =>
        each.robot === context.self &&
        !(isStray(each) ? presence.isOn(index, each.robot) : this.isOfThisProcess(each)),
    );
  }

  private get missingDockings(): readonly Docking[] {
    return (this.acceptor ?? this.overheard).missing;
  }

  get missing(): readonly MemberIndex[] {
    return this.missingDockings.map(({ robot }) => robot);
  }

  get leftRobot(): MemberIndex | null {
    const { acceptor, context } = this;
    for (const { robot } of this.missingDockings)
      if (robot !== context.self && robot !== acceptor?.lease?.robot) return robot;
    return null;
  }

  /** This robot has a lease for the pad, or may be on it without one. */
  get isInOwnUse(): boolean {
    const { entry, unreleased } = this.turn;
    return (
      !!entry?.untilMs || unreleased !== null || this.presence.isOn(this.index, this.context.self)
    );
  }

  /** Handles a revocation: the entry's request counts as served, and its token is void. */
  private noteReleased({ reason, robot, fence, highest }: Refuse): TokenLoss | null {
    if (reason !== 'released') return null;
    this.view.settle(robot, fence);
    return compareFences(highest, this.view.fence) >= 0 ? 'released' : null;
  }

  private handleStuck({ disk, fence }: Stuck): TokenLoss | null {
    if (disk !== 0) return 'pad-lost-disk';
    const { token } = this.turn;
    // The token did arrive, but its sender missed the acknowledgement.
    if (token.held && compareFences(token.held.fence, fence) >= 0) token.sendHold();
    else if (compareFences(fence, this.view.fence) >= 0) return 'token-stuck';
    return null;
  }

  /** Reports the robots that still wait, so that a draining pad drops guests that have given up. */
  private noteWaiting(holder: MemberIndex, { asking }: Hold): void {
    const { view, acceptor, context } = this;
    const { now, timing } = context;
    const enters = view.inside !== null && now - view.insideAtMs <= 2 * timing.leaseMs;
    this.services.noteWaiting(
      this.index,
      (robot) =>
        asking.includes(robot) || (robot === holder && enters) || acceptor?.lease?.robot === robot,
    );
  }

  /**
   * Passes a REFUSE to this robot's turn, and drops the token if the refusal names a newer epoch.
   */
  handleRefuse(from: MemberIndex, refuse: Refuse): void {
    if (!this.turn.handleRefuse(from, refuse)) return;
    this.view.observe({ epoch: refuse.highest.epoch, counter: 0 }, null);
    this.dropOlder(refuse.highest.epoch);
  }

  /** Handles this pad's part of a BEAT. The holder answers with HOLD, staggered by pad index. */
  handleBeat(from: MemberIndex, fence: Fence, holder: MemberIndex | null): void {
    this.noteEpoch(fence.epoch);
    this.view.observe(fence, holder);
    this.turn.token.noteArrival(from, fence);
    // A leader that knows of the docked lease omits the pad, and expects no answer.
    if (fence.epoch > 0 || !this.view.isHolderDocked) this.turn.token.answerBeat(this.index);
  }

  /** Records a token epoch. A newer epoch voids older tokens (S4). */
  noteEpoch(epoch: number): void {
    this.context.noteEpoch(epoch);
    this.acceptor?.raiseEpoch(epoch);
    if (epoch <= this.view.fence.epoch) return;
    this.view.observe({ epoch, counter: 0 }, null);
    this.dropOlder(epoch);
  }

  /** Voids tokens of epochs below `epoch`. */
  dropOlder(epoch: number): void {
    this.acceptor?.raiseEpoch(epoch);
    this.turn.dropOlder(epoch);
  }

  /**
   * Handles one of this pad's timers; `holder` belongs to the leader. Returns any problem that the
   * member must act on.
   */
  onTimer(timer: Exclude<PadTimer, 'holder' | 'docking'>): TokenLoss | 'no-answer' | null {
    const { turn, acceptor } = this;
    switch (timer) {
      case 'request':
        return turn.repeatRequest() ? 'no-answer' : null;
      case 'pass':
        return turn.token.repeatPass() ? 'token-stuck' : null;
      case 'lost':
        return turn.reportLostToken() ? 'token-stuck' : null;
      case 'carry':
        turn.token.forward();
        return null;
      case 'enter':
      case 'retry':
        return turn.repeatEntry() ? 'no-answer' : null;
      case 'depart':
        turn.entry?.notifyMustLeave();
        return null;
      case 'expire':
        turn.expire();
        return null;
      case 'exit':
        turn.repeatExit();
        return null;
      case 'overdue':
        acceptor?.announceOverdue();
        return null;
      case 'quarantine':
        acceptor?.trackQuarantine();
        return null;
      case 'lease':
        acceptor?.endLease('lease-over');
        return null;
      case 'revoke':
        acceptor?.announceRevoked();
        return null;
      case 'epoch':
        acceptor?.requestEpoch();
        return null;
      case 'mandate':
        this.onMandateTimer();
        return null;
    }
  }

  /**
   * Makes this member an acceptor. `stoppedCleanly`: the previous incarnation left no live lease.
   */
  becomeAcceptor(stoppedCleanly: boolean): Acceptor {
    const { context, services, presence, mandate, index, view } = this;
    const parts = { context, services, presence, mandate };
    this.acceptor = new Acceptor(parts, index, view, stoppedCleanly);
    this.formerRosterUntilMs = this.acceptor.lease?.untilMs ?? 0;
    return this.acceptor;
  }

  /** Waits out the leases that no acceptor of a quorum under the next roster may know of (S1). */
  prepareForChange(change: RosterChange, isForced: boolean): void {
    const { entry, context } = this;
    if (!robotsAccept(entry)) return;
    const isOwn = change.place === context.self;
    // With the hub, an added robot is a quorum without any of the earlier ones.
    const isUnaware = isJoint(entry)
      ? change.do === 'add' && isOwn
      : isForced && change.do !== 'replace';
    if (isUnaware && change.do === 'add' && isOwn) this.becomeAcceptor(false);
    const { acceptor } = this;
    if (!acceptor) return;
    if (isUnaware) acceptor.quarantine.restart();
    else if (change.do === 'replace' && isOwn && !this.lastResort)
      acceptor.quarantine.assumeDockedLease();
    else return;
    acceptor.trackQuarantine();
  }

  /**
   * Other robots may have granted leases on this pad until `agoMs` ago (forks.ts). Waits them out,
   * and sends away a robot that has not docked yet, or any robot.
   */
  awaitForeignLeases(revokes: 'approaching' | 'any', agoMs = 0): void {
    const { acceptor } = this;
    if (!acceptor || this.lastResort) return;
    const { lease, quarantine } = acceptor;
    quarantine.restart(agoMs);
    acceptor.trackQuarantine();
    if (lease && !lease.revoked && (revokes === 'any' || !lease.docked)) acceptor.revoke();
  }

  /**
   * Applies a roster change where robots accept: updates the acceptor and voids epochs below `epoch`.
   */
  changeAcceptors(epoch: number): void {
    const { roster, self } = this.context;
    if (isAcceptor(roster, self, this.index)) this.acceptor ??= this.becomeAcceptor(false);
    else {
      this.acceptor?.resign();
      this.acceptor = null;
    }
    // The acceptors that know of a departure speak first.
    this.acceptor?.askForMissing(true);
    this.acceptor?.record.repeatDepartures();
    this.formerRosterUntilMs = this.acceptor?.lease?.untilMs ?? 0;
    this.noteEpoch(epoch);
    this.turn.entry?.forgetAnswers();
    this.reviewMandate(0);
  }

  /** A robot may still rely on a docked lease that this robot granted under an earlier roster (S1). */
  get hasFormerLease(): boolean {
    const { acceptor, context, formerRosterUntilMs } = this;
    const { now, timing, version } = context;
    if (!acceptor || version === 0 || !isPassive(this.entry)) return false;
    const { lease, quarantine } = acceptor;
    if (quarantine.pendingLeaseMs > timing.leaseMs) return true;
    return lease !== null && lease.lengthMs > timing.leaseMs && now < formerRosterUntilMs;
  }

  /** Applies an operator's command to hold, drain or reopen the pad. */
  setService(service: Service, ticket?: number): void {
    const { services, acceptor, view, index } = this;
    if (!acceptor) return;
    if (ticket !== undefined) this.mandate.awaitRecall(ticket);
    this.reviewMandate(0);
    acceptor.enforcesHold = service === 'held';
    const waiting = view.waiting().map(({ robot }) => robot);
    if (service === 'open') services.setGuests(index, null);
    else if (service === 'draining') {
      const inside = acceptor.lease ? [acceptor.lease.robot] : [];
      services.drain(index, [...new Set([...inside, ...waiting])]);
    } else {
      services.setGuests(index, []);
      acceptor.revoke();
      // All robots overhear this refusal, and move to another pad if there is one.
      if (waiting[0] !== undefined) services.turnAway(index, waiting[0]);
    }
  }

  /** A member has restarted, so its previous incarnation's requests and token are gone. */
  forgetOldIncarnation(robot: MemberIndex, boot: number): void {
    this.view.forgetOldIncarnation(robot, boot);
    this.turn.token.forgetOldIncarnation(robot, boot);
    // The restarted member knows nothing of the docked lease until it hears a renewal.
    const { now, roundMs } = this.context;
    const { entry } = this.turn;
    if (entry?.docked) entry.sendEnterBy(now + roundMs);
  }

  /** Removes a robot that may no longer use the pad. */
  forget(robot: MemberIndex): void {
    this.view.forget(robot);
    this.turn.token.leaveQueue(robot);
    if (robot === this.context.self) this.turn.leavePermanently();
  }

  /** As far as this member knows, the token is idle and no robot requests or uses the pad. */
  get isQuiet(): boolean {
    const { view, turn } = this;
    const { held, passing } = turn.token;
    return (
      view.inside === null &&
      view.holder !== null &&
      view.queue.length === 0 &&
      !passing &&
      !turn.want &&
      view.unqueued(held?.lastServed ?? view.lastServed, view.queue).length === 0
    );
  }

  get service(): Service {
    return this.services.of(this.index);
  }

  /** The pad is known to be out of service for this robot. */
  get isTurnedAway(): boolean {
    if (this.view.isTurnedAway) return true;
    const guests = this.services.guestsOf(this.index);
    return guests !== null && (guests !== 'who-waits' || this.turn.want === null);
  }
}

/** The token epoch that the message's sender knows. */
function epochOf(message: TurnMessage): number {
  switch (message.kind) {
    case 'request':
      return message.epoch;
    case 'refuse':
      return message.highest.epoch;
    default:
      return message.fence.epoch;
  }
}
