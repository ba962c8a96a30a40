/** A running member of the model: the real `Member`, with a minimal driver and link. */
import {
  type Durable,
  dockedLeaseOf,
  type GuardName,
  historyName,
  isJoin,
  isJoint,
  type Member,
  type MemberIndex,
  type MemberInput,
  type Message,
} from '../../src/protocol/index.ts';
import { ACTION, kindOf, partOf } from './actions.ts';
import type { Bounds } from './bounds.ts';
import { BROKEN, type Fact, factOf } from './history.ts';
import { sortedSet } from './hub-history.ts';
import { type Header, HubWatch } from './hub-watch.ts';
import { changeOf, repairOf } from './roster-changes.ts';
import { type Position, positionIn, sideOf } from './sides.ts';

/** A frame without its tag. */
export interface SentMessage extends Header {
  readonly from: MemberIndex;
  readonly boot: number;
  readonly message: Message;
}

/** What outlasts a crash of the member. */
export interface Lasting {
  /** The last persisted state, which a restart loads. */
  readonly disk: Durable;
  /** An earlier incarnation has left the body on the pad. */
  readonly onPad: boolean;
  /** The body was admitted, and has not left since. */
  readonly stays: boolean;
  /** The robot has received proof of a fork, and must grant no new lease before this time. */
  readonly blockedUntilMs: number;
  /** The guard in the member's swarm file. */
  readonly guard: GuardName;
  /** With the guard `hub`, the disks whose quorums have admitted the body that `stays`. */
  readonly admittedBy: readonly number[];
}

export function lastingOf(member: Lasting): Lasting {
  const { disk, onPad, stays, blockedUntilMs, guard, admittedBy } = member;
  return { disk, onPad, stays, blockedUntilMs, guard, admittedBy };
}

export const PAD = 0;

export class Incarnation implements Lasting {
  readonly self: MemberIndex;
  readonly member: Member;
  disk: Durable;
  onPad: boolean;
  stays: boolean;
  blockedUntilMs: number;
  readonly guard: GuardName;
  admittedBy: readonly number[];
  private readonly hasLane: boolean;
  /** Null unless the search is about the guard `hub`. */
  private readonly watch: HubWatch | null;
  /** The newest state is on disk, so promises may be sent. */
  isSaved = true;
  /**
   * By peer: the boot number that the link has accepted, or 0. Unlike the real link, this one lets
   * duplicates through, so the core must keep its guarantees without that help.
   */
  readonly believed: number[] = [];

  constructor(self: MemberIndex, member: Member, lasting: Lasting, bounds: Bounds) {
    const { disk, onPad, stays, blockedUntilMs, guard, admittedBy } = lasting;
    this.self = self;
    this.member = member;
    this.disk = disk;
    this.onPad = onPad;
    this.stays = stays;
    this.blockedUntilMs = blockedUntilMs;
    this.guard = guard;
    this.admittedBy = admittedBy;
    this.hasLane = bounds.hasLane ?? false;
    this.watch = bounds.guard === 'hub' ? new HubWatch(member, bounds) : null;
  }

  get untilMs(): number {
    return this.member.layers.pads[PAD]!.turn.entry?.untilMs ?? Number.NEGATIVE_INFINITY;
  }

  get position(): Position {
    const { history, roster } = this.member.facts;
    return { isLive: true, ...positionIn(history), roster, untilMs: this.untilMs };
  }

  /** Returns the messages that were sent and the facts for the invariants. */
  step(
    input: number,
    said: SentMessage | null,
    nowMs: number,
  ): { sends: SentMessage[]; facts: Fact[] } {
    const sends: SentMessage[] = [];
    const facts: Fact[] = [];
    const { self, member, watch } = this;
    let { history } = member.facts;
    let side = sideOf(history);
    // The state may have been interned at a later time than this step's.
    this.member.layers.context.now = 0;
    try {
      const first = said ? this.received(said) : this.own(input, nowMs);
      if (first?.type === 'message' && this.provesFork(first.message))
        this.blockedUntilMs = nowMs + dockedLeaseOf(member.facts.timing);
      const inputs: MemberInput[] = first ? [first] : [];
      for (let next = inputs.shift(); next; next = inputs.shift()) {
        if (watch)
          facts.push(...watch.noteInput(next, next === first ? said?.disk : this.disk.disk));
        for (const output of this.member.step(next, nowMs)) {
          if (member.facts.history !== history) {
            ({ history } = member.facts);
            side = sideOf(history);
            facts.push({ kind: !said || this.mayBranch(nowMs) ? 'branched' : 'adopted', side });
            if (watch)
              facts.push({ kind: 'changed', isAddition: history.at(-1)!.change.do === 'add' });
          }
          if (output.do === 'assertion-failed') throw new Error(output.assumption);
          if (output.do === 'persist') {
            this.isSaved = !this.member.layers.context.saves.haveFailed;
            if (this.isSaved) this.disk = output.durable;
          }
          if (output.do === 'send' && output.durable && !this.isSaved) continue;
          const fact = watch?.factOf(output) ?? factOf(self, side, output);
          if (fact) facts.push(fact);
          if (fact?.kind === 'entered-by')
            this.admittedBy = sortedSet([...this.admittedBy, ...fact.disks]);
          if (fact?.kind === 'admitted' && nowMs < this.blockedUntilMs) facts.push(BROKEN.fork);
          if (output.do === 'entered') {
            this.stays = true;
            if (!this.hasLane) inputs.push({ type: 'docked', pad: PAD });
          }
          if (output.do === 'prove') {
            this.believed[output.peer] = Math.max(this.believed[output.peer] ?? 0, output.boot);
            watch?.noteProof(output);
          }
          if (output.do !== 'send') continue;
          const own = { from: self, boot: this.disk.boot, message: output.message };
          if (output.air) sends.push({ ...own, ...watch?.headerOf(output.message) });
          if (output.self) inputs.push({ type: 'message', ...own, sequence: 0, proven: true });
        }
      }
    } catch (error) {
      facts.push({ kind: 'broke', what: `crash: ${(error as Error).message}` });
    }
    return { sends, facts };
  }

  /** Whether the message shows a guard of a passive pad a history that conflicts with its own. */
  private provesFork(message: Message): boolean {
    const { history, roster } = this.member.facts;
    if (roster.pads[PAD]!.guard !== 'robots') return false;
    if (message.kind !== 'history' || message.version > history.length) return false;
    return message.name !== historyName(history, message.version);
  }

  /**
   * Until it has heard a conflict, a member takes any repair for the next one of its own history,
   * because the first HISTORY may be lost. That can create a third side.
   */
  private mayBranch(nowMs: number): boolean {
    return nowMs >= this.blockedUntilMs && !isJoin(this.member.facts.history.at(-1)!);
  }

  private own(input: number, nowMs: number): MemberInput {
    switch (kindOf(input)) {
      case ACTION.repair:
        // A roll call that hears no robot permits any repair, so its ten calls are left out.
        this.member.layers.context.now = nowMs;
        this.member.layers.membership.repair(repairOf(this.member, partOf(input)));
        return { type: 'tick' };
      case ACTION.change:
        return { type: 'change', change: changeOf(this.member, partOf(input)) };
      case ACTION.hold:
        return { type: 'service', pad: PAD, service: 'held', ...(this.isJoint && { ticket: 1 }) };
      case ACTION.reopen:
        return { type: 'service', pad: PAD, service: 'open' };
      case ACTION.join:
        return { type: 'join' };
      case ACTION.want:
        return { type: 'want', pad: PAD, urgency: 0 };
      case ACTION.failDisk: {
        const saved = this.member.layers.context.saves.newestSave;
        return { type: 'disk', report: { saved, isSlow: false, saveMs: 0, error: 'failed' } };
      }
      case ACTION.dock:
        return { type: 'docked', pad: PAD };
      case ACTION.leave:
        this.vacate();
        return { type: this.member.isUnreleased(PAD) ? 'vacated' : 'leave', pad: PAD };
      case ACTION.offPad:
        this.onPad = false;
        this.vacate();
        return { type: 'off-pad' };
      case ACTION.release:
        return { type: 'release', pad: PAD };
      case ACTION.start:
        return { type: 'start', offPad: !this.onPad, reason: 'start' };
      default:
        return { type: 'tick' };
    }
  }

  private get isJoint(): boolean {
    return isJoint(this.member.facts.roster.pads[PAD]!);
  }

  private vacate(): void {
    this.stays = false;
    this.admittedBy = [];
  }

  /** Applies the link's rules (src/wire/link.ts). Returns null for a dropped frame. */
  private received(said: SentMessage): MemberInput | null {
    const { from, boot, message, sequence = 0 } = said;
    const believed = this.believed[from] ?? 0;
    const introduces = message.kind === 'hello' || message.kind === 'welcome';
    if (believed === 0 && !introduces) return { type: 'stranger', from };
    if (boot < believed && message.kind !== 'hello') return null;
    if (this.watch?.precedesProof(boot, said, message)) return null;
    if (believed !== 0) this.believed[from] = Math.max(believed, boot);
    return { type: 'message', from, boot, sequence, message, proven: believed !== 0 };
  }
}
