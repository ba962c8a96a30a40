/**
 * Two robots and their pads with the real roles, default settings and a lossless network. The body under test
 * drives r1. The other robot, r2, is by default a virtual one without defects.
 */

import { chargingOf, timingWith } from '../../../firmware/settings/defaults.ts';
import { freshDurable, memberId, type PadIndex, type Roster } from '../../../src/protocol/index.ts';
import { sharersOf, withDockedLease } from '../../../src/radio/timing.ts';
import type { BodyCommand } from '../../../src/roles/body.ts';
import type { ChargingSettings } from '../../../src/roles/charging/levels.ts';
import type { Verb } from '../../../src/roles/member/orders.ts';
import { PadController } from '../../../src/roles/pad/pad.ts';
import { Robot } from '../../../src/roles/robot/robot.ts';
import type { Role, RoleInput, RoleOutput } from '../../../src/roles/role.ts';
import type { Timer } from '../../../src/runtime/ports.ts';
import { rosterOf } from '../../src/protocol/stage.ts';
import { FakeClock, SECOND_MS } from '../../support/clock.ts';
import { SEED } from '../../support/seed.ts';
import type { Situation } from './situations.ts';
import { type Defects, NO_DEFECTS, type OpenWorld, type Truth, type World } from './world.ts';
import { openVirtualWorld } from './worlds/virtual.ts';

export interface SwarmOptions {
  readonly needs?: readonly Situation[];
  /** The true level of r1 at the start. r2 starts at 60 % and asks for a pad only on command. */
  readonly percent?: number;
  /** `contact` is a controller with a contact sensor. */
  readonly guard?: 'controller' | 'contact' | 'robots';
  readonly pads?: number;
  /** How much time passes before the scenario begins. */
  readonly startMs?: number;
  readonly openSecondWorld?: OpenWorld;
  readonly charging?: Partial<ChargingSettings>;
  /** r1 is on hold from its start. */
  readonly isHeld?: boolean;
}

const HOP_MS = 1;
/** How often the physical state is sampled. */
const SAMPLE_MS = 200;
/** Time to elect a leader and hand out the tokens. */
const START_MS = 10 * SECOND_MS;

/** One robot as a test sees it. */
export class RobotUnderTest {
  readonly id: string;
  readonly world: World;
  /** What the role has told the body. */
  readonly commands: (BodyCommand & { readonly atMs: number })[] = [];
  /** The last sample. */
  truth: Truth;
  /** When it has come onto a pad. */
  readonly dockingsMs: number[] = [];
  /** The time from the end of each turn to the first approach of the next. */
  readonly retryPausesMs: number[] = [];
  private turnEndedAtMs: number | null = null;
  /** When it last drove or worked. */
  activeAtMs = 0;
  private defects = NO_DEFECTS;
  private readonly time: FakeClock;

  constructor(id: string, world: World, time: FakeClock) {
    this.id = id;
    this.world = world;
    this.time = time;
    this.truth = world.truth();
  }

  get isOnPad(): boolean {
    return this.truth.pad !== null;
  }

  get lastCommand(): BodyCommand['do'] {
    return this.commands.at(-1)?.do ?? 'work';
  }

  /** The kinds of commands since then, each once, in the order of their first use. */
  commandsSince(sinceMs: number): BodyCommand['do'][] {
    const recent = this.commands.filter(({ atMs }) => atMs >= sinceMs);
    return [...new Set(recent.map((command) => command.do))];
  }

  timesOf(kind: BodyCommand['do']): number[] {
    return this.commands.filter((command) => command.do === kind).map(({ atMs }) => atMs);
  }

  inject(defects: Partial<Defects>): void {
    this.defects = { ...this.defects, ...defects };
    this.world.setDefects(this.defects);
  }

  repair(): void {
    this.inject(NO_DEFECTS);
  }

  async injectFor(ms: number, defects: Partial<Defects>): Promise<void> {
    const before = this.defects;
    this.inject(defects);
    await this.time.pass(ms);
    this.inject(before);
  }

  command(command: BodyCommand): void {
    const atMs = this.time.nowMs();
    if (command.do !== 'approach' && this.lastCommand === 'approach') this.turnEndedAtMs = atMs;
    if (command.do === 'approach' && this.turnEndedAtMs !== null) {
      this.retryPausesMs.push(atMs - this.turnEndedAtMs);
      this.turnEndedAtMs = null;
    }
    this.commands.push({ ...command, atMs });
    this.world.body.command(command);
    this.time.requestFlush();
  }

  sample(): void {
    const wasOnPad = this.isOnPad;
    this.truth = this.world.truth();
    if (this.isOnPad && !wasOnPad) this.dockingsMs.push(this.time.nowMs());
    if (this.truth.isDriving || this.truth.isWorking) this.activeAtMs = this.time.nowMs();
  }
}

interface Member {
  readonly role: Role;
  readonly timer: Timer;
  readonly inputs: RoleInput[];
  boot: number;
  isFinished: boolean;
}

export class Swarm {
  readonly time = FakeClock.onDemand();
  readonly alarms: { readonly from: string; readonly reason: string }[] = [];
  /** Commands, phases and alarms in order, to explain a failure. */
  readonly log: string[] = [];
  private readonly options: SwarmOptions;
  private readonly roster: Roster;
  private readonly robots: RobotUnderTest[] = [];
  private readonly members: Member[] = [];
  private readonly pads: { poweredUntilMs: number; hasContact: boolean }[];
  private sequence = 0;

  constructor(options: SwarmOptions) {
    const guard = options.guard === 'robots' ? 'robots' : 'controller';
    this.options = options;
    this.roster = rosterOf({ robots: 2, pads: options.pads ?? 1, guard });
    const poweredUntilMs = guard === 'robots' ? Number.POSITIVE_INFINITY : 0;
    this.pads = this.roster.pads.map(() => ({ poweredUntilMs, hasContact: false }));
  }

  get r1(): RobotUnderTest {
    return this.robots[0]!;
  }

  get r2(): RobotUnderTest {
    return this.robots[1]!;
  }

  get nowMs(): number {
    return this.time.nowMs();
  }

  async start(openWorld: OpenWorld): Promise<void> {
    const { percent = 60, needs = [], isHeld, openSecondWorld = openVirtualWorld } = this.options;
    await this.addRobot(openWorld, percent, needs);
    await this.addRobot(openSecondWorld, 60, []);
    for (const role of this.makeRoles()) {
      const self = this.members.length;
      const timer = this.time.makeTimer(() => this.feed(self, { type: 'tick' }));
      this.members.push({ role, timer, inputs: [], boot: 0, isFinished: false });
    }
    for (const self of this.members.keys()) {
      const report = this.robots[self]?.world.body.report();
      this.feed(self, { type: 'start', offPad: report?.place === 'away', reason: 'start' });
      if (report) this.feed(self, { type: 'body', report });
    }
    if (isHeld) this.order(this.r1, 'hold');
    this.sample();
    await this.pass(this.options.startMs ?? START_MS);
  }

  async close(): Promise<void> {
    for (const member of this.members) member.isFinished = true;
    for (const { world } of this.robots) await this.time.resolve(world.close());
  }

  /** An operator's command. */
  order(robot: RobotUnderTest, verb: Verb): void {
    this.note(robot.id, `is ordered to ${verb}`);
    this.feed(this.robots.indexOf(robot), { type: 'command', verb, ticket: 0 });
  }

  /** An operator tells the first pad's controller that they have moved the robot away. */
  declareMoved({ id: moved }: RobotUnderTest): void {
    this.note(moved, 'is declared moved');
    this.feed(this.robots.length, { type: 'command', verb: 'release', pad: 0, moved, ticket: 0 });
  }

  /** Like SIGTERM. */
  shutDown(robot: RobotUnderTest): void {
    this.feed(this.robots.indexOf(robot), { type: 'stop', reason: 'SIGTERM', now: false });
  }

  /** What the monitor shows of a robot. */
  status(robot: RobotUnderTest): Record<string, unknown> {
    return this.members[this.robots.indexOf(robot)]!.role.describe();
  }

  /** The alarms that a robot has raised. */
  alarmsOf({ id }: RobotUnderTest): string[] {
    return this.alarms.filter(({ from }) => from === id).map(({ reason }) => reason);
  }

  pass(ms: number): Promise<void> {
    return this.time.pass(ms);
  }

  async until(what: string, withinMs: number, holds: () => boolean): Promise<void> {
    if (!(await this.time.run(withinMs, holds)))
      throw new Error(`not within ${withinMs / SECOND_MS} s: ${what}`);
  }

  private async addRobot(open: OpenWorld, percent: number, situations: readonly Situation[]) {
    const { time, roster } = this;
    const self = this.robots.length;
    const world = await open({
      ...{ time, percent, situations, pads: roster.pads.map(({ id }) => id) },
      onReport: (report) => this.feed(self, { type: 'body', report }),
    });
    this.robots.push(new RobotUnderTest(memberId(roster, self), world, time));
  }

  private makeRoles(): Role[] {
    const { roster, options } = this;
    const leaveMs = Math.max(...this.robots.map(({ world }) => world.body.undockMs));
    const sharers = { ...sharersOf(roster), relayed: false };
    const timing = withDockedLease(timingWith({ profile: 'wifi' }, sharers, leaveMs).timing);
    const config = (self: number, undockMs = 0) => ({
      ...{ roster, timing, self, undockMs, maxOvertakes: 4 },
    });
    const charging = { ...chargingOf(undefined), ...options.charging };
    const robots = this.robots.map(
      ({ world: { body } }, self) =>
        new Robot(
          config(self, body.undockMs),
          freshDurable(SEED + self),
          SEED + self,
          charging,
          body.report(),
        ),
    );
    if (options.guard === 'robots') return robots;
    const report = {
      contact: options.guard === 'contact' ? false : null,
      fault: null,
      alarm: null,
    };
    const pads = roster.pads.map((_, pad) => {
      const self = robots.length + pad;
      return new PadController(config(self), freshDurable(SEED + self), SEED + self, report);
    });
    return [...robots, ...pads];
  }

  private feed(self: number, input: RoleInput): void {
    const member = this.members[self];
    if (member === undefined || member.isFinished) return;
    const { role, inputs, timer } = member;
    // An input that arrives during a step waits for the end of that step.
    if (inputs.push(input) > 1) return;
    for (const next of inputs)
      for (const output of role.step(next, this.nowMs)) this.carryOut(self, output);
    inputs.length = 0;
    timer.set(role.nextDeadlineMs());
  }

  private carryOut(self: number, output: RoleOutput): void {
    const member = this.members[self]!;
    const id = memberId(this.roster, self);
    switch (output.do) {
      case 'assertion-failed':
        throw new Error(`assertion: ${output.assumption}`);
      case 'send':
        this.send(self, output);
        break;
      case 'persist':
        member.boot = output.durable.boot;
        break;
      case 'body':
        this.note(id, `is told ${JSON.stringify(output.command)}`);
        this.robots[self]!.command(output.command);
        break;
      case 'pad-body':
        this.pads[self - this.robots.length]!.poweredUntilMs = output.command.on
          ? output.command.untilMs
          : 0;
        break;
      case 'event':
        if (output.event.event !== 'alarm') break;
        this.note(id, `alarm: ${output.event.reason}`);
        this.alarms.push({ from: id, reason: output.event.reason });
        break;
      case 'role-event':
        if (output.event.event === 'body')
          this.note(id, `${output.event.phase} at ${output.event.battery} %`);
        break;
      case 'reply':
        if (output.error !== null) throw new Error(`${id} refuses the order: ${output.error}`);
        break;
      case 'finished':
        member.isFinished = true;
        break;
    }
  }

  private send(from: number, { message, air, self }: RoleOutput & { do: 'send' }): void {
    this.sequence += 1;
    const { boot } = this.members[from]!;
    const { sequence } = this;
    const input: RoleInput = { type: 'message', from, boot, sequence, message, proven: true };
    if (self) this.feed(from, input);
    if (!air) return;
    this.time.after(HOP_MS, () => {
      for (const to of this.members.keys()) if (to !== from) this.feed(to, input);
    });
  }

  /** Connects robots and pads physically, and fails the test when two robots are on one pad. */
  private sample(): void {
    const { r1, r2, pads, nowMs } = this;
    for (const robot of this.robots) {
      robot.sample();
      const { pad } = robot.truth;
      robot.world.setPower(pad !== null && nowMs < pads[pad]!.poweredUntilMs);
    }
    if (r1.isOnPad && r1.truth.pad === r2.truth.pad) throw new Error('two robots are on one pad');
    if (this.options.guard === 'contact') for (const pad of pads.keys()) this.senseContact(pad);
    this.time.after(SAMPLE_MS, () => this.sample());
  }

  private senseContact(pad: PadIndex): void {
    const contact = this.robots.some(({ truth }) => truth.pad === pad);
    if (contact === this.pads[pad]!.hasContact) return;
    this.pads[pad]!.hasContact = contact;
    const report = { contact, fault: null, alarm: null };
    this.feed(this.robots.length + pad, { type: 'pad-body', report });
  }

  private note(id: string, text: string): void {
    this.log.push(`${(this.nowMs / SECOND_MS).toFixed(1)} s ${id} ${text}`);
  }
}
