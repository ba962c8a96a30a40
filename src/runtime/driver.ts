/**
 * The event loop that drives a role, on a robot and in the simulator alike. It steps one input,
 * executes all outputs in order, and then takes the next input or sets the timer.
 *
 * The loop enforces durability (S5). A frame that depends on state waits until that state is saved,
 * and no frame is sent under a boot number that is not yet on disk.
 *
 * Inputs that arrive while outputs are being executed wait until the member's messages to itself
 * have been processed. A member's behaviour therefore depends only on its inputs and their order.
 */

import {
  type Durable,
  isRobot,
  type MemberIndex,
  type Message,
  type Roster,
} from '../protocol/index.ts';
import type { Learned, Role, RoleInput, RoleOutput } from '../roles/index.ts';
import type { Frame } from '../wire/frame.ts';
import type { Link, Received } from '../wire/link.ts';
import type { ServiceFrame, ServiceFrameKind } from '../wire/service-frames.ts';
import type { StateStore } from './durable-file.ts';
import { byKind, count, type FrameCounts } from './frame-counts.ts';
import type { Health } from './health.ts';
import type { Incarnation } from './incarnation.ts';
import { Outbox, type Outgoing } from './outbox.ts';
import type { Body, Clock, PadBody, Radio, Timer } from './ports.ts';
import { Recorder } from './recorder.ts';
import { Replies } from './replies.ts';
import type { TraceEvent } from './trace.ts';

export interface DriverPorts {
  readonly clock: Clock;
  readonly timer: Timer;
  readonly store: StateStore;
  readonly radio: Radio;
  readonly link: Link;
  /** The robot's or the pad's hardware, whichever matches the role. */
  readonly body: Body | PadBody;
}

/** Callbacks from the driver to its owner. */
interface DriverListener {
  onEvent(event: TraceEvent): void;
  /** The result of a command. `error` is null on success. */
  onReply(ticket: number, error: string | null): void;
  /** The role has stopped gracefully. `again`: restart it under a new boot number. */
  onFinished(again: boolean): void;
  /** A service frame arrived from `from`, sent in that member's `boot`. */
  onServiceFrame(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void;
  /** A peer has proved that it is alive, or a verified peer has sent a protocol frame. */
  onHeard?(from: MemberIndex): void;
  /** Another process uses this member's identity, so this one must stop. */
  onDuplicateIdentity(reason: string): void;
  /** A bug has broken an assumption of the role or the protocol. The driver continues. */
  onAssertionFailed(assumption: string): void;
  /**
   * A bug has caused an endless loop. The driver has closed, and has stopped the motors or the
   * power. Without this callback, it throws the error.
   */
  onFailed?(error: Error): void;
  /** A robot has changed its state (src/roles/robot/robot-state.ts). */
  onTransition?(transition: string): void;
  /** A robot's next incarnation should start with this. Nothing waits for it to be saved. */
  onLearned?(learned: Learned): void;
}

interface DriverOptions {
  readonly self: MemberIndex;
  readonly roster: Roster;
  /**
   * Trace every frame that is sent, received or dropped, and everything else that a replay needs.
   */
  readonly traceFrames: boolean;
  /** The role's initial state. A trace can be replayed only if it contains this. */
  readonly life?: Incarnation;
  /** Observes sent and received messages. */
  readonly health?: Health;
}

/** An event that arrived while outputs were being executed. */
type Arrival =
  | RoleInput
  | { readonly type: 'frame'; readonly bytes: Uint8Array }
  | { readonly type: 'received'; readonly received: Received; readonly bytes: number }
  | { readonly type: 'saved'; readonly save: number };

/** A placeholder that consumes a sequence number and is never sent. */
const PLACEHOLDER: ServiceFrame = {
  kind: 'report',
  number: 0,
  part: 0,
  parts: 1,
  bytes: new Uint8Array(),
};

const RENEWAL: RoleInput = { type: 'stop', reason: 'sequence numbers used up', now: false };
const ALL_SAVED: RoleInput = { type: 'all-saved' };

/**
 * The limit for the consequences of one input. A backlog of frames or saves does not add up, because
 * each is drained separately, and a save releases no more messages than the outbox holds.
 */
export const MAX_STEPS_PER_INPUT = 10_000;

export class Driver {
  /** Frame counts, indexed by wire kind number. */
  private readonly sent: number[] = [];
  private readonly heard: number[] = [];
  private readonly dropped = new Map<string, number>();
  private readonly role: Role;
  private readonly ports: DriverPorts;
  private readonly listener: DriverListener;
  private readonly options: DriverOptions;
  private readonly recorder: Recorder | null;
  /** Inputs that follow from outputs. They are stepped before any arrival. */
  private readonly inputs: RoleInput[] = [];
  private readonly arrivals: Arrival[] = [];
  /** `inputs` or `arrivals` is not empty. */
  private hasMore = false;
  /** The role's requested wake-up time, for the trace. */
  private dueMs: number | null = null;
  private readonly outbox = new Outbox();
  private readonly replies = new Replies((ticket, error) => this.listener.onReply(ticket, error));
  private draining = false;
  private started = false;
  /** The boot is ending because it has nearly used up its sequence numbers. */
  private renewing = false;
  private closed = false;
  private boot = 0;

  constructor(role: Role, ports: DriverPorts, listener: DriverListener, options: DriverOptions) {
    this.role = role;
    this.ports = ports;
    this.listener = listener;
    this.options = options;
    this.recorder = options.traceFrames
      ? new Recorder(options.roster, (event) => listener.onEvent(event))
      : null;
  }

  get counts(): FrameCounts {
    const { sent, heard, dropped } = this;
    return { sent: byKind(sent), heard: byKind(heard), dropped: Object.fromEntries(dropped) };
  }

  /** The boot number that frames are sent under; 0 before the start. */
  get bootNumber(): number {
    return this.boot;
  }

  /**
   * Passes an input to the role, and executes its consequences before returning. Inputs before
   * `start` are ignored, because there is no boot number to send under yet.
   */
  feed(input: RoleInput): void {
    if (input.type === 'start' && !this.started && !this.closed) {
      this.started = true;
      if (this.options.life) this.recorder?.start(this.options.life);
    }
    if (!this.started && input.type === 'command')
      this.listener.onReply(input.ticket, 'the member is still starting');
    if (this.closed || !this.started) return;
    if (this.draining) this.enqueueArrival(input);
    else this.drain(input);
  }

  /** Handles a raw frame from the radio. */
  hear(bytes: Uint8Array): void {
    if (this.closed || !this.started) return;
    if (this.draining) this.enqueueArrival({ type: 'frame', bytes });
    else this.take(this.ports.link.receive(bytes), bytes.length);
  }

  /** Handles a frame of length `bytes` that the link has already processed. */
  take(received: Received, bytes: number): void {
    if (this.closed || !this.started) return;
    if (this.draining) this.enqueueArrival({ type: 'received', received, bytes });
    else {
      const input = this.toInput(received, bytes);
      if (input) this.drain(input);
    }
  }

  /**
   * Seals a service frame for immediate sending. Null if it is too long or sending is not allowed
   * now.
   */
  sealServiceFrame(serviceFrame: ServiceFrame): Uint8Array | null {
    if (!this.maySealServiceFrame()) return null;
    const { link } = this.ports;
    const frame = link.seal(serviceFrame);
    if (frame) count(this.sent, serviceFrame.kind);
    this.recorder?.serviceFrame(serviceFrame.kind, this.options.self, this.boot, link.lastSequence);
    return frame;
  }

  /**
   * Consumes the sequence number of a service frame during a replay, where its content is unknown.
   */
  skipServiceFrame(kind: ServiceFrameKind): void {
    if (!this.maySealServiceFrame()) return;
    const { link } = this.ports;
    link.seal(PLACEHOLDER);
    this.recorder?.serviceFrame(kind, this.options.self, this.boot, link.lastSequence);
  }

  private maySealServiceFrame(): boolean {
    if (this.closed || !this.started || !this.outbox.isBootSaved) return false;
    return !this.ports.link.nearlyExhausted;
  }

  /** Stops all stepping and sending. */
  close(): void {
    if (this.started && !this.closed) this.recorder?.emit({ event: 'closed' });
    this.closed = true;
    this.ports.timer.set(null);
  }

  /** Counts input that was dropped unread or is not an authentic frame. */
  drop(reason: string, bytes: number): void {
    this.countDrop(reason);
    if (this.started) this.recorder?.emit({ event: 'drop', reason, bytes });
  }

  private countDrop(reason: string): void {
    this.dropped.set(reason, (this.dropped.get(reason) ?? 0) + 1);
  }

  /** Counts and traces a frame. Returns the role's input for it, if there is one. */
  private toInput(received: Received, bytes: number): RoleInput | null {
    switch (received.type) {
      case 'drop':
        this.refuse(received.reason, received.frame, bytes);
        return null;
      case 'stranger':
        this.countDrop('unproven');
        break;
      case 'message':
        count(this.heard, received.message.kind);
        this.options.health?.heard(received.message, this.ports.clock.nowMs());
        if (received.proven) this.listener.onHeard?.(received.from);
        break;
      case 'aside':
        this.noteServiceFrame(received.aside, received.frame);
        return null;
      case 'own-hello':
      case 'own-frame':
        break;
    }
    this.recorder?.expect(received, bytes);
    return received;
  }

  /** A service frame is not an input. It is traced because it advances the replay guard. */
  private noteServiceFrame(serviceFrame: ServiceFrame, { source, boot, sequence }: Frame): void {
    count(this.heard, serviceFrame.kind);
    this.recorder?.serviceFrame(serviceFrame.kind, source, boot, sequence);
    this.listener.onServiceFrame(source, serviceFrame, boot);
  }

  private refuse(reason: string, frame: Frame | null, bytes: number): void {
    if (frame === null) {
      this.drop(reason, bytes);
      return;
    }
    this.countDrop(reason);
    // Echoes are frequent, and each was already traced when it was sent.
    if (reason !== 'echo') this.recorder?.refuse(reason, frame, bytes);
  }

  /** Queues an arrival until the current outputs have been executed. */
  private enqueueArrival(arrival: Arrival): void {
    this.arrivals.push(arrival);
    this.hasMore = true;
  }

  /** Queues an input that follows from an output. */
  private stepNext(input: RoleInput): void {
    this.inputs.push(input);
    this.hasMore = true;
  }

  /** Steps `first`, and then every input that follows from it or arrives meanwhile. */
  private drain(first: RoleInput | null): void {
    this.draining = true;
    try {
      if (first) this.step(first);
      for (let steps = 1; this.hasMore && !this.closed; steps += 1) {
        if (steps === MAX_STEPS_PER_INPUT) {
          this.abortLoop(first?.type ?? 'saved');
          break;
        }
        const input = this.inputs.shift() ?? this.takeArrival();
        this.hasMore = this.inputs.length > 0 || this.arrivals.length > 0;
        if (input) this.step(input);
      }
    } finally {
      this.draining = false;
    }
    if (this.closed) return;
    const dueMs = this.role.nextDeadlineMs();
    if (this.recorder) this.dueMs = dueMs;
    this.ports.timer.set(dueMs);
  }

  /** The role can no longer be trusted, so nothing is announced: the other members see a crash. */
  private abortLoop(cause: string): void {
    const { roster, self } = this.options;
    this.close();
    if (isRobot(roster, self)) (this.ports.body as Body).command({ do: 'stop' });
    else (this.ports.body as PadBody).command({ do: 'power', on: false });
    const error = new Error(
      `one input (${cause}) caused ${MAX_STEPS_PER_INPUT} steps without an end [endless-loop]`,
    );
    if (!this.listener.onFailed) throw error;
    this.listener.onFailed(error);
  }

  private step(input: RoleInput): void {
    const nowMs = this.ports.clock.nowMs();
    this.recorder?.input(input, nowMs, this.dueMs, input === RENEWAL || input === ALL_SAVED);
    this.replies.noteInput(input);
    const outputs = this.role.step(input, nowMs);
    for (let at = 0; at < outputs.length && !this.closed; at += 1) this.execute(outputs[at]!);
  }

  /** Processes the oldest arrival. Returns the role's input for it, if there is one. */
  private takeArrival(): RoleInput | null {
    const arrival = this.arrivals.shift()!;
    this.dueMs = this.role.nextDeadlineMs();
    switch (arrival.type) {
      case 'frame':
        return this.toInput(this.ports.link.receive(arrival.bytes), arrival.bytes.length);
      case 'received':
        return this.toInput(arrival.received, arrival.bytes);
      case 'saved':
        this.noteSaved(arrival.save);
        return null;
      default:
        return arrival;
    }
  }

  private execute(output: RoleOutput): void {
    this.recorder?.output(output, this.renewing);
    switch (output.do) {
      case 'send':
        this.send({
          message: output.message,
          air: output.air,
          self: output.self,
          needs: output.durable ? this.outbox.newestSave : 0,
        });
        break;
      case 'persist':
        this.persist(output.durable);
        break;
      case 'event':
      case 'role-event':
        this.listener.onEvent(output.event);
        break;
      case 'prove':
        this.ports.link.prove(output.peer, output.boot, output.sequence);
        // The proof arrived while its sender was unverified, and an idle peer sends nothing more.
        this.listener.onHeard?.(output.peer);
        break;
      case 'reboot':
        this.startBoot(output.boot);
        break;
      case 'twin':
        this.listener.onDuplicateIdentity(output.reason);
        break;
      case 'assertion-failed':
        this.listener.onAssertionFailed(output.assumption);
        break;
      case 'transition':
        this.listener.onTransition?.(output.transition);
        break;
      case 'remember':
        this.listener.onLearned?.(output.learned);
        break;
      case 'body':
        (this.ports.body as Body).command(output.command);
        break;
      case 'pad-body':
        (this.ports.body as PadBody).command(output.command);
        break;
      case 'reply':
        this.replies.reply(output.ticket, output.error);
        break;
      case 'finished':
        this.listener.onFinished(this.renewing);
        break;
    }
  }

  private persist(durable: Durable): void {
    const save = this.outbox.nextSave();
    this.recorder?.persist(save, durable);
    this.replies.noteSave(save);
    if (durable.boot !== this.boot) this.startBoot(durable.boot);
    this.ports.store.save(durable).then(
      () => {
        this.enqueueArrival({ type: 'saved', save });
        if (!this.draining) this.drain(null);
      },
      // The store reports its own errors. Messages that need this save wait until a later one succeeds.
      () => {},
    );
  }

  private noteSaved(save: number): void {
    this.recorder?.emit({ event: 'saved', save });
    if (this.role.awaitsDisk && save === this.outbox.newestSave) this.stepNext(ALL_SAVED);
    for (const outgoing of this.outbox.noteSaved(save)) {
      if (this.closed) return;
      this.transmit(outgoing);
    }
    this.replies.noteSaved(save);
  }

  private startBoot(boot: number): void {
    if (boot === this.boot) return;
    this.boot = boot;
    this.outbox.startBoot();
    this.ports.link.startBoot(boot);
  }

  private send(outgoing: Outgoing): void {
    if (this.outbox.isReady(outgoing)) this.transmit(outgoing);
  }

  private transmit({ message, air, self }: Outgoing): void {
    if (air) this.broadcast(message);
    if (!self) return;
    const from = this.options.self;
    this.stepNext({
      type: 'message',
      from,
      boot: this.boot,
      sequence: 0,
      message,
      proven: true,
    });
  }

  private broadcast(message: Message): void {
    const { link, radio } = this.ports;
    const { kind } = message;
    const frame = link.seal(message);
    if (frame) {
      count(this.sent, kind);
      this.options.health?.sent(message, this.ports.clock.nowMs());
      // Trace before sending, so that no frame is traced as received before it was sent.
      this.recorder?.sent(message, this.options.self, this.boot, link.lastSequence, frame.length);
      radio.send(frame);
    } else {
      const reason = link.exhausted ? 'sequence-exhausted' : 'oversized';
      this.countDrop(reason);
      this.recorder?.emit({ event: 'drop', reason, bytes: 0, kind });
    }
    if (link.nearlyExhausted && !this.renewing) {
      this.renewing = true;
      this.stepNext(RENEWAL);
    }
  }
}
