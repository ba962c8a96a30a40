/**
 * The role of a robot on the bench. It is an ordinary member of the protocol, but the bench decides
 * when it wants a pad, so neither its battery nor a hold or parking affects a test.
 */

import {
  type BlockedPads,
  corridorsTo,
  dockedLeaseOf,
  isCorridor,
  isRetired,
  isSameBlock,
  Member,
  type MemberIndex,
  type MemberInput,
  type Message,
  NOT_BLOCKING,
  type Notes,
  notesOf,
  type Output,
  type PadIndex,
} from '../../../src/protocol/index.ts';
import {
  ActiveAlarms,
  type BodyReport,
  type CommandInput,
  describeMember,
  executeRobotCommand,
  type MemberStatus,
  type Phase,
  type Role,
  type RoleInput,
  type RoleOutput,
  removalReply,
  statusFields,
  type Wait,
  WaitStatus,
} from '../../../src/roles/index.ts';
import type { Incarnation } from '../../../src/runtime/incarnation.ts';

export type Position = Pick<BodyReport, 'place' | 'pad' | 'isPlaceGuessed' | 'batteryPercent'>;

const ON_THE_BENCH = 'roost bench is testing this robot; quit the bench first';

/** `want`, `setOut` and `notePosition` take effect with the next step. */
export class BenchRole implements Role {
  /** Null until the robot has reported. */
  position: Position | null = null;
  /** The pads at which the robot may be, unless it is clear. */
  visited: readonly PadIndex[] = [];
  hearsSwarm = false;
  private readonly member: Member;
  private readonly usable: readonly PadIndex[];
  private readonly onTurnLost: () => void;
  private readonly alarms: ActiveAlarms;
  private readonly waitStatus: WaitStatus;
  /** Pads, and then their corridors. All robots acquire them in this order, which avoids deadlocks. */
  private route: readonly PadIndex[] = [];
  private readonly leases = new Map<PadIndex, 'new' | 'live' | 'ending'>();
  /** By pad: the robot whose renewals report it docked, even if the pad does not answer them. */
  private readonly docked = new Map<PadIndex, MemberIndex>();
  private requested: PadIndex | null = null;
  private announced = NOT_BLOCKING;
  private offPad: 'no' | 'guessed' | 'known' = 'no';
  private isFinished = false;
  private nowMs = 0;
  private outputs: RoleOutput[] = [];

  constructor(
    { config, durable, seed }: Pick<Incarnation, 'config' | 'durable' | 'seed'>,
    usable: readonly PadIndex[],
    onTurnLost: () => void,
  ) {
    this.member = new Member(config, durable, seed);
    this.usable = usable;
    this.onTurnLost = onTurnLost;
    this.alarms = new ActiveAlarms(config, (output) => this.outputs.push(output));
    this.waitStatus = new WaitStatus(this.member, config.timing, (wait) =>
      this.outputs.push({ do: 'role-event', event: { event: 'waiting', ...wait } }),
    );
  }

  /** Requests these pads. Any other one is released once the robot is clear. */
  want(pads: readonly PadIndex[]): void {
    const { roster } = this.member.facts;
    const used = pads.flatMap((pad) => corridorsTo(roster, pad));
    this.route = [...pads, ...corridorsTo(roster, null).filter((one) => used.includes(one))];
  }

  /** The robot is about to drive to one of these pads, with or without a turn. */
  setOut(pads: readonly PadIndex[]): void {
    this.visited = [...new Set([...this.visited, ...pads])];
  }

  notePosition(position: Position): void {
    const { place, pad } = position;
    this.position = position;
    if (place === 'docked' && pad !== undefined) this.setOut([pad]);
    // A waiting robot may report `approaching` while it lines up.
    else if (this.visited.length === 0 && (place === 'docked' || place === 'leaving'))
      this.setOut(this.usable);
  }

  get isClear(): boolean {
    return this.position === null || this.position.place === 'away';
  }

  get hasTurn(): boolean {
    const { member, route, position } = this;
    // A docked robot need not wait for the lease of its previous process to expire.
    const isOwn = (pad: PadIndex): boolean =>
      this.leases.get(pad) === 'live' ||
      (position?.place === 'docked' && member.pads[pad]!.isSelfRecorded && !this.isTaken(pad));
    return route.length > 0 && route.every((pad) => isOwn(pad) && !member.isOccupied(pad));
  }

  get wait(): Wait | null {
    return this.waitStatus.current;
  }

  /** Within this time, a robot on the pad sends a renewal or an announcement. */
  occupantSilenceMs(pad: PadIndex): number {
    const { facts } = this.member;
    return facts.renewAfterMs(dockedLeaseOf(facts.timing), pad);
  }

  isRetired(pad: PadIndex): boolean {
    return isRetired(this.member.facts.roster, pad);
  }

  /** Whether another robot is known to be at this pad. */
  isTaken(pad: PadIndex): boolean {
    const { member } = this;
    const { view, missing } = member.pads[pad]!;
    const { self } = member.facts;
    if (this.docked.has(pad)) return true;
    return member.isOccupied(pad) || [view.served ?? self, ...missing].some((one) => one !== self);
  }

  step(input: RoleInput, nowMs: number): readonly RoleOutput[] {
    this.nowMs = nowMs;
    this.submit(isForProtocol(input) ? input : { type: 'tick' });
    if (input.type === 'message') this.overhear(input.from, input.message);
    if (input.type === 'stranger') this.hearsSwarm = true;
    if (input.type === 'disk') this.alarms.noteDisk(input.report);
    if (input.type === 'command') this.execute(input);
    if (input.type === 'stop') this.finish(input.reason);
    if (!this.isFinished) this.settle();
    return this.outputs.splice(0);
  }

  nextDeadlineMs(): number | null {
    return this.member.nextDeadlineMs();
  }

  describe(): MemberStatus {
    const { member, position, wait } = this;
    return statusFields({
      phase: this.phase,
      battery: position?.batteryPercent ?? null,
      ...(position && { place: position.place }),
      charging: null,
      held: notesOf(member.facts.durable).held ?? false,
      ...(notesOf(member.facts.durable).disabled && { disabled: true }),
      ...this.alarms.describe({ fault: null, alarm: null }),
      ...(wait && { waiting: { ...wait, pad: member.padId(wait.pad) } }),
      ...describeMember(member, (pad) => this.queueAt(pad)),
    });
  }

  private overhear(from: MemberIndex, message: Message): void {
    const { docked } = this;
    if (from === this.member.facts.self) return;
    this.hearsSwarm = true;
    this.waitStatus.observe(from, message, this.nowMs);
    if (message.kind === 'enter' && message.isDocked) docked.set(message.pad, from);
    const isDeparture = message.kind === 'exit' || (message.kind === 'token' && !!message.released);
    if (isDeparture && docked.get(message.pad) === from) docked.delete(message.pad);
    if (message.kind === 'admit' && message.robot !== docked.get(message.pad))
      docked.delete(message.pad);
  }

  private get phase(): Phase {
    if (this.requested !== null) return 'waiting';
    if (this.leases.size === 0) return 'parked';
    const place = this.position?.place;
    return place === 'docked' ? 'charging' : place === 'leaving' ? place : 'approaching';
  }

  private queueAt(pad: PadIndex): MemberIndex[] {
    const { pads, facts } = this.member;
    const queue = pads[pad]!.view.queue.map(({ robot }) => robot);
    return pad === this.requested && !queue.includes(facts.self) ? [...queue, facts.self] : queue;
  }

  private settle(): void {
    if (this.isClear) this.release();
    // Another robot has turned up on the pad, so this one must turn back.
    if (this.position?.place === 'approaching')
      for (const pad of this.visited) if (this.member.isOccupied(pad)) this.endTurnAt(pad);
    this.requestNext();
    this.confirmLeases();
    this.announce();
    this.alarms.noteMember(this.member);
    const { requested: pad } = this;
    const { self } = this.member.facts;
    const outlook = pad === null ? null : { pad, before: this.queueAt(pad).indexOf(self) };
    this.waitStatus.update(outlook, this.nowMs);
  }

  private release(): void {
    const { member, position, route } = this;
    for (const [pad, lease] of this.leases)
      if (lease === 'ending' || !route.includes(pad)) this.submit({ type: 'leave', pad });
    for (const { index: pad } of member.pads)
      if (member.isUnreleased(pad)) this.submit({ type: 'vacated', pad });
    this.visited = this.visited.filter((pad) => route.includes(pad));
    const isGuessed = position?.isPlaceGuessed ?? false;
    if (!position || this.offPad === 'known' || (isGuessed && this.offPad === 'guessed')) return;
    this.offPad = isGuessed ? 'guessed' : 'known';
    this.submit({ type: 'off-pad', isGuessed });
  }

  private requestNext(): void {
    const { requested } = this;
    const next = this.route.find((pad) => !this.leases.has(pad)) ?? null;
    if (next === requested) return;
    this.requested = next;
    if (requested !== null) this.submit({ type: 'cancel', pad: requested });
    if (next !== null) this.submit({ type: 'want', pad: next, urgency: 0 });
  }

  /**
   * An interrupted test can leave the robot anywhere in the lane, so it counts as docked from the
   * grant. Pads of every release record that, and it gives the long lease.
   */
  private confirmLeases(): void {
    for (const [pad, lease] of this.leases) {
      if (lease !== 'new') continue;
      this.leases.set(pad, 'live');
      if (!isCorridor(this.member.facts.roster, pad)) this.submit({ type: 'docked', pad });
    }
  }

  /** Keeps the others away from the pads at which the robot may be without a lease. */
  private announce(): void {
    const { place, isPlaceGuessed } = this.position ?? {};
    const pads = this.visited.filter((pad) => !this.isClear && this.leases.get(pad) !== 'live');
    let blocked: BlockedPads = { pads };
    if (pads.length > 0 && place !== 'docked')
      blocked = isPlaceGuessed ? { pads, isGuess: true } : { pads, isInFront: true };
    if (isSameBlock(blocked, this.announced)) return;
    this.announced = blocked;
    this.submit({ type: 'present', blocked });
  }

  /** A pad that the robot has not cleared stays unreleased. */
  private finish(reason: string): void {
    if (this.isFinished) return;
    this.route = [];
    this.settle();
    this.isFinished = true;
    this.submit({ type: 'stop', reason });
    this.outputs.push({ do: 'finished' });
  }

  /** A hold or parking is stored, and applies when the robot's own member starts again. */
  private execute(command: CommandInput): void {
    const submit = (input: MemberInput): undefined => void this.submit(input);
    const save = (change: Notes): undefined => submit({ type: 'notes', change });
    const refuse = (): string => ON_THE_BENCH;
    const commands = {
      charge: refuse,
      cancel: refuse,
      release: refuse,
      disable: refuse,
      unpark: refuse,
      hold: (lasts: boolean) => (lasts ? save({ held: true }) : undefined),
      park: () => save({ parked: true }),
      resume: () =>
        save({ held: undefined, disabled: undefined, movedOnHold: undefined, parked: undefined }),
    };
    const robot = { member: this.member, submit, commands, relearn: () => undefined };
    const error = command.verb === 'relearn' ? refuse() : executeRobotCommand(robot, command);
    if (error !== undefined) this.outputs.push({ do: 'reply', ticket: command.ticket, error });
  }

  private submit(input: MemberInput): void {
    for (const output of this.member.step(input, this.nowMs)) this.handleOutput(output);
  }

  private handleOutput(output: Output): void {
    switch (output.do) {
      case 'entered':
        this.leases.set(output.pad, 'new');
        this.requested = null;
        break;
      case 'must-leave':
        // A leaveMs that is being tried out may exceed the first lease, which the long one replaces.
        if (!output.revoked && this.isRenewing(output.pad)) break;
        this.endTurnAt(output.pad);
        this.leases.set(output.pad, 'ending');
        break;
      case 'exited':
        this.endTurnAt(output.pad);
        this.leases.delete(output.pad);
        break;
      case 'removal-ended':
        this.outputs.push(removalReply(this.member, output));
        break;
      // The bench's own question decides whether its robot is clear.
      case 'moved':
      case 'named':
      case 'lease':
      case 'recall-ended':
        break;
      default:
        this.outputs.push(output);
    }
  }

  private isRenewing(pad: PadIndex): boolean {
    return !isCorridor(this.member.facts.roster, pad) && !this.member.isRenewalOverdue(pad);
  }

  private endTurnAt(pad: PadIndex): void {
    if (!this.route.includes(pad) || this.leases.get(pad) === 'ending') return;
    this.route = [];
    this.onTurnLost();
  }
}

const ROLE_INPUTS = [
  'body',
  'pad-body',
  'levels',
  'calendar',
  'all-saved',
  'charging',
  'new-program',
  'command',
  'stop',
] as const;

function isForProtocol(
  input: RoleInput,
): input is Exclude<RoleInput, { type: (typeof ROLE_INPUTS)[number] }> {
  return !ROLE_INPUTS.some((type) => type === input.type);
}
