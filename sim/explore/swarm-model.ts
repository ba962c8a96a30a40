/**
 * The swarm as a searchable model: real members (`Locals`), frames in flight, a clock that jumps,
 * and budgets for faults and inputs.
 *
 * A state is a row of integers: the time, four words of budgets, the history for the invariants, one
 * number per member, and the sorted frames in flight. A frame can be delivered at any time and in
 * any order, to all other members at once except those that miss it and get it later or never. A
 * total loss needs no step: the frame stays in flight forever.
 */
import {
  dockedLeaseOf,
  hasController,
  type Roster,
  type Timing,
} from '../../src/protocol/index.ts';
import {
  ACTION,
  ALL,
  actionOf,
  copyCode,
  frameAction,
  messageOf,
  NO_HISTORY,
  receiverOf,
  rosterAction,
  WITH_HUB,
} from './actions.ts';
import {
  type Bounds,
  CHANGE,
  CRASH,
  DELIVERY,
  DUPLICATE,
  FAILED_DISK,
  FREEZE,
  fullBudgets,
  HOLD,
  JOIN,
  LOSS,
  NEW_DISK,
  OTHER_GUARD,
  RELEASE,
  REPAIR,
  REQUEST,
  remainingBudget,
  TIME_OUT,
  WAIT,
} from './bounds.ts';
import { BROKEN, type Fact, Histories } from './history.ts';
import { mayMeet } from './hub-history.ts';
import { IntegerTable } from './integer-table.ts';
import { CAN, FIRST_MESSAGE, Locals } from './locals.ts';
import type { Model } from './search.ts';
import { areInConflict, hasStaleMajority, intrudes, type Position } from './sides.ts';
import { Wait, type Waited } from './wait.ts';

/** Offsets within a state. */
export const AT = {
  time: 0,
  budgets: 1,
  more: 2,
  repairs: 3,
  upkeep: 4,
  history: 5,
  members: 6,
} as const;

/**
 * Timing of a fast network, chosen to minimize the number of distinct instants: a retry coincides
 * with the receiver's timeout, and requests align with the beat. Safety must not depend on it.
 */
function timingOf({ leaseMs, dockedLeaseMs }: Bounds): Timing {
  const slotMs = 10;
  const beatMs = 300;
  // As long as the sender of a token waits for its receiver to act.
  const retryMs = 2 * beatMs + slotMs;
  const stableMs = 10 * beatMs;
  const leases = { leaseMs, ...(dockedLeaseMs !== undefined && { dockedLeaseMs }) };
  return { beatMs, idleFactor: 4, slotMs, retryMs, staggerMs: 0, ...leases, stableMs, drift: 1e-3 };
}

/** L2's bound; with so few robots it is never reached. */
const MAX_OVERTAKES = 4;

/** A wait outlasts a quarantine by this much, which suffices for a robot to be admitted. */
const AFTER_QUARANTINE_MS = 1500;

type Emit = (action: number, next: Int32Array, length: number) => void;

export class SwarmModel implements Model {
  readonly bounds: Bounds;
  readonly roster: Roster;
  readonly locals: Locals;
  /** Robots, and the pad's controller where there is one. */
  readonly members: number;
  readonly #histories = new Histories();
  readonly #historySteps = new IntegerTable();
  readonly #timesMs: number[] = [];
  readonly #times = new Map<number, number>();
  /** By member: its step in the transition that is being built. */
  readonly #steps: number[] = [];
  #first: Int32Array = new Int32Array(0);
  readonly #draft: Draft;
  readonly #waitMs: number;
  /** Many states differ only in their budgets and frames in flight, which a wait ignores. */
  readonly #waited = new Map<string, Waited | null>();

  /** A swarm that has never been started; `startFrom` gives the search its first state. */
  constructor(bounds: Bounds) {
    this.bounds = bounds;
    this.roster = {
      robots: Array.from({ length: bounds.robots }, (_, at) => ({
        id: `r${at + 1}`,
        rank: at + 1,
      })),
      pads: [{ id: 'p1', guard: bounds.guard }],
    };
    this.members = bounds.robots + Number(hasController(bounds));
    const timing = timingOf(bounds);
    this.#waitMs = dockedLeaseOf(timing) + AFTER_QUARANTINE_MS;
    const config = { roster: this.roster, timing, maxOvertakes: MAX_OVERTAKES, undockMs: 0 };
    this.locals = new Locals(config, bounds);
    this.#draft = new Draft(AT.members + this.members);
  }

  /** Sets the initial state: the time, the local states, the history and the frames in flight. */
  startFrom(
    nowMs: number,
    members: readonly number[],
    past: readonly Fact[],
    messages: readonly number[],
  ): void {
    const copies = messages.map((message) => copyCode(message, ALL)).sort((a, b) => a - b);
    const budgets = fullBudgets(this.bounds);
    const history = this.#histories.after(Histories.FIRST, past);
    this.#first = Int32Array.from([this.time(nowMs), ...budgets, history, ...members, ...copies]);
  }

  initial(): Int32Array {
    return this.#first;
  }

  timeMs(time: number): number {
    return this.#timesMs[time]!;
  }

  /** Interns a time. */
  time(ms: number): number {
    return this.#times.getOrInsertComputed(ms, () => this.#timesMs.push(ms) - 1);
  }

  violation(state: Int32Array): string | null {
    const { tokenEpoch, positions } = this.locals;
    for (let robot = 0; robot < this.bounds.robots; robot += 1) {
      const local = state[AT.members + robot]!;
      const epoch = tokenEpoch[local]!;
      for (let other = 0; epoch !== 0 && other < robot; other += 1) {
        const rival = state[AT.members + other]!;
        if (tokenEpoch[rival] !== epoch) continue;
        if (!areInConflict(positions[local]!.side, positions[rival]!.side))
          return 'S2: two robots hold the token of one epoch';
      }
    }
    const broken = this.#histories.broken(state[AT.history]!);
    if (broken) return broken;
    return this.#floorViolation(state) ?? this.#unsavedLease(state);
  }

  /** The occupancy record would hide a forgotten docked lease from the check of S1. */
  #unsavedLease(state: Int32Array): string | null {
    if (!this.bounds.failedDisks) return null;
    const { can, untilMs } = this.locals;
    const members = this.#members(state);
    const ordinaryUntilMs = this.#timesMs[state[AT.time]!]! + this.bounds.leaseMs;
    const isReliedOn = members.some((local) => untilMs[local]! > ordinaryUntilMs);
    if (!isReliedOn || members.some((local) => can[local]! & CAN.restoreLease)) return null;
    return 'S5: a robot relies on a docked lease that is on no disk';
  }

  /** Checks S10. A repair gives up the robots' records, so it does not hold for a passive pad then. */
  #floorViolation(state: Int32Array): string | null {
    const isPassive = this.bounds.guard === 'robots';
    if (isPassive && this.#positions(state).some(({ side }) => side)) return null;
    let bodies = 0;
    let recorded = 0;
    for (let member = 0; member < this.members; member += 1) {
      const local = state[AT.members + member]!;
      if (this.locals.can[local]! & CAN.stay) bodies |= 1 << member;
      recorded |= this.locals.recorded[local]!;
    }
    const hub = this.#histories.hub(state[AT.history]!);
    const quorums = (): (readonly number[])[] =>
      Array.from(this.#members(state), (local) => this.locals.admittedBy[local]!);
    if (bitCount(bodies) > 1 && !mayMeet(hub, quorums()))
      return 'S10: a robot is admitted while another is still in the way';
    const isUnnamed = (bodies & ~recorded) !== 0 && !hub.hasLostDisk;
    return isUnnamed ? 'S10: a robot that no disk names is in the way' : null;
  }

  successors(state: Int32Array, emit: Emit): void {
    if ((this.bounds.repairs || this.bounds.joins) && hasStaleMajority(this.#positions(state)))
      return;
    const asleep = this.#overdue(state, this.#timesMs[state[AT.time]!]!);
    this.#memberSteps(state, asleep, emit);
    if (this.bounds.deliveries === undefined) this.#deliveries(state, asleep, emit);
    else if (remainingBudget(state[AT.repairs]!, DELIVERY) > 0)
      this.#deliveries(state, asleep, (action, next, length) => {
        this.#draft.spend(AT.repairs, DELIVERY);
        emit(action, next, length);
      });
    if (remainingBudget(state[AT.budgets]!, TIME_OUT) > 0) this.#timeOuts(state, asleep, emit);
    if (state[AT.upkeep] !== 0) this.#upkeep(state, asleep, emit);
    if (state[AT.repairs] === 0) return;
    this.#repairs(state, emit);
    if (remainingBudget(state[AT.repairs]!, WAIT) > 0) this.#waits(state, emit);
  }

  #members(state: Int32Array): Int32Array {
    return state.subarray(AT.members, AT.members + this.members);
  }

  #positions(state: Int32Array): Position[] {
    return Array.from(this.#members(state), (local) => this.locals.positions[local]!);
  }

  /** An operator's new disks, swarm files, holds and voted roster changes. */
  #upkeep(state: Int32Array, asleep: number, emit: Emit): void {
    const { can, changeable } = this.locals;
    const offer = (by: number, input: number, cost: number, action?: number): void =>
      this.#act(state, by, input, AT.upkeep, cost, emit, action);
    for (let by = 0; by < this.members; by += 1) {
      const local = state[AT.members + by]!;
      offer(by, ACTION.newDisk, NEW_DISK);
      offer(by, ACTION.otherGuard, OTHER_GUARD);
      if ((asleep >> by) & 1) continue;
      if (can[local]! & CAN.hold) offer(by, ACTION.hold, HOLD);
      if (can[local]! & CAN.reopen) offer(by, ACTION.reopen, HOLD);
      for (let robot = 0; robot < this.bounds.robots; robot += 1)
        if ((changeable[local]! >> robot) & 1)
          offer(by, actionOf(ACTION.change, robot), CHANGE, rosterAction(ACTION.change, by, robot));
    }
  }

  /** An operator's repairs and joins, on robots that have handled their due timers. */
  #repairs(state: Int32Array, emit: Emit): void {
    const { can, earliestMs, repairable } = this.locals;
    const force = (by: number, input: number, cost: number, action?: number): void =>
      this.#act(state, by, input, AT.repairs, cost, emit, action);
    for (let by = 0; by < this.bounds.robots; by += 1) {
      const local = state[AT.members + by]!;
      if (earliestMs[local]! <= this.#timesMs[state[AT.time]!]!) continue;
      if (can[local]! & CAN.join) force(by, ACTION.join, JOIN);
      for (let robot = 0; robot < this.bounds.robots; robot += 1)
        if ((repairable[local]! >> robot) & 1)
          force(by, actionOf(ACTION.repair, robot), REPAIR, rosterAction(ACTION.repair, by, robot));
    }
  }

  /** Every wait loses the frames in flight. */
  #waits(state: Int32Array, emit: Emit): void {
    const nowMs = this.#timesMs[state[AT.time]!]!;
    const endMs = nowMs + this.#waitMs;
    const members = [...this.#members(state)];
    const live = members.flatMap((local, member) =>
      this.locals.can[local]! & CAN.live ? member : [],
    );
    // Of two members, it makes no difference which one is out of range.
    const losses = [ALL, ...(live.length > 2 ? live : live.slice(1))];
    if (live.length > 1 && this.#positions(state).some(({ side }) => side)) losses.push(NO_HISTORY);
    // With fewer members, one of the two groups is a single member.
    if (this.bounds.guard === 'hub' && live.length > 3 && live.at(-1) === this.bounds.robots)
      losses.push(...live.slice(0, -1).map((robot) => WITH_HUB + robot));
    for (const lost of losses) {
      const key = `${nowMs} ${lost} ${members}`;
      if (!this.#waited.has(key))
        this.#waited.set(key, new Wait(this.locals, members, nowMs, lost).runUntil(endMs));
      const waited = this.#waited.get(key);
      if (!waited) continue;
      const next = Int32Array.of(...state.subarray(0, AT.members), ...waited.members);
      next[AT.time] = this.time(endMs);
      next[AT.repairs]! -= WAIT;
      next[AT.history] = this.#histories.after(state[AT.history]!, waited.facts);
      emit(actionOf(ACTION.wait, lost), next, next.length);
    }
  }

  /** Transitions that a member or its body initiates. */
  #memberSteps(state: Int32Array, asleep: number, emit: Emit): void {
    const nowMs = this.#timesMs[state[AT.time]!]!;
    for (let member = 0; member < this.members; member += 1) {
      const local = state[AT.members + member]!;
      const can = this.locals.can[local]!;
      if (!(can & CAN.live)) {
        this.#act(state, member, ACTION.start, 0, 0, emit);
        continue;
      }
      this.#act(state, member, ACTION.crash, AT.budgets, CRASH, emit);
      if (this.locals.earliestMs[local]! <= nowMs)
        this.#act(state, member, ACTION.tick, 0, 0, emit);
      if ((asleep >> member) & 1) continue;
      if (can & CAN.want) this.#act(state, member, ACTION.want, AT.more, REQUEST, emit);
      if (can & CAN.dock) this.#act(state, member, ACTION.dock, 0, 0, emit);
      if (can & CAN.leave) this.#act(state, member, ACTION.leave, 0, 0, emit);
      if (can & CAN.sayOffPad) this.#act(state, member, ACTION.offPad, 0, 0, emit);
      if (can & CAN.failDisk) this.#act(state, member, ACTION.failDisk, AT.more, FAILED_DISK, emit);
      if (can & CAN.release) this.#act(state, member, ACTION.release, AT.more, RELEASE, emit);
    }
  }

  /** Emits one member's action, if its `cost` is 0 or is left in that `word` of budgets. */
  #act(
    state: Int32Array,
    member: number,
    input: number,
    word: number,
    cost: number,
    emit: Emit,
    action = actionOf(input, member),
  ): void {
    if (cost !== 0 && remainingBudget(state[word]!, cost) === 0) return;
    this.#take(state, 1 << member, input);
    this.#begin(state, -1, 1 << member);
    this.#draft.spend(word, cost);
    emit(action, this.#draft.row, this.#draft.length);
  }

  #deliveries(state: Int32Array, asleep: number, emit: Emit): void {
    const first = AT.members + this.members;
    const awake = this.#live(state) & ~asleep;
    for (let at = first; at < state.length; at += 1) {
      const copy = state[at]!;
      if (at > first && state[at - 1] === copy) continue;
      const message = messageOf(copy);
      const to = receiverOf(copy);
      const others = ~(1 << this.locals.said(message).from);
      const hearers = awake & (to === ALL ? others : 1 << to);
      if (hearers === 0) continue;
      this.#take(state, hearers, FIRST_MESSAGE + message);
      if (to === ALL) this.#hear(state, message, at, hearers, asleep & others, emit);
      else {
        this.#begin(state, at, hearers);
        emit(frameAction(ACTION.late, message, hearers), this.#draft.row, this.#draft.length);
      }
    }
  }

  /** Delivers the frame at index `at`. Copies remain for members that miss it or are asleep. */
  #hear(
    state: Int32Array,
    message: number,
    at: number,
    hearers: number,
    asleep: number,
    emit: Emit,
  ): void {
    const losses = remainingBudget(state[AT.budgets]!, LOSS);
    // Enumerates the proper subsets of the `hearers` mask.
    for (let missed = 0; missed !== hearers; missed = (missed - hearers) & hearers) {
      const cost = bitCount(missed);
      if (cost > losses) continue;
      this.#begin(state, at, hearers & ~missed);
      this.#addCopies(message, missed | asleep);
      this.#draft.spend(AT.budgets, cost * LOSS);
      emit(frameAction(ACTION.deliver, message, missed), this.#draft.row, this.#draft.length);
    }
    if (remainingBudget(state[AT.budgets]!, DUPLICATE) === 0) return;
    this.#begin(state, -1, hearers);
    this.#addCopies(message, asleep);
    this.#draft.spend(AT.budgets, DUPLICATE);
    emit(frameAction(ACTION.double, message, 0), this.#draft.row, this.#draft.length);
  }

  #addCopies(message: number, receivers: number): void {
    for (let to = 0; receivers >> to !== 0; to += 1)
      if ((receivers >> to) & 1) this.#draft.addCopy(copyCode(message, to));
  }

  #live(state: Int32Array): number {
    let mask = 0;
    for (let member = 0; member < this.members; member += 1)
      if (this.locals.can[state[AT.members + member]!]! & CAN.live) mask |= 1 << member;
    return mask;
  }

  /** A mask of the members with a deadline before `ms`. For the current time, those asleep. */
  #overdue(state: Int32Array, ms: number): number {
    let mask = 0;
    for (let member = 0; member < this.members; member += 1)
      if (this.locals.earliestMs[state[AT.members + member]!]! < ms) mask |= 1 << member;
    return mask;
  }

  /** Takes the steps of some members. */
  #take(state: Int32Array, members: number, input: number): void {
    const time = state[AT.time]!;
    const nowMs = this.#timesMs[time]!;
    for (let member = 0; members >> member !== 0; member += 1)
      if ((members >> member) & 1)
        this.#steps[member] = this.locals.step(state[AT.members + member]!, input, time, nowMs);
  }

  /** Starts the next state from the steps of `members`, without the frame at index `without`. */
  #begin(state: Int32Array, without: number, members: number): void {
    const draft = this.#draft;
    const { untilMs, to } = this.locals;
    const nowMs = this.#timesMs[state[AT.time]!]!;
    draft.begin(state, without);
    for (let member = 0; members >> member !== 0; member += 1) {
      if (!((members >> member) & 1)) continue;
      const step = this.#steps[member]!;
      draft.row[AT.members + member] = to[step]!;
      const isAdmitted =
        untilMs[to[step]!]! > nowMs && untilMs[state[AT.members + member]!]! <= nowMs;
      if (isAdmitted && intrudes(member, this.#positions(draft.row), nowMs))
        draft.row[AT.history] = this.#histories.after(draft.row[AT.history]!, [BROKEN.exclusion]);
      const did = this.locals.did[step]!;
      if (did === 0) continue;
      const { sends, facts } = this.locals.effects(did);
      if (facts !== 0) draft.row[AT.history] = this.#historyAfter(draft.row[AT.history]!, facts);
      for (const message of sends) draft.addCopy(copyCode(message, ALL));
    }
  }

  #historyAfter(history: number, facts: number): number {
    const known = this.#historySteps.get(history, facts, 0);
    if (known >= 0) return known;
    const after = this.#histories.after(history, this.locals.facts(facts));
    this.#historySteps.set(history, facts, 0, after);
    return after;
  }

  /**
   * Advances the time to any pending deadline. A member with an earlier deadline sleeps through it,
   * which counts as a freeze, and neither receives nor acts until its next tick.
   */
  #timeOuts(state: Int32Array, asleep: number, emit: Emit): void {
    const nowMs = this.#timesMs[state[AT.time]!]!;
    const freezes = remainingBudget(state[AT.more]!, FREEZE);
    const seen: number[] = [];
    for (let member = 0; member < this.members; member += 1)
      for (const atMs of this.locals.deadlinesMs[state[AT.members + member]!]!) {
        if (atMs <= nowMs) continue;
        const sleepers = bitCount(this.#overdue(state, atMs) & ~asleep);
        if (sleepers > freezes || seen.includes(atMs)) continue;
        seen.push(atMs);
        const target = this.time(atMs);
        this.#draft.begin(state, -1);
        this.#draft.row[AT.time] = target;
        this.#draft.spend(AT.budgets, TIME_OUT);
        this.#draft.spend(AT.more, sleepers * FREEZE);
        emit(actionOf(ACTION.pass, target), this.#draft.row, this.#draft.length);
      }
  }
}

function bitCount(mask: number): number {
  let count = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/** Builds a successor state in a growable row, keeping the frames in flight sorted. */
class Draft {
  /** Where the frames begin in a row. */
  readonly #first: number;
  /** Only the first `length` integers count, and only until the next change. */
  row = new Int32Array(256);
  length = 0;

  constructor(first: number) {
    this.#first = first;
  }

  /** Starts from `state` without the frame at index `without` (-1 for none). */
  begin(state: Int32Array, without: number): void {
    this.#makeRoom(state.length);
    let length = 0;
    for (let at = 0; at < state.length; at += 1)
      if (at !== without) this.row[length++] = state[at]!;
    this.length = length;
  }

  /** Subtracts from a word of budgets. */
  spend(index: number, amount: number): void {
    this.row[index]! -= amount;
  }

  /** Inserts a frame or a copy among those in flight, in sorted order. */
  addCopy(copy: number): void {
    this.#makeRoom(this.length + 1);
    const row = this.row;
    let at = this.length;
    for (; at > this.#first && row[at - 1]! > copy; at -= 1) row[at] = row[at - 1]!;
    row[at] = copy;
    this.length += 1;
  }

  #makeRoom(length: number): void {
    if (this.row.length >= length) return;
    const larger = new Int32Array(2 * length);
    larger.set(this.row);
    this.row = larger;
  }
}
