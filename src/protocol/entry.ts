/**
 * The robot's side of admission: one entry, from its first ENTER to its exit.
 *
 * The robot may occupy the pad once a quorum of acceptors has admitted the same attempt. That right
 * ends at the attempt's send time plus the lease, shortened by the drift bound (Gray & Cheriton
 * 1989; S1). ADMITs of different attempts never combine (docs/protocol.md, "Admission").
 */
import type { PadUse } from './attempt.ts';
import type { Context } from './context.ts';
import { type Fence, isSame } from './fence.ts';
import type { Admit, Refuse } from './message.ts';
import { acceptorCount, canAdmit, rosterMark } from './pad-guards.ts';
import type { Group, MemberIndex, PadIndex } from './roster.ts';
import type { ExitReason } from './step.ts';
import { timerKey } from './timers.ts';
import { beliefMs, dockedLeaseOf, reservedLeaseOf } from './timing.ts';

interface SentAttempt {
  readonly number: number;
  readonly sentAtMs: number;
  /** For each acceptor that refused, how long to wait before asking again. */
  readonly refusals: Map<MemberIndex, number>;
  /** The acceptors that answered, except those that lost their disk and so will never admit. */
  readonly answeredBy: Set<MemberIndex>;
  /** The granted lease lengths. */
  readonly grantsMs: Map<MemberIndex, number>;
  /** A robot without a mandate has granted it. */
  needsController: boolean;
}

/** More attempts than can be in flight when a round trip takes most of a lease. */
const ATTEMPTS_KEPT = 64;
/** A renewal is overdue after this many unanswered attempts. */
const OVERDUE_ATTEMPTS = 3;
/** After this many unanswered attempts, the back-off has reached its limit without helping. */
const BACKED_OFF_ATTEMPTS = 8;
/**
 * A robot yields its turn after this many leases without an answer from a quorum. By then the
 * ordinary lease of a robot that went silent has ended.
 */
export const UNANSWERED_LEASES = 2;

export class Entry {
  readonly fence: Fence;
  /** The robot may occupy the pad until this time; null until it is admitted. */
  untilMs: number | null = null;
  /**
   * A newer token exists. Do not pass the token on, and renew only if docked (docs/protocol.md,
   * "Minting").
   */
  orphaned = false;
  /** The robot is on the pad and requests the docked lease. */
  docked = false;
  /** With the last renewal, a quorum has promised to keep other robots out after the lease. */
  isReserved = false;
  /** An operator has revoked this entry. */
  revoked = false;
  /**
   * The robot has released this entry, because only a minority granted it. Its ENTERs now only ask
   * whether a quorum would grant the next one (docs/protocol.md, "Grants without a quorum").
   */
  isWithdrawn = false;
  /** When an acceptor first recorded this entry; null before that. */
  private recordedAtMs: number | null = null;
  /** A robot has granted this entry without a mandate. */
  private needsController = false;
  /** The previous entry of this token, which each ENTER reports as over. */
  private readonly released: Fence | null;
  private attempts: SentAttempt[] = [];
  lastAttempt = 0;
  /** The previous incarnation began this entry. */
  isInherited = false;
  /** Undefined before the admission, and for an inherited entry whose stored record lacks it. */
  admittedAtMs: number | undefined;
  /** The acceptors that no longer have the lease of an inherited entry. */
  private endedAt: readonly MemberIndex[] = [];
  private use: PadUse = 'charge';
  /** Attempts since the last one that a quorum admitted. */
  private unanswered = 0;
  /** The entry was revoked or the robot was removed from the roster, so renewals have stopped. */
  private dismissed = false;
  /** `must-leave` has been output for the current lease. */
  private leaveNotified = false;
  /** When a quorum last answered one attempt, with ADMIT or REFUSE. Initially the entry's start. */
  private answeredAtMs: number;
  private readonly context: Context;
  private readonly pad: PadIndex;

  /** `waitedMs` is unanswered time carried over from earlier turns. */
  constructor(
    context: Context,
    pad: PadIndex,
    fence: Fence,
    released: Fence | null,
    waitedMs: number,
  ) {
    this.context = context;
    this.pad = pad;
    this.fence = fence;
    this.released = released;
    // Leave the acceptors at least one beat to answer.
    const maxMs = UNANSWERED_LEASES * context.timing.leaseMs - context.timing.beatMs;
    this.answeredAtMs = context.quietMs - Math.min(waitedMs, maxMs);
  }

  /** The time since a quorum last answered. */
  get waitedMs(): number {
    return this.context.quietMs - this.answeredAtMs;
  }

  /** The robot is not admitted, and no quorum has answered for so long that it should yield. */
  get hasTimedOut(): boolean {
    const maxMs = UNANSWERED_LEASES * this.context.timing.leaseMs;
    return this.untilMs === null && this.waitedMs >= maxMs;
  }

  /** The robot is not admitted, and an acceptor has refused its last attempt. */
  get isRefused(): boolean {
    return this.untilMs === null && (this.attempts.at(-1)?.refusals.size ?? 0) > 0;
  }

  /** How long some acceptor has had this entry on record without the robot being admitted. */
  get unconfirmedMs(): number {
    const { recordedAtMs, untilMs, isInherited, isWithdrawn, context } = this;
    const isOpen = untilMs === null && !isInherited && !isWithdrawn;
    return isOpen && recordedAtMs !== null ? context.quietMs - recordedAtMs : 0;
  }

  withdraw(): void {
    this.context.assert(this.untilMs === null, 'a robot withdraws an entry only before admission');
    this.isWithdrawn = true;
    this.forgetAnswers();
    this.sendExit();
  }

  /** Counts an acceptor that would grant the next entry. Returns true if a quorum would. */
  noteWilling(from: MemberIndex, number: number): boolean {
    const attempt = this.attempts.findLast((candidate) => candidate.number === number);
    if (!attempt) return false;
    this.noteAnswer(attempt, from);
    return this.isQuorum(attempt.grantsMs.set(from, 0), attempt);
  }

  get mayRenew(): boolean {
    return !this.dismissed && (this.docked || !this.orphaned);
  }

  get isRenewalOverdue(): boolean {
    return this.untilMs !== null && this.unanswered >= OVERDUE_ATTEMPTS;
  }

  /**
   * Switches to the docked lease. Asks immediately if that lease is longer, the token is void, or
   * the use of the pad has changed.
   */
  dock(use: PadUse = 'charge'): void {
    const { timing } = this.context;
    this.context.assert(this.untilMs !== null, 'a robot docks only after its admission');
    if (this.untilMs === null) return;
    let isNews = use !== this.use;
    this.use = use;
    if (!this.docked && timing.dockedLeaseMs !== undefined) {
      this.docked = true;
      isNews ||= this.orphaned || dockedLeaseOf(timing) > timing.leaseMs;
    }
    if (this.mayRenew && isNews) this.sendEnter();
  }

  /** Continues a docked entry of the previous incarnation, whose token is gone. */
  inherit(lastAttempt: number, admittedAtMs: number | undefined): void {
    this.admittedAtMs = admittedAtMs;
    this.isInherited = true;
    this.orphaned = true;
    this.docked = true;
    this.lastAttempt = lastAttempt;
    this.sendEnter();
  }

  /** Counts a refusal of an inherited entry. Returns true if no quorum can renew its lease. */
  noteEnded(from: MemberIndex): boolean {
    if (!this.endedAt.includes(from)) this.endedAt = [...this.endedAt, from];
    return !this.isQuorum({ has: (one) => !this.endedAt.includes(one) }, this.attempts.at(-1));
  }

  private isQuorum(group: Group, attempt: SentAttempt | undefined): boolean {
    return canAdmit(this.context.roster, this.pad, group, attempt?.needsController);
  }

  /** Brings a scheduled ENTER forward to `atMs`. */
  sendEnterBy(atMs: number): void {
    const { context, pad } = this;
    const { timers } = context;
    if (atMs < (timers.get(timerKey('enter', pad)) ?? timers.get(timerKey('retry', pad)) ?? atMs))
      context.setTimer('enter', atMs, pad);
  }

  /** On a shared channel, lets the answers for another pad finish. Lower pads then go first. */
  giveWay(): void {
    const { context, pad } = this;
    const freeAtMs = context.now + (3 + 1.5 * pad) * context.timing.staggerMs;
    for (const timer of ['enter', 'retry'] as const)
      if ((context.timers.get(timerKey(timer, pad)) ?? freeAtMs) < freeAtMs)
        context.setTimer(timer, freeAtMs, pad);
  }

  /** Sends the next ENTER. After admission this is a renewal. */
  sendEnter(): void {
    const { context, pad } = this;
    const { timing, now } = context;
    this.lastAttempt += 1;
    this.unanswered += 1;
    this.attempts.push({
      number: this.lastAttempt,
      sentAtMs: now,
      refusals: new Map(),
      answeredBy: new Set(),
      grantsMs: new Map(),
      needsController: this.isWithdrawn && this.needsController,
    });
    if (this.attempts.length > ATTEMPTS_KEPT) this.attempts.shift();
    context.send({
      kind: 'enter',
      pad,
      fence: this.fence,
      attempt: this.lastAttempt,
      ...(this.docked && { isDocked: true }),
      ...(this.use !== 'charge' && { use: this.use }),
      released: this.released,
      ...this.rosterField(),
    });
    const backOff = this.isLosingFrames ? 1 : Math.min(8, 1.5 ** (this.unanswered - 1));
    const waitMs = this.answerTimeMs() * backOff;
    this.retryIn(Math.min(waitMs, timing.leaseMs / 4));
    // A busy network may delay the retry, but several attempts must still fit into a lease.
    const leftMs = Math.max(timing.leaseMs, (this.untilMs ?? now) - now);
    context.setTimer('enter', now + leftMs / 4, pad);
  }

  private retryIn(waitMs: number): void {
    const { context, pad } = this;
    context.clearTimer('enter', pad);
    context.setTimer('retry', context.now + waitMs, pad);
  }

  /** A quorum is granting the renewals, but never the same one, so only more attempts can help. */
  private get isLosingFrames(): boolean {
    if (!this.docked || this.unanswered < BACKED_OFF_ATTEMPTS) return false;
    const recent = this.attempts.slice(-1 - OVERDUE_ATTEMPTS);
    if (recent.some((each) => this.isQuorum(each.grantsMs, each))) return false;
    const has = (one: MemberIndex): boolean => recent.some(({ grantsMs }) => grantsMs.has(one));
    return this.isQuorum(
      { has },
      recent.find(({ needsController }) => needsController),
    );
  }

  /** Where robots accept, all must count quorums by the same roster version. */
  private rosterField(): { roster?: number } {
    const { roster, version } = this.context;
    const mark = rosterMark(roster.pads[this.pad]!, version);
    return mark > 0 ? { roster: mark } : {};
  }

  /** How long all acceptors need to answer an ENTER. */
  private answerTimeMs(): number {
    const { timing, roster, frameMs, isStaggered } = this.context;
    // The timing of a shared channel already includes an exchange of two frames.
    return timing.retryMs + (acceptorCount(roster, this.pad) + (isStaggered ? -1 : 3)) * frameMs;
  }

  private noteAnswer(attempt: SentAttempt, from: MemberIndex): void {
    if (this.isQuorum(attempt.answeredBy.add(from), attempt))
      this.answeredAtMs = this.context.quietMs;
  }

  /** Counts an ADMIT. Returns true if it completes the first quorum of this entry. */
  noteAdmit(from: MemberIndex, admit: Admit): boolean {
    const { context, pad } = this;
    const { timing, now } = context;
    const attempt = this.attempts.findLast((candidate) => candidate.number === admit.attempt);
    if (!isSame(admit.fence, this.fence) || !attempt || attempt.grantsMs.has(from)) return false;
    const grants = attempt.grantsMs.set(from, admit.leaseMs);
    if (admit.needsController) attempt.needsController = this.needsController = true;
    else this.recordedAtMs ??= context.quietMs;
    this.noteAnswer(attempt, from);
    if (!this.isQuorum(grants, attempt)) return false;
    const isGranted = (test: (ms: number) => boolean): boolean =>
      this.isQuorum({ has: (one) => test(grants.get(one) ?? -1) }, attempt);
    this.isReserved =
      this.docked && !this.dismissed && isGranted((ms) => ms === reservedLeaseOf(timing));
    // The longest lease that a whole quorum has granted.
    const leaseMs = [...new Set(grants.values())]
      .sort((a, b) => b - a)
      .find((leastMs) => isGranted((ms) => ms >= leastMs))!;
    const untilMs = attempt.sentAtMs + beliefMs(leaseMs, timing.drift);
    if (untilMs <= now || (this.untilMs !== null && untilMs <= this.untilMs)) return false;
    const first = this.untilMs === null;
    const departMs = untilMs - context.config.body.undockMs - timing.slotMs;
    // A grant that has waited for a slow disk may leave no time to set out. A later one follows.
    const isOvertaken = (each: SentAttempt): boolean =>
      each.number > attempt.number && each.answeredBy.has(from);
    if (first && !this.isInherited && departMs <= now && this.attempts.some(isOvertaken))
      return false;
    this.untilMs = untilMs;
    this.unanswered = 0;
    this.leaveNotified = false;
    if (first && !this.isInherited) this.admittedAtMs = now;
    const stay = this.admittedAtMs !== undefined && { stayMs: Math.round(now - this.admittedAtMs) };
    const resumed = first && this.isInherited && { resumed: true as const, ...stay };
    context.event({
      event: first ? 'enter' : 'renew',
      pad,
      fence: this.fence,
      untilMs,
      ...resumed,
    });
    context.clearTimer('retry', pad);
    if (this.mayRenew) this.planRenewal(leaseMs, departMs - now);
    else context.clearTimer('enter', pad);
    context.setTimer('depart', departMs, pad);
    context.setTimer('expire', untilMs, pad);
    return first;
  }

  /**
   * Schedules the next renewal. `usableMs` is the time left before the robot must start leaving.
   * Two attempts must fit into it, since one may be lost. The gap counts from the latest attempt,
   * which may still be in flight on a slow medium.
   */
  private planRenewal(leaseMs: number, usableMs: number): void {
    const { context, pad } = this;
    const maxGapMs = Math.max(this.answerTimeMs(), (usableMs - this.answerTimeMs()) / 2);
    const gapMs = Math.min(context.renewAfterMs(leaseMs, pad), maxGapMs);
    context.setTimer('enter', Math.max(context.now, this.attempts.at(-1)!.sentAtMs + gapMs), pad);
  }

  /**
   * Counts a refusal. Once the attempt cannot reach a quorum, the next one is scheduled for when
   * enough acceptors expect to admit. Until then the normal retry timer applies.
   */
  noteRefusal(from: MemberIndex, refuse: Refuse): void {
    const { timing } = this.context;
    const attempt = this.attempts.findLast((candidate) => candidate.number === refuse.attempt);
    if (this.untilMs !== null || !attempt || attempt.number !== this.lastAttempt) return;
    // A quarantine may end early.
    const maxMs =
      refuse.reason === 'quarantine' ? timing.beatMs * timing.idleFactor : refuse.waitMs;
    attempt.refusals.set(from, Math.min(refuse.waitMs, maxMs));
    if (refuse.reason !== 'lost-disk') this.noteAnswer(attempt, from);
    const admitsIn = (ms: number): boolean =>
      this.isQuorum({ has: (one) => (attempt.refusals.get(one) ?? -1) <= ms }, attempt);
    if (admitsIn(-1)) return;
    const waitMs = [...attempt.refusals.values()].sort((a, b) => a - b).find(admitsIn);
    if (waitMs === undefined) return;
    // An entry on record must be withdrawn in time.
    const maxWaitMs =
      this.recordedAtMs === null || this.isWithdrawn ? timing.leaseMs : timing.beatMs;
    this.retryIn(Math.min(Math.max(waitMs, 1), maxWaitMs));
  }

  /**
   * Discards open attempts after the acceptors changed or one restarted, so late ADMITs do not
   * count.
   */
  forgetAnswers(): void {
    this.attempts = [];
  }

  /** Tells the role to leave, because the lease was not renewed in time. */
  notifyMustLeave(): void {
    if (!this.untilMs || this.leaveNotified) return;
    this.leaveNotified = true;
    const revoked = this.dismissed ? { revoked: true as const } : {};
    this.context.output({ do: 'must-leave', pad: this.pad, byMs: this.untilMs, ...revoked });
  }

  /** Stops renewing and tells the role to leave immediately. */
  leaveNow(): void {
    this.dismissed = true;
    this.context.clearTimer('enter', this.pad);
    this.notifyMustLeave();
  }

  sendExit(): void {
    this.context.send({ kind: 'exit', pad: this.pad, fence: this.fence });
  }

  /**
   * Ends the robot's right to occupy the pad. Must precede any message that releases the fence
   * (S1).
   */
  end(reason: ExitReason): void {
    const { context, pad, fence } = this;
    for (const timer of ['enter', 'retry', 'depart', 'expire'] as const)
      context.clearTimer(timer, pad);
    if (this.untilMs === null) return;
    context.event({ event: 'exit', pad, fence, reason });
    context.output({ do: 'exited', pad, reason });
  }
}
