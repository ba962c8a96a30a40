/**
 * The virtual machine of one simulated member. It runs the real driver, role and link on a drifting
 * clock, a disk that survives crashes, and a simulated body.
 */

import {
  atNewPlace,
  type Durable,
  isRobot,
  type MemberConfig,
  type MemberIndex,
  memberCount,
  memberId,
  padOf,
} from '../../src/protocol/index.ts';
import type { TransmitQueue } from '../../src/radio/transmit.ts';
import type { BodyReport, PadCommand, PadReport, Place } from '../../src/roles/body.ts';
import type { MemberOrder, Verb } from '../../src/roles/orders.ts';
import type { Charging } from '../../src/roles/robot.ts';
import type { Role } from '../../src/roles/role.ts';
import { Driver } from '../../src/runtime/driver.ts';
import { type Life, roleOf } from '../../src/runtime/life.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { Frame, FrameCodec } from '../../src/wire/frame.ts';
import { Link } from '../../src/wire/link.ts';
import { Alarm } from './alarm.ts';
import type { Carrier, SimulatedBody } from './body.ts';
import { Chance } from './chance.ts';
import { DriftingClock } from './clock.ts';
import { Disk, SavedState } from './disk.ts';
import { HostPlaces, type SlotHost } from './places.ts';
import type { Schedule } from './schedule.ts';

/** Capacity of the receive buffer of a slow or frozen process. */
const MAX_INBOX = 1000;
/** Time for the last frames and the last save, as in firmware/member/member.ts. */
const LINGER_MS = 150;
const LINGER_SLOTS = 4;

const AWAY: BodyReport = {
  place: 'away',
  batteryPercent: null,
  charging: null,
  fault: null,
  alarm: null,
};

/** The transmit queue in front of a member's radio module. */
export type Outlet = Pick<TransmitQueue, 'send'>;

/** What a host needs from its swarm: the radio channel, the pads and the observers. */
export interface Surroundings {
  readonly seed: number;
  readonly schedule: Schedule;
  readonly crypto: Crypto;
  readonly codec: FrameCodec;
  readonly mtuBytes: number;
  /** Whether to report each frame that a link accepts. */
  readonly watchTaken: boolean;
  readonly options: {
    readonly version: string;
    readonly charging: Charging;
    readonly diskMs: number;
    readonly traceFrames: boolean;
    /** Robots are identical and get their slots at run time. */
    readonly anonymous: boolean;
  };
  makeBody(host: Host): SimulatedBody;
  /** The queue that paces the member's frames on a shared radio; null if none is needed. */
  makeOutlet(host: Host): Outlet | null;
  padReport(member: number): PadReport;
  /** A pad's process has received a sensor report. */
  onPadReport(host: Host, report: PadReport): void;
  onPadCommand(host: Host, command: PadCommand): void;
  onClock(host: Host): void;
  onPlace(host: Host, place: Place, pad: number): void;
  givesCharge(pad: number): boolean;
  /** Whether the body of a host other than `host` is on the contacts of a pad. */
  isTaken(pad: number, host: Host): boolean;
  transmit(host: Host, bytes: Uint8Array): void;
  onEvent(host: Host, event: TraceEvent): void;
  onTake(host: Host, frame: Frame): void;
  onStart(host: Host): void;
  onDown(host: Host, reason: string): void;
  onFreeze(host: Host): void;
  onThaw(host: Host): void;
  onEmpty(host: Host): void;
  onContacts(host: Host): void;
  onCommand(host: Host, verb: Verb): void;
  fail(promise: string, what: string): void;
}

export class Host implements Carrier, SlotHost {
  /** The machine's station number on the air. */
  readonly station: number;
  /** The roster index; outside the roster while the robot has no slot. */
  index: MemberIndex;
  readonly name: string;
  private readonly surroundings: Surroundings;
  config: MemberConfig;
  /** Null if the configuration assigns the slots. */
  readonly places: HostPlaces | null;
  readonly clock: DriftingClock;
  readonly disk: Disk;
  readonly isRobot: boolean;
  body: SimulatedBody | null = null;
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
  /** Counts the starts of the process. */
  life = 0;
  /** How often the disk was lost or possibly torn. */
  lostDisks = 0;
  /** Frames dropped by earlier incarnations, by reason. */
  private readonly droppedBefore: Record<string, number> = {};
  /** The transmit queue of this incarnation. */
  outlet: Outlet | null = null;
  private link: Link | null = null;
  /** The slot to which the state on disk belongs. */
  private stateOf: MemberIndex;
  /** Inputs not yet handled; null if there are none. */
  private inbox: (() => void)[] | null = null;
  private saves = 0;
  /** The host was stopped by a swarm shutdown and has not restarted since. */
  retires = false;
  private readonly alarm: Alarm;

  constructor(surroundings: Surroundings, config: MemberConfig, rate: number, offsetMs: number) {
    this.surroundings = surroundings;
    this.station = config.self;
    this.index = config.self;
    this.stateOf = config.self;
    this.name = memberId(config.roster, config.self);
    this.config = config;
    this.isRobot = isRobot(config.roster, config.self);
    this.clock = new DriftingClock(surroundings.schedule, rate, offsetMs);
    this.alarm = new Alarm(surroundings.schedule, this.clock, () =>
      this.act(this.life, () => this.driver?.feed({ type: 'tick' })),
    );
    this.disk = new Disk(surroundings.schedule);
    const guard = padOf(config.roster, config.self);
    this.places = surroundings.options.anonymous ? new HostPlaces(this, surroundings, guard) : null;
  }

  get schedule(): Schedule {
    return this.surroundings.schedule;
  }

  get nowMs(): number {
    return this.surroundings.schedule.nowMs;
  }

  /** Alive and not frozen. */
  get awake(): boolean {
    return this.alive && !this.frozen;
  }

  localMs(): number {
    return this.clock.nowMs();
  }

  /** Starts the process from the state on disk, unless it is running or has no power. */
  start(): void {
    if (this.alive || this.dead || this.body?.report().batteryPercent === 0) return;
    this.life += 1;
    this.alive = true;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = null;
    this.retires = false;
    this.outlet = this.surroundings.makeOutlet(this);
    if (!this.places) this.takePart();
    else this.seekPlace(this.places);
  }

  private seekPlace(places: HostPlaces): void {
    const place = places.start();
    if (!this.isRobot) this.takePart();
    else if (place !== null) this.sit(place, false);
    else {
      // An index outside the roster.
      this.index = memberCount(this.config.roster) + this.station;
      this.body ??= this.surroundings.makeBody(this);
      if (this.body.report().place !== 'away') this.body.command({ do: 'leave' });
    }
  }

  /** Starts the member in its confirmed slot. `isNew`: the slot has just been allocated. */
  sit(place: MemberIndex, isNew: boolean): void {
    // Votes and admissions from another slot do not apply to this one.
    if (place !== this.stateOf) this.disk.renew();
    this.stateOf = place;
    this.index = place;
    this.config = { ...this.config, self: place };
    this.takePart(isNew);
  }

  /** Creates the role, link and driver from the state on disk. */
  private takePart(isNew = false): void {
    const { surroundings, config, index, name } = this;
    const chance = new Chance(surroundings.seed, `life ${name} ${this.life}`);
    const { durable: loaded, torn } = this.disk.load(
      surroundings.crypto,
      1 + chance.below(0xfffffff0),
    );
    this.startedTorn = torn;
    const durable = isNew ? atNewPlace(loaded) : loaded;
    const seed = chance.uint32();
    if (this.body) this.body.resume?.();
    else if (this.isRobot) this.body = surroundings.makeBody(this);
    const report = this.body?.report() ?? AWAY;
    const start = { roost: surroundings.options.version, config, durable, seed };
    const lived: Life = this.isRobot
      ? { ...start, role: 'robot', charging: surroundings.options.charging, report }
      : { ...start, role: 'pad', report: surroundings.padReport(index) };
    this.role = roleOf(lived);
    this.link = new Link(surroundings.codec, index);
    this.driver = this.drive(this.role, this.link, lived);
    surroundings.onStart(this);
    if (lived.role === 'pad') surroundings.onPadReport(this, lived.report);
    const offPad = this.isRobot && report.place === 'away';
    this.driver.feed({ type: 'start', offPad, reason: 'start' });
  }

  private drive(role: Role, link: Link, lived: Life): Driver {
    const { surroundings, index, life } = this;
    this.alarm.cancel();
    return new Driver(
      role,
      {
        clock: this.clock,
        alarm: this.alarm,
        store: { save: (durable) => this.save(durable, life) },
        radio: {
          mtuBytes: surroundings.mtuBytes,
          send: (bytes) => this.transmit(bytes),
          close: async () => {},
        },
        link,
        body: (this.body ?? {
          command: (command: PadCommand) => surroundings.onPadCommand(this, command),
        }) as never,
      },
      {
        onEvent: (event) => surroundings.onEvent(this, event),
        onReply: () => {},
        onFinished: () => this.end(),
        onAside: () => {},
        onTwin: (reason) =>
          surroundings.fail('crash', `${this.name} takes another for its twin: ${reason}`),
      },
      {
        self: index,
        roster: this.config.roster,
        traceFrames: surroundings.options.traceFrames,
        life: lived,
      },
    );
  }

  private save(durable: Durable, life: number): PromiseLike<void> {
    const { seed, options, crypto } = this.surroundings;
    this.saves += 1;
    const takesMs = new Chance(seed, `save ${this.name} ${this.saves}`).between(0, options.diskMs);
    const state = new SavedState(durable, crypto);
    return this.disk.saved(state, takesMs, (act) => this.act(life, act));
  }

  transmit(bytes: Uint8Array): void {
    this.surroundings.transmit(this, bytes);
  }

  /** Receives a decoded frame. */
  hear(frame: Frame, bytes: number): void {
    if (this.frozen || this.behind) this.act(this.life, () => this.take(frame, bytes));
    else this.take(frame, bytes);
  }

  private take(frame: Frame, bytes: number): void {
    const { message } = frame;
    if (message.kind === 'seat') this.places?.hear(message);
    if (!this.link) return;
    const received = this.link.accept(frame);
    if (this.surroundings.watchTaken && received.type === 'message')
      this.surroundings.onTake(this, frame);
    this.driver?.take(received, bytes);
  }

  /** Receives bytes that are not a valid frame of this zone. */
  hearNoise(reason: string, bytes: number): void {
    this.act(this.life, () => this.driver?.drop(reason, bytes));
  }

  onBody(report: BodyReport): void {
    if (report.batteryPercent === 0) this.surroundings.onEmpty(this);
    this.act(this.life, () => this.driver?.feed({ type: 'body', report }));
  }

  onContacts(): void {
    this.surroundings.onContacts(this);
  }

  onPlace(place: Place, pad: number): void {
    this.surroundings.onPlace(this, place, pad);
  }

  givesCharge(pad: number): boolean {
    return this.surroundings.givesCharge(pad);
  }

  isTaken(pad: number): boolean {
    return this.surroundings.isTaken(pad, this);
  }

  /** Delivers an operator's command. */
  command(verb: Verb, pad?: number, member?: MemberOrder): void {
    const input = { type: 'command', verb, ticket: 0, pad, member } as const;
    this.act(this.life, () => {
      this.surroundings.onCommand(this, verb);
      this.driver?.feed(input);
    });
  }

  /** Delivers the current sensor report to a pad's controller. */
  onPadBody(): void {
    const { surroundings } = this;
    const report = surroundings.padReport(this.index);
    this.act(this.life, () => {
      surroundings.onPadReport(this, report);
      this.driver?.feed({ type: 'pad-body', report });
    });
  }

  /** The process is slow or has a backlog. */
  get behind(): boolean {
    return this.slowMs > 0 || this.inbox !== null;
  }

  /**
   * Runs `what` in order: immediately, late on a slow member, or at the thaw. Does nothing if the
   * given incarnation has ended.
   */
  act(life: number, what: () => void): void {
    if (life !== this.life || !this.alive) return;
    if (!this.frozen && !this.behind) {
      what();
      return;
    }
    this.inbox ??= [];
    if (this.inbox.length >= MAX_INBOX) return;
    this.inbox.push(what);
    if (!this.frozen) this.schedule.after(this.slowMs, () => this.work(life));
  }

  private work(life: number): void {
    if (life !== this.life || this.frozen || !this.inbox) return;
    const next = this.inbox.shift()!;
    if (this.inbox.length === 0) this.inbox = null;
    next();
  }

  /** Stops the member as part of a swarm shutdown. */
  retire(): void {
    this.retires = true;
    this.stop('the swarm is shut down');
  }

  /** Stops the member gracefully: a robot leaves the pad first. */
  stop(reason: string): void {
    this.act(this.life, () => this.driver?.feed({ type: 'stop', reason, now: false }));
  }

  /** After a graceful stop, the process lingers until its last frames and saves are complete. */
  private end(): void {
    const { life } = this;
    if (this.retires) this.driver?.feed({ type: 'rest' });
    const lingerMs = Math.max(LINGER_MS, LINGER_SLOTS * this.config.timing.slotMs);
    this.schedule.after(lingerMs, () => {
      if (life === this.life) this.crash('stopped', false);
    });
  }

  /** Kills the process and wipes its disk. */
  loseDisk(): void {
    this.crash('lost disk', false);
    this.disk.wipe();
    this.places?.file.wipe();
    this.lostDisks += 1;
  }

  /** Kills the process. With `torn`, the power failed in the middle of a write. */
  crash(reason: string, torn: boolean): void {
    if (!this.alive) return;
    this.alive = false;
    if (this.driver) addCounts(this.droppedBefore, this.driver.counts.dropped);
    this.driver?.close();
    this.driver = null;
    this.role = null;
    this.link = null;
    this.places?.stop(torn);
    if (torn) this.lostDisks += 1;
    this.frozen = false;
    this.inbox = null;
    this.disk.cutPower(torn);
    this.body?.halt();
    this.surroundings.onDown(this, reason);
  }

  /** Frames received and dropped since the run began, by reason. */
  dropped(): Record<string, number> {
    const counts = { ...this.droppedBefore };
    if (this.driver) addCounts(counts, this.driver.counts.dropped);
    return counts;
  }

  freeze(): void {
    if (!this.alive || this.frozen) return;
    this.frozen = true;
    this.surroundings.onFreeze(this);
  }

  thaw(): void {
    if (!this.frozen) return;
    this.frozen = false;
    this.awakeSinceMs = this.nowMs;
    this.thawedAtMs = this.nowMs;
    this.surroundings.onThaw(this);
    const { inbox, life } = this;
    this.inbox = null;
    for (const what of inbox ?? []) if (life === this.life && this.alive) what();
  }

  /** Changes the clock's rate or offset, and reschedules the timers that depend on it. */
  changeClock(change: (clock: DriftingClock) => void): void {
    change(this.clock);
    this.alarm.clockChanged();
    this.surroundings.onClock(this);
  }
}

function addCounts(to: Record<string, number>, from: Readonly<Record<string, number>>): void {
  for (const [key, count] of Object.entries(from)) to[key] = (to[key] ?? 0) + count;
}
