/**
 * The local states of the search. Each distinct state of a real `Member`, with its disk and link,
 * is interned as a number. Each distinct step runs once and is memoized.
 *
 * A step depends only on the member's state, the input and the time, so the global search, which
 * meets the same step in many global states, works on integers only.
 */
import {
  type Durable,
  freshDurable,
  isControllerFence,
  Member,
  type MemberConfig,
  type MemberIndex,
  type MemberInput,
  type Message,
  NO_FENCE,
  notesOf,
} from '../../src/protocol/index.ts';
import { whyNotTakePad } from '../../src/roles/index.ts';
import { ACTION } from './actions.ts';
import { hashHigh, hashLow } from './fingerprints.ts';
import { type Fact, factOf } from './history.ts';
import { IntegerTable } from './integer-table.ts';
import { Restorable } from './restorable.ts';
import { Values } from './values.ts';

/** One member between two steps. */
interface Local {
  readonly self: MemberIndex;
  /** The state of the current incarnation; null while the member is down. */
  readonly snapshot: Int32Array | null;
  /** The last persisted state, which a restart loads. */
  readonly disk: Durable;
  /** An earlier incarnation has left the body on the pad. */
  readonly onPad: boolean;
  /** The pad has promised to wait for the body, which has not left since. */
  readonly stays: boolean;
}

/** The side effects of a step, as interned numbers. */
interface Effects {
  /** The messages that go out on the air, in order. */
  readonly sends: readonly number[];
  /** The interned facts for the invariants; 0 for none. */
  readonly facts: number;
}

/** A frame without its tag and sequence number. */
export interface SentMessage {
  readonly from: MemberIndex;
  readonly boot: number;
  readonly message: Message;
}

/** Inputs below this are member actions (actions.ts). The rest are message numbers plus this. */
export const FIRST_MESSAGE = 8;

const PAD = 0;

/** What a member can do in a local state. */
export const CAN = {
  /** The member is running. */
  live: 1,
  want: 2,
  leave: 4,
  /** An earlier incarnation has left the body on the pad. */
  sayOffPad: 8,
  /** The member can release the pad for an operator. */
  release: 16,
  failDisk: 32,
  /** The body may stay on the pad, with or without a lease or a process. */
  stay: 64,
  /** The disk names an occupant of the pad. */
  remember: 128,
} as const;

export class Locals {
  readonly #configs: readonly MemberConfig[];
  readonly #values = new Values();
  readonly #said = new Values();
  readonly #facts = new Values();
  /** By member: the one object that is restored to each state to take a step. */
  readonly #incarnations: Restorable<Incarnation>[] = [];
  readonly #locals: Local[] = [];
  readonly #ids = new IntegerTable();
  readonly #memo = new IntegerTable();
  readonly #effects = new Values();

  /** By local state: what the member can do (`CAN`). */
  readonly can: number[] = [];
  /** By local state: the deadlines, earliest first. */
  readonly deadlinesMs: (readonly number[])[] = [];
  /** By local state: the earliest deadline, or infinity. */
  readonly earliestMs: number[] = [];
  /** By local state: until when the robot believes that it may occupy the pad, or -infinity. */
  readonly untilMs: number[] = [];
  /** By local state: the epoch of the token that the robot holds, or 0. */
  readonly tokenEpoch: number[] = [];

  /** By step: the resulting local state. */
  readonly to: number[] = [];
  /** By step: the number of its `effects`, or 0. */
  readonly did: number[] = [];

  constructor(configs: readonly MemberConfig[]) {
    this.#configs = configs;
  }

  /** Distinct states of members, and distinct steps that the real handlers took. */
  get counts(): { locals: number; steps: number } {
    return { locals: this.#locals.length, steps: this.to.length };
  }

  /** The real member in that state, until the next step; null while it is down. */
  member(local: number): Member | null {
    const { self, snapshot } = this.#locals[local]!;
    return snapshot && this.#incarnations[self]!.restore(snapshot).member;
  }

  /** The name of a timer that is due exactly at `atMs`. */
  timerAt(local: number, atMs: number): string | undefined {
    const timers = this.member(local)?.layers.context.timers;
    return timers?.due(atMs).find((name) => timers.get(name) === atMs);
  }

  said(message: number): SentMessage {
    return this.#said.at(message) as SentMessage;
  }

  facts(facts: number): readonly Fact[] {
    return facts === 0 ? [] : (this.#facts.at(facts) as Fact[]);
  }

  /** A member that is down, with a disk that was never written. */
  fresh(self: MemberIndex): number {
    return this.#down(self, freshDurable(1000 + self), false, false);
  }

  effects(did: number): Effects {
    return this.#effects.at(did) as Effects;
  }

  /** Returns the number of a member's step. `time` is the interned number of `nowMs`. */
  step(local: number, input: number, time: number, nowMs: number): number {
    const known = this.#memo.get(local, time, input);
    if (known >= 0) return known;
    const step = this.to.length;
    this.#memo.set(local, time, input, step);
    if (input === ACTION.crash) this.#crash(local, nowMs);
    else this.#take(local, input, nowMs);
    return step;
  }

  #crash(local: number, nowMs: number): void {
    const { self, disk, onPad, stays } = this.#locals[local]!;
    this.to.push(this.#down(self, disk, onPad || stays || this.untilMs[local]! > nowMs, stays));
    this.did.push(0);
  }

  #take(local: number, input: number, nowMs: number): void {
    const { self, snapshot, disk, onPad, stays } = this.#locals[local]!;
    const said = input >= FIRST_MESSAGE ? this.said(input - FIRST_MESSAGE) : null;
    const restorable = snapshot
      ? this.#incarnations[self]!
      : this.#startIncarnation(self, disk, onPad);
    if (snapshot) restorable.restore(snapshot);
    else restorable.whole.stays = stays;
    const { sends, facts } = restorable.whole.step(input, said, nowMs);
    this.to.push(this.#up(restorable));
    const isQuiet = sends.length === 0 && facts.length === 0;
    this.did.push(isQuiet ? 0 : this.#effects.numberOf(this.#effectsOf(sends, facts)));
  }

  #effectsOf(sends: readonly SentMessage[], facts: readonly Fact[]): Effects {
    return {
      sends: sends.map((said) => this.#said.numberOf(said)),
      facts: facts.length === 0 ? 0 : this.#facts.numberOf(facts),
    };
  }

  /** Starts an incarnation. Each member's first one is kept for restoring all later states. */
  #startIncarnation(self: MemberIndex, disk: Durable, onPad: boolean): Restorable<Incarnation> {
    const member = new Member(this.#configs[self]!, disk, seedOf(self, disk));
    const born = new Restorable(this.#values, new Incarnation(self, member, disk, onPad));
    this.#incarnations[self] ??= born;
    return born;
  }

  #up(restorable: Restorable<Incarnation>): number {
    const { self, member, disk, onPad, stays } = restorable.whole;
    const snapshot = restorable.state();
    return this.#intern({ self, snapshot, disk, onPad, stays }, member, snapshot, restorable.width);
  }

  #down(self: MemberIndex, disk: Durable, onPad: boolean, stays: boolean): number {
    const key = Int32Array.of(self, this.#values.numberOf(disk), Number(onPad) + Number(stays));
    return this.#intern({ self, snapshot: null, disk, onPad, stays }, null, key, key.length);
  }

  /** Interns a local state, which the first `width` integers of `key` identify. */
  #intern(local: Local, member: Member | null, key: Int32Array, width: number): number {
    const low = hashLow(key, width);
    const high = hashHigh(key, width);
    const known = this.#ids.get(low, high, width);
    if (known >= 0) return known;
    this.#ids.set(low, high, width, this.#locals.length);
    this.#precompute(member, local);
    return this.#locals.push({ ...local, snapshot: local.snapshot?.slice() ?? null }) - 1;
  }

  /** Precomputes the lookup tables for a new local state. */
  #precompute(member: Member | null, { self, onPad, stays, disk }: Local): void {
    const turn = member?.layers.pads[PAD]?.turn;
    const isRobot = member?.facts.roster.robots[self] !== undefined;
    const canWant = isRobot && !onPad && !turn?.want && !turn?.entry;
    const canRelease = member && whyNotTakePad(member, PAD) === null;
    this.can.push(
      (member ? CAN.live : 0) |
        (canWant ? CAN.want : 0) |
        (turn?.entry?.untilMs || turn?.unreleased ? CAN.leave : 0) |
        (member && !member.layers.context.saves.haveFailed ? CAN.failDisk : 0) |
        (stays ? CAN.stay : 0) |
        (notesOf(disk).dockings?.[PAD]?.hasLeft === false ? CAN.remember : 0) |
        (member && onPad ? CAN.sayOffPad : 0) |
        (canRelease ? CAN.release : 0),
    );
    const timers = member?.layers.context.timers;
    const names = timers?.due(Number.POSITIVE_INFINITY) ?? [];
    const deadlinesMs = names.map((name) => timers!.get(name)!).sort((a, b) => a - b);
    this.deadlinesMs.push(deadlinesMs);
    this.earliestMs.push(deadlinesMs[0] ?? Number.POSITIVE_INFINITY);
    this.untilMs.push(turn?.entry?.untilMs ?? Number.NEGATIVE_INFINITY);
    const fence = turn?.token.held?.fence ?? NO_FENCE;
    // Negated, to distinguish a controller's token from the leader's of the same epoch.
    this.tokenEpoch.push(isControllerFence(fence) ? -fence.epoch : fence.epoch);
  }
}

/** One incarnation of a member, with a minimal driver and link. */
class Incarnation {
  readonly self: MemberIndex;
  readonly member: Member;
  disk: Durable;
  onPad: boolean;
  stays = false;
  /** The newest state is on disk, so promises may be sent. */
  isSaved = true;
  /**
   * By peer: the boot number that the link has accepted, or 0. Unlike the real link, this one lets
   * duplicates through, so the core must keep its guarantees without that help.
   */
  readonly believed: number[] = [];

  constructor(self: MemberIndex, member: Member, disk: Durable, onPad: boolean) {
    this.self = self;
    this.member = member;
    this.disk = disk;
    this.onPad = onPad;
  }

  /** Returns the messages that were sent and the facts for the invariants. */
  step(
    input: number,
    said: SentMessage | null,
    nowMs: number,
  ): { sends: SentMessage[]; facts: Fact[] } {
    const sends: SentMessage[] = [];
    const facts: Fact[] = [];
    const { self } = this;
    // The state may have been interned at a later time than this step's.
    this.member.layers.context.now = 0;
    try {
      const first = said ? this.received(said) : this.own(input);
      const inputs: MemberInput[] = first ? [first] : [];
      for (let next = inputs.shift(); next; next = inputs.shift())
        for (const output of this.member.step(next, nowMs)) {
          if (output.do === 'assertion-failed') throw new Error(output.assumption);
          if (output.do === 'persist') {
            this.isSaved = !this.member.layers.context.saves.haveFailed;
            if (this.isSaved) this.disk = output.durable;
          }
          if (output.do === 'send' && output.durable && !this.isSaved) continue;
          const fact = factOf(self, output);
          if (fact) facts.push(fact);
          if (output.do === 'entered') inputs.push({ type: 'docked', pad: PAD });
          if (output.do === 'prove')
            this.believed[output.peer] = Math.max(this.believed[output.peer] ?? 0, output.boot);
          if (output.do !== 'send') continue;
          const own = { from: self, boot: this.disk.boot, message: output.message };
          if (output.air) sends.push(own);
          if (output.self) inputs.push({ type: 'message', ...own, sequence: 0, proven: true });
        }
    } catch (error) {
      facts.push({ kind: 'threw', by: self, error: (error as Error).message });
    }
    this.stays ||= !!this.member.layers.pads[PAD]!.turn.entry?.isReserved;
    return { sends, facts };
  }

  private own(input: number): MemberInput {
    switch (input) {
      case ACTION.want:
        return { type: 'want', pad: PAD, urgency: 0 };
      case ACTION.failDisk: {
        const saved = this.member.layers.context.saves.newestSave;
        return { type: 'disk', report: { saved, isSlow: false, saveMs: 0, error: 'failed' } };
      }
      case ACTION.leave:
        this.stays = false;
        return { type: this.member.isUnreleased(PAD) ? 'vacated' : 'leave', pad: PAD };
      case ACTION.offPad:
        this.onPad = false;
        this.stays = false;
        return { type: 'off-pad' };
      case ACTION.release:
        return { type: 'release', pad: PAD };
      case ACTION.start:
        return { type: 'start', offPad: !this.onPad, reason: 'start' };
      default:
        return { type: 'tick' };
    }
  }

  /** Applies the link's rules (src/wire/link.ts). Returns null for a dropped frame. */
  private received({ from, boot, message }: SentMessage): MemberInput | null {
    const believed = this.believed[from] ?? 0;
    const introduces = message.kind === 'hello' || message.kind === 'welcome';
    if (believed === 0 && !introduces) return { type: 'stranger', from };
    if (boot < believed && message.kind !== 'hello') return null;
    if (believed !== 0) this.believed[from] = Math.max(believed, boot);
    return { type: 'message', from, boot, sequence: 0, message, proven: believed !== 0 };
  }
}

/** The seed depends only on the member and its boot number. */
function seedOf(self: MemberIndex, disk: Durable): number {
  return Math.imul(self + 1, 0x9e3779b1) ^ Math.imul(disk.boot + 1, 0x85ebca77);
}
