/** Motor functions that drive a chassis, assembled as `runRobot` does it. */

import { createInterface } from 'node:readline';
import { MotorDriver } from '../../../../firmware/library/motor-driver.ts';
import type { Motors, ProgramMotors } from '../../../../firmware/library/motors.ts';
import { OwnRobot } from '../../../../hardware/program/own-robot.ts';
import { ruledProgram } from '../../../support/ruled-program.ts';
import type { Sloppiness } from '../../moves.ts';
import { OFF_PAD_MEMORY, type OpenWorld, type WorldOptions } from '../world.ts';
import { Chassis, LEAVE_MS } from './chassis.ts';
import { openSocketWorld } from './program.ts';

const MEMORYLESS = {
  setbacks: { text: '', save() {} },
  laneVerdict: { text: '', save() {} },
  warn() {},
  exit() {},
};

export function motorsWorld(program: Sloppiness): OpenWorld {
  return async (options) => {
    const { time, pads, onReport } = options;
    const chassis = new Chassis(options);
    const ports = {
      clock: time,
      makeTimer: time.makeAsyncTimer,
      onReport,
      pads,
      memory: OFF_PAD_MEMORY,
      leaveMs: LEAVE_MS,
      maxLeaveMs: 2 * LEAVE_MS,
      crossingMs: 0,
      ...MEMORYLESS,
    };
    const { rules, write } = ruledProgram(
      ports,
      (order) => driver.session.obey(order),
      (values) => body.hear(values),
    );
    const body: OwnRobot = new OwnRobot(ports, (order) => rules.obey(order), 'no report yet');
    const close = (): Promise<void> => body.close();
    const { motors, onChange } = motorsOf(chassis, program, options);
    const driver: MotorDriver = new MotorDriver(motors, { ...ports, write });
    let lastFault: string | null = null;
    chassis.onChange = () => {
      const { charging = null, fault = null, pad } = chassis.values();
      driver.report({
        charging,
        roostCable: program.cable || null,
        ...(pad && { pad }),
        ...(fault !== lastFault && { fault }),
        ...(program.makeWay && { at: program.at ?? null }),
      });
      lastFault = fault;
      onChange();
      time.requestFlush();
    };
    driver.start(program.contacts === null ? null : false);
    driver.session.open();
    await time.pass(0);
    return { ...chassis.world, body, close };
  };
}

/** The same functions in a `board.program`, where a failed move returns false and Roost polls the sensors. */
export function programMotorsWorld(program: Sloppiness): OpenWorld {
  return (worldOptions) =>
    openSocketWorld(worldOptions, (chassis, socket, options) => {
      const { time } = options;
      const { motors: plain, onChange } = motorsOf(chassis, program, options);
      const motors: ProgramMotors = {
        ...plain,
        driveTo: (pad, motion) => (plain.driveTo(pad, motion) as Promise<void>).catch(() => false),
        backOff: (motion) => (plain.backOff(motion) as Promise<void>).catch(() => false),
        charging: () => (chassis.values().charging ? 1.2 : -0.3),
        dockedAt: () => chassis.values().pad ?? null,
        status: () => ({
          fault: chassis.values().fault ?? null,
          ...(program.at && { at: program.at }),
          ...(program.cable && { roostCable: true }),
        }),
      };
      const driver = new MotorDriver(motors, {
        ...{ clock: time, makeTimer: time.makeAsyncTimer, ...MEMORYLESS },
        write(line) {
          if (socket.writable) socket.write(line);
          time.requestFlush();
        },
      });
      const { session } = driver;
      chassis.onChange = () => {
        onChange();
        time.requestFlush();
      };
      driver.start(program.contacts === null ? null : false);
      session.open();
      socket.on('error', () => {});
      createInterface({ input: socket })
        .on('error', () => {})
        .on('line', (line) => {
          session.obey(JSON.parse(line));
          time.requestFlush();
        });
    });
}

function motorsOf(chassis: Chassis, program: Sloppiness, { time, pads }: WorldOptions) {
  let onStandstill = (): void => {};
  const standstill = () =>
    new Promise<void>((resolve) => {
      onStandstill = resolve;
      if (!chassis.truth().isDriving) resolve();
    });
  const move = async (name: 'dock' | 'undock', begin: () => unknown): Promise<void> => {
    program.calls.push(name);
    const script = program[name];
    if (script === undefined) {
      begin();
      return await standstill();
    }
    await new Promise<void>((resolve) =>
      time.makeAsyncTimer(resolve).set(time.nowMs() + script.forMs),
    );
    if (!script.succeeds) throw new Error('blocked');
  };
  const makeWay: Motors['makeWay'] = async (pad, motion) => {
    const { forMs, succeeds, linesUp } = program.makeWay!;
    program.calls.push(`${linesUp && motion.isNext ? 'line up' : 'aside'} ${pad}`);
    await new Promise((resolve) => {
      motion.signal.addEventListener('abort', resolve);
      time.makeAsyncTimer(() => resolve(null)).set(time.nowMs() + forMs);
    });
    if (succeeds && !motion.signal.aborted) program.calls.push('arrived');
    return succeeds;
  };
  const { brush } = program;
  const motors: Motors = {
    driveTo: (pad) => move('dock', () => chassis.approach(pads.indexOf(pad))),
    backOff: () => move('undock', () => chassis.leave()),
    ...(program.makeWay && { makeWay }),
    ...(brush && { work: () => (brush.isOn = true) }),
    stop() {
      if (brush) brush.isOn = false;
      chassis.stop();
    },
    ...('inLane' in program && {
      isInLane: () => (program.inLane === undefined ? chassis.place !== 'away' : program.inLane),
    }),
    battery: () => chassis.values().battery ?? null,
    isDocked() {
      const { contacts = chassis.truth().pad !== null } = program;
      if (contacts === null) throw new Error('no sensor');
      return contacts;
    },
  };
  return { motors, onChange: () => chassis.truth().isDriving || onStandstill() };
}
