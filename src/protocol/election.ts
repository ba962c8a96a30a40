/**
 * Leader election: Bully (Garcia-Molina 1982) with slotted answers and majority votes
 * (docs/protocol.md, "Leader election").
 *
 * Ranks decide which robot should win, and votes make the result safe. A candidate needs a majority
 * of the roster. Each robot votes once per epoch and saves the vote before sending it, so an epoch
 * has at most one leader regardless of timing (S2, S5). Higher ranks answer an ELECTION in earlier
 * time slots, so one ANSWER suppresses the rest.
 */

import { isQuorum } from './changes.ts';
import { AnswerCounter, type Context, WAVE } from './context.ts';
import { CLAIM_SENDS, claimMs, Follower, type Leadership } from './follower.ts';
import { isFarAhead, isRepaired } from './history.ts';
import { MajorityTracker, maxBackOffMs } from './majority-tracker.ts';
import type { Claim, PadKnowledge, Vote } from './message.ts';
import { type MemberIndex, majority, outranks, ranksAbove, robotCount } from './roster.ts';

type Phase = 'follower' | 'asking' | 'claiming' | 'leading';

/** After this many failed elections a robot stops deferring to higher ranks. */
const MAX_DEFERRALS = 2;
/** After repeated failures, another robot's claim is given this fraction of the back-off to win. */
const CLAIM_SHARE = 1 / 4;

export class Election {
  readonly follower: Follower;
  phase: Phase = 'follower';
  /** The leader or candidate that an operator has appointed; null when ranks decide. */
  appointed: MemberIndex | null = null;
  /** The votes for this robot's newest claim, with each voter's knowledge of the tokens. */
  votes = new Map<MemberIndex, readonly PadKnowledge[]>();
  private claimsSent = 0;
  private readonly majorityTracker: MajorityTracker;
  /** Consecutive elections that produced no leader. */
  private failures = 0;
  /** The votes overheard for another robot's claim. */
  private readonly overheard: AnswerCounter;
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
    this.follower = new Follower(context);
    this.majorityTracker = new MajorityTracker(context);
    this.overheard = new AnswerCounter(context);
  }

  get isLeading(): boolean {
    return this.phase === 'leading';
  }

  get leader(): Leadership | null {
    return this.follower.leader;
  }

  /** An election has failed since a leader was last known. */
  get hasFailed(): boolean {
    return this.failures > 0;
  }

  get hearsLeader(): boolean {
    return this.isLeading || this.follower.hearsLeader;
  }

  /**
   * Elections keep failing: claim only when the back-off ends, not in response to each ELECTION.
   */
  private get isBackingOff(): boolean {
    return this.failures > MAX_DEFERRALS;
  }

  /** A claim in response to another robot would only void votes that are still under way. */
  private get mustWait(): boolean {
    return (
      this.isBackingOff ||
      (this.context.saves.areBehind && (this.hasFailed || this.phase === 'claiming'))
    );
  }

  /** Starts waiting for a leader. Called when this member starts as a voter or becomes one. */
  awaitLeader(): void {
    const { timing, isStaggered } = this.context;
    // On a network, the timer pauses for the greetings instead.
    const answersMs = isStaggered ? this.context.answersMs : 0;
    if (!this.leader) this.follower.awaitLeader(3 * timing.slotMs + 4 * answersMs);
  }

  /** The leader has been silent for too long, or no leader was ever heard. */
  onLeaderTimer(): void {
    this.follower.suspect();
    this.start();
  }

  /**
   * Sends ELECTION to find a live higher rank, or claims immediately if there is none to defer to.
   */
  private start(): void {
    const { context, appointed } = this;
    const { self, roster, epochSeen } = context;
    if (!context.votes || this.isLeading) return;
    const abstains =
      context.isDeaf || context.saves.haveFailed || (context.isNewcomer && appointed !== self);
    if (abstains || (this.isBackingOff && !this.majorityTracker.shouldClaim())) {
      if (!abstains) context.send({ kind: 'election', epoch: epochSeen });
      this.expectWinner();
      return;
    }
    context.event({ event: 'election', epoch: epochSeen });
    const above = ranksAbove(roster, self);
    if (above === 0 || appointed === self || this.isBackingOff) {
      this.claim();
      return;
    }
    this.phase = 'asking';
    context.send({ kind: 'election', epoch: epochSeen });
    context.clearTimer('leader');
    context.setTimer('answers', context.now + (above + 2) * context.timing.slotMs);
  }

  /** Records that `robot` takes part in an election. A restored majority resets the back-off. */
  noteVoter(robot: MemberIndex): void {
    if (!this.majorityTracker.noteVoter(robot)) return;
    this.forgetFailures();
    if (this.phase === 'follower') this.follower.awaitLeader(this.context.timing.slotMs);
  }

  private forgetFailures(): void {
    this.failures = 0;
    this.majorityTracker.reset();
  }

  /** No higher rank answered in time. */
  onAnswersTimer(): void {
    if (this.phase === 'asking') this.claim();
  }

  /** Handles ELECTION. A higher rank answers in its time slot, unless a still higher one does. */
  handleElection(from: MemberIndex, epoch: number): void {
    const { context } = this;
    context.noteEpoch(epoch);
    if (!context.votes || this.isLeading || context.saves.haveFailed) return;
    if (outranks(context.roster, context.self, from) && !context.isNewcomer) this.answerInTurn();
    else if (this.phase === 'asking') this.deferToOther();
    else if (this.phase === 'follower') this.expectWinner();
  }

  /** Schedules this robot's ANSWER. The highest rank answers first. */
  private answerInTurn(): void {
    const { context } = this;
    const slots = ranksAbove(context.roster, context.self);
    context.setTimer('reply', context.now + slots * context.timing.slotMs);
  }

  /** This robot's time slot has come, and no higher rank has answered. */
  onReplyTimer(): void {
    const { areBehind } = this.context.saves;
    // A claim is answer enough, unless it is still waiting for the disk.
    if (this.isLeading || (this.phase === 'claiming' && !areBehind)) return;
    this.context.send({ kind: 'answer', epoch: this.context.epochSeen });
    if (!this.hearsLeader && !this.mustWait) this.claim();
  }

  handleAnswer(from: MemberIndex, epoch: number): void {
    const { context } = this;
    context.noteEpoch(epoch);
    if (!outranks(context.roster, from, context.self)) return;
    context.clearTimer('reply');
    context.cancelAnswer('refusal');
    if (this.phase === 'asking' && this.failures < MAX_DEFERRALS) this.deferToOther();
  }

  private deferToOther(): void {
    this.phase = 'follower';
    this.context.clearTimer('answers');
    this.expectWinner();
    this.failures += 1;
  }

  /** Gives another candidate time to win. The wait grows with each failed election. */
  private expectWinner(): void {
    const waitMs = this.backOffMs(claimMs(this.context));
    if (this.isBackingOff) this.scheduleRandomClaim(waitMs);
    else this.follower.awaitLeader(waitMs);
  }

  /**
   * Randomizes the next claim after repeated failures, because the highest rank may hear too few
   * voters to win. Another robot's claim postpones ours only briefly. Otherwise a robot that hears
   * every claim would never make its own.
   */
  private scheduleRandomClaim(waitMs: number): void {
    const { context } = this;
    const ownMs = context.now + (0.5 + context.fraction() / 2) * waitMs;
    const soonestMs = context.now + CLAIM_SHARE * waitMs;
    const dueMs = context.timers.get('leader');
    if (!context.votes || (dueMs !== undefined && dueMs >= soonestMs + context.pauseMs)) return;
    context.setTimer('leader', dueMs === undefined ? ownMs : soonestMs);
  }

  /**
   * Doubles a wait for each failed election, up to a cap, and adds the measured time that votes
   * take. A timing profile that is too fast for the medium or the disks only makes elections slower.
   */
  private backOffMs(ms: number): number {
    const maxMs = Math.max(ms, maxBackOffMs(this.context));
    return Math.min(maxMs, ms * 2 ** Math.min(this.failures, 10)) + this.majorityTracker.delayMs;
  }

  /**
   * Claims the next epoch on an operator's command (Ongaro 2014, section 3.10). Voters ignore ranks
   * for this claim, and higher ranks do not take over while the appointed leader is heard.
   */
  appoint(): void {
    if (!this.context.votes) return;
    this.appointed = this.context.self;
    this.claim();
  }

  /** Stops being a candidate or leader, and waits for the next leader. */
  stepDown(): void {
    if (this.phase === 'follower') return;
    this.phase = 'follower';
    for (const timer of ['answers', 'votes', 'beat', 'roster'] as const)
      this.context.clearTimer(timer);
    this.expectWinner();
  }

  /** Takes the next epoch, votes for this robot and requests the other votes. */
  claim(): void {
    const { context } = this;
    if (!context.votes || context.saves.haveFailed) return;
    this.phase = 'claiming';
    const epoch = Math.max(context.epochSeen, context.durable.epoch) + 1;
    context.noteEpoch(epoch);
    this.votes = new Map();
    this.claimsSent = 0;
    for (const timer of ['leader', 'answers', 'reply', 'beat'] as const) context.clearTimer(timer);
    for (const answer of ['vote', 'refusal'] as const) context.cancelAnswer(answer);
    context.persist({ epoch, votedFor: context.self });
    this.sendClaim();
  }

  private sendClaim(): void {
    const { context } = this;
    this.claimsSent += 1;
    // The claim loops back after the save, so our own vote counts only once it is on disk (S2).
    const { epoch } = context.durable;
    const appointed = this.appointed === context.self ? { appointed: true as const } : {};
    const message: Claim = { kind: 'claim', epoch, ...appointed, ...context.rosterField };
    context.sendDurable(message, { air: true, self: true });
    context.setTimer('votes', context.now + 2 * context.timing.slotMs + context.answersMs);
  }

  /** The claim has no majority yet. Repeats it, or backs off for a random time. */
  onVotesTimer(): void {
    const { context } = this;
    if (this.phase !== 'claiming') return;
    const outbid = context.epochSeen > context.durable.epoch;
    if (this.claimsSent < CLAIM_SENDS && !outbid) {
      this.sendClaim();
      return;
    }
    this.phase = 'follower';
    this.failures += 1;
    // An appointed robot that cannot win must not block the others.
    if (this.appointed === context.self && this.failures >= MAX_DEFERRALS) this.appointed = null;
    if (this.isBackingOff) {
      this.expectWinner();
      return;
    }
    const { slotMs } = context.timing;
    const spreadMs = this.backOffMs(2 * slotMs + context.answersMs);
    // Votes may still be in flight and a new claim discards them, so wait at least half the spread.
    this.follower.awaitLeader(slotMs + (0.5 + context.fraction() / 2) * spreadMs);
  }

  /** Handles CLAIM: votes at most once per epoch, saving the vote before sending it, or refuses. */
  handleClaim(from: MemberIndex, claim: Claim, knowledge: readonly PadKnowledge[]): void {
    const { context } = this;
    const { durable, self } = context;
    const { epoch, appointed } = claim;
    context.noteEpoch(epoch);
    if (!context.mayVote() || context.saves.haveFailed) return;
    this.majorityTracker.noteClaim(epoch);
    if (from === self) {
      if (this.mayWin && epoch === durable.epoch) this.votes.set(self, knowledge);
      return;
    }
    const again = epoch === durable.epoch && durable.votedFor === from;
    const refused = !appointed && this.refuses(from);
    if (!again && (epoch <= durable.epoch || refused)) {
      this.refuse(from);
      return;
    }
    if (!again) context.persist({ epoch, votedFor: from });
    this.phase = 'follower';
    for (const timer of ['answers', 'reply', 'votes', 'beat'] as const) context.clearTimer(timer);
    this.expectWinner();
    if (!again) this.failures += 1;
    // A candidate that repeats its claim may not hear the first voters, so suppress no votes.
    this.overheard.begin(again ? '' : claimKey(from, epoch));
    context.answer(
      {
        name: 'vote',
        subject: claimKey(from, epoch),
        position: this.answerPosition(from),
        needed: majority(robotCount(context.roster)),
        durable: true,
      },
      { kind: 'vote', epoch, candidate: from, pads: knowledge },
    );
  }

  /**
   * While a leader is heard, refuses other candidates unless they outrank it and it was not
   * appointed. Without a leader, refuses candidates below this robot's own rank.
   */
  private refuses(from: MemberIndex): boolean {
    const { roster, self, isNewcomer } = this.context;
    const leader = this.isLeading ? self : this.leader?.member;
    if (this.hearsLeader && leader !== undefined)
      return from !== leader && (this.appointed === leader || !outranks(roster, from, leader));
    return outranks(roster, self, from) && !isNewcomer && this.failures < MAX_DEFERRALS;
  }

  /** Refuses a claim with ANSWER. A higher rank that hears no leader then claims for itself. */
  private refuse(from: MemberIndex): void {
    const { context } = this;
    const above = outranks(context.roster, context.self, from);
    const wouldLead = above && !this.hearsLeader && this.phase === 'follower';
    if (wouldLead && (context.isStaggered || robotCount(context.roster) > WAVE)) {
      // Several robots may outrank the candidate. The highest answers and claims first.
      this.answerInTurn();
      return;
    }
    context.answer(
      { name: 'refusal', subject: '', position: this.answerPosition(from), durable: false },
      { kind: 'answer', epoch: context.epochSeen },
    );
    if (wouldLead && !this.mustWait) this.claim();
  }

  /** This robot's position among the answers to a claim, which are ordered by rank. */
  private answerPosition(candidate: MemberIndex): number {
    return ranksAbove(this.context.roster, this.context.self, candidate);
  }

  /** Counts a vote. Returns true if this robot's claim now has a quorum. */
  handleVote(from: MemberIndex, vote: Vote): boolean {
    const { context } = this;
    context.noteEpoch(vote.epoch);
    this.majorityTracker.noteVote(vote.epoch);
    const mine = vote.candidate === context.self && vote.epoch === context.durable.epoch;
    if (!mine) this.overhearVote(from, vote);
    if (!this.mayWin || !mine) return false;
    this.votes.set(from, vote.pads);
    return this.hasMajority;
  }

  /** Cancels our pending vote once the candidate has a majority without it. */
  private overhearVote(from: MemberIndex, { candidate, epoch }: Vote): void {
    const { context } = this;
    const votes = 1 + this.overheard.count(claimKey(candidate, epoch), from);
    if (votes >= majority(robotCount(context.roster))) context.cancelAnswer('vote');
  }

  /** Too few robots are reachable to elect a leader. */
  get lacksMajority(): boolean {
    return this.majorityTracker.lacksMajority;
  }

  get hasMajority(): boolean {
    const { roster, durable, self } = this.context;
    return this.mayWin && this.votes.has(self) && isQuorum(roster, durable.agreed, this.votes);
  }

  /**
   * Whether this robot's claim can still win. Late votes count until the robot votes for another
   * candidate, claims again, stops being a voter, or learns of a leader in the same or a later epoch.
   */
  private get mayWin(): boolean {
    const { durable, self, votes } = this.context;
    return votes && durable.votedFor === self && (this.leader?.epoch ?? 0) < durable.epoch;
  }

  /**
   * Becomes leader. `disk` is the disk number of the controller that requested this epoch, or 0.
   */
  win(disk: number): void {
    const { context } = this;
    const { epoch } = context.durable;
    context.assert(this.hasMajority, 'a leader has the votes of a majority');
    this.phase = 'leading';
    this.forgetFailures();
    this.follower.lead(epoch);
    for (const timer of ['votes', 'answers', 'reply', 'leader', 'takeover'] as const)
      context.clearTimer(timer);
    context.event({ event: 'leader', leader: context.self, epoch });
    context.send({ kind: 'coordinator', epoch, disk });
  }

  /**
   * Handles COORDINATOR or BEAT. `intervalMs` is the time until the sender's next beat. Returns
   * false if the message is ignored because it is stale or conflicts with the known leader.
   */
  handleLeader(from: MemberIndex, epoch: number, intervalMs: number, appointed = false): boolean {
    const { context, leader } = this;
    context.noteEpoch(epoch);
    if (leader && epoch < leader.epoch) return false;
    if (leader && epoch === leader.epoch && from !== leader.member) {
      // After a repair, the cause is a fork, which has its own alarm and an easier fix.
      if (!isRepaired(context.history))
        context.event({
          event: 'alarm',
          code: 'two-leaders',
          reason: `two leaders in epoch ${epoch}`,
        });
      return false;
    }
    // A claim for a later epoch may still win, so its candidate keeps campaigning.
    const claims = this.phase === 'claiming' && context.durable.epoch > epoch;
    if (!claims) this.appointed = appointed ? from : null;
    this.follower.noteSign(from, epoch, intervalMs);
    if (appointed) context.clearTimer('takeover');
    if (claims) return true;
    if (this.phase !== 'follower')
      for (const timer of ['answers', 'votes'] as const) context.clearTimer(timer);
    this.phase = 'follower';
    this.forgetFailures();
    context.cancelAnswer('vote');
    if (isFarAhead(epoch, context.durable.epoch)) context.persist({ epoch, votedFor: null });
    this.follower.awaitNextBeat();
    return true;
  }

  /** The leader that this robot outranks has been followed for long enough to take over. */
  onTakeoverTimer(): void {
    if (this.phase !== 'follower' || this.appointed === this.leader?.member) return;
    if (this.follower.tryTakeover()) this.claim();
  }
}

function claimKey(candidate: MemberIndex, epoch: number): string {
  return `${candidate}/${epoch}`;
}
