/**
 * Infers why a robot is waiting from what it overhears of the pads' acceptors. The result is for
 * operators only: no decision of the robot depends on it.
 */
import {
  controllerOf,
  dockedLeaseOf,
  isMajority,
  isMember,
  type Member,
  type MemberIndex,
  type Message,
  type MessageKind,
  type PadIndex,
  padOf,
  type RefuseReason,
  type Timing,
} from '../../protocol/index.ts';
import type { Wait, WaitReason } from '../role.ts';
import type { PadOutlook } from './outlook.ts';

const REASON_BY_REFUSAL: Readonly<Partial<Record<RefuseReason, WaitReason>>> = {
  quarantine: 'pad-starting',
  contact: 'pad-blocked',
  fault: 'pad-fault',
  held: 'pad-out-of-service',
  draining: 'pad-out-of-service',
};

/** Reasons that expire after a known time. */
const TIMED: ReadonlySet<WaitReason> = new Set(['pad-starting', 'occupant-silent']);

/** Message kinds sent only by robots that can act as acceptors. */
const VOTER_KINDS: ReadonlySet<MessageKind> = new Set([
  'admit',
  'refuse',
  'election',
  'answer',
  'claim',
  'vote',
  'beat',
]);

/** Longer than a controller waits before it issues a token. */
const SILENT_BEATS = 30;

interface Refusal {
  readonly reason: WaitReason;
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
    if (kind !== 'admit' && kind !== 'exit' && kind !== 'refuse') return;
    const isOver = kind === 'exit' && this.refusals[message.pad]?.reason === 'occupant-silent';
    if (kind === 'admit' || isOver) this.refusals[message.pad] = null;
    if (kind !== 'refuse') return;
    // A draining pad still serves other robots.
    if (message.reason === 'draining' && message.robot !== this.member.facts.self) return;
    const wasOverdue = this.refusals[message.pad]?.reason === 'occupant-silent';
    const isOverdue = message.reason === 'occupied' && (message.attempt === 0 || wasOverdue);
    const reason = isOverdue ? 'occupant-silent' : REASON_BY_REFUSAL[message.reason];
    const lastsMs = reason && TIMED.has(reason) ? message.waitMs : Number.POSITIVE_INFINITY;
    this.refusals[message.pad] = reason ? { reason, untilMs: nowMs + lastsMs } : null;
  }

  /** `outlook` is that of the awaited pad or corridor, or null. Emits each change. */
  update(outlook: PadOutlook | null, nowMs: number): void {
    const before = this.wait;
    if (outlook === null) {
      this.wait = null;
      return;
    }
    const { pad } = outlook;
    if (before?.pad !== pad) this.sinceMs = nowMs;
    const reason = this.reasonAt(pad, nowMs);
    const position = outlook.before + 1;
    const isSame = before?.pad === pad && before.reason === reason && before.position === position;
    if (isSame && before.secondsLeft === undefined) return;
    const leftMs = (this.refusals[pad]?.untilMs ?? nowMs) - nowMs;
    const left = TIMED.has(reason) && { secondsLeft: Math.ceil(leftMs / 1000) };
    this.wait = { pad, reason, position, ...left };
    if (!isSame) this.emit(this.wait);
  }

  private reasonAt(pad: PadIndex, nowMs: number): WaitReason {
    const { member } = this;
    const { roster } = member.facts;
    if (!isMember(roster, member.facts.self)) return 'not-a-member';
    if (this.isSilent(pad, nowMs))
      return roster.pads[pad]!.guard === 'robots' ? 'no-majority' : 'pad-unreachable';
    if (this.waitsForOccupant(pad)) return 'pad-blocked';
    const refusal = this.refusals[pad];
    if (refusal && nowMs < refusal.untilMs) return refusal.reason;
    return member.isJoining(pad) ? 'joining' : 'queue';
  }

  /** The pad's record keeps this robot out, for no known time. */
  private waitsForOccupant(pad: PadIndex): boolean {
    const { pads, facts } = this.member;
    const { waitUntilClear = false } = facts.roster.pads[pad]!;
    return waitUntilClear && pads[pad]!.missing.some((robot) => robot !== facts.self);
  }

  /** Whether too few of the pad's acceptors were heard recently to admit a robot. */
  private isSilent(pad: PadIndex, nowMs: number): boolean {
    const { member, timing } = this;
    const { roster, self, votes } = member.facts;
    const usualMs = SILENT_BEATS * timing.beatMs + 12 * member.facts.answersMs;
    const isControlled = roster.pads[pad]!.guard === 'controller';
    // While the pad is occupied, acceptors send only at renewals, or after two missed ones.
    const { docked, inside } = member.pads[pad]!.view;
    const isDocked =
      docked !== null ||
      member.pads[pad]!.missing.length > 0 ||
      this.refusals[pad]?.reason === 'occupant-silent';
    // Silence that was normal during the last charge does not count against the next turn.
    if (this.wasDocked && !isDocked && this.wait?.reason === 'queue') this.sinceMs = nowMs;
    this.wasDocked = isDocked;
    const heardAtMs = isControlled ? this.heardAtMs[controllerOf(roster, pad)] : undefined;
    const silentMs = nowMs - Math.max(this.sinceMs, heardAtMs ?? this.sinceMs);
    if (silentMs < usualMs) return false;
    const leaseMs = isDocked ? dockedLeaseOf(timing) : timing.leaseMs;
    const timeoutMs =
      usualMs + (isDocked || inside ? 2 * member.facts.renewAfterMs(leaseMs, pad) : 0);
    if (silentMs < timeoutMs || isControlled) return silentMs >= timeoutMs;
    const has = (other: MemberIndex): boolean =>
      other === self ? votes : nowMs - (this.heardAtMs[other] ?? this.sinceMs) < timeoutMs;
    return !isMajority(roster, { has });
  }

  private isController(member: MemberIndex): boolean {
    return padOf(this.member.facts.roster, member) !== null;
  }
}
