/**
 * Three robots and a pad without a sensor, in virtual time. Each member runs its own release, and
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
import type { Core, Guard } from './core.ts';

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
    const { roster, timing, queue, charging } = core.settings[site.guard];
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

  command(verb: Verb, pad?: number): void {
    this.step({ type: 'command', verb, ticket: 1, pad });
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
        pads: ['p1'],
        memory: { remembered: this.padFile, store: { save } },
        leaveMs: LEAVE_MS,
        maxLeaveMs: LEAVE_MS,
        crossingMs: 0,
      },
      (command) => this.drive(command.do),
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
    else if (output.do === 'body') this.drive(output.command.do);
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

  private drive(command: string): void {
    this.after(1, () => this.sendReport());
    if (command === 'stop') this.trip = null;
    if (command !== 'approach' && command !== 'leave') return;
    this.hasForgotten = false;
    const trip = { ...TRIPS[command] };
    if (this.place === trip.after || this.trip?.after === trip.after) return;
    if (command === 'approach') this.site.noteApproach(this);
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
  readonly guard: Guard;
  readonly machines: readonly Machine[];
  readonly r1: Machine;
  readonly r2: Machine;
  /** A robot was sent to the pad while another was on it or in its lane. */
  hasCollision = false;
  isLost: (message: Message, from: Machine, to: Machine) => boolean = () => false;

  /** Starts r1 to r3 and, with a fourth core, the pad's controller. */
  constructor(cores: readonly Core[]) {
    this.guard = cores.length > ROBOTS ? 'controller' : 'robots';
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

  /** The controller, or else the leader. */
  get mainGuard(): Machine {
    return this.machines.at(-1)!;
  }

  releasePad(): void {
    this.mainGuard.command('release', this.guard === 'robots' ? 0 : undefined);
  }

  broadcast(from: Machine, message: Message, frame: Uint8Array): void {
    for (const to of this.machines)
      if (to !== from && !this.isLost(message, from, to))
        this.schedule.after(FRAME_MS, () => to.hear(frame));
  }

  noteApproach(robot: Machine): void {
    this.hasCollision ||= this.machines.some((other) => other !== robot && other.place !== 'away');
  }
}
