/**
 * The state machine of one robot or pad controller: `step(input, now) -> outputs`.
 *
 * The caller passes one input and the time, executes all outputs in order, and then asks for the
 * next deadline. Each step handles overdue timers before its input, so a process that resumes after
 * a freeze ends an expired lease before it does anything else (S1).
 *
 * Each layer owns its state and depends only on the layers below it. A layer returns what other
 * layers need to know, and the member passes it on.
 */

import type { RosterChange } from './changes.ts';
import { Context, type MemberConfig } from './context.ts';
import { dispatchMessage, type Layers, speedUpBeat } from './dispatch.ts';
import {
  cleanlyStoppedPads,
  type Durable,
  withBoot,
  withCleanStopMarks,
  withNotes,
  withoutCleanStopMarks,
} from './durable.ts';
import { Election } from './election.ts';
import type { Leadership } from './follower.ts';
import { Forks } from './forks.ts';
import { assertInvariants } from './invariants.ts';
import { Join } from './join.ts';
import { Leader } from './leader.ts';
import { maxBackOffMs } from './majority-tracker.ts';
import { Membership } from './membership.ts';
import type { BlockedPads } from './message.ts';
import { beginStay, OwnStay } from './own-stay.ts';
import { Pad, type PadFacts } from './pad.ts';
import { hasController, isAcceptor, isJoint, isPassive, robotsAccept } from './pad-guards.ts';
import { MAX_BOOT } from './peers.ts';
import { Presence } from './presence.ts';
import { Removals } from './removals.ts';
import { RollCall } from './roll-call.ts';
import {
  corridorsTo,
  isRobot,
  type MemberIndex,
  outranks,
  type PadIndex,
  robotCount,
} from './roster.ts';
import { Services } from './service.ts';
import type { MemberInput, Output } from './step.ts';
import { parseTimerKey, type ZoneTimer } from './timers.ts';
import { dockedLeaseOf } from './timing.ts';
import { passTimeoutMs } from './token.ts';

/** More timers than this in one step mean that a timer keeps rescheduling itself. */
const MAX_TIMERS_A_STEP = 1000;

/** These timers repeat a frame or give up on it, which is pointless while it waits for the disk. */
const WAITS_FOR_DISK: ReadonlySet<string> = new Set([
  'hello',
  'leader',
  'votes',
  'takeover',
  'epoch',
  'roll-call',
]);

/** Boot numbers on the wire end at 65,535. Warn the operator while some thousands are left. */
const WARNED_BOOT = 60_000;
const FEW_BOOTS_LEFT =
  'this member has started over 60,000 times, and the limit is 65,535; remove it and add it again with a new ID';

const ON_ZONE_TIMER: Readonly<Record<ZoneTimer, (layers: Layers) => void>> = {
  hello: (layers) => {
    const { pads } = layers.context.roster;
    const waits = layers.pads.some(
      ({ turn, view, index }) =>
        turn.want !== null && (view.fence.epoch > 0 || hasController(pads[index]!)),
    );
    if (layers.join.onHelloTimer(waits)) renewRequests(layers);
  },
  save: ({ context }) => context.persist({}),
  introduce: ({ join }) => join.introduce(),
  welcome: ({ join, pads, forks }) => {
    join.onWelcomeTimer(pads.filter((pad) => pad.isInOwnUse).map(({ index }) => index));
    forks.greet();
  },
  forgotten: (layers) => {
    if (layers.join.onForgottenTimer()) renewRequests(layers);
  },
  leader: ({ election }) => election.onLeaderTimer(),
  answers: ({ election }) => election.onAnswersTimer(),
  reply: ({ election }) => election.onReplyTimer(),
  votes: ({ election }) => election.onVotesTimer(),
  takeover: ({ election }) => election.onTakeoverTimer(),
  beat: ({ leader, election, services, pads }) => {
    leader.onBeatTimer();
    if (election.isLeading)
      services.finishDraining((pad) => pads[pad]!.isQuiet && !pads[pad]!.acceptor?.occupant);
  },
  closed: ({ services, election }) => services.sendClosed(election.isLeading),
  present: ({ presence }) => presence.onTimer(),
  removals: ({ removals }) => removals.onTimer(),
  roster: ({ membership }) => membership.advanceChange(),
  news: ({ membership }) => membership.onCatchUpTimer(),
  'roll-call': ({ rollCall, membership }) => {
    const change = rollCall.onTimer();
    if (change) membership.repair(change);
    // Any member that knows a later change sends it, which cancels the repair.
    else membership.askForChanges();
  },
  outside: ({ membership }) => {
    membership.askForChanges();
    membership.awaitAddition();
  },
  history: ({ forks }) => forks.onTimer(),
  fork: ({ forks }) => forks.endFork(),
};

/** The boot number has changed, so open requests need numbers from the new boot. */
function renewRequests({ pads }: Layers): void {
  for (const { turn } of pads) turn.renewRequest();
}

/** A read-only view of the member's state. */
type MemberFacts = Readonly<
  Pick<
    Context,
    | 'self'
    | 'roster'
    | 'version'
    | 'history'
    | 'votes'
    | 'durable'
    | 'timing'
    | 'answersMs'
    | 'renewAfterMs'
  >
>;

export class Member {
  /**
   * Only for tests and state-space searches of the protocol. Other code uses the member's methods.
   */
  readonly layers: Layers;
  /** The boot numbers are exhausted, so the member stays silent. */
  isOutOfBoots = false;

  /**
   * `durable` is the stored state, and `seed` is 32 random bits. The first input must be `start`.
   */
  constructor(config: MemberConfig, durable: Durable, seed: number) {
    const context = new Context(config, durable, seed);
    const services = new Services(context);
    const presence = new Presence(context);
    const pads = config.roster.pads.map((_, pad) => new Pad(context, services, presence, pad));
    const election = new Election(context);
    const leader = new Leader(context, election, pads);
    const forks = new Forks(context, pads);
    const membership = new Membership(context, election, leader, pads, forks);
    const join = new Join(context);
    const rollCall = new RollCall(context, join, election);
    const stay = new OwnStay(context, presence);
    const removals = new Removals({ context, join, presence, pads, stay });
    this.layers = {
      context,
      join,
      services,
      presence,
      pads,
      election,
      leader,
      forks,
      membership,
      rollCall,
      stay,
      removals,
    };
  }

  /**
   * Processes one input at `nowMs` on the member's clock. Returns the outputs to execute in order.
   */
  step(input: MemberInput, nowMs: number): readonly Output[] {
    const { context } = this.layers;
    if (this.isOutOfBoots) return context.drain();
    context.now = Math.max(context.now, nowMs);
    if (context.timers.isDue(context.now)) this.catchUp();
    const { type } = input;
    if (type === 'message') dispatchMessage(this.layers, input);
    else if (type !== 'tick') this.handle(input);
    if (context.hasEvent) assertInvariants(this.layers);
    return context.drain();
  }

  /**
   * Handles everything that was due. Every admitted entry has a timer at its end, so an expired
   * lease always leads here.
   */
  private catchUp(): void {
    this.endOverdueEntries();
    this.extendTimeoutsAfterFreeze();
    this.fireTimers();
  }

  /** When the member needs its next `tick`, on its own clock; null if no timer is set. */
  nextDeadlineMs(): number | null {
    return this.layers.context.timers.nextDeadlineMs();
  }

  /** The member's identity, roster and durable state. */
  get facts(): MemberFacts {
    return this.layers.context;
  }

  /** The newest epoch known to be won, and its winner. */
  get leader(): Leadership | null {
    return this.layers.election.leader;
  }

  get isLeading(): boolean {
    return this.layers.election.isLeading;
  }

  /**
   * Returns why this member cannot make the roster change now, as text for the operator, or null.
   */
  validateChange(change: RosterChange): string | null {
    return this.layers.membership.validate(change);
  }

  /** The same for a change without a vote. Its roll call may still refuse it. */
  validateRepair(change: RosterChange): string | null {
    const { membership, rollCall } = this.layers;
    return membership.validateForced(change) ?? rollCall.validate(change);
  }

  /** Some members have a conflicting history, and no operator has joined the two. */
  get isForked(): boolean {
    return this.layers.forks.isForked;
  }

  /** Increases whenever the known state of a pad changes. */
  get news(): number {
    return this.layers.context.news;
  }

  /** What this member knows about each pad. */
  get pads(): readonly PadFacts[] {
    return this.layers.pads;
  }

  /** The pad is known to be out of service for this robot. */
  isTurnedAway(pad: PadIndex): boolean {
    return this.layers.pads[pad]?.isTurnedAway ?? false;
  }

  /** The pad or its route is blocked, or it recently reported that it is unusable or did not answer. */
  isOutOfOrder(pad: PadIndex): boolean {
    const { context, pads } = this.layers;
    const own = pads[pad];
    if (own && (own.leftRobot !== null || own.view.isOutOfOrder)) return true;
    for (const each of corridorsTo(context.roster, pad))
      if ((pads[each]?.leftRobot ?? null) !== null) return true;
    return this.isOccupied(pad);
  }

  /**
   * The silent robot that this member must report as left on the pad, or null. For a passive pad,
   * the leader reports it, or every robot if there can be no leader. A leader that is unsure of its
   * place also reports itself.
   */
  robotToReport(pad: PadIndex): MemberIndex | null {
    const { context, pads, election, join } = this.layers;
    const { acceptor, view } = pads[pad]!;
    if (!acceptor || view.docked) return null;
    const isController = !isRobot(context.roster, context.self);
    if (!isController && !isPassive(context.roster.pads[pad]!)) return null;
    const { unaccounted } = acceptor;
    // A leader that claims a new epoch keeps reporting.
    const leads = election.leader?.member === context.self;
    const robot =
      unaccounted.find((each) => each !== context.self) ??
      (leads && !join.hasBeenClear ? unaccounted[0] : undefined);
    if (robot === undefined) return null;
    // The lease may still be live, although it was not restored.
    if (acceptor.quarantine.pendingLeaseMs >= dockedLeaseOf(context.timing)) return null;
    return isController || leads || election.lacksMajority ? robot : null;
  }

  /** Another robot may need the pad's token. Unlike the hints, this keeps a robot that is unheard. */
  isAwaited(pad: PadIndex): boolean {
    const { pads, context } = this.layers;
    const { view } = pads[pad]!;
    // The holder of a newer token sends no REQUEST.
    if (view.inside !== null && view.holder !== context.self) return true;
    const served = [context.self, ...pads.map((each) => each.view.served)];
    return view.waiting().some(({ robot }) => !served.includes(robot));
  }

  /** Another robot may stand on the pad without a lease. */
  isOccupied(pad: PadIndex): boolean {
    return this.layers.presence.isOccupied(pad);
  }

  /** The robot that has the pad's turn, which may be this one, announces that it cannot leave. */
  isStrandedOn(pad: PadIndex): boolean {
    const { served } = this.layers.pads[pad]!.view;
    return served !== null && this.layers.presence.isOn(pad, served);
  }

  /** This robot is on the pad, and its acceptors have not answered several renewals. */
  isRenewalOverdue(pad: PadIndex): boolean {
    return this.layers.pads[pad]?.turn.entry?.isRenewalOverdue ?? false;
  }

  /** The token was replaced while renewals failed, so an operator may have released the pad. */
  isLeaseInDoubt(pad: PadIndex): boolean {
    return this.isRenewalOverdue(pad) && this.layers.pads[pad]!.turn.entry!.orphaned;
  }

  /** This robot's lease has ended, and the pad is not released until the input `vacated`. */
  isUnreleased(pad: PadIndex): boolean {
    return !!this.layers.pads[pad]?.turn.unreleased;
  }

  /** The pad has promised to keep other robots out until this one has left, even after its lease. */
  isReserved(pad: PadIndex): boolean {
    return this.layers.pads[pad]!.turn.isReserved;
  }

  /** The pad may still renew the lease that the previous incarnation kept. */
  isContinuing(pad: PadIndex): boolean {
    return this.layers.pads[pad]?.turn.entry?.isInherited ?? false;
  }

  /** The pad's robots cannot admit without its controller, as far as this robot knows. */
  needsController(pad: PadIndex): boolean {
    const { context, pads } = this.layers;
    return isJoint(context.roster.pads[pad]!) && !pads[pad]!.mandate.isHeld;
  }

  /** The member has a new disk, and may not request the pad until more peers have answered. */
  isJoining(pad: PadIndex): boolean {
    const { context } = this.layers;
    return context.durable.standing === 'joining' && !context.mayRequest(pad);
  }

  padId(pad: PadIndex): string {
    return this.facts.roster.pads[pad]!.id;
  }

  /** Handles the rare inputs. */
  private handle(input: MemberInput): void {
    const { context, join, services, pads, election, membership, rollCall, stay, removals } =
      this.layers;
    switch (input.type) {
      case 'start':
        join.hasBeenClear = input.offPad && !input.isGuessed;
        this.start(input.offPad, input.reason);
        break;
      case 'disk':
        context.saves.noteReport(input.report);
        if (context.saves.haveFailed) election.stepDown();
        break;
      case 'stranger':
        context.noteFrame(input.message ? { from: input.from, message: input.message } : null);
        join.handleUnproven(input.from);
        rollCall.noteHeard(input.from);
        break;
      case 'own-hello':
        if (join.handleOwnHello(input.boot, input.hello)) renewRequests(this.layers);
        break;
      case 'own-frame':
        if (join.handleOwnFrame(input.boot)) renewRequests(this.layers);
        break;
      case 'want':
        pads[input.pad]?.turn.request(input.urgency);
        speedUpBeat(this.layers);
        break;
      case 'cancel':
        pads[input.pad]?.turn.cancel();
        break;
      case 'docked':
        join.hasDocked = true;
        pads[input.pad]?.turn.entry?.dock(input.use);
        break;
      case 'leave':
        pads[input.pad]?.turn.leave(input.reason ?? 'done', input.resumes);
        break;
      case 'outstay':
        pads[input.pad]?.turn.outstay();
        break;
      case 'vacated':
        pads[input.pad]?.turn.noteVacated();
        break;
      case 'keep':
        pads[input.charge.pad]?.turn.keep(input.charge);
        break;
      case 'continue':
        pads[input.charge.pad]?.turn.continue(input.charge);
        break;
      case 'notes':
        context.persist(withNotes(context.durable, input.change));
        break;
      case 'off-pad':
        join.leftPad(input.isGuessed ?? false);
        for (const pad of pads) {
          pad.reportDepartures(join);
          pad.noteOwnAbsence(join);
        }
        break;
      case 'present':
        this.announce(input.blocked);
        break;
      case 'contact':
        pads[input.pad]?.acceptor?.noteSensors(input.contact, input.faulty, input.hasSensor);
        break;
      case 'wake':
        pads[input.pad]?.acceptor?.wake.begin();
        join.introduce('all');
        break;
      case 'release':
        pads[input.pad]?.acceptor?.revoke();
        break;
      case 'moved':
        removals.begin(input.pad, input.robot, input.ticket);
        break;
      case 'whereabouts':
        removals.handleAnswer(context.self, stay.answer(input.id, input.answer));
        break;
      case 'change':
        membership.propose(input.change);
        break;
      case 'introduce':
        join.introduce();
        membership.askForChanges();
        this.layers.forks.announce();
        break;
      case 'call':
        join.introduce('all');
        break;
      case 'repair':
        rollCall.begin(input.change);
        break;
      case 'join':
        membership.join();
        break;
      case 'service':
        pads[input.pad]?.setService(input.service, input.ticket);
        services.sendClosed(election.isLeading);
        break;
      case 'lead':
        election.appoint();
        break;
      case 'stop':
        this.stop(input.reason);
        break;
      case 'rest':
        this.markCleanStop();
        break;
    }
  }

  private announce(blocked: BlockedPads): void {
    const { context, join, presence, pads } = this.layers;
    const wasClear = join.hasBeenClear && !pads.some((pad) => pad.isInOwnUse);
    const isBlocking = blocked.pads.length > 0 && !blocked.isGuess;
    if (wasClear && isBlocking) beginStay(context);
    join.hasDocked ||= isBlocking && !blocked.isInFront;
    presence.announce(blocked);
    for (const pad of pads) {
      pad.noteOwnPresent(blocked);
      pad.reportDepartures(join);
      pad.noteOwnAbsence(join);
    }
  }

  private start(offPad: boolean, reason: string): void {
    const { context, join, pads, election, forks, membership } = this.layers;
    const { durable, roster, self } = context;
    if (durable.boot >= WARNED_BOOT)
      context.event({ event: 'alarm', code: 'boot-limit', reason: FEW_BOOTS_LEFT });
    // Peers would drop any reused boot number as a replay, so send nothing.
    this.isOutOfBoots = durable.boot >= MAX_BOOT;
    if (this.isOutOfBoots) return;
    const cleanPads = cleanlyStoppedPads(durable);
    context.persist({
      ...withBoot(durable, durable.boot + 1),
      ...(cleanPads.size > 0 ? withoutCleanStopMarks(durable) : {}),
    });
    context.event({ event: 'boot', reason });
    join.start(offPad);
    forks.greet();
    membership.awaitAddition();
    for (const pad of pads) {
      if (!isAcceptor(roster, self, pad.index)) continue;
      const acceptor = pad.becomeAcceptor(cleanPads.has(pad.index));
      acceptor.begin();
      pad.reviewMandate(context.roundMs);
      pad.noteOwnAbsence(join);
    }
    if (join.becomeMember() || context.votes) election.awaitLeader();
  }

  /**
   * Cancels requests and hands over tokens. A pad that the body may still be on is not released:
   * its lease runs out instead.
   */
  private stop(reason: string): void {
    const successor = this.successor();
    this.layers.context.clearTimer('present');
    this.layers.context.saveDeferred();
    for (const { turn, index } of this.layers.pads) {
      // Peers would interpret a later frame as this robot's return.
      this.layers.context.clearTimer('exit', index);
      if (turn.entry?.untilMs) turn.abandon();
      else {
        turn.cancel();
        if (successor !== null) turn.token.handOver(successor);
      }
    }
    this.layers.context.event({ event: 'stop', reason });
  }

  /**
   * The robot that receives an idle token when this one stops: the leader, or else the highest
   * known rank. Robots that appear to have stopped are chosen only if there is no other.
   */
  private successor(): MemberIndex | null {
    const { roster, self, departed, known, present } = this.layers.context;
    const leader = this.leader?.member ?? self;
    if (leader !== self && !departed.has(leader)) return leader;
    const candidates = present.length > 0 ? present : known;
    return candidates.sort((a, b) => (outranks(roster, a, b) ? -1 : 1))[0] ?? null;
  }

  /**
   * Called after the whole swarm has stopped. Each acceptor without a live lease records that on
   * disk and stops admitting.
   */
  private markCleanStop(): void {
    const { context, pads } = this.layers;
    const { durable } = context;
    const resting = pads.filter(
      ({ acceptor, index }) => durable.acceptors[index] && acceptor?.hasNoLiveLease,
    );
    context.persist(
      withCleanStopMarks(
        durable,
        resting.map(({ index }) => index),
      ),
    );
    for (const pad of resting) pad.acceptor = null;
  }

  /** Ends expired entries first, so that the robot never acts on an expired lease (S1). */
  private endOverdueEntries(): void {
    const { context, pads } = this.layers;
    for (const { turn } of pads)
      if (turn.entry?.untilMs && turn.entry.untilMs <= context.now) turn.expire();
  }

  /**
   * After a process freeze, peers only seem silent. Extends their timeouts so they can be heard.
   */
  private extendTimeoutsAfterFreeze(): void {
    const { timers, now, timing } = this.layers.context;
    const deadlineMs = timers.nextDeadlineMs();
    if (deadlineMs === null || now - deadlineMs < timing.beatMs) return;
    for (const key of timers.due(now))
      if (key === 'leader' || key.startsWith('holder/')) timers.set(key, now + 2 * timing.beatMs);
  }

  private fireTimers(): void {
    const { context, join, leader, pads } = this.layers;
    for (let fired = 0; fired < MAX_TIMERS_A_STEP; fired += 1) {
      const key = context.timers.takeDue(context.now);
      if (key === null) return;
      if (context.sendPendingAnswer(key)) continue;
      const parsed = parseTimerKey(key);
      if (context.saves.areBehind && WAITS_FOR_DISK.has(parsed.timer)) {
        context.timers.set(key, context.now + context.timing.beatMs);
        continue;
      }
      if (parsed.pad === null) {
        ON_ZONE_TIMER[parsed.timer](this.layers);
        continue;
      }
      const pad = pads[parsed.pad]!;
      if (parsed.timer === 'holder') {
        leader.onHolderTimer(pad);
        continue;
      }
      if (parsed.timer === 'docking') {
        const robots = pad.onDockingTimer(join);
        if (robots.length > 0) join.introduce(robots);
        continue;
      }
      const needs = pad.onTimer(parsed.timer);
      if (needs === 'no-answer') this.checkReception();
      else if (needs) leader.replaceToken(pad, needs);
    }
    context.assert(false, 'no timer keeps rescheduling itself');
  }

  /**
   * Tests this robot's reception after a long silence by sending a HELLO that all members answer.
   * If none does, the robot may be able to send but not receive. It then gives up leadership,
   * tokens and claims, and only repeats HELLO until it hears a member.
   */
  private checkReception(): void {
    const { context, join, election, pads } = this.layers;
    const { roster, votes } = context;
    // Where robots accept, the only robot admits by itself, and may have no member to hear.
    const isAlone = votes && robotCount(roster) === 1 && roster.pads.some(robotsAccept);
    if (isAlone) context.isDeaf = false;
    const askedMs = context.now - join.helloAtMs;
    if (
      join.helloAtMs <= context.heardAtMs ||
      (context.isDeaf && askedMs >= maxBackOffMs(context))
    ) {
      join.sendHello(true);
      return;
    }
    if (isAlone) return;
    if (context.isDeaf || askedMs < passTimeoutMs(context) + 2 * context.answersMs) return;
    context.isDeaf = true;
    election.stepDown();
    for (const { turn } of pads) turn.loseToken();
  }
}
