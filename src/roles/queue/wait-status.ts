/**
 * Infers why a robot is waiting from what it overhears of the pads' acceptors. The result is for
 * operators only: no decision of the robot depends on it.
 */
import {
  canAdmit,
  controllerOf,
  dockedLeaseOf,
  hasController,
  isMember,
  type Member,
  type MemberIndex,
  type Message,
  type MessageKind,
  type PadIndex,
  padOf,
  type Refuse,
  type RefuseReason,
  robotsAccept,
  type Timing,
} from '../../protocol/index.ts';
import { START_WITHIN_MS } from '../body.ts';
import type { PadOutlook } from './outlook.ts';

/** Why a robot that has requested a pad is not yet approaching it. */
export type WaitReason =
  | 'queue' // other robots come first, or its turn is about to begin
  | 'joining' // its disk is new, and it waits for others to answer
  | 'not-a-member' // it has not been added to the swarm, or was removed
  | 'members-disagree' // robots guard the pad, and admit no robot during a fork
  | 'pad-starting' // the pad is in quarantine after a start
  | 'occupant-silent' // the docked robot no longer renews, and its lease has to run out
  | 'pad-blocked' // something stands on the pad without a lease
  | 'pad-fault' // the pad is not safe to use
  | 'pad-out-of-service' // an operator has put the pad on hold, or drains it
  | 'pad-unreachable' // the pad's controller does not answer
  | 'no-majority'; // robots guard the pad, and too few of them answer

export interface Wait {
  readonly pad: PadIndex;
  readonly reason: WaitReason;
  /** The position in the pad's queue; 1 is next. */
  readonly position: number;
  /** For `pad-starting` and `occupant-silent`: the maximum remaining time, if time ends the wait. */
  readonly secondsLeft?: number;
}

const REASON_BY_REFUSAL: Readonly<Partial<Record<RefuseReason, WaitReason>>> = {
  quarantine: 'pad-starting',
  occupied: 'queue',
  contact: 'pad-blocked',
  fault: 'pad-fault',
  held: 'pad-out-of-service',
  draining: 'pad-out-of-service',
};

/** Message kinds that robots send as acceptors or voters. */
const VOTER_KINDS: ReadonlySet<MessageKind> = new Set([
  'admit',
  'refuse',
  'docking',
  'election',
  'answer',
  'claim',
  'vote',
  'beat',
]);

/** Longer than a controller waits before it issues a token. */
const SILENT_BEATS = 30;
const NEVER = Number.POSITIVE_INFINITY;

interface Refusal {
  readonly reason: WaitReason;
  /** Another robot has a lease, which this robot may not have overheard. */
  readonly isForLease: boolean;
  readonly isFromController: boolean;
  /** When the pad first gave this reason. */
  readonly sinceMs: number;
  readonly untilMs: number;
}

export class WaitStatus {
  /** Null while the robot is not waiting. */
  private wait: Wait | null = null;
  private sinceMs = 0;
  private wasDocked = false;
  /**
   * By member: when it was last heard as an acceptor or voter. For a controller, any frame counts.
   */
  private readonly heardAtMs: number[] = [];
  /** By pad: the last answer, if it was a refusal with a lasting cause. */
  private readonly refusals: (Refusal | null)[] = [];
  /** By pad: when its docked robot restarted, if it has not renewed its lease since. */
  private readonly restartedAtMs: (number | null)[] = [];
  private readonly member: Member;
  private readonly timing: Timing;
  private readonly emit: (wait: Wait) => void;

  constructor(member: Member, timing: Timing, emit: (wait: Wait) => void) {
    this.member = member;
    this.timing = timing;
    this.emit = emit;
  }

  get current(): Wait | null {
    return this.wait;
  }

  observe(from: MemberIndex, message: Message, nowMs: number): void {
    const { kind } = message;
    if (kind === 'refuse' && message.reason === 'lost-disk' && !this.isController(from)) return;
    if (VOTER_KINDS.has(kind) || kind === 'enter' || this.isController(from))
      this.heardAtMs[from] = nowMs;
    if (kind === 'refuse') this.noteRefusal(from, message, nowMs);
    if (kind === 'admit') this.noteAdmission(from, message.pad);
    if (kind === 'hello' && !message.offPad) this.noteHello(from, nowMs);
    const hasLeft = kind === 'exit' || (kind === 'docking' && message.hasLeft);
    if (hasLeft && this.refusals[message.pad]?.isForLease) this.refusals[message.pad] = null;
  }

  /** Called before the protocol forgets the lease of the previous incarnation. */
  private noteHello(robot: MemberIndex, nowMs: number): void {
    for (const { index, view } of this.member.pads)
      if (view.docked?.robot === robot) this.restartedAtMs[index] ??= nowMs;
  }

  /** With the guard `hub`, the hub and a robot must agree, and either may be in quarantine alone. */
  private noteAdmission(from: MemberIndex, pad: PadIndex): void {
    this.restartedAtMs[pad] = null;
    const refusal = this.refusals[pad];
    const isOtherSide = refusal?.isFromController !== this.isController(from);
    if (refusal?.reason !== 'pad-starting' || !isOtherSide) this.refusals[pad] = null;
  }

  private noteRefusal(from: MemberIndex, refuse: Refuse, nowMs: number): void {
    const { pad, robot, attempt, waitMs } = refuse;
    // A draining pad still serves other robots.
    if (refuse.reason === 'draining' && robot !== this.member.facts.self) return;
    const last = this.refusals[pad];
    // `stale` is the answer of an acceptor that would grant a withdrawn entry's successor.
    const isOtherSide = last?.isFromController !== this.isController(from);
    if (refuse.reason === 'stale' && last?.reason === 'pad-starting' && isOtherSide) return;
    const isForLease = refuse.reason === 'occupied';
    const isOverdue = isForLease && (attempt === 0 || last?.reason === 'occupant-silent');
    const reason = isOverdue ? 'occupant-silent' : REASON_BY_REFUSAL[refuse.reason];
    const expires = !isOverdue && (isForLease || reason === 'pad-starting');
    const untilMs = expires ? nowMs + waitMs : NEVER;
    const sinceMs = last && last.reason === reason && nowMs < last.untilMs ? last.sinceMs : nowMs;
    const isFromController = this.isController(from);
    this.refusals[pad] = reason ? { reason, isForLease, isFromController, sinceMs, untilMs } : null;
  }

  /** `outlook` is that of the awaited pad or corridor, or null. Emits each change. */
  update(outlook: Pick<PadOutlook, 'pad' | 'before'> | null, nowMs: number): void {
    const before = this.wait;
    if (outlook === null) {
      this.wait = null;
      return;
    }
    const { pad } = outlook;
    if (before?.pad !== pad) this.sinceMs = nowMs;
    const reason = this.allowForRestart(this.reasonAt(pad, nowMs), pad, nowMs);
    const position = outlook.before + 1;
    const secondsLeft = this.secondsLeftAt(pad, reason, nowMs);
    const isSame =
      before?.pad === pad &&
      before.reason === reason &&
      before.position === position &&
      (before.secondsLeft === undefined) === (secondsLeft === null);
    if (isSame && secondsLeft === null) return;
    this.wait = { pad, reason, position, ...(secondsLeft !== null && { secondsLeft }) };
    if (!isSame) this.emit(this.wait);
  }

  /** Null unless time alone is known to end the wait. */
  private secondsLeftAt(pad: PadIndex, reason: WaitReason, nowMs: number): number | null {
    const refusal = this.refusals[pad];
    if (!refusal || reason !== 'pad-starting' || refusal.untilMs === NEVER) return null;
    // A quarantine hides a recorded occupant, which the pad announces once per renewal interval.
    const intervalMs = this.member.facts.renewAfterMs(dockedLeaseOf(this.timing), pad);
    if (nowMs - refusal.sinceMs < 2 * intervalMs) return null;
    return Math.ceil((refusal.untilMs - nowMs) / 1000);
  }

  /** A docked robot that has restarted renews its lease only once its program reports. */
  private allowForRestart(reason: WaitReason, pad: PadIndex, nowMs: number): WaitReason {
    if (reason !== 'pad-blocked' && reason !== 'occupant-silent') return reason;
    const atMs = this.restartedAtMs[pad] ?? null;
    return atMs !== null && nowMs - atMs < START_WITHIN_MS ? 'queue' : reason;
  }

  private reasonAt(pad: PadIndex, nowMs: number): WaitReason {
    const { member } = this;
    const { roster } = member.facts;
    const entry = roster.pads[pad]!;
    if (robotsAccept(entry) && member.isForked) return 'members-disagree';
    if (!isMember(roster, member.facts.self)) return 'not-a-member';
    if (this.isSilent(pad, nowMs)) return hasController(entry) ? 'pad-unreachable' : 'no-majority';
    if (this.waitsForOccupant(pad)) return 'pad-blocked';
    const refusal = this.refusals[pad];
    if (refusal && refusal.reason !== 'queue' && nowMs < refusal.untilMs) return refusal.reason;
    return member.isJoining(pad) ? 'joining' : 'queue';
  }

  /** The pad's record keeps this robot out, for no known time. */
  private waitsForOccupant(pad: PadIndex): boolean {
    const { pads, facts } = this.member;
    return pads[pad]!.missing.some((robot) => robot !== facts.self);
  }

  /** Whether too few of the pad's acceptors were heard recently to admit a robot. */
  private isSilent(pad: PadIndex, nowMs: number): boolean {
    const { member, timing } = this;
    const { roster, self, votes } = member.facts;
    const usualMs = SILENT_BEATS * timing.beatMs + 12 * member.facts.answersMs;
    const isControlled = !robotsAccept(roster.pads[pad]!);
    // While the pad is occupied, acceptors send only at renewals, or after two missed ones.
    const { docked, inside } = member.pads[pad]!.view;
    const isDocked =
      docked !== null || member.pads[pad]!.missing.length > 0 || !!this.refusals[pad]?.isForLease;
    // Silence that was normal during the last charge does not count against the next turn.
    const wasSilent =
      this.wait?.reason === 'pad-unreachable' || this.wait?.reason === 'no-majority';
    if (this.wasDocked && !isDocked && !wasSilent) this.sinceMs = nowMs;
    this.wasDocked = isDocked;
    const heardAtMs = isControlled ? this.heardAtMs[controllerOf(roster, pad)] : undefined;
    const silentMs = nowMs - Math.max(this.sinceMs, heardAtMs ?? this.sinceMs);
    if (silentMs < usualMs) return false;
    // An unanswered ENTER would extend the timeout, but is no sign of the controller.
    if (isControlled && wasSilent) return true;
    const leaseMs = isDocked ? dockedLeaseOf(timing) : timing.leaseMs;
    const timeoutMs =
      usualMs + (isDocked || inside ? 2 * member.facts.renewAfterMs(leaseMs, pad) : 0);
    if (silentMs < timeoutMs || isControlled) return silentMs >= timeoutMs;
    const has = (other: MemberIndex): boolean =>
      other === self
        ? votes || hasController(roster.pads[pad]!)
        : nowMs - (this.heardAtMs[other] ?? this.sinceMs) < timeoutMs;
    return !canAdmit(roster, pad, { has }, member.needsController(pad));
  }

  private isController(member: MemberIndex): boolean {
    return padOf(this.member.facts.roster, member) !== null;
  }
}
