/**
 * The virtual machine of one simulated member. It runs the real driver, role and link on a drifting
 * clock, a disk that survives crashes, and a simulated body.
 */

import {
  atNewSlot,
  type Durable,
  type History,
  isRobot,
  type MemberConfig,
  type MemberIndex,
  memberCount,
  memberId,
  notesOf,
  padOf,
  type Standing,
} from '../../src/protocol/index.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { ChargingSettings, LevelOverrides } from '../../src/roles/charging/index.ts';
import type {
  BodyReport,
  Calendar,
  CommandInput,
  DockState,
  Learned,
  MemberOrder,
  PadCommand,
  PadReport,
  Role,
  Verb,
} from '../../src/roles/index.ts';
import { DiskWatch } from '../../src/runtime/disk-watch.ts';
import { Driver } from '../../src/runtime/driver.ts';
import { createRole, type Incarnation } from '../../src/runtime/incarnation.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Frame } from '../../src/wire/frame.ts';
import { Link, type Received } from '../../src/wire/link.ts';
import type { Supply } from './battery.ts';
import { AWAY, type BodyOwner, robotBodyOf, type SimulatedBody } from './body.ts';
import { DriftingClock } from './clock.ts';
import { sumByKey } from './counts.ts';
import { Disk, SavedState } from './disk.ts';
import type { DownReason } from './failure.ts';
import type { FleetOptions, RobotProfile } from './fleet.ts';
import { LocalTimer } from './local-timer.ts';
import type { Network, TransmitPort } from './network.ts';
import { MinimalProgram, type Program, type ProgramPorts } from './program.ts';
import { RandomStream } from './random-stream.ts';
import { withOldGuard } from './rosters.ts';
import type { Schedule } from './schedule.ts';
import { HostSlots, type SlotEnvironment, type SlotHost } from './slots.ts';
import { TrackedProgram } from './tracked-program.ts';

/** Capacity of the receive buffer of a slow or frozen process. */
const MAX_INBOX = 1000;
/** Time for the last frames and the last save, as in firmware/member/member.ts. */
const LINGER_MS = 150;
const LINGER_SLOTS = 4;

const NO_CHANGES: History = [];

export type Order = Omit<CommandInput, 'type' | 'ticket'>;

/** The callbacks of an `Observer` that a host causes. */
export interface HostObserver {
  /** A member has emitted a trace event. */
  onEvent?(host: Host, event: TraceEvent): void;
  /** A member's link has accepted a frame. */
  onTake?(host: Host, frame: Frame): void;
  /** A pad's process has received a sensor report. */
  onPadReport?(host: Host, report: PadReport): void;
  /** Only with corridors: a body's dock state at `pad` has changed. */
  onPlace?(host: Host, dockState: DockState, pad: number): void;
  /** An operator's command has reached a member. `moved` names the robot that a release concerns. */
  onCommand?(host: Host, verb: Verb, pad?: number, moved?: string): void;
  /** The member has replied that it has executed a command. */
  onConfirmed?(host: Host, verb: Verb): void;
  onStart?(host: Host): void;
  onFreeze?(host: Host): void;
  onThaw?(host: Host): void;
}

/** What a host needs from its swarm: the radio channel, the pads and the observers. */
export interface HostEnvironment extends SlotEnvironment {
  readonly network: Network;
  /** By station. */
  readonly profiles: ReadonlyMap<number, RobotProfile>;
  readonly options: FleetOptions & {
    readonly version: string;
    readonly charging: ChargingSettings;
    readonly speed: number;
    readonly diskMs: number;
    readonly traceFrames: boolean;
    /** Robots are identical and get their slots at run time. */
    readonly anonymous: boolean;
  };
  /** Null if telemetry has a network, or there is none. */
  readonly gateway?: {
    /** Returns false for a command that does not travel over the radio. */
    forward(host: Host, order: Order, done: (error: string | null) => void): boolean;
    /** The member's link has judged a frame. */
    hear(host: Host, received: Received): void;
  } | null;
  readonly scheduleFeed?: {
    levelsOf(host: Host): LevelOverrides | null;
    calendarOf(host: Host): Calendar | undefined;
  };
  notify<What extends keyof HostObserver>(
    what: What,
    ...args: Parameters<Required<HostObserver>[What]>
  ): void;
  makeBody(host: Host): SimulatedBody;
  /** The queue that paces the member's frames on a shared radio; null if none is needed. */
  makeTransmitQueue(host: Host): TransmitPort | null;
  padReport(member: number): PadReport;
  onPadCommand(host: Host, command: PadCommand): void;
  onClock(host: Host): void;
  givesCharge(pad: number): boolean;
  supplyOf(pad: number): Supply;
  isBlocked(pad: number): boolean;
  /** Whether the body of a host other than `host` is on the contacts of a pad. */
  isTaken(pad: number, host: Host): boolean;
  transmit(host: Host, bytes: Uint8Array): void;
  onDown(host: Host, reason: DownReason): void;
  onEmpty(host: Host): void;
  onContacts(host: Host): void;
  onTransition(transition: string): void;
}

export class Host implements BodyOwner, SlotHost {
  /** The machine's station number on the air. */
  readonly station: number;
  /** The roster index; outside the roster while the robot has no slot. */
  index: MemberIndex;
  readonly name: string;
  private readonly environment: HostEnvironment;
  config: MemberConfig;
  /** From the next start on, the swarm file has the guard `controller` in place of `hub`. */
  hasOldGuard = false;
  /** Null if the configuration assigns the slots. */
  readonly slots: HostSlots | null;
  readonly clock: DriftingClock;
  readonly disk: Disk;
  readonly isRobot: boolean;
  body: SimulatedBody | null = null;
  /** Null if the role drives the body directly. */
  program: Program | null = null;
  role: Role | null = null;
  driver: Driver | null = null;
  alive = false;
  frozen = false;
  /** The host stays down: `start` does nothing. */
  dead = false;
  /** Delay before a slow member handles each input. */
  slowMs = 0;
  /** When the process last started or thawed. Its body may not have reacted yet. */
  awakeSinceMs = 0;
  /** When this incarnation last thawed; null if it never did. */
  thawedAtMs: number | null = null;
  /** This incarnation found its state file torn. */
  startedTorn = false;
  /** The robot's last phase was `fault`. During a `body` event, that is the phase that ends. */
  hasFault = false;
  /** Counts the starts of the process. */
  incarnation = 0;
  /** How often the disk was lost or possibly torn. */
  lostDisks = 0;
  /** Frames dropped by earlier incarnations, by reason. */
  private droppedBefore: Record<string, number> = {};
  /** The transmit queue of this incarnation. */
  outlet: TransmitPort | null = null;
  private link: Link | null = null;
  /** The slot to which the state on disk belongs. */
  private storedSlot: MemberIndex;
  /** Inputs not yet handled; null if there are none. */
  private inbox: (() => void)[] | null = null;
  private saves = 0;
  /** The state of the running process, which may not be on disk yet. */
  private durable: Durable | null = null;
  private readonly confirmations = new Map<number, (error: string | null) => void>();
  private lastTicket = 0;
  /** The content of the robot's battery file. */
  private learned: Learned | undefined;
  /** The host was stopped by a swarm shutdown and has not restarted since. */
  isShutDown = false;
  private readonly timer: LocalTimer;

  constructor(environment: HostEnvironment, config: MemberConfig, rate: number, offsetMs: number) {
    this.environment = environment;
    this.station = config.self;
    this.index = config.self;
    this.storedSlot = config.self;
    this.name = memberId(config.roster, config.self);
    this.config = config;
    this.isRobot = isRobot(config.roster, config.self);
    this.clock = new DriftingClock(environment.schedule, rate, offsetMs);
    this.timer = new LocalTimer(environment.schedule, this.clock, () =>
      this.act(this.incarnation, () => this.driver?.feed({ type: 'tick' })),
    );
    this.disk = new Disk(environment.schedule);
    const guard = padOf(config.roster, config.self);
    this.slots = environment.options.anonymous ? new HostSlots(this, environment, guard) : null;
  }

  get schedule(): Schedule {
    return this.environment.schedule;
  }

  get nowMs(): number {
    return this.environment.schedule.nowMs;
  }

  /** The robot's own charging settings, or the swarm's for a pad, without the schedule. */
  get charging(): ChargingSettings {
    const { profiles, options } = this.environment;
    return profiles.get(this.station)?.charging ?? options.charging;
  }

  /** The roster changes that the process knows, or will know after its next start. */
  get history(): History {
    const durable = this.alive ? this.durable : this.disk.stored(this.environment.crypto);
    return durable?.changes ?? NO_CHANGES;
  }

  get standing(): Standing | null {
    return this.alive ? (this.durable?.standing ?? null) : null;
  }

  /** The running robot knows that an operator or the schedule has parked it. */
  get isParked(): boolean {
    return this.role?.isParked ?? false;
  }

  /** The state that the process has loaded or last saved holds an operator's `park`. */
  get hasStoredPark(): boolean {
    return this.durable !== null && notesOf(this.durable).parked === true;
  }

  /** The running robot senses a pad's contacts or its lane. Without a program, it has contacts. */
  get sensesPad(): boolean {
    const body = robotBodyOf(this);
    if (!this.alive || !body || body.defects.dockInverted) return false;
    return this.program?.sensesPad ?? body.dockState === 'docked';
  }

  fits(pad: number): boolean {
    return this.charging.pads?.includes(pad) ?? true;
  }

  /** Alive and not frozen. */
  get awake(): boolean {
    return this.alive && !this.frozen;
  }

  localMs(): number {
    return this.clock.nowMs();
  }

  /** The timers of the current process. A frozen one runs them after the thaw; a dead one never does. */
  timeline(): Timeline {
    const { schedule, incarnation } = this;
    return {
      get nowMs() {
        return schedule.nowMs;
      },
      at: (atMs, act) => schedule.at(atMs, () => this.act(incarnation, act)),
    };
  }

  /** Starts the process from the state on disk, unless it is running or has no power. */
  start(): void {
    if (this.alive || this.dead || (this.body && this.isEmpty(this.body.report()))) return;
    this.incarnation += 1;
    this.alive = true;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = null;
    this.isShutDown = false;
    this.outlet = this.environment.makeTransmitQueue(this);
    const slot = this.slots?.start();
    if (slot === undefined || !this.isRobot) this.startMember();
    else if (slot !== null) this.takeSlot(slot, false);
    else {
      // An index outside the roster.
      this.index = memberCount(this.config.roster) + this.station;
      this.body ??= this.environment.makeBody(this);
      if (this.body.report().place !== 'away') this.body.command({ do: 'leave' });
    }
  }

  /** Starts the member in its confirmed slot. `isNew`: the slot has just been allocated. */
  takeSlot(slot: MemberIndex, isNew: boolean): void {
    // Votes and admissions from another slot do not apply to this one.
    if (slot !== this.storedSlot) this.disk.renew();
    this.storedSlot = slot;
    this.index = slot;
    this.config = { ...this.config, self: slot };
    this.startMember(isNew);
  }

  /** Creates the role, link and driver from the state on disk. */
  private startMember(isNew = false): void {
    const { environment, index, name } = this;
    const config = this.hasOldGuard
      ? { ...this.config, roster: withOldGuard(this.config.roster) }
      : this.config;
    const random = new RandomStream(environment.seed, `life ${name} ${this.incarnation}`);
    const { durable: loaded, torn } = this.disk.load(
      environment.crypto,
      1 + random.below(0xfffffff0),
    );
    this.startedTorn = torn;
    const durable = isNew ? atNewSlot(loaded) : loaded;
    this.durable = durable;
    const seed = random.uint32();
    if (this.body) this.body.resume?.();
    else if (this.isRobot) this.body = environment.makeBody(this);
    this.program = this.startProgram(durable);
    const report = (this.program?.adapter ?? this.body)?.report() ?? AWAY;
    const start = { roost: environment.options.version, config, durable, seed };
    const startRecord: Incarnation = this.isRobot
      ? {
          ...start,
          role: 'robot',
          charging: this.charging,
          report,
          ...(this.learned && { learned: this.learned }),
        }
      : {
          ...start,
          role: 'pad',
          report: environment.padReport(index),
          ...(this.charging.standbyPower === false && { standbyPower: false }),
          ...(this.charging.approachMs && { approachMs: this.charging.approachMs }),
        };
    this.role = createRole(startRecord);
    this.link = new Link(environment.codec, index);
    this.driver = this.drive(this.role, this.link, startRecord);
    environment.notify('onStart', this);
    if (startRecord.role === 'pad') environment.notify('onPadReport', this, startRecord.report);
    const offPad = this.isRobot && report.place === 'away';
    const levels = this.isRobot && environment.scheduleFeed?.levelsOf(this);
    const calendar = this.isRobot && environment.scheduleFeed?.calendarOf(this);
    const schedule = { ...(levels && { levels }), ...(calendar && { calendar }) };
    this.driver.feed({ type: 'start', offPad, reason: 'start', ...schedule });
  }

  private startProgram(durable: Durable): Program | null {
    const { schedule, clock, disk, incarnation, environment } = this;
    const { minimalPrograms, remembersPlace = false, speed } = environment.options;
    const kind = environment.profiles.get(this.station)?.program;
    const body = robotBodyOf(this);
    if (!body || !(kind || minimalPrograms)) return null;
    const ports: ProgramPorts = {
      schedule,
      clock,
      disk,
      body,
      pads: this.config.roster.pads.map(({ id }) => id),
      startsDocked: notesOf(durable).charge !== undefined,
      speed,
      act: (what) => this.act(incarnation, what),
      onReport: (report) => this.driver?.feed({ type: 'body', report }),
    };
    return kind ? new TrackedProgram(ports, kind) : new MinimalProgram(ports, remembersPlace);
  }

  /** Deploys a program to a robot that is at rest, as firmware/member/resources.ts does. */
  replaceProgram(): void {
    this.act(this.incarnation, () => {
      if (this.program?.adapter.isMoving) return;
      this.program?.replace?.();
      this.driver?.feed({ type: 'new-program' });
    });
  }

  private drive(role: Role, link: Link, startRecord: Incarnation): Driver {
    const { environment, index, incarnation } = this;
    this.timer.cancel();
    const store = this.watchDisk(incarnation);
    const save = (durable: Durable): PromiseLike<void> => {
      this.durable = durable;
      return store.save(durable);
    };
    return new Driver(
      role,
      {
        clock: this.clock,
        timer: this.timer,
        store: { save },
        radio: {
          mtuBytes: environment.network.mtuBytes,
          send: (bytes) => this.transmit(bytes),
          close: async () => {},
        },
        link,
        body: (this.program?.adapter ??
          this.body ?? {
            command: (command: PadCommand) => environment.onPadCommand(this, command),
          }) as never,
      },
      {
        onEvent: (event) => {
          environment.notify('onEvent', this, event);
          if (event.event === 'body') this.hasFault = event.phase === 'fault';
        },
        onReply: (ticket, error) => {
          this.confirmations.get(ticket)?.(error);
          this.confirmations.delete(ticket);
        },
        onFinished: () => this.end(),
        onServiceFrame: () => {},
        onLearned: (learned) => {
          this.learned = learned;
        },
        onTransition: (transition) => environment.onTransition(transition),
        onAssertionFailed: (assumption) =>
          environment.fail('crash', `${this.name} broke the assumption that ${assumption}`),
        onDuplicateIdentity: (reason) =>
          environment.fail('crash', `${this.name} wrongly detected a duplicate ID: ${reason}`),
      },
      {
        self: index,
        roster: this.config.roster,
        traceFrames: environment.options.traceFrames,
        life: startRecord,
      },
    );
  }

  private watchDisk(incarnation: number): DiskWatch {
    const { clock, schedule } = this;
    const watch = new DiskWatch({
      clock,
      store: { save: (durable) => this.save(durable, incarnation) },
      makeTimer: (fire) => new LocalTimer(schedule, clock, () => this.act(incarnation, fire)),
      onReport: (report) => this.driver?.feed({ type: 'disk', report }),
    });
    this.disk.onError = (error) => this.act(incarnation, () => watch.setError('state', error));
    return watch;
  }

  private save(durable: Durable, incarnation: number): PromiseLike<void> {
    const { seed, options, crypto } = this.environment;
    this.saves += 1;
    const random = new RandomStream(seed, `save ${this.name} ${this.saves}`);
    const takesMs = random.between(0, options.diskMs);
    const state = new SavedState(durable, crypto);
    return this.disk.saved(state, takesMs, (act) => this.act(incarnation, act));
  }

  transmit(bytes: Uint8Array): void {
    this.environment.transmit(this, bytes);
  }

  /** Receives a decoded frame. */
  hear(frame: Frame, bytes: number): void {
    if (this.frozen || this.isBacklogged) this.act(this.incarnation, () => this.take(frame, bytes));
    else this.take(frame, bytes);
  }

  private take(frame: Frame, bytes: number): void {
    const { message } = frame;
    if (message.kind === 'seat') this.slots?.hear(message);
    if (!this.link) return;
    const received = this.link.accept(frame);
    if (received.type === 'message') this.environment.notify('onTake', this, frame);
    this.driver?.take(received, bytes);
    this.environment.gateway?.hear(this, received);
  }

  /** Receives bytes that are not a valid frame of this zone. */
  hearNoise(reason: string, bytes: number): void {
    this.act(this.incarnation, () => this.driver?.drop(reason, bytes));
  }

  private isEmpty({ batteryPercent }: BodyReport): boolean {
    return this.body?.isEmpty ?? batteryPercent === 0;
  }

  onBody(report: BodyReport): void {
    if (this.isEmpty(report)) this.environment.onEmpty(this);
    this.act(this.incarnation, () => {
      if (this.program) this.program.hear(report);
      else this.driver?.feed({ type: 'body', report });
    });
  }

  onContacts(): void {
    this.environment.onContacts(this);
  }

  onPlace(dockState: DockState, pad: number): void {
    this.environment.notify('onPlace', this, dockState, pad);
  }

  givesCharge(pad: number): boolean {
    return this.environment.givesCharge(pad);
  }

  supplyOf(pad: number): Supply {
    return this.environment.supplyOf(pad);
  }

  isBlocked(pad: number): boolean {
    return this.environment.isBlocked(pad);
  }

  isTaken(pad: number): boolean {
    return this.environment.isTaken(pad, this);
  }

  /** Delivers an operator's command. Its reply may come later, or never if the process exits. */
  command(
    verb: Verb,
    pad?: number,
    argument?: MemberOrder | { readonly moved: string },
    onConfirmed?: () => void,
    onRefused?: (error: string) => void,
  ): void {
    const given = argument && 'moved' in argument ? argument : { member: argument };
    const order = { verb, pad, ...given };
    const done = (error: string | null): void => {
      if (error !== null) onRefused?.(error);
      else onConfirmed?.();
    };
    if (!this.environment.gateway?.forward(this, order, done))
      this.obey(order, onConfirmed || verb === 'hold' ? done : null);
  }

  /** Executes a command that has arrived. */
  obey(order: Order, done: ((error: string | null) => void) | null): void {
    const { verb, pad } = order;
    const ticket = done && this.alive ? ++this.lastTicket : 0;
    if (ticket > 0)
      this.confirmations.set(ticket, (error) => {
        if (error === null) this.environment.notify('onConfirmed', this, verb);
        done!(error);
      });
    const input: CommandInput = { type: 'command', ...order, ticket };
    this.act(this.incarnation, () => {
      this.environment.notify('onCommand', this, verb, pad, input.moved);
      this.driver?.feed(input);
    });
  }

  /** Delivers the current sensor report to a pad's controller. */
  onPadBody(): void {
    const { environment } = this;
    const report = environment.padReport(this.index);
    this.act(this.incarnation, () => {
      environment.notify('onPadReport', this, report);
      this.driver?.feed({ type: 'pad-body', report });
    });
  }

  /** The process is slow or has a backlog. */
  get isBacklogged(): boolean {
    return this.slowMs > 0 || this.inbox !== null;
  }

  /**
   * Runs `what` in order: immediately, late on a slow member, or at the thaw. Does nothing if the
   * given incarnation has ended.
   */
  act(incarnation: number, what: () => void): void {
    if (incarnation !== this.incarnation || !this.alive) return;
    if (!this.frozen && !this.isBacklogged) {
      what();
      return;
    }
    this.inbox ??= [];
    if (this.inbox.length >= MAX_INBOX) return;
    this.inbox.push(what);
    if (!this.frozen) this.schedule.after(this.slowMs, () => this.work(incarnation));
  }

  private work(incarnation: number): void {
    if (incarnation !== this.incarnation || this.frozen || !this.inbox) return;
    const next = this.inbox.shift()!;
    if (this.inbox.length === 0) this.inbox = null;
    next();
  }

  /** Stops the member as part of a swarm shutdown. */
  shutDown(): void {
    this.isShutDown = true;
    this.stop('the swarm is shut down');
  }

  /** Stops the member gracefully: a robot leaves the pad first, unless it `keepsCharge`. */
  stop(reason: string, keepsCharge?: boolean): void {
    this.act(this.incarnation, () =>
      this.driver?.feed({
        type: 'stop',
        reason,
        now: false,
        ...(keepsCharge !== undefined && { keepsCharge }),
      }),
    );
  }

  /** After a graceful stop, the process lingers until its last frames and saves are complete. */
  private end(): void {
    const { incarnation } = this;
    if (this.isShutDown) this.driver?.feed({ type: 'rest' });
    const lingerMs = Math.max(LINGER_MS, LINGER_SLOTS * this.config.timing.slotMs);
    this.schedule.after(lingerMs, () => {
      if (incarnation === this.incarnation) this.crash('stopped', false);
    });
  }

  /** Kills the process and wipes its disk. */
  loseDisk(): void {
    this.crash('lost disk', false);
    this.disk.wipe();
    this.learned = undefined;
    this.slots?.file.wipe();
    this.lostDisks += 1;
  }

  /** Kills the process. With `torn`, the power failed in the middle of a write. */
  crash(reason: DownReason, torn: boolean): void {
    if (!this.alive) return;
    this.alive = false;
    this.droppedBefore = this.dropped();
    this.driver?.close();
    this.driver = null;
    this.role = null;
    this.program = null;
    this.link = null;
    this.slots?.stop(torn);
    if (torn) this.lostDisks += 1;
    this.frozen = false;
    this.inbox = null;
    this.disk.cutPower(torn);
    this.body?.halt();
    this.environment.onDown(this, reason);
  }

  /** Frames received and dropped since the run began, by reason. */
  dropped(): Record<string, number> {
    return sumByKey([this.droppedBefore, this.driver?.counts.dropped ?? {}]);
  }

  freeze(): void {
    if (!this.alive || this.frozen) return;
    this.frozen = true;
    this.environment.notify('onFreeze', this);
  }

  thaw(): void {
    if (!this.frozen) return;
    this.frozen = false;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = this.nowMs;
    this.environment.notify('onThaw', this);
    const { inbox, incarnation } = this;
    this.inbox = null;
    for (const what of inbox ?? []) if (incarnation === this.incarnation && this.alive) what();
  }

  /** Changes the clock's rate or offset, and reschedules the timers that depend on it. */
  changeClock(change: (clock: DriftingClock) => void): void {
    change(this.clock);
    this.timer.clockChanged();
    this.environment.onClock(this);
  }
}
