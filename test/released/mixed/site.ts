/**
 * Three robots and pads without sensors, in virtual time. Each member runs its own release, and
 * shares only the bytes of its frames and of its state file with the others.
 */

import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import type { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { DriftingClock } from '../../../sim/world/clock.ts';
import { LocalTimer } from '../../../sim/world/local-timer.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import type { Durable, Message } from '../../../src/protocol/index.ts';
import type {
  BodyReport,
  DockState,
  Role,
  RoleInput,
  RoleOutput,
  Verb,
} from '../../../src/roles/index.ts';
import type { Link } from '../../../src/wire/link.ts';
import type { Core } from './core.ts';

const ROBOTS = 3;
const FRAME_MS = 2;
const LEAVE_MS = 9000;
const TRIPS = {
  approach: { during: 'approaching', after: 'docked', takesMs: 15_000 },
  leave: { during: 'leaving', after: 'away', takesMs: 5000 },
} as const;

interface Process {
  readonly role: Role;
  readonly link: Link;
  readonly timer: LocalTimer;
  readonly adapter: OwnRobot | null;
  boot: number;
}

export class Machine {
  /** Takes effect at the next start. */
  core: Core;
  /** Where the body really is. */
  place: DockState = 'away';
  /** The pad that it was last sent to. */
  pad = 0;
  /** From its next start, the robot runs a program that reports `away` until it is told to move. */
  isForgetful = false;
  private hasForgotten = false;
  private trip: { readonly after: DockState } | null = null;
  private process: Process | null = null;
  private stateFile: Uint8Array | null = null;
  private padFile: Uint8Array | null = null;
  private crashes = 0;
  private readonly site: Site;
  private readonly self: number;

  constructor(site: Site, self: number, core: Core) {
    this.site = site;
    this.self = self;
    this.core = core;
  }

  /** The state file as this machine's release reads it. */
  get stored(): Durable {
    if (!this.stateFile) return this.core.freshDurable(100 + this.self);
    const loaded = this.core.decodeDurable(nodeCrypto, this.stateFile);
    if (loaded.state !== 'intact') throw new Error(`unreadable state file: ${loaded.reason}`);
    return loaded.durable;
  }

  start(): void {
    const { core, self, site, stored: durable } = this;
    const { roster, timing, queue, charging } = core.settings[site.file]!;
    const isRobot = self < ROBOTS;
    this.hasForgotten = this.isForgetful;
    const adapter = this.isForgetful ? this.openAdapter() : null;
    adapter?.hear({ place: 'away', battery: this.report.batteryPercent });
    const report = adapter?.report() ?? this.report;
    const config = { roster, timing, self, ...queue, undockMs: isRobot ? LEAVE_MS : 0 };
    const start = { roost: '', config, durable, seed: 1 + self + 10 * durable.boot };
    const role = core.createRole(
      isRobot
        ? { ...start, role: 'robot', charging, report }
        : { ...start, role: 'pad', report: { contact: null, fault: null, alarm: null } },
    );
    const key = { crypto: nodeCrypto, swarmKey: new Uint8Array(32), keyId: 1 };
    const codec = new core.FrameCodec({ ...key, swarm: 'yard', zone: 'main', roster });
    const timer = this.makeTimer(() => this.step({ type: 'tick' }));
    this.process = { role, link: new core.Link(codec, self), timer, adapter, boot: 0 };
    this.step({ type: 'start', offPad: isRobot && report.place === 'away', reason: 'start' });
  }

  /** The body stops where it is. */
  crash(): void {
    this.crashes += 1;
    this.process = null;
    this.trip = null;
  }

  /** Asks the member to stop as a board's guard does for an update, during which it keeps a charge. */
  stopForUpdate(): void {
    const keepsCharge = !this.process?.adapter?.mustUndock;
    this.step({ type: 'stop', reason: 'update', now: false, keepsCharge });
  }

  get isRunning(): boolean {
    return this.process !== null;
  }

  get isLeader(): boolean {
    return this.process?.role.describe().leader === `r${this.self + 1}`;
  }

  command(verb: Verb, pad?: number, moved?: string): void {
    this.step({ type: 'command', verb, ticket: 1, pad, moved });
  }

  hear(frame: Uint8Array): void {
    const received = this.process?.link.receive(frame);
    if (received && received.type !== 'drop' && received.type !== 'aside') this.step(received);
  }

  private openAdapter(): OwnRobot {
    const save = (bytes: Uint8Array): PromiseLike<void> => {
      this.padFile = bytes;
      // biome-ignore lint/suspicious/noThenProperty: a real promise would not settle in virtual time.
      return { then: (done: () => void) => this.after(1, done) } as unknown as PromiseLike<void>;
    };
    return new this.core.OwnRobot!(
      {
        clock: this.site.clock,
        makeTimer: (fire) => this.makeTimer(fire),
        onReport: (report) => this.after(0, () => this.step({ type: 'body', report })),
        pads: this.site.pads,
        memory: { remembered: this.padFile, store: { save } },
        leaveMs: LEAVE_MS,
        maxLeaveMs: LEAVE_MS,
        crossingMs: 0,
      },
      (command) => this.drive(command),
      'the program is starting',
    );
  }

  private unlessCrashed(action: () => void): () => void {
    const { crashes } = this;
    return () => {
      if (crashes === this.crashes) action();
    };
  }

  private after(delayMs: number, action: () => void): void {
    this.site.schedule.after(delayMs, this.unlessCrashed(action));
  }

  private makeTimer(fire: () => void): LocalTimer {
    return new LocalTimer(this.site.schedule, this.site.clock, this.unlessCrashed(fire));
  }

  private step(input: RoleInput): void {
    const { process, site } = this;
    if (!process) return;
    for (const output of process.role.step(input, site.schedule.nowMs))
      this.handle(process, output);
    process.timer.set(process.role.nextDeadlineMs());
  }

  private handle(process: Process, output: RoleOutput): void {
    const { link, adapter } = process;
    if (output.do === 'assertion-failed') throw new Error(output.assumption);
    if (output.do === 'prove') link.prove(output.peer, output.boot, output.sequence);
    if (output.do === 'persist') this.save(process, output.durable);
    if (output.do === 'body' && adapter) adapter.command(output.command);
    else if (output.do === 'body') this.drive(output.command);
    if (output.do === 'finished') this.after(0, () => this.crash());
    if (output.do !== 'send') return;
    const { message } = output;
    const own = { from: this.self, boot: process.boot, sequence: 0, message, proven: true };
    if (output.self) this.after(0, () => this.step({ type: 'message', ...own }));
    if (output.air) this.site.broadcast(this, message, link.seal(message)!);
  }

  private save(process: Process, durable: Durable): void {
    this.stateFile = this.core.encodeDurable(nodeCrypto, durable);
    if (durable.boot !== process.boot) process.link.startBoot(durable.boot);
    process.boot = durable.boot;
  }

  /** The battery level is constant, so that only commands start and end a turn. */
  private get report(): BodyReport {
    const place = this.hasForgotten ? 'away' : this.place;
    return { place, batteryPercent: 70, charging: place === 'docked', fault: null, alarm: null };
  }

  private sendReport(): void {
    const { report } = this;
    const { adapter } = this.process!;
    if (adapter) adapter.hear({ place: report.place, battery: report.batteryPercent });
    else this.step({ type: 'body', report });
  }

  private drive({ do: command, pad }: { readonly do: string; readonly pad?: unknown }): void {
    this.after(1, () => this.sendReport());
    if (command === 'stop') this.trip = null;
    if (command !== 'approach' && command !== 'leave') return;
    this.hasForgotten = false;
    const trip = { ...TRIPS[command] };
    if (this.place === trip.after || this.trip?.after === trip.after) return;
    if (command === 'approach') {
      // A program is told the pad's ID, and a body its index.
      this.pad = typeof pad === 'number' ? pad : this.site.pads.indexOf(pad as string);
      this.site.noteApproach(this);
    }
    this.place = trip.during;
    this.trip = trip;
    this.after(trip.takesMs, () => {
      if (this.trip !== trip) return;
      this.trip = null;
      this.place = trip.after;
      this.sendReport();
    });
  }
}

export class Site {
  readonly schedule = new Schedule();
  readonly clock = new DriftingClock(this.schedule, 1, 0);
  /** The name of the swarm file in the cores' settings. */
  readonly file: string;
  readonly pads: readonly string[];
  readonly machines: readonly Machine[];
  readonly r1: Machine;
  readonly r2: Machine;
  /** A robot was sent to the pad while another was on it or in its lane. */
  hasCollision = false;
  isLost: (message: Message, from: Machine, to: Machine) => boolean = () => false;

  /** Starts r1 to r3 and, with a fourth core, the pad's controller. */
  constructor(cores: readonly Core[], file = cores.length > ROBOTS ? 'controller' : 'robots') {
    this.file = file;
    this.pads = cores[0]!.settings[file]!.roster.pads.map(({ id }) => id);
    this.machines = cores.map((core, self) => new Machine(this, self, core));
    this.r1 = this.machines[0]!;
    this.r2 = this.machines[1]!;
    for (const machine of this.machines) machine.start();
    this.run(40_000);
  }

  run(forMs: number, isDone?: () => boolean): void {
    this.schedule.run(this.schedule.nowMs + forMs, isDone);
  }

  /** Returns infinity if the robot does not get there within two docked leases. */
  secondsUntil(robot: Machine, place: DockState): number {
    const fromMs = this.schedule.nowMs;
    this.run(360_000, () => robot.place === place);
    if (robot.place !== place) return Number.POSITIVE_INFINITY;
    return Math.round((this.schedule.nowMs - fromMs) / 1000);
  }

  /** Runs until the robot has been at that place for two seconds. */
  reach(robot: Machine, place: DockState): void {
    if (!Number.isFinite(this.secondsUntil(robot, place)))
      throw new Error(`r${this.machines.indexOf(robot) + 1} is ${robot.place}, not ${place}`);
    this.run(2000);
  }

  install(machine: Machine, core: Core): void {
    machine.crash();
    machine.core = core;
    machine.start();
    this.run(40_000);
  }

  /** Updates a board as `roost flash` does, with a restart that takes a few seconds. */
  update(machine: Machine, core: Core): void {
    machine.stopForUpdate();
    this.run(60_000, () => !machine.isRunning);
    if (machine.isRunning)
      throw new Error(`member ${this.machines.indexOf(machine)} does not stop`);
    this.run(5000);
    machine.core = core;
    machine.start();
    this.run(40_000);
  }

  /** The controller, or else the robot with the highest rank. */
  get mainGuard(): Machine {
    return this.machines.at(-1)!;
  }

  /** A person carries the robot away, and states that to the pad's controller or to the leader. */
  remove(robot: Machine): void {
    robot.place = 'away';
    const id = `r${this.machines.indexOf(robot) + 1}`;
    const controller = this.machines[ROBOTS];
    if (controller) controller.command('release', undefined, id);
    else this.machines.find(({ isLeader }) => isLeader)!.command('release', robot.pad, id);
  }

  broadcast(from: Machine, message: Message, frame: Uint8Array): void {
    for (const to of this.machines)
      if (to !== from && !this.isLost(message, from, to))
        this.schedule.after(FRAME_MS, () => to.hear(frame));
  }

  noteApproach(robot: Machine): void {
    this.hasCollision ||= this.machines.some(
      (other) => other !== robot && other.place !== 'away' && other.pad === robot.pad,
    );
  }
}
