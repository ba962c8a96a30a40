/** A TypeScript program that drives a chassis through the library, assembled as `joinSwarm` does it. */

import { Robot, type SwarmRobot, type Turn } from '../../../../firmware/library/robot.ts';
import type { RobotFields } from '../../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../../hardware/program/own-robot.ts';
import { OFF_PAD_MEMORY, type OpenWorld, type WorldOptions } from '../world.ts';
import { Chassis, LEAVE_MS } from './chassis.ts';

export const openLibraryWorld: OpenWorld = async (options) => {
  const { time, pads, onReport } = options;
  const chassis = new Chassis(options);
  const program = new Program(chassis, options);
  const robot = new Robot(() => program.backOff());
  const ports = {
    ...{ clock: time, makeTimer: time.makeAsyncTimer, onReport, pads, memory: OFF_PAD_MEMORY },
    ...{ leaveMs: LEAVE_MS, maxLeaveMs: 2 * LEAVE_MS, crossingMs: 0 },
  };
  robot.watchBattery(ports);
  const body = new OwnRobot(ports, (order) => robot.obey(order), 'the program has not reported');
  robot.reportTo(body);
  const close = (): Promise<void> => body.close();
  program.start(robot.joined({ ended: new Promise(() => {}), close }));
  return { ...chassis.world, body, close };
};

class Program {
  private readonly chassis: Chassis;
  private readonly options: WorldOptions;
  /** Ends the drive that the library has asked for. */
  private onStandstill: (() => void) | null = null;
  private lastDockState: RobotFields['place'] = 'away';

  constructor(chassis: Chassis, options: WorldOptions) {
    this.chassis = chassis;
    this.options = options;
  }

  start(robot: SwarmRobot): void {
    const { chassis } = this;
    chassis.onChange = () => this.report(robot);
    this.report(robot);
    robot.onTask((task) => chassis.setTask(task));
    robot.onStop(() => chassis.stop());
    robot.onTurn((turn) => this.takeTurn(turn));
  }

  async backOff(): Promise<void> {
    await this.drive(() => {
      if (!this.chassis.leave()) throw new Error('the base refuses to undock');
    });
    if (this.chassis.place !== 'away') throw new Error('the base was stopped');
  }

  private async takeTurn(turn: Turn): Promise<void> {
    const { chassis } = this;
    turn.signal.addEventListener('abort', () => chassis.stop());
    await this.drive(() => chassis.approach(this.options.pads.indexOf(turn.pad)));
    turn.signal.throwIfAborted();
    if (chassis.place !== 'docked') return;
    turn.docked();
    await turn.over;
    await this.backOff();
  }

  private async drive(begin: () => void): Promise<void> {
    const standstill = Promise.withResolvers<void>();
    this.onStandstill = standstill.resolve;
    try {
      begin();
      if (this.chassis.truth().isDriving) await standstill.promise;
    } finally {
      this.onStandstill = null;
    }
  }

  /** The library knows the place during its own drives, so the program reports only other changes of place. */
  private report(robot: SwarmRobot): void {
    const { chassis, lastDockState, onStandstill } = this;
    const values = chassis.values();
    const { place, ...rest } = values;
    if (onStandstill !== null && !chassis.truth().isDriving) onStandstill();
    this.options.time.requestFlush();
    this.lastDockState = place;
    const isNewDockState = onStandstill === null && place !== lastDockState;
    const badField = chassis.defects.hasBadField ? { charging: 'perhaps' as never } : {};
    try {
      robot.report({ ...(isNewDockState ? values : rest), ...badField });
    } catch (error) {
      if (!(error instanceof TypeError && chassis.defects.hasBadField)) throw error;
    }
  }
}
