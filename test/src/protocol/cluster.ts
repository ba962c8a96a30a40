/** Connected members on one clock, which start, stop and lose contact. */
import type { RosterChange } from '../../../src/protocol/changes.ts';
import type { Durable } from '../../../src/protocol/durable.ts';
import type { Message } from '../../../src/protocol/message.ts';
import type { Output } from '../../../src/protocol/step.ts';
import type { Of } from './messages.ts';
import { Actor, heard, type Medium, type StageOptions } from './stage.ts';

type Frame<M extends Message = Message> = ReturnType<typeof heard> & { readonly message: M };

export class Cluster implements Medium {
  readonly actors: Actor[] = [];
  /** Members that hear nothing, and are not heard. */
  readonly away = new Set<number>();
  /** Members that hear only each other. */
  island: readonly number[] = [];
  /** Other frames that are lost. */
  loses: (frame: Frame, to: number) => boolean = () => false;
  outputs: (Output & { readonly by: number })[] = [];
  now = 10_000;
  sequence = 0;
  protected frameMs = 5;
  protected readonly options: StageOptions;
  private readonly stopped = new Set<number>();
  private readonly inFlight: { readonly frame: Frame; readonly atMs: number }[] = [];
  private frames: Frame[] = [];

  /** Starts these members: by default the robots, and the pads that have controllers. */
  constructor(options: StageOptions = {}, members = defaultMembers(options)) {
    this.options = options;
    for (let self = 0; self < members; self += 1) this.enter(self, { disk: 100 + self });
  }

  /** A member starts, anew or for the first time. Its first waits are over, so it acts immediately. */
  enter(self: number, durable: Partial<Durable>): Actor {
    const actor = new Actor(self, { ...this.options, durable });
    [actor.now, actor.medium] = [this.now, this];
    return this.add(actor);
  }

  stop(...members: number[]): this {
    for (const member of members) this.stopped.add(member);
    return this;
  }

  get running(): Actor[] {
    return this.actors.filter(({ self }) => !this.stopped.has(self));
  }

  /** The robot that leads, as it thinks itself; the last one to be elected, of several. */
  get leader(): Actor {
    const leading = this.running.filter(({ state }) => state.election.phase === 'leading');
    const epoch = ({ state }: Actor) => state.election.leader!.epoch;
    return leading.sort((a, b) => epoch(b) - epoch(a))[0]!;
  }

  /** By member: the version of the roster that it goes by. */
  get versions(): number[] {
    return this.actors.map((actor) => actor.state.context.version);
  }

  change(change: RosterChange): this {
    this.leader.step({ type: 'change', change });
    return this;
  }

  /** The frames of one kind that a member has sent since `forget`. */
  sent<Kind extends Message['kind']>(from: number, kind: Kind): Frame<Of<Kind>>[] {
    const frames = this.frames.filter((each) => each.from === from && each.message.kind === kind);
    return frames as Frame<Of<Kind>>[];
  }

  forget(): this {
    this.frames = [];
    this.outputs = [];
    return this;
  }

  /** Delivers a delayed frame. */
  deliver(frame: Frame, to: number): this {
    this.actors[to]!.step(frame);
    return this;
  }

  /** Delivers a message as if `from` had sent it. */
  hear(to: number, from: number, message: Message): this {
    return this.deliver(this.frameOf(this.actors[from]!, message), to);
  }

  carry(from: Actor, output: Output): Frame | undefined {
    this.outputs.push({ ...output, by: from.self });
    if (output.do !== 'send') return undefined;
    const frame = this.frameOf(from, output.message);
    this.frames.push(frame);
    if (output.air) this.inFlight.push({ frame, atMs: this.now + this.frameMs });
    return frame;
  }

  /** Frames arrive and timers fire on time, and frames first. */
  wait(forMs: number): this {
    const endMs = this.now + forMs;
    for (;;) {
      const { running } = this;
      const deadlines = running.map((actor) => actor.nextDeadlineMs() ?? Number.POSITIVE_INFINITY);
      const arrivalMs = this.inFlight[0]?.atMs ?? Number.POSITIVE_INFINITY;
      const nextMs = Math.min(arrivalMs, ...deadlines);
      this.now = Math.max(this.now, Math.min(nextMs, endMs));
      for (const actor of running) actor.now = this.now;
      if (nextMs > endMs) return this;
      if (arrivalMs <= this.now) this.broadcast(this.inFlight.shift()!.frame);
      else running[deadlines.indexOf(nextMs)]!.step({ type: 'tick' });
    }
  }

  protected add(actor: Actor): Actor {
    this.stopped.delete(actor.self);
    this.actors[actor.self] = actor;
    return actor;
  }

  private frameOf(from: Actor, message: Message): Frame {
    this.sequence += 1;
    return heard(from.self, message, from.disk.boot, this.sequence);
  }

  private broadcast(frame: Frame): void {
    const { away, island } = this;
    for (const { self: to } of this.running) {
      if (to === frame.from || away.has(frame.from) || away.has(to)) continue;
      if (island.includes(frame.from) === island.includes(to) && !this.loses(frame, to))
        this.deliver(frame, to);
    }
  }
}

function defaultMembers({ robots = 3, pads = 1, guard = 'controller' }: StageOptions): number {
  return guard === 'robots' ? robots : robots + pads;
}
