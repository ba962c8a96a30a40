/**
 * Dispatches received messages to the layers of a member. A layer returns what other layers need to
 * know, and this file passes it on. Messages about one pad are dispatched further in pad.ts.
 */

import type { Context } from './context.ts';
import type { Election } from './election.ts';
import type { Forks } from './forks.ts';
import type { Join } from './join.ts';
import type { Leader } from './leader.ts';
import type { Membership } from './membership.ts';
import {
  isPadMessage,
  type MessageKind,
  type PadMessage,
  type Welcome,
  type ZoneMessage,
} from './message.ts';
import type { OwnStay } from './own-stay.ts';
import type { Pad } from './pad.ts';
import { isAcceptor, isJoint, robotsAccept } from './pad-guards.ts';
import { recordPeer } from './peers.ts';
import type { Presence } from './presence.ts';
import type { Removals } from './removals.ts';
import type { RollCall } from './roll-call.ts';
import { isMember, isRobot, type MemberIndex } from './roster.ts';
import type { Services } from './service.ts';
import type { Heard } from './step.ts';
import { voteSummary } from './token-summary.ts';

/** All in-memory state of a member. */
export interface Layers {
  readonly context: Context;
  readonly join: Join;
  readonly services: Services;
  readonly presence: Presence;
  readonly pads: readonly Pad[];
  readonly election: Election;
  readonly leader: Leader;
  readonly forks: Forks;
  readonly membership: Membership;
  readonly rollCall: RollCall;
  readonly stay: OwnStay;
  readonly removals: Removals;
}

/** Zone messages that are also accepted from pad controllers, and from robots that the roster lacks. */
const ANY_SENDER_KINDS: ReadonlySet<MessageKind> = new Set([
  'hello',
  'welcome',
  'vote',
  'change',
  'have',
  'history',
  'copy',
  'present',
  'moved',
  'whereabouts',
]);

export function dispatchMessage(layers: Layers, heard: Heard): void {
  const { context, join, pads, membership } = layers;
  const { from, boot, message } = heard;
  // Messages have many shapes, so each read of a field is a slow lookup.
  const { kind } = message;
  const isOwn = from === context.self;
  if (!isOwn) {
    context.noteFrame(heard);
    context.notePeerHeard(from);
    layers.rollCall.noteHeard(from);
  }
  if (kind === 'beat') layers.forks.noteBeat(message);
  // An election may need the vote of a robot that is being added, whose epoch can be far ahead.
  if (kind === 'answer' && from === context.durable.agreed?.change.place)
    context.noteEpoch(message.epoch);
  if (!isMember(context.roster, from) && !membership.acceptsFromNonMember(from, message)) return;
  const isNewIncarnation = !isOwn && boot > (context.boots[from] ?? 0);
  context.stalls.noteHeard(from, isNewIncarnation, context.quietMs);
  if (kind === 'hello') {
    if (join.handleHello(from, boot, message)) forgetAnswersOf(layers, from);
    if (!heard.proven) join.handleUnproven(from);
  }
  if (isNewIncarnation) handleNewIncarnation(layers, from, boot);
  if (isPadMessage(message)) {
    const pad = pads[message.pad];
    if (pad?.maySend(from, message)) dispatchPadMessage(layers, pad, heard, message);
  } else if (isRobot(context.roster, from) || ANY_SENDER_KINDS.has(kind))
    dispatchZoneMessage(layers, heard, message);
  if (!isOwn) layers.removals.noteHeard(from, kind);
}

/**
 * An acceptor has restarted, and our WELCOME will report no lease. A late ADMIT from its previous
 * incarnation must not start one afterwards (S1).
 */
function forgetAnswersOf({ context, pads }: Layers, acceptor: MemberIndex): void {
  for (const { turn, index } of pads)
    if (turn.entry?.untilMs === null && isAcceptor(context.roster, acceptor, index))
      turn.entry.forgetAnswers();
}

/** A peer has restarted, so its previous incarnation's requests and tokens are gone. */
function handleNewIncarnation(
  { context, pads, leader }: Layers,
  from: MemberIndex,
  boot: number,
): void {
  recordPeer(context, from, boot, null);
  for (const pad of pads) {
    pad.forgetOldIncarnation(from, boot);
    pad.reviewMandate(context.roundMs);
    if (pad.view.holder === from) leader.replaceToken(pad, 'holder-restarted');
  }
}

function dispatchPadMessage(layers: Layers, pad: Pad, heard: Heard, message: PadMessage): void {
  const { context, leader, election } = layers;
  const { from, boot } = heard;
  const { kind } = message;
  if (kind === 'mandate' || kind === 'recall') {
    pad.handleMandate(heard, message);
    return;
  }
  const isOwn = from === context.self;
  if (!isOwn) layers.presence.overhear(message);
  preparePadMessage(layers, pad, message);
  const loss = isOwn ? pad.handleOwnMessage(boot, message) : pad.handleMessage(from, boot, message);
  if (loss === 'pad-lost-disk' && kind === 'stuck') leader.handleEpochRequest(pad, message.disk);
  else if (loss) leader.replaceToken(pad, loss);
  followPadMessage(layers, pad, heard, message);
  if (!isOwn && election.isLeading) leader.noteSign(pad, from, kind);
}

/** What the other layers must know before the pad handles the message. */
function preparePadMessage(layers: Layers, pad: Pad, message: PadMessage): void {
  const { context } = layers;
  switch (message.kind) {
    case 'request':
      speedUpBeat(layers);
      break;
    case 'token':
      if (message.to === context.self) layers.join.handleLaterBoot(message.toBoot);
      break;
    case 'enter':
      giveWayToRound(layers, pad);
      // A hub and one robot have no leader, whose BEAT would show that one of them is behind.
      if (message.roster && isJoint(context.roster.pads[pad.index]!))
        layers.membership.noteVersion(message.roster - 1);
      break;
    case 'admit':
      giveWayToRound(layers, pad);
      break;
  }
}

/** On a shared channel, the robots' answers for one pad would collide with an ENTER for another. */
function giveWayToRound({ context, pads }: Layers, pad: Pad): void {
  if (!context.isStaggered || !robotsAccept(context.roster.pads[pad.index]!)) return;
  for (const other of pads) if (other !== pad) other.turn.entry?.giveWay();
}

/** What depends on the pad's state after the message. */
function followPadMessage(layers: Layers, pad: Pad, heard: Heard, message: PadMessage): void {
  const { join, election } = layers;
  const { from, boot } = heard;
  switch (message.kind) {
    case 'docking':
      pad.reportDepartures(join, [message]);
      layers.removals.noteDocking(message);
      break;
    case 'refuse':
      pad.handleRefuse(from, message);
      layers.services.noteRefusal(message, election.isLeading);
      break;
    case 'request':
    case 'enter':
      // To an acceptor that may not admit yet, an ENTER is one more request.
      if (message.kind === 'request' || !pad.acceptor?.mayAdmit)
        pad.serveAsLastResort(from, boot, election.hearsLeader);
      // Until a robot has stored the recall, the robots could admit despite the controller's refusal.
      if (pad.service !== 'open') pad.reviewMandate(0);
      break;
  }
}

/** A robot wants a pad: the leader leaves its idle pace, and followers expect it to. */
export function speedUpBeat({ leader, election }: Layers): void {
  leader.speedUp();
  election.follower.expectFastBeat();
}

function dispatchZoneMessage(layers: Layers, heard: Heard, message: ZoneMessage): void {
  const { context, services, presence, pads, election, leader, forks, membership } = layers;
  const { from, boot } = heard;
  const { kind } = message;
  if (kind === 'election' || kind === 'answer' || kind === 'claim' || kind === 'vote')
    election.noteVoter(from);
  switch (kind) {
    case 'hello':
      for (const { acceptor } of pads)
        if (acceptor?.missing.some(({ robot }) => robot === from))
          acceptor.record.hurry(!acceptor.leftBehind);
      leader.beatNow();
      if (!message.offPad) break;
      presence.forgetOldIncarnation(from, boot);
      for (const { acceptor } of pads) acceptor?.releaseOldIncarnation(from, boot);
      break;
    case 'welcome':
      handleWelcome(layers, heard, message);
      break;
    case 'change':
      membership.handleChange(from, message);
      break;
    case 'have':
      membership.handleHave(from, message);
      break;
    case 'history':
      forks.handleHistory(from, message);
      break;
    case 'copy': {
      const prevailing = forks.handleCopy(message);
      if (prevailing) membership.adopt(prevailing);
      break;
    }
    case 'election':
      election.handleElection(from, message.epoch);
      leader.beatNow();
      break;
    case 'answer':
      election.handleAnswer(from, message.epoch);
      break;
    case 'claim':
      if (from !== context.self && !membership.isUpToDate(message.roster)) {
        context.noteEpoch(message.epoch);
        break;
      }
      election.handleClaim(from, message, voteSummary(context, pads));
      // In a swarm of one robot, its own vote is the majority.
      if (election.hasMajority) takeLead(layers);
      if (from !== context.self) leader.beatNow();
      break;
    case 'vote':
      if (election.handleVote(from, message)) takeLead(layers);
      break;
    case 'coordinator':
      if (leader.handleCoordinator(from, message)) services.scheduleClosed();
      break;
    case 'beat':
      if (from !== election.leader?.member) forks.noteSuspect();
      membership.handleLeader(message.epoch, message.roster);
      leader.handleBeat(from, message);
      break;
    case 'closed':
      services.handleClosed(message, election.isLeading);
      break;
    case 'moved':
      if (!pads[message.left] || !isAcceptor(context.roster, from, message.left)) break;
      layers.removals.overhear(message);
      layers.stay.handleMoved(message);
      break;
    case 'whereabouts':
      layers.removals.handleAnswer(from, message);
      break;
    case 'present': {
      const left = presence.handlePresent(heard, message);
      if (!left) break;
      for (const pad of left) pads[pad]?.view.noteCleared();
      // An alarm could not name a robot that the roster lacks, so it only blocks while it is heard.
      const present = { robot: from, boot, sequence: heard.sequence, blocked: message };
      for (const pad of pads) if (pad.knows(from)) pad.acceptor?.notePresent(present);
      for (const pad of left) pads[pad]?.acceptor?.record.askAgain(from);
      break;
    }
  }
}

function handleWelcome(layers: Layers, heard: Heard, welcome: Welcome): void {
  const { context, join, pads, election } = layers;
  const { from } = heard;
  const answer = from === context.self ? undefined : join.answerIn(welcome);
  if (answer && join.distrustsDisk(from, answer)) {
    election.stepDown();
    for (const { acceptor } of pads) acceptor?.distrustDisk();
  }
  if (answer && isRobot(context.roster, from))
    for (const { acceptor } of pads) acceptor?.noteReport(from, welcome.leases);
  if (answer) layers.forks.greet();
  if (join.handleWelcome(heard, welcome)) election.awaitLeader();
}

function takeLead({ leader, membership }: Layers): void {
  leader.begin();
  membership.advanceChange();
}
