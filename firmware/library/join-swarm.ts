/** `joinSwarm` and `runRobot`: run a member inside the program that drives the robot. */

import { OwnRobot } from '../../hardware/program/own-robot.ts';
import { ownRobotPorts } from '../body/context.ts';
import { dataFolder } from '../body/data-folder.ts';
import type { MakeBody } from '../body/open-body.ts';
import { createLog } from '../platform/log.ts';
import { joinBench } from './bench.ts';
import { type Identity, type JoinOptions, joinAs, loadIdentity } from './member.ts';
import type { Motors } from './motors.ts';
import { type DrivenRobot, Robot, type SwarmRobot } from './robot.ts';
import { type RunningRobot, runMotors, type Surroundings } from './run-robot.ts';
import type { SilenceWatch } from './silence-watch.ts';

export interface JoinRobotOptions extends JoinOptions {
  /**
   * Drives clear of any pad, from wherever the robot is. Called when the robot must leave and no
   * turn is running: the turn's handler has thrown, the robot has docked by itself, or the program
   * has restarted at a pad. If it throws, it is called again with the next command to leave.
   */
  readonly getClear?: () => unknown;
}

/** Runs the robot `id` of the swarm file in this process, like `roost robot ID`. */
export async function joinSwarm(options: JoinRobotOptions = {}): Promise<SwarmRobot> {
  return await joinAsRobot(await loadIdentity(options), options);
}

/** `runRobot` with the member in this process. */
export function runRobot(
  motors: Motors,
  options: JoinOptions,
  surroundings: Surroundings,
): Promise<RunningRobot> {
  return runMotors(motors, surroundings, async () => {
    const { config, id } = await loadIdentity(options);
    const log = createLog({ member: id, level: options.logLevel ?? 'info' });
    return {
      folder: dataFolder(config, id),
      warn: (text) => log.warn(text),
      join: (getClear) => joinAsRobot({ config, id }, { ...options, getClear }),
    };
  });
}

async function joinAsRobot(
  { config, id }: Identity,
  options: JoinRobotOptions,
): Promise<DrivenRobot> {
  const log = createLog({ member: id, level: options.logLevel ?? 'info' });
  const robot = new Robot(options.getClear, (text) => log.warn(text));
  const onBench = await joinBench(robot, config, id);
  if (onBench !== null) return onBench;
  let watch: SilenceWatch | undefined;
  const makeBody: MakeBody = (context, feed) => {
    const ports = ownRobotPorts(context, (report) => feed({ type: 'body', report }));
    watch = robot.watchBattery(ports);
    return robot.createBody(
      (say) =>
        new OwnRobot(
          { ...ports, crossingMs: 0, mustUndock: !options.getClear },
          say,
          'the program has not called report() yet',
        ),
    );
  };
  const member = await joinAs('robot', { ...options, config, id }, makeBody, () => watch?.close());
  return robot.joined(member);
}
