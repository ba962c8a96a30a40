/**
 * Members on a stage: one step at a time, with every output written down, so that a test reads as a
 * transcript. A test says who hears what and when, or connects the members in a `Cluster`.
 */

import { type Durable, freshDurable } from '../../../src/protocol/durable.ts';
import type { Fence } from '../../../src/protocol/fence.ts';
import type { GuardName } from '../../../src/protocol/index.ts';
import { Member } from '../../../src/protocol/member.ts';
import type { Message } from '../../../src/protocol/message.ts';
import type { Roster } from '../../../src/protocol/roster.ts';
import type { MemberInput, Output } from '../../../src/protocol/step.ts';
import type { Timing } from '../../../src/protocol/timing.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import * as msg from './messages.ts';

export const LAN = LAN_TIMING;
/** The controller of p1, in the default roster. */
export const PAD = 3;
export const DOCKED_MS = 180_000;

export interface StageOptions {
  readonly robots?: number;
  readonly guard?: GuardName;
  readonly pads?: number;
  /** Puts the pads behind the corridor `w1`, whose index follows theirs. */
  readonly corridor?: boolean;
  /** Robots that only pass through: their places follow those of the pads. */
  readonly visitors?: number;
  readonly timing?: Timing;
  readonly maxOvertakes?: number;
  readonly undockMs?: number;
  /** What the disk has before the start; a settled member's without it. */
  readonly durable?: Partial<Durable>;
  readonly offPad?: boolean;
  /** The robot whose line the swarm file lacks. */
  readonly unlisted?: number;
}

export function rosterOf(options: StageOptions): Roster {
  const { robots = 3, guard = 'controller', pads = 1, visitors = 0 } = options;
  const later = Array.from({ length: visitors }, (_, index) => ({
    id: `v${index + 1}`,
    rank: 100 + index,
    visitor: true as const,
  }));
  const way = options.corridor ? [{ id: 'w1', guard, corridor: true as const }] : [];
  const through = options.corridor && { through: ['w1'] };
  return {
    robots: Array.from({ length: robots }, (_, index) => ({
      id: `r${index + 1}`,
      rank: index + 1,
      ...(index === options.unlisted && { unlisted: true as const }),
    })),
    pads: [
      ...Array.from({ length: pads }, (_, index) => ({ id: `p${index + 1}`, guard, ...through })),
      ...way,
    ],
    ...(visitors === 0 ? {} : { later }),
  };
}

export const fence = (epoch: number, counter: number): Fence => ({ epoch, counter });

/** A settled disk: a member, known to all, in its second life after the start. */
export function settled(roster: Roster): Durable {
  const peers = Object.fromEntries(
    [...roster.robots, ...roster.pads].map((_, index) => [
      index,
      { boot: 1, disk: 100 + index, bootDisk: 100 + index, otherBoot: 0 },
    ]),
  );
  const acceptors = Object.fromEntries(
    roster.pads.map((_, pad) => [pad, { ceiling: fence(0, 0), leaseMs: 0, floorEpoch: 1 }]),
  );
  return { ...freshDurable(7), boot: 0, standing: 'member', peers, acceptors };
}

function text(value: unknown): string {
  if (value === null) return '-';
  if (typeof value === 'number') return `${Math.round(value * 100) / 100}`;
  if (Array.isArray(value)) return `[${value.map(text).join(' ')}]`;
  if (typeof value === 'object') {
    const fields = value as Record<string, unknown>;
    if ('epoch' in fields && 'counter' in fields && Object.keys(fields).length === 2)
      return `(${fields.epoch},${fields.counter})`;
    if ('overtaken' in fields) return `${fields.robot}^${fields.urgency}+${fields.overtaken}`;
    return `{${formatFields(fields, '')}}`;
  }
  return String(value);
}

function formatFields(fields: object, head: string): string {
  const rest = Object.entries(fields).map(([name, value]) => `${name}=${text(value)}`);
  return [head, ...rest].filter((word) => word !== '').join(' ');
}

/** One output in one line. */
export function line(output: Output): string {
  switch (output.do) {
    case 'send': {
      const { kind, ...fields } = output.message;
      const to = output.air ? (output.self ? '>@' : '>') : '@';
      return formatFields(fields, `${to} ${kind}${output.durable ? '!' : ''}`);
    }
    case 'event': {
      const { event, ...fields } = output.event;
      return formatFields(fields, `* ${event}`);
    }
    case 'persist': {
      const { boot, epoch, votedFor, standing } = output.durable;
      return formatFields({ boot, epoch, votedFor, standing }, 'disk');
    }
    default: {
      const { do: what, ...fields } = output;
      return formatFields(fields, `- ${what}`);
    }
  }
}

type Heard = Extract<MemberInput, { type: 'message' }>;

export function heard(from: number, message: Message, boot = 1, sequence = 1): Heard {
  return { type: 'message', from, boot, sequence, message, proven: true };
}

/** Drives a state machine of the core: a member of the protocol, or a role. */
export abstract class Stepper<Input, Out extends { readonly do: string }> {
  now = 1000;
  outputs: Out[] = [];

  abstract step(input: Input | Heard | { readonly type: 'tick' }): this;
  abstract nextDeadlineMs(): number | null;

  hear(from: number, message: Message, boot = 1): this {
    return this.step(heard(from, message, boot));
  }

  /** Lets time pass, with a tick at each deadline. */
  wait(forMs: number): this {
    const endMs = this.now + forMs;
    for (let turns = 0; turns < 5000; turns += 1) {
      const nextMs = this.nextDeadlineMs();
      if (nextMs === null || nextMs > endMs) break;
      this.now = Math.max(this.now, nextMs);
      this.step({ type: 'tick' });
    }
    this.now = endMs;
    return this;
  }

  /** Drops the outputs so far. */
  forget(): this {
    this.outputs = [];
    return this;
  }

  /** The outputs of one kind since the last `forget`, `take` or `messages`. */
  all<Kind extends Out['do']>(kind: Kind): Extract<Out, { do: Kind }>[] {
    return this.outputs.filter(
      (output): output is Extract<Out, { do: Kind }> => output.do === kind,
    );
  }

  /** Takes the messages of a kind that were put out. */
  messages<Kind extends Message['kind']>(kind: Kind): msg.Of<Kind>[] {
    const sent = this.outputs
      .splice(0)
      .flatMap((output) => ('message' in output ? [output.message as Message] : []));
    return sent.filter((message): message is msg.Of<Kind> => message.kind === kind);
  }

  protected record(output: Out): void {
    if ('assumption' in output) throw new Error(`assertion: ${output.assumption}`);
    this.outputs.push(output);
  }
}

/** The network of an actor that is not alone. */
export interface Medium {
  readonly now: number;
  readonly sequence: number;
  /** Is told each output. Returns the frame of a message. */
  carry(from: Actor, output: Output): Heard | undefined;
}

export class Actor extends Stepper<MemberInput, Output> {
  readonly member: Member;
  readonly roster: Roster;
  readonly self: number;
  medium: Medium | undefined;
  private durable: Durable;

  constructor(self: number, options: StageOptions = {}, medium?: Medium) {
    super();
    this.roster = rosterOf(options);
    this.self = self;
    this.medium = medium;
    this.now = medium?.now ?? this.now;
    this.durable = { ...settled(this.roster), ...options.durable };
    const { timing = LAN, maxOvertakes = 4, undockMs = 0 } = options;
    const config = { roster: this.roster, timing, self, maxOvertakes, undockMs };
    const seed = medium ? this.durable.disk * 1000 + medium.sequence : 42;
    this.member = new Member(config, this.durable, seed);
    this.step({ type: 'start', offPad: options.offPad ?? true, reason: 'start' }).forget();
  }

  /** Past the quarantine of its acceptors, with nothing left to say. */
  static ready(self: number, options: StageOptions = {}): Actor {
    const actor = new Actor(self, options);
    const { quarantineUntilMs = 0 } = actor.pad().acceptor ?? {};
    actor.now = Math.max(actor.now, quarantineUntilMs);
    const { timers } = actor.state.context;
    for (const key of timers.due(Number.POSITIVE_INFINITY)) timers.delete(key);
    return actor.forget();
  }

  /** r1 wants the pad, and has just received this token from r2 and sent its first ENTER. */
  static asking(options: StageOptions = {}, token = msg.token(fence(5, 10))): Actor {
    return Actor.ready(0, options).want().hear(1, token);
  }

  /** r3 has just won epoch 5, with a vote of r2 that reports this about the pad. */
  static leading(pad = msg.NO_TOKEN, options: StageOptions = {}): Actor {
    const robot = Actor.ready(2, { ...options, durable: { epoch: 4 } });
    return robot.missLeader().hear(1, msg.vote(5, 2, pad));
  }

  /** What the member has in memory. */
  get state(): Member['layers'] {
    return this.member.layers;
  }

  get disk(): Durable {
    return this.durable;
  }

  /** What it has of a pad. */
  pad(pad = 0) {
    const { view, acceptor, turn } = this.state.pads[pad]!;
    const { entry, want, token } = turn;
    return { view, acceptor, entry, want, token: token.held, passing: token.passing };
  }

  nextDeadlineMs(): number | null {
    return this.member.nextDeadlineMs();
  }

  step(input: MemberInput): this {
    const inputs = [input];
    for (let next = inputs.shift(); next; next = inputs.shift())
      for (const output of this.member.step(next, this.now)) {
        this.record(output);
        if (output.do === 'persist') this.durable = output.durable;
        const frame = this.medium?.carry(this, output);
        if (output.do === 'send' && output.self)
          inputs.push(frame ?? heard(this.self, output.message, this.state.context.durable.boot));
      }
    return this;
  }

  /** Requests the first pad. */
  want(): this {
    return this.step({ type: 'want', pad: 0, urgency: 0 });
  }

  /** Its wait for a leader ends now. */
  missLeader(): this {
    this.state.context.setTimer('leader', this.now);
    return this.step({ type: 'tick' });
  }

  /** Its answer to an ENTER: `admit`, or the reason for the refusal. */
  answer(from: number, enter: Message): string | undefined {
    const [said] = this.forget()
      .hear(from, enter)
      .take(/^> (admit|refuse)/);
    return said?.match(/reason=(\S+)/)?.[1] ?? said?.match(/admit/)?.[0];
  }

  /** Takes what was put out since the last time, as lines. */
  take(pattern = /^[>@*-]/): string[] {
    return this.outputs
      .splice(0)
      .map(line)
      .filter((shown) => pattern.test(shown));
  }
}
