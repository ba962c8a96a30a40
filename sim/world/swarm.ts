/**
 * One zone of a run: real members on virtual hosts, with one radio channel, bodies and pads. The
 * swarm routes events between them and notifies its observers. It checks nothing itself.
 */

import {
  controllerOf,
  corridorsTo,
  hasController,
  isCorridor,
  isJoint,
  isRobot,
  type MemberIndex,
  memberCount,
  memberId,
  memberOf,
  padOf,
  type Roster,
  robotsAccept,
} from '../../src/protocol/index.ts';
import { withDockedLease } from '../../src/radio/timing.ts';
import { reportShareOf } from '../../src/radio/transmit.ts';
import type { PadCommand, PadReport } from '../../src/roles/index.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { DropReason, Frame, FrameCodec } from '../../src/wire/frame.ts';
import { isServiceFrame } from '../../src/wire/service-frames.ts';
import type { Air } from '../air/air.ts';
import type { DecisionSource } from '../air/decisions.ts';
import type { Transmission } from '../air/transmission.ts';
import type { Supply } from './battery.ts';
import { RobotBody, robotBodyOf, type SimulatedBody } from './body.ts';
import { ClosedTime } from './closed-time.ts';
import type { ExceptionName } from './exceptions.ts';
import type { DownReason, Failure } from './failure.ts';
import { FalseSignals } from './false-signals.ts';
import { profileOf, type RobotProfile } from './fleet.ts';
import { FrameCache } from './frames.ts';
import { Host, type HostEnvironment } from './host.ts';
import { Membership } from './membership.ts';
import { Network, type TransmitPort } from './network.ts';
import { notifierOf, type Observer } from './observer.ts';
import { OutcomeCounter } from './outcomes.ts';
import { bodyOptionsOf, undockMsOf, withMeasuredBattery, withSettleTime } from './pace.ts';
import { RadioGateway } from './radio-gateway.ts';
import { RandomStream } from './random-stream.ts';
import { PadRelay } from './relay.ts';
import { appendRobots, makeRoster, spareSlots } from './rosters.ts';
import type { Schedule } from './schedule.ts';
import { ScheduleFeed } from './schedule-feed.ts';
import type { SwarmOptions } from './swarm-options.ts';
import { WallClock } from './wall-clock.ts';

/** Body time until a person finds a robot with an empty battery. */
export const RESCUE_MS = 30 * 60_000;

export class Swarm implements HostEnvironment {
  readonly options: SwarmOptions;
  readonly schedule: Schedule;
  readonly crypto: Crypto;
  readonly roster: Roster;
  readonly codec: FrameCodec;
  readonly network: Network;
  /** The medium of the first link. */
  readonly air: Air;
  /** By roster index. With late robots or visitors, passive pads have hosts that never run. */
  readonly hosts: readonly Host[];
  /** The hosts that run a process. */
  readonly processes: readonly Host[];
  readonly robots: readonly Host[];
  /** The running controllers of pads, without those of corridors. */
  readonly padControllers: readonly Host[];
  readonly members: Membership;
  readonly wallClock: WallClock;
  readonly scheduleFeed: ScheduleFeed;
  readonly gateway: RadioGateway | null;
  readonly signals = new FalseSignals();
  readonly closedTime = new ClosedTime(this);
  readonly outcomes = new OutcomeCounter(this);
  readonly observers: Observer[] = [];
  readonly notify = notifierOf(this.observers);
  /** Frames delivered to a member, accepted or not. */
  deliveries = 0;
  /** The first violation or crash; null if there is none. */
  failure: Failure | null = null;
  readonly exceptions: Partial<Record<ExceptionName, number>> = {};
  /** The same counts without the retries within one situation. */
  readonly situations: Partial<Record<ExceptionName, number>> = {};
  /** How often robots took each transition between their states. */
  readonly transitions: Record<string, number> = {};
  /** Controllers whose pads have no contact sensor at present. */
  readonly sensorless = new Set<MemberIndex>();
  private readonly frames: FrameCache;
  /** By number of pads: a member whose swarm file lacks an added pad decodes frames differently. */
  private readonly frameCaches: FrameCache[] = [];
  /** By situation: the exceptions that it has needed. */
  private readonly excused = new WeakMap<object, readonly ExceptionName[]>();
  private readonly contacts: boolean[];
  /** Only pads with a controller have a relay. */
  private readonly relays: readonly (PadRelay | null)[];
  /** By station. */
  readonly profiles: ReadonlyMap<number, RobotProfile>;
  /** Why a pad is not safe to use, by pad. */
  private readonly padFaults: (string | null)[];
  /** By pad. */
  private readonly chargerDefects: (Supply | null)[] = [];
  private readonly blockedApproaches: boolean[] = [];

  constructor(schedule: Schedule, crypto: Crypto, decisions: DecisionSource, given: SwarmOptions) {
    const timed = { ...given, timing: withDockedLease(given.timing, given.speed) };
    const options = { ...timed, charging: withSettleTime(given) };
    this.options = options;
    this.schedule = schedule;
    this.crypto = crypto;
    const { seed, robots, pads, guard, timing, drift, maxOvertakes, speed } = options;
    const { corridors = 0, late = 0, visitors = 0 } = options;
    const plain = makeRoster(robots - late - visitors, pads, guard, corridors);
    const first = options.roster ?? appendRobots(plain, visitors, 'visitor');
    this.roster = options.roster ?? appendRobots(first, late, 'out');
    this.frames = this.framesFor(this.roster);
    this.codec = this.frames.codec;
    this.contacts = this.roster.pads.map(() => false);
    const guarded = this.roster.pads.filter(hasController).length;
    const hasGaps = late + visitors > 0 || (options.roster && (guarded > 0 || this.roster.later));
    const members = hasGaps ? memberCount(this.roster) : robots + guarded;
    const stations = [...Array(members).keys()].filter((index) => isRobot(this.roster, index));
    this.profiles = new Map(
      stations.map((station, at) => [
        station,
        withMeasuredBattery(options, profileOf(options, at), memberId(this.roster, station)),
      ]),
    );
    const random = new RandomStream(seed, 'clocks');
    this.hosts = Array.from({ length: members }, (_, self) => {
      const roster = self < memberCount(first) ? first : this.roster;
      const leaveMs = this.profiles.get(self)?.leaveMs ?? options.leaveMs;
      const undockMs = options.makeBody ? (leaveMs ?? 0) : undockMsOf(speed, corridors, leaveMs);
      const config = { roster, timing, self, maxOvertakes, undockMs };
      const rate = 1 + random.between(-drift, drift);
      return new Host(this, config, rate, random.between(0, 1e6));
    });
    this.robots = this.hosts.filter((host) => host.isRobot);
    if (options.anonymous && !options.roster)
      for (const host of this.robots.slice(robots - spareSlots(robots))) host.dead = true;
    const controllers = this.roster.pads.map((entry, pad) =>
      hasController(entry) ? this.hosts[controllerOf(this.roster, pad)]! : null,
    );
    this.padControllers = controllers.flatMap((host, pad) =>
      host && !isCorridor(this.roster, pad) ? [host] : [],
    );
    this.processes = this.hosts.filter((host) => host.isRobot || controllers.includes(host));
    this.members = new Membership(first, this.hosts, crypto);
    this.wallClock = new WallClock(options.startMinute ?? 0, speed);
    this.scheduleFeed = new ScheduleFeed(options.schedule ?? [], this.wallClock);
    this.observers.push(
      this.members,
      this.outcomes,
      this.signals,
      this.scheduleFeed,
      this.closedTime,
    );
    this.padFaults = this.roster.pads.map(() => null);
    this.relays = controllers.map((host, pad) =>
      host && options.padRelays !== false && this.mayBeWired(pad)
        ? new PadRelay(schedule, host.clock, (closed) => this.onPower(pad, closed))
        : null,
    );
    this.network = new Network({
      profiles: [options.radio, ...(options.links ?? [])],
      // The extra station replays recorded frames.
      stations: members + 1,
      timeline: schedule,
      decisions,
      onHear: (to, bytes, transmission) => this.deliver(to, bytes, transmission),
      onChannelFrame: (to, bytes) => this.hosts[to]?.awake && this.hosts[to].outlet?.heard(bytes),
      onLost: (from, to, bytes, reason) => this.reportLost(from, to, bytes, reason),
    });
    this.air = this.network.airs[0]!;
    const gateway = this.hostOf(options.gateway ?? '');
    this.gateway = gateway && new RadioGateway(this, gateway);
    if (this.gateway) this.observers.push(this.gateway);
  }

  private framesFor(roster: Roster): FrameCache {
    this.frameCaches[roster.pads.length] ??= new FrameCache({
      crypto: this.crypto,
      swarmKey: new Uint8Array(32).fill(7),
      keyId: 1,
      swarm: 'simulated',
      zone: this.options.zone,
      roster,
    });
    return this.frameCaches[roster.pads.length]!;
  }

  get seed(): number {
    return this.options.seed;
  }

  get names(): readonly string[] {
    return this.hosts.map((host) => host.name);
  }

  /** The host that currently has this roster index; null for an unused slot. */
  memberAt(index: MemberIndex): Host | null {
    const host = this.hosts[index];
    if (host?.index === index) return host;
    return this.hosts.find((other) => other.index === index) ?? null;
  }

  hostOf(name: string): Host | null {
    return this.hosts.find((host) => host.name === name) ?? null;
  }

  /** The name that operators see. Identical robots take whichever ID is free. */
  idOf({ name, index }: Host): string {
    return (this.options.anonymous && this.roster.robots[index]?.id) || name;
  }

  padIndexOf(id: string): number {
    return this.roster.pads.findIndex((pad) => pad.id === id);
  }

  /** The extra station that replays recorded frames. */
  get replayStation(): number {
    return this.hosts.length;
  }

  /** Starts every process at a random time within `spreadMs`. */
  startAll(spreadMs: number): void {
    const random = new RandomStream(this.seed, 'start');
    for (const host of this.processes)
      this.schedule.after(random.between(0, spreadMs), () => host.start());
  }

  /** Decodes a frame that was just sealed, once for all of its receivers. */
  openSealed(bytes: Uint8Array): Frame | DropReason {
    return this.frames.openNew(bytes);
  }

  /** Sends a member's frame. */
  transmit(host: Host, bytes: Uint8Array): void {
    const frame = this.openSealed(bytes);
    if (typeof frame === 'string') {
      this.fail('crash', `${host.name} sent a frame that cannot be decoded: ${frame}`);
      return;
    }
    const { message } = frame;
    if (!isServiceFrame(message)) this.notify('onSay', host, message, frame, bytes);
    this.network.send(host.station, bytes, host.outlet);
  }

  /** Creates the real transmit queue, which only a shared medium needs. */
  makeTransmitQueue(host: Host): TransmitPort | null {
    const random = new RandomStream(this.seed, `radio ${host.name} ${host.incarnation}`);
    return this.network.makeTransmitQueue(host.station, host.timeline(), {
      fraction: () => random.between(0, 1),
      reportShare: reportShareOf(memberCount(this.roster)),
    });
  }

  private deliver(to: MemberIndex, bytes: Uint8Array, transmission: Transmission): void {
    const host = this.hosts[to];
    if (!host) return;
    if (!host.alive) {
      this.reportLost(transmission.from, to, transmission.bytes, 'down');
      return;
    }
    this.deliveries += 1;
    const frame = this.framesFor(host.config.roster).open(bytes);
    if (typeof frame === 'string') host.hearNoise(frame, bytes.length);
    else host.hear(frame, bytes.length);
  }

  /** Delivers bytes to one member only, as a weak transmitter next to it would. */
  deliverDirect(name: string, bytes: Uint8Array): void {
    const host = this.hostOf(name);
    const { nowMs } = this.schedule;
    const times = { startMs: nowMs, endMs: nowMs };
    if (host)
      this.deliver(host.station, bytes, { number: -1, from: this.replayStation, bytes, ...times });
  }

  private reportLost(from: number, to: number | null, bytes: Uint8Array, reason: string): void {
    if (to !== this.replayStation) this.notify('onLost', from, to, bytes, reason);
  }

  makeBody(host: Host): SimulatedBody {
    const { options, wallClock } = this;
    if (options.makeBody) return options.makeBody(host);
    const profile = this.profiles.get(host.station)!;
    const model = {
      ...bodyOptionsOf(options, profile, host, wallClock),
      imperfect: options.imperfectBodies ?? false,
      makesWay: options.makesWay ?? false,
      hasLane: true,
    };
    return new RobotBody(host, model, {
      onDrive: (command) => this.notify('onDrive', host, command),
      onMove: () => this.notify('onMove', host),
      onReport: (report) => this.notify('onReport', host, report),
    });
  }

  /** A pad that may admit without its controller cannot depend on it for power or sensing. */
  mayBeWired(pad: number): boolean {
    return !isJoint(this.roster.pads[pad]!);
  }

  /** Whether the member is the controller of a pad with a working contact sensor. */
  hasSensor(member: MemberIndex): boolean {
    const pad = padOf(this.roster, member);
    if (pad === null || isCorridor(this.roster, pad) || !this.mayBeWired(pad)) return false;
    return this.options.padSensors !== false && !this.sensorless.has(member);
  }

  acceptorsOf(pad: number): readonly Host[] {
    const entry = this.roster.pads[pad]!;
    const robots = robotsAccept(entry) ? this.members.robots : [];
    return hasController(entry) ? [this.hosts[controllerOf(this.roster, pad)]!, ...robots] : robots;
  }

  /** The robot that an alarm of `reporter` names as left on the pad. */
  leftRobotOf(reporter: Host, pad: number): Host | null {
    const { id } = this.roster.pads[pad]!;
    const alarm = reporter.role?.describe().alarms?.find((one) => one.robot && one.pad === id);
    return alarm ? this.memberAt(memberOf(this.roster, alarm.robot!)!) : null;
  }

  padReport(member: MemberIndex): PadReport {
    const pad = padOf(this.roster, member);
    if (pad === null) return { contact: null, fault: null, alarm: null };
    const contact = this.hasSensor(member) ? this.contacts[pad]! : null;
    return { contact, fault: this.padFaults[pad]!, alarm: null };
  }

  /** Marks a pad as unsafe for the given reason; null repairs it. */
  setPadFault(host: Host, fault: string | null): void {
    const pad = padOf(this.roster, host.index)!;
    this.padFaults[pad] = fault;
    this.relays[pad]?.setBroken(fault !== null);
    host.onPadBody();
  }

  /** Passive pads always give charge. */
  givesCharge(pad: number): boolean {
    return this.relays[pad]?.closed ?? true;
  }

  supplyOf(pad: number): Supply {
    const defect = this.chargerDefects[pad] ?? 1;
    return typeof defect === 'number' ? defect * (this.options.padRates?.[pad] ?? 1) : defect;
  }

  /** The smallest share of its usual current that a slow charger delivers, or 1. */
  get slowestChargerShare(): number {
    return Math.min(1, ...this.chargerDefects.filter((defect) => typeof defect === 'number'));
  }

  /** Null repairs the charger. */
  setChargerDefect(pad: number, defect: Supply | null): void {
    this.chargerDefects[pad] = defect;
    this.onPower(pad);
  }

  isBlocked(pad: number): boolean {
    return this.blockedApproaches[pad] ?? false;
  }

  setBlocked(pad: number, isBlocked: boolean): void {
    this.blockedApproaches[pad] = isBlocked;
    for (const host of this.robots) robotBodyOf(host)?.setDefects({});
  }

  isTaken(pad: number, host: Host): boolean {
    return this.robots.some((robot) => robot !== host && robot.body?.onPad === pad);
  }

  /** The robot is on the pad or in its lane, or in the corridor. */
  isInTheWay(robot: Host, pad: number): boolean {
    const body = robotBodyOf(robot);
    if (!body?.isInTheWay(body.pad)) return false;
    const isInCorridor = body.onPad === null && corridorsTo(this.roster, body.pad).includes(pad);
    return body.pad === pad || isInCorridor;
  }

  robotsInTheWay(pad: number, except?: Host): Host[] {
    return this.robots.filter((robot) => robot !== except && this.isInTheWay(robot, pad));
  }

  private onPower(pad: number, closed?: boolean): void {
    for (const body of this.robots.map(robotBodyOf)) if (body?.onPad === pad) body.setPower(closed);
  }

  onPadCommand(host: Host, command: PadCommand): void {
    this.notify('onPadCommand', host, command);
    this.relays[padOf(this.roster, host.index)!]?.command(command);
  }

  onClock(host: Host): void {
    const pad = padOf(this.roster, host.index);
    if (pad !== null) this.relays[pad]?.update();
  }

  /** A body has made or broken contact with a pad. */
  onContacts(host: Host): void {
    if (host.body?.onPad != null) {
      this.checkFit(host, host.body.onPad);
      this.notify('onDock', host);
    } else this.notify('onUndock', host);
    this.senseContacts();
  }

  /** Tells each pad's controller if its contacts have opened or closed. */
  senseContacts(): void {
    this.roster.pads.forEach((_, pad) => {
      const contact = this.robots.some((robot) => robot.body?.onPad === pad);
      if (contact === this.contacts[pad]) return;
      this.contacts[pad] = contact;
      this.hosts[controllerOf(this.roster, pad)]?.onPadBody();
    });
  }

  /** A defect or a person may put a robot on any pad, but its role must not. */
  private checkFit(host: Host, pad: number): void {
    if (!host.fits(pad) && !robotBodyOf(host)?.isOutOfControl)
      this.fail('S9', `${host.name} docked on ${this.roster.pads[pad]!.id}, which it does not fit`);
  }

  /** A battery is empty: the robot stays where it is until a person finds it. */
  onEmpty(host: Host): void {
    host.crash('battery empty', false);
    this.rescue(host, (this.options.rescueMs ?? RESCUE_MS) / this.options.speed);
  }

  /** A person carries the robot away, gives it another battery and switches it on. */
  rescue(host: Host, afterMs: number): void {
    const { incarnation } = host;
    this.schedule.after(afterMs, () => {
      if (host.alive || host.incarnation !== incarnation) return;
      const { rescuePercent = host.charging.chargeTo } = this.options;
      robotBodyOf(host)?.carryAway(rescuePercent);
      host.start();
    });
  }

  onTransition(transition: string): void {
    this.transitions[transition] = (this.transitions[transition] ?? 0) + 1;
  }

  onDown(host: Host, reason: DownReason): void {
    this.network.stationDown(host.station);
    this.notify('onDown', host, reason);
  }

  /** Retries have the same `situation`, such as the stay of the robot that is in the way. */
  countException(name: ExceptionName, situation: object = {}): void {
    this.exceptions[name] = (this.exceptions[name] ?? 0) + 1;
    const names = this.excused.get(situation) ?? [];
    if (names.includes(name)) return;
    this.excused.set(situation, [...names, name]);
    this.situations[name] = (this.situations[name] ?? 0) + 1;
  }

  fail(guarantee: string, what: string): void {
    this.failure ??= { promise: guarantee, atMs: this.schedule.nowMs, what };
  }
}
