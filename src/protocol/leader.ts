/**
 * The leader's duties: it broadcasts BEAT with the location of each token, watches the holders, and
 * replaces a lost token. It mints at most once per pad and epoch (S2; docs/protocol.md, "Minting").
 *
 * Beats are slow while no robot wants a pad, so idle traffic does not grow with the number of
 * robots. Minting never assumes that the old token is gone: the higher epoch makes the old token
 * stale at every acceptor that learns of it. A false suspicion therefore never violates safety.
 */

import type { Context } from './context.ts';
import { noteSign, startWatch, type Watch } from './detector.ts';
import type { Election } from './election.ts';
import { compareFences, isControllerFence, NO_FENCE } from './fence.ts';
import { suspectInMs } from './follower.ts';
import type { Beat, Coordinator, MessageKind } from './message.ts';
import type { Pad } from './pad.ts';
import { type MemberIndex, type PadIndex, padOf } from './roster.ts';
import type { MintReason } from './step.ts';
import { RECONNECT_BEATS } from './timing.ts';
import { beatSummary } from './token-summary.ts';
import type { View } from './view.ts';

/** A token to mint once a new epoch is won. */
interface PendingMint {
  readonly reason: MintReason;
  /** The disk number of a pad controller that waits for a newer epoch, or 0. */
  readonly disk: number;
}

/** The leader's watch on the token holder of one pad. */
interface Watched {
  /** The presumed holder; null if no watch has been started. */
  watchedMember: MemberIndex | null;
  watch: Watch | null;
}

/** No holder is known. The leader waits briefly for one to appear before it mints. */
const NO_HOLDER = -1;
/** Messages that prove possession of the token. REQUEST does not: its sender lacks the token. */
const SHOWS_POSSESSION: ReadonlySet<MessageKind> = new Set(['hold', 'enter', 'exit']);
/** A live occupant has renewed, and been heard to be admitted, within this fraction of a lease. */
const RENEWED_BY = 2 / 3;
const NOTHING_PENDING: ReadonlyMap<PadIndex, PendingMint> = new Map();

export class Leader {
  /** For each pad, the last epoch in which this robot minted. */
  private readonly mintedEpoch = new Map<PadIndex, number>();
  private readonly mintedAtMs: number[] = [];
  /**
   * By pad, the end of the outage for which its silent holder has been excused. In a quiet swarm
   * every pause looks like an outage, so later ones do not count until an election fails.
   */
  private readonly excusedAtMs: (number | undefined)[] = [];
  private pending: ReadonlyMap<PadIndex, PendingMint> = NOTHING_PENDING;
  /**
   * Indexed by pad. Null until this robot first leads, so that followers do no work here per beat.
   */
  private watched: Watched[] | null = null;
  /** The number of the controller's new disk that the current claim answers, or 0. */
  private claimDisk = 0;
  /** The current interval between beats. */
  private paceMs: number;
  /**
   * For each new controller disk, how many epoch requests were heard while this robot did not lead.
   */
  private readonly epochRequests = new Map<number, number>();
  /** For each such disk, this robot's epoch at the first request. */
  private readonly requestedIn = new Map<number, number>();
  private readonly context: Context;
  private readonly election: Election;
  private readonly pads: readonly Pad[];

  constructor(context: Context, election: Election, pads: readonly Pad[]) {
    this.context = context;
    this.election = election;
    this.pads = pads;
    this.paceMs = context.timing.beatMs;
  }

  /** Takes office after winning a majority: announces the epoch and checks every token. */
  begin(): void {
    const { context, election } = this;
    const former = election.leader?.member ?? null;
    const silent = former !== context.self && !election.hearsLeader ? former : null;
    if (election.hasFailed) this.excusedAtMs.length = 0;
    election.win(this.claimDisk);
    this.claimDisk = 0;
    this.paceMs = context.timing.beatMs;
    this.watched ??= this.pads.map(() => ({ watchedMember: null, watch: null }));
    for (const pad of this.pads) this.learnFromVotes(pad, silent);
    this.pending = NOTHING_PENDING;
    context.setTimer('beat', context.now + context.timing.slotMs);
  }

  /** Drops pending mints and holder watches, because another robot leads. */
  private end(): void {
    if (this.excusedAtMs.length > 0) this.excusedAtMs.length = 0;
    this.pending = NOTHING_PENDING;
    this.watched?.forEach((watched, pad) => {
      watched.watch = null;
      this.context.clearTimer('holder', pad);
    });
  }

  /**
   * Locates the pad's token from the votes. Mints if a mint was pending, if no token is known, or
   * if the token was with `silent`: the previous leader, whose timeout has already expired.
   */
  private learnFromVotes(pad: Pad, silent: MemberIndex | null): void {
    const { view, index } = pad;
    const reports = [...this.election.votes.values()].flatMap((report) => report[index] ?? []);
    for (const report of reports) view.learn(report);
    pad.dropOlder(view.fence.epoch);
    const pending = this.pending.get(index);
    const found = reports.some(
      ({ holds, fence }) => holds && compareFences(fence, view.fence) === 0,
    );
    this.watched![index] = { watchedMember: null, watch: null };
    const isLost = silent !== null && view.holder === silent && !found;
    let reason: MintReason | null = isLost ? 'holder-silent' : null;
    if (pending && (!found || pending.disk !== 0)) reason = pending.reason;
    else if (compareFences(view.fence, NO_FENCE) === 0) reason = 'first-token';
    const isBack = view.holder !== null && this.election.votes.has(view.holder);
    if (reason && !this.isDeposed(view) && !this.mayReturn(pad, reason, isBack))
      this.mint(pad, reason);
    else this.watchHolder(pad);
  }

  /** Whether it is too early to give up on a silent holder. `isBack`: the holder has just voted. */
  private mayReturn(pad: Pad, reason: MintReason, isBack = false): boolean {
    const { now, quietMs, stalls } = this.context;
    if (reason !== 'token-stuck' && reason !== 'holder-silent') return false;
    if (reason === 'holder-silent' && now < this.aliveUntilMs(pad)) return true;
    const heardAtMs = this.watched![pad.index]!.watch?.heardAtMs ?? Number.NEGATIVE_INFINITY;
    if (reason === 'token-stuck' && quietMs < heardAtMs + stalls.toleratedMs(quietMs, false))
      return true;
    if (isBack || now >= this.graceUntilMs(pad)) return false;
    this.excuseHolder(pad);
    return true;
  }

  private excuseHolder({ index }: Pad): void {
    this.excusedAtMs[index] ??= this.context.reconnectedAtMs;
  }

  private outageEndMs({ index }: Pad): number {
    return this.excusedAtMs[index] ?? this.context.reconnectedAtMs;
  }

  /** An outage has ended, and since then no entry was heard and no token was minted. */
  private isAfterOutage(pad: Pad): boolean {
    return this.outageEndMs(pad) > Math.max(pad.view.insideAtMs, this.mintedAtMs[pad.index] ?? 0);
  }

  private graceUntilMs(pad: Pad): number {
    if (!this.isAfterOutage(pad)) return Number.NEGATIVE_INFINITY;
    return this.outageEndMs(pad) + RECONNECT_BEATS * this.context.timing.beatMs;
  }

  /** An admitted robot counts as alive for as long as its renewal may still arrive. */
  private aliveUntilMs({ view }: Pad): number {
    if (view.isHolderDocked) return view.docked!.untilMs;
    const renewedByMs = view.insideAtMs + RENEWED_BY * this.context.timing.leaseMs;
    return view.inside ? renewedByMs : Number.NEGATIVE_INFINITY;
  }

  /**
   * The newest token is above any that this leader could mint: it is from a later epoch, or from a
   * controller in this one.
   */
  private isDeposed({ fence }: View): boolean {
    const { epoch } = this.election.leader!;
    return fence.epoch > epoch || (fence.epoch === epoch && isControllerFence(fence));
  }

  /**
   * Replaces the pad's token. Wins a new epoch first if this epoch already has a token (S2) or is
   * superseded (S4), if the leader may be cut off, or if a controller with a new `disk` needs an
   * epoch that was claimed after its request.
   */
  replaceToken(pad: Pad, reason: MintReason, disk = 0): void {
    const { election } = this;
    if (!election.isLeading || this.pending.has(pad.index) || this.mayReturn(pad, reason)) return;
    const minted = this.mintedEpoch.get(pad.index) === election.leader!.epoch;
    if (disk === 0 && !minted && !this.mayBeCutOff(pad) && !this.isDeposed(pad.view)) {
      this.mint(pad, reason);
      return;
    }
    this.planMint(pad, reason, disk);
    this.claimDisk = disk;
    election.claim();
  }

  /**
   * A turn was in progress and now no member is heard. Minting without votes could needlessly
   * reorder the queue.
   */
  private mayBeCutOff({ view, turn }: Pad): boolean {
    const { now, heardAtMs, timing } = this.context;
    const wasBusy = view.inside !== null || turn.token.passing !== null;
    return wasBusy && now - heardAtMs > 2 * timing.beatMs && view.waiting().length > 0;
  }

  /** Schedules a mint for the next epoch that this robot wins. */
  private planMint({ index }: Pad, reason: MintReason, disk: number): void {
    this.pending = new Map(this.pending).set(index, { reason, disk });
  }

  /** Claims a new epoch and mints in it, because the tokens of these pads are void. */
  replaceInNewEpoch(pads: readonly Pad[], reason: MintReason): void {
    if (pads.length === 0 || !this.election.isLeading) return;
    for (const pad of pads) this.planMint(pad, reason, 0);
    this.election.claim();
  }

  /**
   * Handles a controller with a new disk that requests a new epoch. If the requests continue, the
   * controller and the leader cannot hear each other. A robot that hears the controller then
   * appoints itself, so that no higher rank takes the lead back.
   */
  handleEpochRequest(pad: Pad, disk: number): void {
    const { context, election, epochRequests } = this;
    if (!this.requestedIn.has(disk)) this.requestedIn.set(disk, context.durable.epoch);
    if (election.isLeading) {
      this.grantEpoch(pad, disk);
      return;
    }
    if (!context.votes) return;
    const requestCount = (epochRequests.get(disk) ?? 0) + 1;
    epochRequests.set(disk, requestCount);
    // Back off exponentially: try when the count reaches 1, 2, 4, ... times the threshold.
    const rounds = requestCount / context.helpThreshold;
    if (!Number.isInteger(Math.log2(rounds)) || rounds < 1) return;
    this.planMint(pad, 'pad-lost-disk', disk);
    this.claimDisk = disk;
    election.appoint();
  }

  /** One epoch serves all controllers that asked before it was claimed, and their repeated requests. */
  private grantEpoch(pad: Pad, disk: number): void {
    const { epoch } = this.election.leader!;
    if (epoch <= this.requestedIn.get(disk)! || this.isDeposed(pad.view)) {
      this.replaceToken(pad, 'pad-lost-disk', disk);
      return;
    }
    this.context.send({ kind: 'coordinator', epoch, disk });
    if (pad.view.fence.epoch < epoch) this.replaceToken(pad, 'pad-lost-disk');
  }

  private mint(pad: Pad, reason: MintReason): void {
    const { context } = this;
    const { view, turn, index } = pad;
    const { holder } = view;
    const { epoch } = this.election.leader!;
    const fence = { epoch, counter: 1 };
    this.mintedEpoch.set(index, epoch);
    // A silent holder loses its position, and requests again if it is alive. The receiver of a
    // stuck TOKEN may only be unable to hear the sender, so it is not dropped, unless this leader
    // was the sender. After an outage the holder always goes first.
    const isUnreached = reason === 'token-stuck' && !turn.token.passing;
    if (this.isAfterOutage(pad)) {
      this.excuseHolder(pad);
      view.putHolderFirst();
    } else if (holder !== null && holder !== context.self && !isUnreached)
      view.noteLastServed(holder);
    this.mintedAtMs[index] = context.now;
    pad.dropOlder(epoch);
    turn.token.mint(fence);
    view.observe(fence, context.self);
    turn.settleCancelledRequest();
    context.event({ event: 'mint', pad: index, fence, reason });
    turn.proceed();
    if (!turn.entry) turn.token.sendHold();
    this.watchHolder(pad);
  }

  /**
   * Called on the leader for each message about a pad. Starts watching a new holder, or records a
   * sign of life from the current one.
   */
  noteSign(pad: Pad, from: MemberIndex, kind: MessageKind): void {
    const { context } = this;
    const { holder } = pad.view;
    const { watch, watchedMember } = this.watched![pad.index]!;
    if (from === holder && SHOWS_POSSESSION.has(kind)) this.excusedAtMs[pad.index] = undefined;
    if (!watch || watchedMember === null || watchedMember !== holder) this.watchHolder(pad);
    else if (from === holder && SHOWS_POSSESSION.has(kind)) {
      if (noteSign(watch, context.quietMs, watch.intervalMs))
        context.event({ event: 'trust', member: from });
      this.setHolderTimer(pad.index, watch);
    }
  }

  /** Starts watching the presumed holder of the token. */
  private watchHolder(pad: Pad): void {
    const { context } = this;
    const { index } = pad;
    const { holder } = pad.view;
    const watched = this.watched![index]!;
    if (holder === null || holder === context.self) {
      const lost = holder === null || !pad.turn.hasToken;
      if (lost && watched.watchedMember === NO_HOLDER) return;
      watched.watchedMember = lost ? NO_HOLDER : context.self;
      watched.watch = null;
      if (lost) context.setTimer('holder', context.now + 2 * context.timing.beatMs, index);
      else context.clearTimer('holder', index);
      return;
    }
    const extraIntervals = watched.watch?.extraIntervals ?? 0;
    watched.watch = { ...startWatch(context.quietMs, this.paceMs), extraIntervals };
    watched.watchedMember = holder;
    this.setHolderTimer(index, watched.watch);
  }

  private setHolderTimer(pad: PadIndex, watch: Watch): void {
    const { context } = this;
    context.setTimer('holder', context.now + suspectInMs(context, watch), pad);
  }

  /** The holder has timed out, or no holder is known. */
  onHolderTimer(pad: Pad): void {
    const { context, election } = this;
    if (!election.isLeading) return;
    const { view, index } = pad;
    const { holder } = view;
    if (holder === context.self && pad.turn.hasToken) return;
    if (this.mayReturn(pad, 'holder-silent')) {
      context.setTimer('holder', Math.max(this.graceUntilMs(pad), this.aliveUntilMs(pad)), index);
      return;
    }
    const watched = this.watched![index]!;
    watched.watchedMember = null;
    if (holder !== null && holder !== context.self && watched.watch) {
      watched.watch.suspected = true;
      context.stalls.noteSuspect(holder, watched.watch.heardAtMs);
      context.event({ event: 'suspect', member: holder });
    }
    this.replaceToken(pad, 'holder-silent');
  }

  /** Broadcasts BEAT with the leader's epoch and the location of each token. */
  onBeatTimer(): void {
    const { context, election, pads } = this;
    if (!election.isLeading) return;
    for (const { view } of pads) view.forgetOldEntry();
    const idle = pads.every((pad) => pad.view.isHolderDocked || pad.isQuiet);
    const intervalMs = this.intervalMs(idle);
    context.send({
      kind: 'beat',
      epoch: election.leader!.epoch,
      idle,
      ...(election.appointed === context.self ? { appointed: true } : {}),
      pads: beatSummary(context, pads),
      ...context.rosterField,
    });
    context.setTimer('beat', context.now + intervalMs);
    this.setPace(intervalMs);
    // Other holders answer after receiving the BEAT, so our own HOLD goes one position later.
    for (const { turn, view, index } of pads)
      if (!view.isHolderDocked) turn.token.answerBeat(index + 1);
  }

  /** Handles another robot's COORDINATOR. Returns whether it was accepted. */
  handleCoordinator(from: MemberIndex, { epoch, disk }: Coordinator): boolean {
    const { context, election, pads } = this;
    if (!election.handleLeader(from, epoch, context.timing.beatMs)) return false;
    this.end();
    const own = padOf(context.roster, context.self);
    if (own !== null && disk !== 0 && disk === context.durable.disk)
      pads[own]!.acceptor?.setFloor(epoch);
    return true;
  }

  /** Handles another robot's BEAT. */
  handleBeat(from: MemberIndex, { epoch, idle, appointed, pads }: Beat): void {
    if (!this.election.handleLeader(from, epoch, this.intervalMs(idle), appointed)) return;
    this.end();
    for (const pad of this.pads) {
      const reported = pads[pad.index];
      pad.view.forgetOldEntry();
      if (reported) pad.handleBeat(from, reported.fence, reported.holder);
    }
  }

  /** The time from one BEAT to the next. */
  private intervalMs(idle: boolean): number {
    const { beatMs, idleFactor } = this.context.timing;
    return idle ? beatMs * idleFactor : beatMs;
  }

  /** Changes the beat interval. Holders answer beats, so their watches use the same interval. */
  private setPace(intervalMs: number): void {
    this.paceMs = intervalMs;
    this.watched?.forEach(({ watch }, pad) => {
      if (!watch || watch.intervalMs === intervalMs) return;
      watch.intervalMs = intervalMs;
      watch.heardAtMs = this.context.quietMs;
      this.setHolderTimer(pad, watch);
    });
  }

  /** Leaves the idle pace, because a robot wants a pad. */
  speedUp(): void {
    const { context } = this;
    const { beatMs } = context.timing;
    if (!this.election.isLeading) return;
    this.setPace(beatMs);
    const soonMs = context.now + beatMs / 2;
    const dueMs = context.timers.get('beat');
    if (dueMs === undefined || dueMs > soonMs + beatMs) context.setTimer('beat', soonMs);
  }

  /** Brings the next BEAT forward, for a member that may not know the leader. */
  beatNow(): void {
    const { context } = this;
    const dueMs = context.timers.get('beat');
    const soonMs = context.now + context.timing.slotMs + context.answersMs;
    if (this.election.isLeading && dueMs !== undefined && dueMs > soonMs)
      context.setTimer('beat', soonMs);
  }
}
