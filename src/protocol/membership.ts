/**
 * Agreement on roster changes, one change at a time (S7; docs/protocol.md, "Membership changes").
 *
 * The leader proposes the next version. Robots save their agreement and then report it with HAVE.
 * The change is committed ("made" on the wire) once a majority of the current roster and a majority
 * of the next have agreed. No other change can then take that version: every later leader needs the
 * vote of a robot that agreed, and that robot votes only for candidates that know the change
 * (Lamport 1998, with the election as the first phase). A new leader completes a pending change.
 *
 * Majorities of consecutive versions intersect, but those of versions further apart need not. The
 * next change therefore waits until a majority has stored the last one, and until leases granted
 * under the previous version have ended (S1).
 *
 * Every member stores all changes, so any member can update one that is behind. The leader does so
 * immediately, and the others only if the leader does not.
 */

import {
  applyChange,
  type CommittedChange,
  isQuorum,
  type RosterChange,
  rosterAfter,
  validateChange,
} from './changes.ts';
import type { Context } from './context.ts';
import type { Standing } from './durable.ts';
import type { Election } from './election.ts';
import { claimMs } from './follower.ts';
import type { Forks } from './forks.ts';
import { forcedEpoch, type History, isJoin, isSameChange, proposalName } from './history.ts';
import type { Leader } from './leader.ts';
import {
  type Change,
  type Have,
  hasAgreed,
  isPadMessage,
  type Message,
  type MessageKind,
  type RosterState,
} from './message.ts';
import type { Pad } from './pad.ts';
import { isJoint, isPassive, robotsAccept } from './pad-guards.ts';
import {
  isMajority,
  isMember,
  type MemberIndex,
  mayEnter,
  memberId,
  padOf,
  type Roster,
  robotAt,
} from './roster.ts';
import { dockedLeaseOf, quarantineMs } from './timing.ts';

/**
 * Message kinds that are accepted from a sender that is not a member in our version of the roster.
 */
const NON_MEMBER_KINDS: ReadonlySet<MessageKind> = new Set([
  'hello',
  'welcome',
  'vote',
  'change',
  'have',
  'history',
  'copy',
  // A removed robot still has a body.
  'exit',
  'present',
  // A controller with a new card may not know the only robot that overheard its last grant.
  'docking',
]);
/** The meaning of an absent `roster` field. */
const FIRST_ROSTER: RosterState = { version: 0, agreed: 0 };
/** A robot that is not a member asks for changes at least this many beats apart. */
const OUTSIDE_BEATS = 20;
const FORKED =
  'the robots disagree about who belongs to the swarm; run roost flash --all or roost up first';

export class Membership {
  /** The change that an operator has requested and this leader has not yet proposed. */
  private wanted: RosterChange | null = null;
  /** The members that have agreed to this leader's proposal. */
  private readonly agreeing = new Set<MemberIndex>();
  /** The members known to have stored the current version. */
  private readonly having = new Set<MemberIndex>();
  /** When a majority was known to have stored it; else null. */
  private settledAtMs: number | null = null;
  /** A version that a peer lacks. This member sends it unless another member does so first. */
  private catchUpVersion: number | null = null;
  /** When this member last asked for missing changes. */
  private askedAtMs = Number.NEGATIVE_INFINITY;
  private readonly context: Context;
  private readonly election: Election;
  private readonly leader: Leader;
  private readonly pads: readonly Pad[];
  private readonly forks: Forks;

  constructor(
    context: Context,
    election: Election,
    leader: Leader,
    pads: readonly Pad[],
    forks: Forks,
  ) {
    this.forks = forks;
    this.context = context;
    this.election = election;
    this.leader = leader;
    this.pads = pads;
  }

  /** Returns why this member cannot make the change now, as text for the operator, or null. */
  validate(change: RosterChange): string | null {
    if (!this.election.isLeading) return 'this robot does not lead the zone';
    if (this.wanted || this.context.durable.agreed)
      return 'another change is under way; wait for it to finish';
    return this.validateForced(change);
  }

  /** The same for a repair, which needs no leader. */
  validateForced(change: RosterChange): string | null {
    return this.forks.isForked ? FORKED : validateChange(this.context.roster, change);
  }

  /** Starts a change on an operator's command. Does nothing if the change is not allowed now. */
  propose(change: RosterChange): void {
    if (this.validate(change) !== null) return;
    this.wanted = change;
    this.advanceChange();
  }

  /**
   * Commits a change without a vote (docs/protocol.md, "Repair"). A pending change takes its place,
   * because a robot that is now missing may have committed that one.
   */
  repair(wanted: RosterChange): void {
    if (!this.forks.isForked) this.force(this.context.durable.agreed?.change ?? wanted, 'repair');
  }

  /** Makes this robot's history prevail, with a change that confirms its own place in the roster. */
  join(): void {
    const { roster, self: place, durable } = this.context;
    if (!this.forks.isForked) return;
    const { disk } = durable;
    const isIn = isMember(roster, place);
    this.force(isIn ? { do: 'replace', place, disk } : { do: 'remove', place }, 'join');
  }

  private force(change: RosterChange, kind: 'repair' | 'join'): void {
    const { context } = this;
    const { epochSeen, durable, history } = context;
    const known = Math.max(epochSeen, durable.epoch, history.at(-1)?.epoch ?? 0);
    this.install({ epoch: forcedEpoch(known, kind), change, forced: true });
    this.sendCommitted(context.version);
  }

  /** Replaces this member's history with one that prevails over it. */
  adopt(history: History): void {
    const { context } = this;
    const { self, config } = context;
    const roster = rosterAfter(config.roster, history);
    // Only the abandoned history accepted this disk.
    if (robotAt(context.roster, self)?.disk !== undefined)
      context.persist({ standing: 'outsider' });
    const affected = [...context.history, ...history].map(({ change }) => change.place);
    this.switchTo(history, roster, [...new Set(affected)]);
    this.sendHave();
  }

  /**
   * Repeatedly asks for changes while this robot is not a member. It may have missed its own
   * addition, and without a leader no frame would reveal that.
   */
  awaitAddition(): void {
    const { context } = this;
    const { roster, self, timing, now, answersMs } = context;
    const waitMs = Math.max(OUTSIDE_BEATS * timing.beatMs, dockedLeaseOf(timing) / 3) + answersMs;
    if (isMember(roster, self)) context.clearTimer('outside');
    else context.setTimer('outside', now + waitMs);
  }

  /** On the leader, advances the pending change, if there is one. */
  advanceChange(): void {
    const { context, election } = this;
    if (!election.isLeading) {
      this.wanted = null;
      return;
    }
    const { epoch } = election.leader!;
    const { agreed } = context.durable;
    const change = agreed?.change ?? this.wanted;
    if (!change) return;
    context.setTimer('roster', context.now + context.timing.beatMs + context.answersMs);
    if (this.forks.isDisputed) return;
    if (!agreed) {
      if (this.hasFormerLease) return;
      this.noteHaving(context.self);
      const waitMs = this.settlesInMs();
      if (waitMs === null) {
        // Members answer with HAVE, which shows when the last change has settled.
        this.sendCommitted(context.version);
        return;
      }
      if (waitMs > 0) {
        context.setTimer('roster', context.now + waitMs);
        return;
      }
    }
    if (agreed?.epoch === epoch && context.epochSeen > epoch) {
      // Some robots may have moved to a later epoch, and would reject a proposal from this one.
      election.claim();
      return;
    }
    if (agreed?.epoch !== epoch) {
      this.agreeing.clear();
      this.wanted = null;
      context.persist({ agreed: { epoch, change } });
    }
    const version = context.version + 1;
    // The proposal loops back after the save, so our own agreement counts only once it is on disk.
    context.sendDurable(
      { kind: 'change', version, epoch, made: false, change },
      { air: true, self: true },
    );
  }

  /**
   * No robot agrees to a change while a docked lease that it granted before the last one may be live.
   * A robot that went back to a swarm file without an added pad cannot track that pad's lease.
   */
  private get hasFormerLease(): boolean {
    const isUntracked = Object.entries(this.context.durable.acceptors).some(
      ([pad, { docked }]) => docked !== undefined && Number(pad) >= this.pads.length,
    );
    return isUntracked || this.pads.some((pad) => pad.hasFormerLease);
  }

  /**
   * The time until the next change may be proposed; null until the last one is known to have
   * settled.
   */
  private settlesInMs(): number | null {
    const { version, timing, roster, now } = this.context;
    if (version === 0) return 0;
    if (this.settledAtMs === null) return null;
    const isGuarded = roster.pads.some(isPassive);
    const overAtMs = this.settledAtMs + quarantineMs(timing.leaseMs, timing.drift);
    return isGuarded ? Math.max(0, overAtMs - now) : 0;
  }

  /** Counts an agreement to this leader's proposal, and commits the change on a quorum. */
  private noteAgreed(from: MemberIndex): void {
    const { context, election, agreeing } = this;
    const { agreed } = context.durable;
    if (!agreed || !election.isLeading || agreed.epoch !== election.leader!.epoch) return;
    agreeing.add(from);
    if (!agreeing.has(context.self) || !isQuorum(context.roster, agreed, agreeing)) return;
    this.install(agreed);
    this.sendCommitted(context.version);
    // The change has voided the tokens of the pads where robots accept.
    const { roster } = context;
    const guarded = this.pads.filter(({ index }) => robotsAccept(roster.pads[index]!));
    this.leader.replaceInNewEpoch(guarded, 'roster');
  }

  /**
   * Records that `from` has stored the current version. A majority of it includes a robot of every
   * majority of the previous one, so a removed robot need not answer. Returns true once it is complete.
   */
  private noteHaving(from: MemberIndex): boolean {
    const { having, context } = this;
    const { version, roster, self } = context;
    if (version === 0 || this.settledAtMs !== null) return false;
    // Counting ourselves before our save completes is safe: a crash would also lose this set.
    having.add(self).add(from);
    if (!isMajority(roster, having)) return false;
    this.settledAtMs = context.now;
    return true;
  }

  /** Applies the next committed change. */
  private install({ epoch, change, forced }: CommittedChange): void {
    const { history, roster } = this.context;
    const committed = { epoch, change, ...(forced && { forced }) };
    this.switchTo([...history, committed], applyChange(roster, change), [change.place]);
  }

  /** Switches to a history and its roster, in which the `affected` members may have changed. */
  private switchTo(changes: History, roster: Roster, affected: readonly MemberIndex[]): void {
    const { context, election } = this;
    const { follower } = election;
    const last = changes.at(-1)!;
    const { epoch, change, forced } = last;
    const { durable, votes: didVote } = context;
    for (const pad of this.pads) pad.prepareForChange(change, forced === true);
    if (forced && epoch > durable.epoch) context.persist({ epoch, votedFor: null });
    context.persist({ changes, agreed: undefined, standing: standingIn(roster, context) });
    context.setRoster(roster);
    context.news += 1;
    if (forced) this.wanted = null;
    this.agreeing.clear();
    this.having.clear();
    this.settledAtMs = null;
    context.noteEpoch(epoch);
    const { version } = context;
    const who = memberId(roster, change.place);
    context.event({ event: 'roster', version, change: change.do, who });
    for (const pad of this.pads) {
      for (const member of affected) {
        if (!mayEnter(roster, member, pad.index)) pad.forget(member);
        if (padOf(roster, member) === pad.index && roster.pads[pad.index]!.out)
          pad.acceptor?.revoke();
      }
      // Void older tokens. The new acceptors may include none of those that admitted the highest
      // fence, and must not admit an older one after it (S4).
      if (robotsAccept(roster.pads[pad.index]!)) pad.changeAcceptors(epoch + 1);
      // Both sides of a fork may have made a token in the same epoch (S2).
      else if (isJoin(last)) pad.noteEpoch(epoch + 1);
    }
    this.forks.noteNewHistory(isJoin(last));
    this.awaitAddition();
    // A candidate's votes were for the old roster, and a robot that no longer votes cannot lead.
    if (!election.isLeading || !context.votes || forced) election.stepDown();
    if (!context.votes) return;
    if (election.leader && election.phase === 'follower') follower.reconsiderTakeover();
    if (forced || (!didVote && !election.leader)) follower.awaitLeader(claimMs(context));
  }

  /**
   * Whether to accept a message from a non-member. If not, asks for missing changes, because the
   * sender may have been added without our knowledge.
   */
  acceptsFromNonMember(from: MemberIndex, message: Message): boolean {
    const { roster, self } = this.context;
    if (from !== self && message.kind !== 'history') this.forks.noteSuspect();
    if (from === self || NON_MEMBER_KINDS.has(message.kind)) return true;
    if (isPadMessage(message) && mayEnter(roster, from, message.pad)) return true;
    this.requestChanges();
    return false;
  }

  /**
   * Reacts to a peer's roster version: asks for changes that we lack, or sends those that it lacks.
   */
  noteVersion(version: number): void {
    const own = this.context.version;
    if (version !== own) this.forks.noteSuspect();
    if (version > own) this.requestChanges();
    if (version < own) this.scheduleCatchUp(version + 1);
  }

  /**
   * Whether a candidate's roster state is current enough for this robot's vote. A candidate that
   * lacks a change which may be committed is sent that change. Otherwise it could win with a
   * majority of an obsolete roster (S7).
   */
  isUpToDate({ version, agreed }: RosterState = FIRST_ROSTER): boolean {
    const { context } = this;
    this.noteVersion(version);
    if (version !== context.version) return false;
    const known = context.durable.agreed?.epoch ?? 0;
    // The pending change may make this robot a voter, and the election may need its vote.
    if (agreed > known && !context.votes && padOf(context.roster, context.self) === null)
      this.requestChanges();
    if (agreed >= known) return true;
    this.sendProposal();
    return false;
  }

  /** Sends the pending change that this robot has agreed to, as a staggered answer. */
  private sendProposal(): void {
    const { context } = this;
    const { agreed } = context.durable;
    if (!agreed) return;
    const change: Change = { kind: 'change', version: context.version + 1, made: false, ...agreed };
    context.answer({ name: 'refusal', position: context.self, durable: false }, change);
  }

  /** Broadcasts the committed change that produced `version`. */
  private sendCommitted(version: number): void {
    const { context } = this;
    const committed = context.history[version - 1];
    // This member has adopted a shorter history since the peer asked.
    if (!committed) return;
    this.forks.vouch(version - 1);
    const message: Change = { kind: 'change', version, made: true, ...committed };
    // No majority has stored a forced change, so a crash must not make its sender forget it. On a
    // joint pad, the earlier robots could then still admit without the hub.
    if (committed.forced || context.roster.pads.some(isJoint)) context.sendDurable(message);
    else context.send(message);
  }

  /**
   * Sends HAVE, which peers answer with missing changes. At most once per beat, because they may be
   * equally far behind.
   */
  private requestChanges(): void {
    const { now, timing } = this.context;
    // In a fork, every frame of the other side seems to show a missing change.
    const gapMs = this.forks.isForked ? this.forks.intervalMs : timing.beatMs;
    if (now - this.askedAtMs < gapMs) return;
    this.askedAtMs = now;
    this.askForChanges();
  }

  askForChanges(): void {
    this.forks.vouch(this.context.version, this.context.self);
    this.sendHave();
  }

  private sendHave(agreement: Partial<Pick<Have, 'agreed' | 'proposal'>> = {}): void {
    const { context } = this;
    const have: Have = { kind: 'have', version: context.version, agreed: 0, ...agreement };
    const name = have.proposal === undefined ? 'have' : 'agree';
    context.answer({ name, position: context.self, durable: true }, have);
  }

  /** Both sides of a fork may use the same version and epoch, so an agreement names its proposal (S7). */
  private sendAgreement(proposal: CommittedChange): void {
    this.sendHave({ proposal: proposalName(this.context.history, proposal) });
  }

  handleHave(from: MemberIndex, have: Have): void {
    const { context } = this;
    if (have.version !== context.version) {
      this.noteVersion(have.version);
      return;
    }
    if (this.forks.isDisputed) return;
    if (this.noteHaving(from)) this.advanceChange();
    const { agreed } = context.durable;
    if (!hasAgreed(have) && agreed?.change.place === from) this.sendProposal();
    if (agreed && have.proposal === proposalName(context.history, agreed)) this.noteAgreed(from);
  }

  /** Schedules sending `version` to a peer that lacks it: the leader first, the others in turn. */
  private scheduleCatchUp(version: number): void {
    const { context } = this;
    this.catchUpVersion = Math.min(version, this.catchUpVersion ?? version);
    if (context.timers.has('news')) return;
    const { slotMs } = context.timing;
    const turns = this.election.isLeading ? 0 : 2 + context.self;
    context.setTimer('news', context.now + turns * Math.max(slotMs, context.frameMs));
  }

  onCatchUpTimer(): void {
    const { catchUpVersion } = this;
    this.catchUpVersion = null;
    if (catchUpVersion !== null) this.sendCommitted(catchUpVersion);
  }

  handleChange(from: MemberIndex, message: Change): void {
    const { context } = this;
    const { version, made } = message;
    if (from === context.self) {
      // Behind a slow disk, an earlier proposal may loop back before the current one is saved.
      const isCurrent =
        version === context.version + 1 && message.epoch === context.durable.agreed?.epoch;
      if (isCurrent && !this.forks.isDisputed) this.noteAgreed(from);
      return;
    }
    if (made && version === this.catchUpVersion) {
      this.catchUpVersion = null;
      context.clearTimer('news');
    }
    if (version > context.version + 1) this.requestChanges();
    else if (version === context.version + 1) {
      if (made && this.forks.mayFollow(from, message)) {
        this.install(message);
        this.sendHave();
      } else if (!made && !this.forks.isDisputed) this.handleProposal(message);
    } else if (from === this.election.leader?.member) this.sendHave();
  }

  /**
   * Agrees to a leader's proposal, unless this robot has moved to a later epoch.
   *
   * Two kinds of robot store a proposal of an older epoch anyway: a candidate, which was refused
   * for lacking it and must propose it again if it wins, and a robot that the change makes a voter.
   */
  private handleProposal({ epoch, change }: Change): void {
    const { context, election } = this;
    const { durable } = context;
    if (!context.mayVote(change)) return;
    const isNews = epoch > (durable.agreed?.epoch ?? 0);
    if (isNews && this.hasFormerLease) return;
    if (epoch < durable.epoch) {
      const isCandidate = election.phase === 'claiming' || election.phase === 'asking';
      if (!isNews || !(isCandidate || !context.votes)) {
        const answer = { kind: 'answer', epoch: durable.epoch } as const;
        context.answer({ name: 'refusal', position: context.self, durable: false }, answer);
        return;
      }
      context.persist({ agreed: { epoch, change } });
      this.stepDown();
      return;
    }
    if (isNews) context.persist({ agreed: { epoch, change } });
    if (epoch > durable.epoch) {
      context.persist({ epoch, votedFor: null });
      this.stepDown();
    }
    const { agreed } = context.durable;
    // An epoch has two proposals only if it has two leaders, on different sides of a fork.
    if (agreed?.epoch === epoch && isSameChange(agreed.change, change)) this.sendAgreement(agreed);
    else this.forks.noteSuspect();
  }

  /** Steps down, because another robot has a newer epoch or proposal. */
  private stepDown(): void {
    const { context, election } = this;
    context.noteEpoch(context.durable.epoch);
    if (election.phase !== 'follower') context.clearTimer('reply');
    election.stepDown();
  }

  /**
   * Handles the roster state in a BEAT. If a leader of a later epoch has no pending change, the
   * change that this robot agreed to was not committed and never will be, because a majority
   * without it has voted since.
   */
  handleLeader(epoch: number, reported: RosterState = FIRST_ROSTER): void {
    const { context } = this;
    const { agreed } = context.durable;
    this.noteVersion(reported.version);
    if (
      agreed &&
      !this.forks.isDisputed &&
      reported.agreed === 0 &&
      reported.version === context.version &&
      agreed.epoch < epoch
    )
      context.persist({ agreed: undefined });
  }
}

/** A robot is a full member only with the disk that the roster records for it, if any (S5). */
function standingIn(roster: Roster, { self, durable }: Context): Standing {
  const disk = robotAt(roster, self)?.disk;
  if (disk === undefined) return durable.standing;
  return disk === durable.disk ? 'member' : 'outsider';
}
