/**
 * The follower's side of leadership: tracks the leader's beats, suspects a silent leader, and
 * schedules a takeover from a leader of lower rank (Garcia-Molina 1982; docs/protocol.md,
 * "Leader election").
 */
import type { Context } from './context.ts';
import { noteSign, startWatch, suspectAtMs, type Watch } from './detector.ts';
import { type MemberIndex, outranks, ranksAbove } from './roster.ts';

export interface Leadership {
  readonly member: MemberIndex;
  readonly epoch: number;
}

/** A claim fails after it has been sent this many times without a majority. */
export const CLAIM_SENDS = 3;
/** Each failed takeover doubles the wait for the next, up to this many times. */
const MAX_TAKEOVER_DOUBLINGS = 8;

/** The longest time from a claim until its winner is heard. */
export function claimMs({ timing, answersMs }: Context): number {
  return (2 * CLAIM_SENDS + 4) * timing.slotMs + CLAIM_SENDS * answersMs;
}

/** The time until the watched member is suspected; negative once it is overdue. */
export function suspectInMs({ timing, stalls, quietMs, answersMs }: Context, watch: Watch): number {
  return (
    suspectAtMs(watch, timing.slotMs, stalls.toleratedMs(quietMs, answersMs > timing.beatMs)) -
    quietMs
  );
}

export class Follower {
  /** The newest epoch known to be won, and its winner. */
  leader: Leadership | null = null;
  /** The failure detector for the leader; null if there is none or this robot leads. */
  private watch: Watch | null = null;
  /** Takeover attempts since this robot last led. */
  private takeovers = 0;
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  /** A leader is known and not suspected. */
  get hearsLeader(): boolean {
    const { watch, context } = this;
    return watch !== null && !watch.suspected && suspectInMs(context, watch) > 0;
  }

  /**
   * Starts an election unless a leader is heard within `withinMs`, plus one time slot for each
   * higher rank, so that higher ranks go first.
   */
  awaitLeader(withinMs: number): void {
    const { context, leader } = this;
    if (!context.votes) return;
    const slots = ranksAbove(context.roster, context.self, leader?.member ?? null);
    context.setTimer('leader', context.now + withinMs + slots * context.timing.slotMs);
  }

  /** Sets the election timer to when the failure detector would suspect the leader. */
  awaitNextBeat(): void {
    const { watch, context } = this;
    if (!watch) return;
    this.awaitLeader(Math.max(0, suspectInMs(context, watch)));
  }

  /** Marks the leader as suspected. */
  suspect(): void {
    const { leader, watch, context } = this;
    if (!leader || !watch || watch.suspected) return;
    watch.suspected = true;
    context.stalls.noteSuspect(leader.member, watch.heardAtMs);
    context.event({ event: 'suspect', member: leader.member });
  }

  /** Records a message from the leader of the newest epoch. The next is due after `intervalMs`. */
  noteSign(from: MemberIndex, epoch: number, intervalMs: number): void {
    const { leader, watch, context } = this;
    if (!leader || epoch > leader.epoch) this.follow(from, epoch, intervalMs);
    else if (watch && noteSign(watch, context.quietMs, intervalMs))
      context.event({ event: 'trust', member: from });
  }

  private follow(from: MemberIndex, epoch: number, intervalMs: number): void {
    const { context } = this;
    const watch = this.leader?.member === from ? this.watch : null;
    this.leader = { member: from, epoch };
    if (watch) noteSign(watch, context.quietMs, intervalMs);
    else this.watch = startWatch(context.quietMs, intervalMs);
    context.clearTimer('beat');
    context.event({ event: 'leader', leader: from, epoch });
    // A robot that outranks the leader takes over after `stableMs`.
    if (watch) this.reconsiderTakeover();
    else if (this.outranksLeader) this.scheduleTakeover();
    else context.clearTimer('takeover');
  }

  private get outranksLeader(): boolean {
    const { leader, context } = this;
    return leader !== null && outranks(context.roster, context.self, leader.member);
  }

  /** Schedules or cancels the takeover, because ranks may have changed. Keeps a running timer. */
  reconsiderTakeover(): void {
    const { timers } = this.context;
    if (!this.outranksLeader) this.context.clearTimer('takeover');
    else if (!timers.has('takeover')) this.scheduleTakeover();
  }

  private scheduleTakeover(): void {
    const { context, takeovers } = this;
    const { slotMs, stableMs } = context.timing;
    // If several robots outrank the leader, the highest goes first.
    const turnMs = ranksAbove(context.roster, context.self) * claimMs(context);
    const waitMs = stableMs * 2 ** Math.min(takeovers, MAX_TAKEOVER_DOUBLINGS);
    context.setTimer('takeover', context.now + waitMs + turnMs + context.fraction() * slotMs);
  }

  /** Called by the takeover timer. Returns whether to claim now, and schedules the next attempt. */
  tryTakeover(): boolean {
    if (!this.outranksLeader) return false;
    this.takeovers += 1;
    this.scheduleTakeover();
    return true;
  }

  /** A request makes a live leader leave its idle pace, so expect the next beat sooner. */
  expectFastBeat(): void {
    const { watch, context } = this;
    if (!watch || watch.intervalMs <= context.timing.beatMs) return;
    watch.intervalMs = context.timing.beatMs;
    watch.heardAtMs = context.quietMs;
    this.awaitNextBeat();
  }

  /** Records that this robot is the leader of `epoch`. */
  lead(epoch: number): void {
    this.leader = { member: this.context.self, epoch };
    this.watch = null;
    this.takeovers = 0;
  }
}
