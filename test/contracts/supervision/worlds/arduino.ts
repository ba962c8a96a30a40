/**
 * The board body with the shipped Uno board file, wired to the physics of the virtual boards. A fake IO plugin
 * takes the place of the emulated chip, which is too slow for hours of robot time.
 */

import { setImmediate } from 'node:timers/promises';
import type { RobotBoard } from '../../../../hardware/board/board.ts';
import { devicePin } from '../../../../hardware/link/pins.ts';
import { openRobotBody } from '../../../../hardware/robot-body.ts';
import { applyWorldCommand } from '../../../../sim/emulators/board/faults.ts';
import type { Robot } from '../../../../sim/emulators/board/physics/robot.ts';
import { type EmulatorSetup, makeEmulatorSetup } from '../../../../sim/emulators/board/setup.ts';
import type { RobotWiring } from '../../../../sim/emulators/board/wiring/robot-wiring.ts';
import type { PadIndex } from '../../../../src/protocol/index.ts';
import type { Body, Timer } from '../../../../src/runtime/ports.ts';
import { FakeIo } from '../../../hardware/fake-io.ts';
import { shippedBoard } from '../../../hardware/robot/stage.ts';
import { SEED } from '../../../support/seed.ts';
import {
  type Defects,
  gaugeReading,
  NO_DEFECTS,
  type OpenWorld,
  type Truth,
  type World,
  type WorldOptions,
} from '../world.ts';

/** The fake IO plugin has no dead-man switch. */
const VOLTS_ONLY: RobotBoard = { ...shippedBoard('robot-uno'), deadMan: { kind: 'none' } };
const WITH_AMMETER: RobotBoard = {
  ...VOLTS_ONLY,
  battery: { ...VOLTS_ONLY.battery, current: shippedBoard('robot-uno-ina219').drive.current },
};
/** Within the board's `drive.approachMs`. */
const DRIVE_MS = 10_000;
const SAMPLE_MS = { driving: 20, resting: 200 };

export const openArduinoWorld: OpenWorld = async (options) => {
  const world = new ArduinoWorld(options);
  await world.open();
  return world;
};

class ArduinoWorld implements World {
  body!: Body;
  private readonly options: WorldOptions;
  private readonly board: RobotBoard;
  private readonly roster: EmulatorSetup;
  private readonly robot: Robot;
  private readonly wiring: RobotWiring;
  private readonly sampleTimer: Timer;
  private io = new FakeIo();
  private defects = NO_DEFECTS;
  private hasPower = true;

  constructor(options: WorldOptions) {
    const { time, percent, pads, situations } = options;
    this.options = options;
    // With an ammeter the body counts charge, and wrong volts would not reach the role.
    this.board = situations.includes('wrong level') ? VOLTS_ONLY : WITH_AMMETER;
    this.roster = makeEmulatorSetup({
      members: [{ id: 'r1', role: 'robot', board: this.board, hex: null }],
      bodies: { robots: [], pads },
      ...{ speed: 1, charge: percent / 100, driveMs: DRIVE_MS, seed: SEED, nowMs: time.nowMs() },
      onChange() {},
      onEvent() {},
    });
    this.robot = this.roster.world.robots[0]!;
    this.wiring = this.roster.robotWirings.get('r1')!;
    this.sampleTimer = time.makeTimer(() => this.sampleInputs());
    this.setPower(false);
    this.sampleInputs();
  }

  async open(): Promise<void> {
    const { time, pads, onReport } = this.options;
    const openGpio = async (): Promise<FakeIo> => {
      if (this.defects.hasFault) throw new Error('the board is unplugged');
      this.io = new FakeIo();
      this.io.onPin = () => this.driveMotors();
      this.sampleInputs();
      return this.io;
    };
    time.flush = () => setImmediate();
    const ports = { clock: time, makeTimer: time.makeTimer, onReport, onNotice() {}, openGpio };
    const body = await time.resolve(openRobotBody({ kind: 'gpio' }, this.board, ports));
    this.body = {
      undockMs: body.undockMs,
      report: () => body.report(),
      command: (command) => {
        if (command.do === 'approach') this.robot.aim = pads[command.pad]!;
        body.command(command);
      },
      close: () => body.close(),
    };
  }

  truth(): Truth {
    const { robot } = this;
    this.advance();
    const { touches } = robot.track;
    const pad = touches === null ? null : this.options.pads.indexOf(touches);
    return { pad, isDriving: robot.isDriven, isWorking: null, percent: 100 * robot.battery.charge };
  }

  setPower(on: boolean): void {
    if (on === this.hasPower) return;
    this.hasPower = on;
    this.advance();
    for (const id of this.options.pads) applyWorldCommand({ do: 'power', id, on }, this.roster);
  }

  setDefects(defects: Defects): void {
    const { roster } = this;
    const { hasFault, dockSignal, gaugeShows, misses } = defects;
    const before = this.defects;
    this.defects = defects;
    this.advance();
    this.robot.misses = misses ? Number.POSITIVE_INFINITY : 0;
    const contact = dockSignal === 'position' ? null : dockSignal ? 'closed' : 'open';
    applyWorldCommand({ do: 'contact', id: 'r1', fault: contact }, roster);
    const gauge = gaugeShows === 'level' ? null : gaugeShows === null ? 'off' : 'stuck';
    if (gaugeShows !== before.gaugeShows) this.wiring.breakGauge(gauge);
    if (hasFault && !before.hasFault) this.io.emit('trouble', 'the board is unplugged');
    this.driveMotors();
    this.sampleInputs();
  }

  carry(pad: PadIndex | null): void {
    const { roster, options } = this;
    this.advance();
    if (pad === null) applyWorldCommand({ do: 'take', id: 'r1' }, roster);
    else applyWorldCommand({ do: 'put', id: 'r1', pad: options.pads[pad]! }, roster);
  }

  driveTo(): void {
    throw new Error('only Roost drives the motors of a board');
  }

  close(): Promise<void> {
    return this.body.close();
  }

  private advance(): void {
    this.roster.world.advance(this.options.time.nowMs());
  }

  private driveMotors(): void {
    const { io, robot, options } = this;
    this.advance();
    const isJammed = this.defects.refusesLeave && robot.track.touches !== null;
    const pins = {
      level: (pin: string) => io.level(devicePin(pin)),
      duty: (pin: string) => io.duty(devicePin(pin)),
    };
    this.wiring.outputs(isJammed ? null : pins, options.time.nowMs());
    if (robot.isDriven) this.sampleTimer.set(options.time.nowMs());
  }

  private sampleInputs(): void {
    const { io, robot, defects } = this;
    const { time } = this.options;
    this.advance();
    // The sensors see a battery at the level that the gauge is to show.
    const { charge } = robot.battery;
    const shown = gaugeReading(100 * charge, robot.supply !== null, defects);
    const { supply } = robot;
    if (shown !== null) robot.battery.charge = shown / 100;
    // They see no charger if its signal is off, or if an offset replaces its natural lift of the volts.
    if (defects.isChargingSignalOff || defects.chargerOffset !== 0) robot.supply = null;
    if (defects.isOnCable) robot.supply = { volts: robot.battery.spec.fullVolts, limitAmps: 2 };
    this.wiring.inputs(
      {
        drive: (pin, level) => io.drive(devicePin(pin), level),
        setVolts: (pin, volts) => {
          if (!defects.isGaugeSilent) io.setVolts(Number(pin.slice(1)), volts);
        },
      },
      time.nowMs(),
    );
    robot.battery.charge = charge;
    robot.supply = supply;
    // The link reconnects in promises and immediates.
    if (this.body?.report().fault) time.requestFlush();
    this.sampleTimer.set(time.nowMs() + SAMPLE_MS[robot.isDriven ? 'driving' : 'resting']);
  }
}
