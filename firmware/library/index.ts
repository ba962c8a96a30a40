/**
 * Entry point for a program that Roost has started. bin/index.ts loads it on first use. It loads none
 * of a member's code.
 */

import { monotonicClock } from '../platform/clock.ts';
import type { LogLevel } from '../platform/log.ts';
import { clockTimer } from '../platform/timer.ts';
import type { Conversion } from './gauge-kind.ts';
import { connect, disconnect, exitAfterEnd } from './member-link.ts';
import type { Motors } from './motors.ts';
import { PadSession, type SwarmPad } from './pad-session.ts';
import { ProgramSession } from './program-session.ts';
import { Robot, type SwarmRobot } from './robot.ts';
import { type RunningRobot, runMotors } from './run-robot.ts';
import { writeToRoost } from './started-by.ts';

export type { Status } from '../../hardware/program/report-keys.ts';
export type { JoinEnd } from './member-link.ts';
export type { Motion, Motors, ProgramMotors, WayMotion, Work } from './motors.ts';
export type { Power, SwarmPad } from './pad-session.ts';
export type { RobotStop, RobotTask, SwarmRobot, Turn } from './robot.ts';
export type { RunningRobot } from './run-robot.ts';

/** These options have no effect, because Roost runs the member and chooses its settings. */
export interface JoinOptions {
  readonly config?: string | undefined;
  readonly id?: string | undefined;
  readonly set?: readonly string[];
  readonly trace?: string | null;
  readonly logLevel?: LogLevel;
}

export interface JoinRobotOptions extends JoinOptions {
  /**
   * Drives clear of any pad, from wherever the robot is. Called when the robot must leave and no
   * turn is running: the turn's handler has thrown, the robot has docked by itself, or the program
   * has restarted at a pad. If it throws, it is called again with the next command to leave.
   */
  readonly getClear?: () => unknown;
}

const clock = monotonicClock();
const PORTS = {
  clock,
  makeTimer: (fire: () => void) => clockTimer(clock, fire),
  write: writeToRoost,
  warn,
};

export async function runRobot(motors: Motors, voltageLevels: Conversion[]): Promise<RunningRobot> {
  const robot = await runMotors(motors, {
    folder: process.env.ROOST_DATA || null,
    voltageLevels,
    warn,
    write: writeToRoost,
    connect,
    disconnect,
  });
  return exitAfterEnd(robot);
}

export async function joinSwarm({ getClear }: JoinRobotOptions): Promise<SwarmRobot> {
  const robot = new Robot(getClear, warn);
  const joined = robot.joined(connect(new ProgramSession(robot, PORTS)));
  if (!getClear) joined.report({ roostMustUndock: true });
  const watch = robot.watchBattery(PORTS);
  void joined.ended.then(() => watch.close());
  return exitAfterEnd(joined);
}

export async function joinSwarmAsPad(): Promise<SwarmPad> {
  const session = new PadSession(PORTS);
  return exitAfterEnd(session.joined(connect(session)));
}

function warn(text: string): void {
  process.stderr.write(`${text}\n`);
}
