/**
 * A robot's body on a board in the physical world of the virtual boards (sim/emulators/board), on time that is moved by
 * hand: a fake IO plugin whose pins are wired to the world, the GPIO plugin on a fake of its package, or an
 * emulated Arduino with real firmware.
 */

import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { RobotBoard } from '../../../hardware/board/board.ts';
import { robotBoardOf } from '../../../hardware/board/complete.ts';
import { robotBoardSchema } from '../../../hardware/board/schema.ts';
import type { HwmonFiles } from '../../../hardware/drivers/hwmon.ts';
import { openGpio } from '../../../hardware/link/gpio.ts';
import { devicePin } from '../../../hardware/link/pins.ts';
import { openRobotBody } from '../../../hardware/robot-body.ts';
import type { WorldCommand } from '../../../sim/emulators/board/commands.ts';
import { Stage as BoardStage } from '../../../sim/emulators/board/emulator.ts';
import { applyWorldCommand } from '../../../sim/emulators/board/faults.ts';
import { firmwareHex } from '../../../sim/emulators/board/mcu/firmware.ts';
import type { Robot } from '../../../sim/emulators/board/physics/robot.ts';
import type { Change } from '../../../sim/emulators/board/physics/world.ts';
import { type EmulatorSetup, makeEmulatorSetup } from '../../../sim/emulators/board/setup.ts';
import type { VirtualBoard } from '../../../sim/emulators/board/virtual-board.ts';
import type { RobotWiring } from '../../../sim/emulators/board/wiring/robot-wiring.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import type { Body, Timer } from '../../../src/runtime/ports.ts';
import type { BodyUnderTest } from '../../contracts/body.ts';
import { type EmulatedPort, emulatedPort } from '../../sim/emulators/board/mcu/port.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeIo } from '../fake-io.ts';
import { FakeGpiox } from '../gpio/fake-gpiox.ts';
import { clockOf, type GpioWorld } from '../gpio/world.ts';

// The link loads it when it is opened, which takes real time, while virtual time flies.
await import('../../../hardware/link/firmata-link.ts');

type Wire = 'fake io' | 'GPIO' | 'StandardFirmata' | 'RoostFirmata';

export interface StageOptions {
  readonly wire?: Wire;
  readonly board?: RobotBoard;
  readonly batteryPercent?: number;
  /** Of the battery. */
  readonly speed?: number;
  readonly driveMs?: number;
  /** Other robots, which have no board and are put somewhere by hand. */
  readonly others?: readonly string[];
  /** The pins of the wire `GPIO`, if the test runs on the real package too (gpio/open-world.ts). */
  readonly gpio?: GpioWorld;
  /** Before the body is opened. */
  readonly prepare?: (stage: RobotStage) => void;
}

const TICK_MS = 2;
const SAMPLE_MS = 20;

/** A board file that comes with Roost. */
export function shippedBoard(name: string): RobotBoard {
  const path = new URL(`../../../hardware/boards/${name}.yaml`, import.meta.url);
  return robotBoardOf(robotBoardSchema.parse(parse(readFileSync(path, 'utf8'))));
}

export class RobotStage {
  readonly time: FakeClock;
  readonly roster: EmulatorSetup;
  readonly robot: Robot;
  readonly reports: BodyReport[] = [];
  readonly notices: string[] = [];
  readonly io = new FakeIo();
  /** Of the world: motors, contacts, charging. */
  readonly changes: (Change & { readonly atMs: number })[] = [];
  isLit = false;
  body: Body | null = null;
  isPlugged = true;
  private readonly options: Required<Omit<StageOptions, 'prepare' | 'gpio'>>;
  readonly gpio: GpioWorld;
  private readonly ticker: Timer;
  private readonly tickMs: number;
  private readonly noise: RandomStream | undefined;
  private readonly boards: BoardStage;
  private port: EmulatedPort | null = null;

  private constructor({ gpio, ...options }: StageOptions) {
    this.gpio = gpio ?? new FakeGpiox();
    this.time = gpio ? clockOf(gpio) : FakeClock.withoutIo();
    this.ticker = this.time.makeTimer(() => this.tick());
    // Each tick of a real chip takes real time.
    this.tickMs = gpio ? 2 * TICK_MS : TICK_MS;
    this.noise = gpio && new RandomStream(1, 'the INA219');
    this.options = {
      wire: 'fake io',
      board: shippedBoard('robot-uno'),
      batteryPercent: 50,
      speed: 60,
      driveMs: 2000,
      others: [],
      ...options,
    };
    // Only RoostFirmata has the dead-man switch that the files of an Arduino require.
    if (this.options.wire !== 'RoostFirmata' && this.board.deadMan.kind === 'firmware')
      this.options = { ...this.options, board: { ...this.board, deadMan: { kind: 'none' } } };
    const { wire, board, batteryPercent, speed, driveMs, others } = this.options;
    const hex = firmwareHex(wire === 'RoostFirmata' ? 'roost' : 'standard');
    this.roster = makeEmulatorSetup({
      members: [{ id: 'r1', role: 'robot', board, hex }],
      bodies: { robots: others, pads: ['p1'] },
      speed,
      charge: batteryPercent / 100,
      driveMs,
      seed: 1,
      nowMs: 0,
      onChange: (change, atMs) => this.changes.push({ ...change, atMs }),
      onEvent: (event) => {
        if (event.event === 'led') this.isLit = event.lit;
      },
    });
    this.robot = this.roster.world.robots[0]!;
    this.boards = new BoardStage(this.roster.world, this.roster.boards);
    this.io.onPin = () => this.feelPins();
    this.gpio.onPin = () => this.feelPins();
    this.tick();
  }

  /** With the body opened, as far as the board let it. */
  static async open(options: StageOptions = {}): Promise<RobotStage> {
    const stage = new RobotStage(options);
    options.prepare?.(stage);
    await stage.openBody();
    return stage;
  }

  get board(): RobotBoard {
    return this.options.board;
  }

  /** The emulated one. */
  get virtualBoard(): VirtualBoard {
    return this.roster.boards[0]!;
  }

  get openBodyOrFail(): Body {
    if (this.body === null) throw new Error('the body is not open');
    return this.body;
  }

  get report(): BodyReport {
    return this.openBodyOrFail.report();
  }

  /** Which way the motors turn in the world. */
  get motors(): 'off' | 'forward' | 'backward' {
    const { left, right } = this.robot;
    const power = left.power + right.power;
    if (power === 0) return 'off';
    return power > 0 ? 'forward' : 'backward';
  }

  /** When the motors changed last, on the time of the world. */
  get motorsSinceMs(): number {
    return this.changes.findLast(({ event }) => event === 'motors')?.atMs ?? 0;
  }

  fault(command: WorldCommand): void {
    applyWorldCommand(command, this.roster);
  }

  async pass(ms: number): Promise<void> {
    await this.time.pass(ms);
  }

  /** As in Node.js, the overdue timers of the frozen process fire before it reads its port. */
  async freeze(ms: number): Promise<void> {
    this.port?.pause();
    await this.time.freeze(ms);
    this.port?.resume();
  }

  async until(what: string, condition: () => boolean, withinMs = 300_000): Promise<void> {
    for (let passedMs = 0; passedMs < withinMs; passedMs += TICK_MS) {
      if (condition()) return;
      await this.time.pass(TICK_MS);
    }
    throw new Error(`not within ${withinMs} ms: ${what}; ${JSON.stringify(this.report)}`);
  }

  async at(place: BodyReport['place'], withinMs?: number): Promise<void> {
    await this.until(place, () => this.report.place === place, withinMs);
  }

  async dock(): Promise<void> {
    this.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await this.at('docked');
  }

  async leave(withinMs?: number): Promise<void> {
    this.openBodyOrFail.command({ do: 'leave' });
    await this.at('away', withinMs);
  }

  /** The cable is pulled: no line and no power. */
  unplug(): void {
    this.isPlugged = false;
    this.virtualBoard.powerOff();
    this.port?.unplug();
  }

  plug(): void {
    this.isPlugged = true;
    this.virtualBoard.powerOn();
  }

  /** The board says nothing and its outputs are off, as while its boot loader runs. The port stays open. */
  brownOut(): void {
    this.virtualBoard.powerOff();
  }

  /** Only the line is lost: the board goes on. */
  cut(): void {
    this.isPlugged = false;
    this.port?.unplug();
  }

  /** Noise to both ends of the line. */
  garble(bytes: Uint8Array): void {
    this.virtualBoard.feed(bytes);
    this.port?.push(bytes);
  }

  /** Stands the world still, and rejects when an alarm is left. */
  async end(): Promise<void> {
    await this.openBodyOrFail.close();
    this.ticker.set(null);
    if (this.time.pending !== 0) throw new Error(`${this.time.pending} alarms are left`);
    const { open } = this.gpio;
    this.gpio.dispose();
    if (open.length > 0) throw new Error(`pins are left: ${open.join(', ')}`);
  }

  private async openBody(): Promise<void> {
    const { wire, board } = this.options;
    const opening = openRobotBody(
      this.isEmulated ? { kind: 'firmata', port: '/dev/ttyACM0' } : { kind: 'gpio' },
      board,
      {
        clock: this.time,
        makeTimer: this.time.makeTimer,
        onReport: (report) => this.reports.push(report),
        onNotice: (text) => this.notices.push(text),
        openGpio: async () => (wire === 'GPIO' ? this.openGpioPlugin() : this.io),
        openPort: async (path) => {
          if (!this.isPlugged) throw new Error(`there is no port ${path}`);
          // As an Uno does when its port is opened.
          this.virtualBoard.reset();
          this.port = emulatedPort(this.virtualBoard, path);
          return this.port;
        },
        hwmon: this.hwmon,
      },
    ).then((body) => {
      this.body = body;
    });
    for (let i = 0; i < 5000 && this.body === null; i += 1) await this.time.pass(TICK_MS);
    await opening;
  }

  private tick(): void {
    const nowMs = this.time.nowMs();
    if (this.isEmulated) this.boards.advance(nowMs);
    else this.feelWorld(nowMs);
    this.ticker.set(nowMs + this.tickMs);
  }

  private get isEmulated(): boolean {
    return this.options.wire === 'StandardFirmata' || this.options.wire === 'RoostFirmata';
  }

  private openGpioPlugin(): ReturnType<typeof openGpio> {
    return openGpio(
      { clock: this.time, makeTimer: this.time.makeTimer },
      async () => this.gpio.binding,
    );
  }

  /** An INA219 that the kernel reads. */
  private get hwmon(): HwmonFiles {
    return {
      folder: '/sys/class/hwmon',
      list: async () => ['hwmon0'],
      read: async (path) => {
        const { volts, batteryAmps } = this.robot.flow(this.roster.world.nowMs);
        if (path.endsWith('/name')) return 'ina219';
        // The last bits of an INA219 are never at rest.
        const [value, noise] = path.endsWith('in1_input') ? [volts, 0.006] : [batteryAmps, 0.002];
        return String(Math.round(1000 * (value + (this.noise?.between(-noise, noise) ?? 0))));
      },
    };
  }

  private feelWorld(nowMs: number): void {
    const { world } = this.roster;
    world.advance(nowMs);
    const samples = nowMs % SAMPLE_MS === 0;
    this.wiring.inputs(
      {
        drive: (pin, level) => {
          if (this.options.wire === 'GPIO') this.gpio.drive(devicePin(pin), level);
          else this.io.drive(devicePin(pin), level);
        },
        setVolts: (pin, volts) => {
          if (samples) this.io.setVolts(Number(pin.slice(1)), volts);
        },
      },
      nowMs,
    );
  }

  private feelPins(): void {
    const nowMs = this.time.nowMs();
    this.roster.world.advance(nowMs);
    const isGpio = this.options.wire === 'GPIO';
    const level = (pin: string) => (isGpio ? this.gpio : this.io).level(devicePin(pin));
    const duty = (pin: string) =>
      isGpio ? Number(level(pin) === 'high') : this.io.duty(devicePin(pin));
    this.wiring.outputs({ level, duty }, nowMs);
  }

  private get wiring(): RobotWiring {
    return this.roster.robotWirings.get('r1')!;
  }
}

/** The same for the contract suite: away, with the pad ahead. */
export async function bodyOnStage(options: StageOptions): Promise<BodyUnderTest> {
  const stage = await RobotStage.open(options);
  return {
    body: stage.openBodyOrFail,
    reports: stage.reports,
    nowMs: () => stage.time.nowMs(),
    pass: (ms) => stage.pass(ms),
    until: (what, condition) => stage.until(what, condition),
    motors: () => stage.motors,
    end: () => stage.end(),
  };
}

/** A stage that ends with its test. */
export async function openRobot(options: StageOptions = {}): Promise<RobotStage> {
  const stage = await RobotStage.open(options);
  onTestFinished(() => stage.end());
  return stage;
}

export const faulty = (stage: RobotStage): Promise<void> =>
  stage.until('a fault', () => stage.report.fault !== null);

export const well = (stage: RobotStage): Promise<void> =>
  stage.until('it is well', () => stage.report.fault === null);

/** As a role does it: stop at each fault, off the pad once it is well. */
export async function asRole(stage: RobotStage): Promise<void> {
  for (let tries = 0; tries < 10 && stage.report.place !== 'away'; tries += 1) {
    if (stage.report.fault !== null) {
      stage.openBodyOrFail.command({ do: 'stop' });
      await well(stage);
    }
    stage.openBodyOrFail.command({ do: 'leave' });
    await stage.until('it is away, or not well', () => {
      const { place, fault } = stage.report;
      return place === 'away' || fault !== null;
    });
  }
  if (stage.report.place !== 'away') throw new Error('ten tries have not brought it away');
}
