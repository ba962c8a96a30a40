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
  type GuardName,
  isControllerFence,
  Member,
  type MemberConfig,
  type MemberIndex,
  NO_FENCE,
  notesOf,
  rosterAfter,
} from '../../src/protocol/index.ts';
import { whyNotTakePad } from '../../src/roles/index.ts';
import { ACTION } from './actions.ts';
import type { Bounds } from './bounds.ts';
import { hashHigh, hashLow } from './fingerprints.ts';
import type { Fact } from './history.ts';
import { Incarnation, type Lasting, lastingOf, PAD, type SentMessage } from './incarnation.ts';
import { IntegerTable } from './integer-table.ts';
import { Restorable } from './restorable.ts';
import { changeOf, diskOf, nextDisk, repairOf } from './roster-changes.ts';
import { type Position, positionIn } from './sides.ts';
import { Values } from './values.ts';

/** One member between two steps. */
interface Local extends Lasting {
  readonly self: MemberIndex;
  /** The state of the current incarnation; null while the member is down. */
  readonly snapshot: Int32Array | null;
}

/** The side effects of a step, as interned numbers. */
interface Effects {
  /** The messages that go out on the air, in order. */
  readonly sends: readonly number[];
  /** The interned facts for the invariants; 0 for none. */
  readonly facts: number;
}

/** Inputs below this are member actions (actions.ts). The rest are message numbers plus this. */
export const FIRST_MESSAGE = 256;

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
  /** The body is on the pad or in its lane, with or without a lease or a process. */
  stay: 64,
  dock: 128,
  join: 256,
  /** The disk holds a docked lease, which a restart would restore. */
  restoreLease: 512,
  /** The member is a controller whose pad is open, or on hold. */
  hold: 1024,
  reopen: 2048,
} as const;

export class Locals {
  readonly #config: Omit<MemberConfig, 'self'>;
  readonly #bounds: Bounds;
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
  /** By local state: a mask of the other robots that the robot can remove or add by force. */
  readonly repairable: number[] = [];
  /** By local state: a mask of the other robots for which the leader can propose a change. */
  readonly changeable: number[] = [];
  /** By local state: a mask of the robots that the disk names as occupants of the pad. */
  readonly recorded: number[] = [];
  /** By local state: the disks that have admitted the body. */
  readonly admittedBy: (readonly number[])[] = [];
  readonly positions: Position[] = [];

  /** By step: the resulting local state. */
  readonly to: number[] = [];
  /** By step: the number of its `effects`, or 0. */
  readonly did: number[] = [];

  constructor(config: Omit<MemberConfig, 'self'>, bounds: Bounds) {
    this.#config = config;
    this.#bounds = bounds;
  }

  /** The real member in that state, until the next step; null while it is down. */
  member(local: number): Member | null {
    return this.open(local)?.member ?? null;
  }

  /** The incarnation in that state, until the member's next step; null while it is down. */
  open(local: number): Incarnation | null {
    const { self, snapshot } = this.#locals[local]!;
    return snapshot && this.#incarnations[self]!.restore(snapshot);
  }

  /** Interns the state that an opened incarnation has reached. */
  close(self: MemberIndex): number {
    return this.#up(this.#incarnations[self]!);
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
  fresh(self: MemberIndex, guard: GuardName): number {
    const disk = freshDurable(diskOf(self));
    const body = { onPad: false, stays: false, admittedBy: [] };
    return this.#down(self, { disk, guard, ...body, blockedUntilMs: 0 });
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
    else if (input === ACTION.newDisk) this.#replaceDisk(local, nowMs);
    else if (input === ACTION.otherGuard) this.#switchGuard(local, nowMs);
    else this.#take(this.#locals[local]!, input, nowMs);
    return step;
  }

  #crashed(local: number, nowMs: number): Local {
    const before = this.#locals[local]!;
    const onPad = before.onPad || before.stays || this.untilMs[local]! > nowMs;
    return { ...before, onPad, snapshot: null };
  }

  #crash(local: number, nowMs: number): void {
    const down = this.#crashed(local, nowMs);
    this.to.push(this.#down(down.self, down));
    this.did.push(0);
  }

  #replaceDisk(local: number, nowMs: number): void {
    const down = this.#crashed(local, nowMs);
    const disk = freshDurable(nextDisk(down.disk.disk));
    const isHub = down.self === this.#bounds.robots;
    this.#take({ ...down, disk }, ACTION.start, nowMs, { kind: 'lost-disk', by: down.self, isHub });
  }

  #switchGuard(local: number, nowMs: number): void {
    const down = this.#crashed(local, nowMs);
    const guard = down.guard === 'hub' ? 'controller' : 'hub';
    this.#take({ ...down, guard }, ACTION.start, nowMs, { kind: 'changed', isAddition: false });
  }

  #take(before: Local, input: number, nowMs: number, cause?: Fact): void {
    const { self, snapshot } = before;
    const said = input >= FIRST_MESSAGE ? this.said(input - FIRST_MESSAGE) : null;
    const restorable = snapshot ? this.#incarnations[self]! : this.#startIncarnation(before);
    if (snapshot) restorable.restore(snapshot);
    const { sends, facts } = restorable.whole.step(input, said, nowMs);
    if (cause) facts.unshift(cause);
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
  #startIncarnation(local: Local): Restorable<Incarnation> {
    const { self, disk, guard } = local;
    const config = this.#config;
    const roster = { ...config.roster, pads: config.roster.pads.map((pad) => ({ ...pad, guard })) };
    const member = new Member({ ...config, roster, self }, disk, seedOf(self, disk));
    const born = new Restorable(this.#values, new Incarnation(self, member, local, this.#bounds));
    this.#incarnations[self] ??= born;
    return born;
  }

  #up(restorable: Restorable<Incarnation>): number {
    const snapshot = restorable.state();
    const local = { self: restorable.whole.self, snapshot, ...lastingOf(restorable.whole) };
    return this.#intern(local, restorable.whole, snapshot, restorable.width);
  }

  #down(self: MemberIndex, member: Lasting): number {
    const lasting = lastingOf(member);
    const key = Int32Array.of(self, this.#values.numberOf(lasting));
    return this.#intern({ self, snapshot: null, ...lasting }, null, key, key.length);
  }

  /** Interns a local state, which the first `width` integers of `key` identify. */
  #intern(local: Local, running: Incarnation | null, key: Int32Array, width: number): number {
    const low = hashLow(key, width);
    const high = hashHigh(key, width);
    const known = this.#ids.get(low, high, width);
    if (known >= 0) return known;
    this.#ids.set(low, high, width, this.#locals.length);
    this.#precompute(running?.member ?? null, local);
    this.#precomputeRepairs(running, local);
    return this.#locals.push({ ...local, snapshot: local.snapshot?.slice() ?? null }) - 1;
  }

  /** Precomputes the lookup tables for a new local state. */
  #precompute(member: Member | null, { self, onPad, stays, disk, admittedBy }: Local): void {
    const turn = member?.layers.pads[PAD]?.turn;
    const isRobot = member?.facts.roster.robots[self] !== undefined;
    const { hasLane } = this.#bounds;
    const canLeave = turn?.entry?.untilMs || turn?.unreleased;
    // A restarted robot may request the pad without knowing that its body is in the lane.
    const canWant = isRobot && !turn?.want && !turn?.entry;
    const canRelease = member && whyNotTakePad(member, PAD) === null;
    const service = isRobot ? undefined : member?.pads[PAD]?.service;
    this.can.push(
      (member ? CAN.live : 0) |
        (canWant ? CAN.want : 0) |
        (canLeave ? CAN.leave : 0) |
        (member && !member.layers.context.saves.haveFailed ? CAN.failDisk : 0) |
        (disk.acceptors[PAD]?.docked ? CAN.restoreLease : 0) |
        (stays ? CAN.stay : 0) |
        (hasLane && turn?.entry?.untilMs && !turn.entry.docked ? CAN.dock : 0) |
        (member && onPad && !canLeave ? CAN.sayOffPad : 0) |
        (canRelease ? CAN.release : 0) |
        (service === 'open' ? CAN.hold : 0) |
        (service === 'held' ? CAN.reopen : 0) |
        (isRobot && member?.isForked ? CAN.join : 0),
    );
    this.recorded.push(occupantsOn(disk));
    this.admittedBy.push(admittedBy);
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

  #precomputeRepairs(running: Incarnation | null, { self, disk }: Local): void {
    const first = this.#config.roster;
    const history = disk.changes ?? [];
    this.positions.push(
      running?.position ?? {
        isLive: false,
        ...positionIn(history),
        roster: rosterAfter(first, history),
        untilMs: Number.NEGATIVE_INFINITY,
      },
    );
    const member = self < first.robots.length ? running?.member : undefined;
    let repairable = 0;
    let changeable = 0;
    for (let robot = 0; member && robot < first.robots.length; robot += 1) {
      if (robot === self) continue;
      if (member.validateRepair(repairOf(member, robot)) === null) repairable |= 1 << robot;
      if (member.validateChange(changeOf(member, robot)) === null) changeable |= 1 << robot;
    }
    this.repairable.push(repairable);
    this.changeable.push(changeable);
  }
}

function occupantsOn(disk: Durable): number {
  const { dockings, otherDockings } = notesOf(disk);
  let mask = 0;
  for (const docking of [dockings?.[PAD], ...(otherDockings?.[PAD] ?? [])])
    if (docking && !docking.hasLeft) mask |= 1 << docking.robot;
  return mask;
}

/** The seed depends only on the member, its disk and its boot number. */
function seedOf(self: MemberIndex, disk: Durable): number {
  const identity = self + 1 + disk.disk - diskOf(self);
  return Math.imul(identity, 0x9e3779b1) ^ Math.imul(disk.boot + 1, 0x85ebca77);
}
