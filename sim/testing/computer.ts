/**
 * A robot's computer on the floor: the owner's program behind the member's real adapter. To the
 * simulated member, it is the body.
 */

import { mkdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { environment } from '../../hardware/program/launch.ts';
import type { ProgramLinkListener, ProgramLinkPorts } from '../../hardware/program/link.ts';
import { KILL_AFTER_MS, ProcessLink } from '../../hardware/program/process-link.ts';
import { openProgramRobot } from '../../hardware/program/program-robot.ts';
import type { BodyCommand, BodyReport, StepReport } from '../../src/roles/index.ts';
import type { Body, Timer } from '../../src/runtime/ports.ts';
import { FirmataModel } from '../floor/arduino/firmata.ts';
import { RoverWiring } from '../floor/arduino/wiring.ts';
import { type Floor, planOf } from '../floor/floor.ts';
import type { Rover } from '../floor/rover.ts';
import type { SimulatedBody } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { LocalTimer } from '../world/local-timer.ts';
import { RandomStream } from '../world/random-stream.ts';
import { type Command, isVirtual, nodeCommandOf, type RobotSetup, type Setup } from './setup.ts';
import { ThreadLink } from './thread-link.ts';

export interface ComputerPorts {
  readonly setup: Setup;
  readonly seed: number;
  readonly floor: Floor;
  readonly host: Host;
  /** For the programs' data. */
  readonly folder: string;
  log(text: string): void;
  /** An exception that a program may throw on purpose is no `defect`. */
  onError(text: string, kind: 'exception' | 'defect' | 'exit'): void;
}

/** Monday at noon, like `START_MINUTE`. */
const EPOCH_MS = Date.UTC(2026, 0, 5, 12);
export const START_MINUTE: number = 12 * 60;
/** The manual asks for such a watchdog. An Arduino has its own dead-man switch. */
const WATCHDOG_MS = 500;
export const NOT_ON_FLOOR =
  "the program has not used the floor's motors or sensors; replace its hardware module, as docs/start/test.md shows";
const NO_I2C =
  'the simulated Arduino has no I2C devices; put the hardware calls in a module such as hardware.ts, and write a hardware.floor.ts that replaces it';

export class Computer implements SimulatedBody {
  readonly id: string;
  readonly rover: Rover;
  readonly host: Host;
  /** The role's last command. */
  order: BodyCommand = { do: 'stop' };
  /** The adapter's last report; null while the computer is off, or its member has not started. */
  state: BodyReport | null = null;
  /** What the library last reported; null for a program without functions. */
  steps: StepReport | null = null;
  /** Why the last move that failed did so. */
  lastFailure: string | null = null;
  /** The member's adapter is being opened, which takes turns of the real event loop. */
  isOpening = false;
  private readonly ports: ComputerPorts;
  private readonly robot: RobotSetup;
  private readonly random: RandomStream;
  private readonly wiring: RoverWiring | null;
  private body: Body | null = null;
  private link: ThreadLink | ProcessLink | null = null;
  private arduino: FirmataModel | null = null;
  private serialOutput: number[] = [];
  /** Identifies the time since the computer was switched on; null while it is off. */
  private power: symbol | null = null;
  private placements = 0;
  private stalledAtMs: number | null = null;
  private thawedAtMs = Number.NEGATIVE_INFINITY;

  constructor(robot: RobotSetup, ports: ComputerPorts) {
    const { pins, starts } = ports.setup.description;
    const { layout, rovers } = ports.floor.room;
    this.id = robot.id;
    this.robot = robot;
    this.ports = ports;
    this.host = ports.host;
    this.rover = rovers.get(robot.id)!;
    this.random = new RandomStream(ports.seed, `computer ${robot.id}`);
    const isMirrored = starts?.[robot.id]?.mirrored ?? false;
    const { random } = this;
    this.wiring = pins ? new RoverWiring(this.rover, { pins, isMirrored, layout, random }) : null;
  }

  get undockMs(): number {
    return this.body!.undockMs;
  }

  /** The judge notices an empty battery, which stops only the motors. */
  get isEmpty(): boolean {
    return false;
  }

  get onPad(): number | null {
    const { pad } = this.rover;
    return pad === null ? null : this.host.config.roster.pads.findIndex(({ id }) => id === pad);
  }

  /** Roost has stopped the motors, and has started no function since. */
  get isResting(): boolean {
    const { order, state } = this;
    if (!state || this.stalledAtMs !== null || order.do === 'leave') return false;
    if (state.place === 'docked') return true;
    const isTold = order.do === 'stop' || order.do === 'wait';
    return isTold && (order.makeWay === undefined || state.way === 'made');
  }

  /** A person has moved the robot since its last command, so it may have arrived before that. */
  get wasMoved(): boolean {
    return this.rover.placements !== this.placements;
  }

  report(): BodyReport {
    return asReal(this.body!.report());
  }

  command(command: BodyCommand): void {
    if (command.do !== this.order.do) this.placements = this.rover.placements;
    this.order = command;
    this.body!.command(command);
  }

  switchOn(): void {
    if (this.power) return;
    const power = Symbol();
    const { host } = this;
    const started = Promise.withResolvers<void>();
    this.power = power;
    this.isOpening = true;
    void this.openBody(power, started.promise).then((body) => {
      if (this.power !== power) return;
      [this.body, this.order, this.isOpening] = [body, { do: 'work' }, false];
      this.state = body.report();
      host.start();
      started.resolve();
    });
  }

  switchOff(): void {
    if (this.host.alive) this.host.crash('switched off', false);
    else this.halt();
  }

  /** Called when the member's process has ended. */
  halt(): void {
    this.link?.signal('SIGKILL');
    void this.link?.close();
    this.power = this.link = this.arduino = this.state = this.steps = this.stalledAtMs = null;
    this.order = { do: 'stop' };
    this.isOpening = false;
    this.rover.drive(0, 0);
  }

  setStalled(isStalled: boolean): void {
    this.link?.signal(isStalled ? 'SIGSTOP' : 'SIGCONT');
    if (this.stalledAtMs !== null) this.thawedAtMs = this.host.nowMs;
    this.stalledAtMs = isStalled && this.link ? this.host.nowMs : null;
  }

  /** Starts the program's part in the next step of the room. */
  beginStep(): void {
    const { link, arduino, wiring, rover, host, stalledAtMs } = this;
    rover.isWorking = this.order.do === 'work';
    if (stalledAtMs !== null && host.nowMs >= stalledAtMs + WATCHDOG_MS) rover.drive(0, 0);
    if (!(link instanceof ThreadLink)) return;
    if (arduino) wiring!.applyInputs(arduino);
    if (this.serialOutput.length > 0) link.post({ serial: this.serialOutput.splice(0) });
    link.beginStep(host.nowMs);
  }

  endStep(): void {
    if (this.link instanceof ThreadLink) this.link.endStep();
    if (this.arduino) this.wiring!.applyOutputs(this.arduino);
  }

  private openBody(power: symbol, roleStarted: Promise<void>): Promise<Body> {
    const { host, ports } = this;
    const whileOn = (act: () => void): void => void (this.power === power && act());
    const linkPorts: ProgramLinkPorts = {
      clock: host.clock,
      makeTimer: (fire): Timer => new LocalTimer(host.schedule, host.clock, () => whileOn(fire)),
      onNotice: ports.log,
      onOutput: (line, kind) => whileOn(() => this.noteOutput(line, kind)),
    };
    const { disk, config } = host;
    return openProgramRobot(this.robot.command, {
      ...linkPorts,
      openLink: (listener) => {
        this.link = this.openLink(linkPorts, listener);
        return this.link;
      },
      onReport: (report) => whileOn(() => this.noteReport(report)),
      onSteps: (steps) => whileOn(() => this.noteSteps(steps)),
      pads: config.roster.pads.map(({ id }) => id),
      memory: {
        remembered: disk.padFile,
        store: { save: (bytes) => disk.savePadFile(bytes, whileOn) },
      },
      leaveMs: this.robot.leaveMs,
      maxLeaveMs: Math.ceil(config.timing.leaseMs / 2) - 1,
      roleStarted,
    });
  }

  private openLink(
    linkPorts: ProgramLinkPorts,
    listener: ProgramLinkListener,
  ): ThreadLink | ProcessLink {
    const { setup, floor, folder } = this.ports;
    const { id, rover, host } = this;
    const dataFolder = join(folder, 'data', id);
    mkdirSync(dataFolder, { recursive: true });
    const variables = {
      FLOOR_SOCKET: floor.socketOf(id),
      PYTHONPATH: [process.env.PYTHONPATH, setup.pythonFolder].filter(Boolean).join(delimiter),
      PYTHONDONTWRITEBYTECODE: '1',
    };
    const command: Command = { ...this.robot.command, id, dataFolder, variables };
    if (!isVirtual(setup)) return this.openProcess(command, linkPorts, listener);
    const { execArgv, script, args } = nodeCommandOf(command)!;
    const plan = planOf(floor.room.layout, id);
    const start = { script: resolve(command.folder, script), args, plan, hasPins: !!this.wiring };
    return new ThreadLink(
      {
        ...linkPorts,
        name: command.program.join(' '),
        rover,
        env: { ...environment(command), NODE_OPTIONS: '' },
        execArgv,
        threadData: () => ({
          ...start,
          seed: this.random.uint32(),
          nowMs: host.nowMs,
          epochMs: EPOCH_MS,
        }),
        onSerial: (bytes) => this.arduinoOn(linkPorts).take(bytes),
        onUse: () => Object.assign(floor, { isUsed: true }),
        onRefused: (text) => this.ports.onError(text, 'defect'),
      },
      listener,
    );
  }

  /** A process can reach real motors, so its commands wait until it has connected to the floor. */
  private openProcess(
    command: Command,
    linkPorts: ProgramLinkPorts,
    listener: ProgramLinkListener,
  ): ProcessLink {
    const { floor, onError } = this.ports;
    const held: string[] = [];
    const onBytes: ProgramLinkListener['onBytes'] = (bytes) => {
      if (!floor.isUsed) return onError(NOT_ON_FLOOR, 'defect');
      for (const text of held.splice(0)) write(text);
      listener.onBytes(bytes);
    };
    const link = new ProcessLink(command, linkPorts, { ...listener, onBytes });
    const write = link.write.bind(link);
    link.write = (text) => {
      const mayPass = (floor.isUsed && held.length === 0) || JSON.parse(text).do === 'report';
      if (mayPass) write(text);
      else held.push(text);
    };
    return link;
  }

  /** It starts when the program first writes to its port. */
  private arduinoOn({ clock, makeTimer }: ProgramLinkPorts): FirmataModel {
    this.arduino ??= new FirmataModel({
      clock,
      makeTimer,
      send: (bytes) => this.serialOutput.push(...bytes),
      ping: (pin) => this.wiring!.ping(pin),
      onI2c: () => this.ports.onError(NO_I2C, 'defect'),
    });
    return this.arduino;
  }

  private noteReport(report: BodyReport): void {
    this.state &&= report;
    this.host.onBody(asReal(report));
  }

  private noteSteps(steps: StepReport): void {
    const { exception } = steps;
    const isNew = exception && exception.count !== this.steps?.exception?.count;
    this.steps = steps;
    this.lastFailure = steps.result?.failure ?? this.lastFailure;
    if (isNew) this.ports.onError(exception.text, exception.isDefect ? 'defect' : 'exception');
  }

  private noteOutput(line: string, kind: string): void {
    this.ports.log(line);
    if (kind !== 'exit') return;
    // Opening the port again resets the Arduino.
    this.arduino?.off();
    this.arduino = this.steps = null;
    this.serialOutput = [];
    this.rover.drive(0, 0);
    // After a stall, Roost itself ends the program.
    const wasStalled =
      this.stalledAtMs !== null || this.host.nowMs < this.thawedAtMs + KILL_AFTER_MS;
    if (!wasStalled) this.ports.onError(line, 'exit');
    this.stalledAtMs = null;
  }
}

/** Under a sample's `SIMULATED`, the member would ignore the floor's stated gauge, and guess its kind. */
function asReal(report: BodyReport): BodyReport {
  return { ...report, isSimulated: undefined };
}
