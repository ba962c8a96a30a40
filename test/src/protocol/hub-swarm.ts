/** Real members of one pad that start, stop and lose contact, each with its own disk and swarm file. */
import {
  type Durable,
  freshDurable,
  type GuardName,
  hasController,
  Member,
  type MemberIndex,
  type MemberInput,
  type Message,
  type Output,
} from '../../../src/protocol/index.ts';
import { LAN, rosterOf } from './stage.ts';

/** The docked lease, which outlasts an election and the wait for the hub's own token. */
export const K = 60_000;
export const TIMING = { ...LAN, dockedLeaseMs: K };
export const [R1, R2, R3] = [0, 1, 2];

interface SwarmOptions {
  readonly robots: number;
  readonly guard?: GuardName;
  readonly visitors?: number;
}

interface StartOptions {
  readonly guard?: GuardName;
  readonly disk?: Durable;
  readonly offPad?: boolean;
  /** The robot whose line the swarm file lacks. */
  readonly unlisted?: MemberIndex;
}

export interface Frame<M extends Message = Message> {
  readonly from: MemberIndex;
  readonly boot: number;
  readonly sequence: number;
  readonly message: M;
}

export class HubSwarm {
  readonly hub: MemberIndex;
  readonly disks: Durable[] = [];
  now = 0;
  /** Members that hear only each other. */
  away: readonly MemberIndex[] = [];
  /** Other frames that are lost. */
  loses: (frame: Frame, to: MemberIndex) => boolean = () => false;
  outputs: (Output & { readonly by: MemberIndex })[] = [];
  private frames: Frame[] = [];
  private sequence = 0;
  private readonly running = new Map<MemberIndex, Member>();
  private readonly guards: GuardName[] = [];
  private readonly inFlight: Frame[] = [];
  private readonly options: SwarmOptions;

  /** Starts all members with new disks, and waits until the swarm is idle. */
  constructor(options: SwarmOptions) {
    const { robots, guard = 'hub', visitors = 0 } = options;
    this.options = options;
    this.hub = robots;
    for (let self = 0; self <= robots + visitors; self += 1)
      if (self !== this.hub || hasController({ guard }))
        this.start(self, { guard, disk: freshDurable(100 + self) });
    this.wait(10_000).forget();
  }

  /** Starts or restarts a member. Its disk and its swarm file stay unless they are given. */
  start(self: MemberIndex, options: StartOptions = {}): this {
    const { guard = this.guards[self] ?? 'hub', disk = this.disks[self]!, offPad = true } = options;
    const { robots, visitors = 0 } = this.options;
    const pads = [{ id: 'p1', guard }];
    const first = rosterOf({ robots, visitors });
    const listed = first.robots.map((robot, index) =>
      index === options.unlisted ? { ...robot, unlisted: true as const } : robot,
    );
    const roster = { ...first, robots: listed, pads };
    const config = { roster, timing: TIMING, self, maxOvertakes: 4, undockMs: 0 };
    this.guards[self] = guard;
    this.running.set(self, new Member(config, disk, disk.disk * 1000 + this.sequence));
    return this.step(self, { type: 'start', offPad, reason: 'start' });
  }

  stop(...members: MemberIndex[]): this {
    for (const member of members) this.running.delete(member);
    return this;
  }

  member(self: MemberIndex): Member {
    return this.running.get(self)!;
  }

  want(robot: MemberIndex): this {
    return this.step(robot, { type: 'want', pad: 0, urgency: 0 });
  }

  /** The robot requests the pad, and docks as soon as it is admitted. */
  dock(robot: MemberIndex): this {
    if (this.want(robot).admissionMs(robot, 2 * K) === null)
      throw new Error(`member ${robot} was not admitted`);
    return this.step(robot, { type: 'docked', pad: 0 }).wait(100);
  }

  leave(robot: MemberIndex): this {
    const type = this.member(robot).isUnreleased(0) ? 'vacated' : 'leave';
    return this.step(robot, { type, pad: 0 }).wait(100);
  }

  /** The robots that believe that they may occupy the pad. */
  get admitted(): MemberIndex[] {
    return [...this.running]
      .filter(([, { pads }]) => (pads[0]!.turn.entry?.untilMs ?? 0) > this.now)
      .map(([robot]) => robot)
      .sort();
  }

  /** Waits until the robot is admitted, and returns how long that took; null beyond `limitMs`. */
  admissionMs(robot: MemberIndex, limitMs: number): number | null {
    const startMs = this.now;
    while (!this.admitted.includes(robot)) {
      if (this.now - startMs >= limitMs) return null;
      this.wait(100);
    }
    return this.now - startMs;
  }

  /** The frames of one kind that a member has sent since `forget`. */
  sent<Kind extends Message['kind']>(from: MemberIndex, kind: Kind) {
    const frames = this.frames.filter((each) => each.from === from && each.message.kind === kind);
    return frames as Frame<Extract<Message, { kind: Kind }>>[];
  }

  forget(): this {
    this.frames = [];
    this.outputs = [];
    return this;
  }

  /** Delivers a delayed frame. */
  deliver(frame: Frame, to: MemberIndex): this {
    return this.step(to, { type: 'message', ...frame, proven: true });
  }

  /** Delivers a message as if `from` had sent it. */
  hear(to: MemberIndex, from: MemberIndex, message: Message): this {
    return this.deliver(this.frameOf(from, message), to);
  }

  step(self: MemberIndex, input: MemberInput): this {
    const inputs = [input];
    for (let next = inputs.shift(); next; next = inputs.shift())
      for (const output of this.member(self).step(next, this.now)) {
        if (output.do === 'assertion-failed') throw new Error(`assertion: ${output.assumption}`);
        this.outputs.push({ ...output, by: self });
        if (output.do === 'persist') this.disks[self] = output.durable;
        if (output.do !== 'send') continue;
        const frame = this.frameOf(self, output.message);
        this.frames.push(frame);
        if (output.air) this.inFlight.push(frame);
        if (output.self) inputs.push({ type: 'message', ...frame, proven: true });
      }
    return this;
  }

  /** Frames arrive immediately, and timers fire on time. */
  wait(forMs: number): this {
    const endMs = this.now + forMs;
    do this.deliverAll();
    while (this.tick(endMs));
    this.now = endMs;
    return this;
  }

  private frameOf(from: MemberIndex, message: Message): Frame {
    this.sequence += 1;
    return { from, boot: this.disks[from]!.boot, sequence: this.sequence, message };
  }

  private deliverAll(): void {
    for (let frame = this.inFlight.shift(); frame; frame = this.inFlight.shift())
      for (const to of this.running.keys()) {
        const isInRange = this.away.includes(frame.from) === this.away.includes(to);
        if (to !== frame.from && isInRange && !this.loses(frame, to)) this.deliver(frame, to);
      }
  }

  private tick(endMs: number): boolean {
    const [next] = [...this.running]
      .map(([self, member]) => ({ self, atMs: member.nextDeadlineMs() ?? endMs + 1 }))
      .sort((one, other) => one.atMs - other.atMs);
    if (!next || next.atMs > endMs) return false;
    this.now = Math.max(this.now, next.atMs);
    this.step(next.self, { type: 'tick' });
    return true;
  }
}
