/** A driver around a scripted role, with ports that write down what they are given. */
import { expect } from 'vitest';
import { type Durable, freshDurable, type Message } from '../../../src/protocol/index.ts';
import type { Role, RoleInput, RoleOutput } from '../../../src/roles/role.ts';
import { Driver } from '../../../src/runtime/driver.ts';
import type { TraceEvent } from '../../../src/runtime/trace.ts';
import { Link } from '../../../src/wire/link.ts';
import { drainPromises } from '../../support/clock.ts';
import { STATUS } from '../../support/states.ts';
import { codec, ROSTER } from '../wire/swarm.ts';

export const ours = codec();
export const DURABLE = freshDurable(5);
export const claim = (epoch: number): Message => ({ kind: 'claim', epoch });

export function send(
  epoch: number,
  { durable = false, air = true, self = false } = {},
): RoleOutput {
  return { do: 'send', message: claim(epoch), durable, air, self };
}

export function persist(boot: number, epoch = 0, more: Partial<Durable> = {}): RoleOutput {
  return { do: 'persist', durable: { ...DURABLE, boot, epoch, ...more } };
}

/** A frame of another process. */
export function said(by: number, message: Message, boot = 1): { link: Link; bytes: Uint8Array } {
  const link = new Link(ours, by);
  link.startBoot(boot);
  return { link, bytes: link.seal(message)! };
}

type Options = Partial<ConstructorParameters<typeof Driver>[3]>;

export class DriverRig implements Role {
  /** The inputs of the role. */
  readonly heard: RoleInput[] = [];
  readonly log: string[] = [];
  readonly events: TraceEvent[] = [];
  readonly heardFrom: number[] = [];
  readonly saves: { resolve(): void; reject(error: Error): void }[] = [];
  readonly deadlines: (number | null)[] = [];
  readonly link = new Link(ours, 0);
  readonly driver: Driver;
  deadlineMs: number | null = null;
  /** Each reading of the clock advances it. */
  nowMs = 100;
  /** Is called for each frame and each command to the body, as by a world that answers immediately. */
  onDeed: () => void = () => {};
  private readonly answers: RoleOutput[][] = [];

  constructor(options: Options = {}) {
    const act = (line: string): void => {
      this.log.push(line);
      this.onDeed();
    };
    const ports = {
      clock: { nowMs: () => this.nowMs++ },
      timer: { set: (atMs: number | null) => void this.deadlines.push(atMs) },
      store: { save: (durable: Durable) => this.save(durable) },
      radio: {
        mtuBytes: 255,
        send: (frame: Uint8Array) => act(`sent ${show(frame)}`),
        close: async () => {},
      },
      link: this.link,
      body: { command: (command: { do: string }) => act(`body ${command.do}`) } as never,
    };
    const listener = {
      onEvent: (event: TraceEvent) => {
        this.events.push(event);
        this.log.push(`event ${event.event}`);
      },
      onReply: (ticket: number, error: string | null) =>
        void this.log.push(`reply ${ticket} ${error ?? 'ok'}`),
      onFinished: (again: boolean) => act(`finished ${again}`),
      onServiceFrame: () => {},
      onHeard: (from: number) => void this.heardFrom.push(from),
      onAssertionFailed: (assumption: string) => expect.fail(assumption),
      onDuplicateIdentity: () => act('twin'),
    };
    this.driver = new Driver(this, ports, listener, {
      self: 0,
      roster: ROSTER,
      traceFrames: false,
      ...options,
    });
  }

  /** Past the start: boot 1 is on disk. */
  static async started(options: Options = {}): Promise<DriverRig> {
    const rig = new DriverRig(options).start(persist(1));
    await rig.saved(0);
    rig.take();
    rig.takeEvents();
    return rig;
  }

  step(input: RoleInput): RoleOutput[] {
    this.heard.push(input);
    return this.answers.shift() ?? [];
  }

  nextDeadlineMs(): number | null {
    return this.deadlineMs;
  }

  describe() {
    return STATUS;
  }

  /** What the role's next input leads to. */
  next(...outputs: RoleOutput[]): this {
    this.answers.push(outputs);
    return this;
  }

  start(...outputs: RoleOutput[]): this {
    this.next(...outputs).driver.feed({ type: 'start', offPad: true, reason: 'test' });
    return this;
  }

  tick(...outputs: RoleOutput[]): this {
    this.next(...outputs).driver.feed({ type: 'tick' });
    return this;
  }

  /** Completes the save with this number. */
  async saved(index: number): Promise<void> {
    this.saves[index]!.resolve();
    await drainPromises();
  }

  take(): string[] {
    return this.log.splice(0);
  }

  takeEvents(): TraceEvent[] {
    return this.events.splice(0);
  }

  /** Unlike a promise, it can also complete while the driver executes outputs. */
  private save({ boot, epoch }: Durable): Promise<void> {
    this.log.push(`save boot ${boot} epoch ${epoch}`);
    const then = (resolve: () => void, reject: () => void) => this.saves.push({ resolve, reject });
    return { then } as never;
  }
}

function show(frame: Uint8Array): string {
  const opened = ours.open(frame);
  if (typeof opened === 'string') return opened;
  return `${'epoch' in opened.message ? opened.message.epoch : ''} boot ${opened.boot}`;
}
