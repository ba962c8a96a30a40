/** Two ROS 2 robots and a factory dock, with the settings of `init` and a TurtleBot 4's battery. */

import { parse } from 'yaml';
import { openRos2Body } from '../../../hardware/ros2/ros2-body.ts';
import { TURTLEBOT_CHARGING, turtlebotEntry } from '../../../tools/init/turtlebot4.ts';
import { play } from '../../contracts/supervision/suite.ts';
import type { Swarm } from '../../contracts/supervision/swarm.ts';
import type { OpenWorld } from '../../contracts/supervision/world.ts';
import { Battery } from '../../contracts/supervision/worlds/battery.ts';
import { MINUTE_MS } from '../../support/clock.ts';
import { Nav2Robot } from './nav2-robot.ts';
import { BOARD, type StageOptions } from './stage.ts';
import { TurtleBot4 } from './turtlebot4.ts';

/** For 55 points. Its computer and sensors use most of the power, even at rest. */
const PACE = { workMs: 85 * MINUTE_MS, chargeMs: 80 * MINUTE_MS, driveMs: 0, restShare: 0.6 };

export interface Start {
  readonly percent: number;
  readonly isDocked?: boolean;
  readonly prepare?: (robot: Nav2Robot) => void;
}

export function shareDock(
  { Robot = Nav2Robot, ...model }: StageOptions,
  starts: readonly [Start, Start],
  run: (swarm: Swarm, first: Nav2Robot, second: Nav2Robot) => Promise<void>,
): Promise<void> {
  const robots: Nav2Robot[] = [];
  const open: OpenWorld = async ({ time, pads, onReport }) => {
    const { percent, isDocked, prepare } = starts[robots.length]!;
    const board = { ...BOARD, ...parse(turtlebotEntry(robots.length + 1, 1))[0].board };
    const ports = { clock: time, makeTimer: time.makeAsyncTimer };
    const robot = new Robot({ ...model, ...ports, batteryPercent: percent });
    const battery = new Battery(time, percent, PACE);
    robots.push(robot);
    Object.assign(robot.staging, { x: -0.7, y: 0 });
    if (robot instanceof TurtleBot4) robot.dockPoses = [board.dockPoses.p1];
    else robot.batteryEveryMs = 1000;
    robot.where = isDocked ? 'docked' : 'away';
    robot.position = isDocked ? board.dockPoses.p1 : board.waitingPose;
    robot.batteryFields = { percentage: percent / 100 };
    prepare?.(robot);
    const memory = { remembered: null, store: { save: async () => {} } };
    const { openSocket } = robot;
    const body = await time.resolve(
      openRos2Body(board, { ...ports, pads, onReport, memory, openSocket }),
    );
    return {
      body,
      truth() {
        const isDriving = robot.motors !== 'off';
        battery.use(robot.where === 'docked', isDriving);
        robot.batteryFields = { percentage: battery.percent / 100 };
        if (battery.percent <= TURTLEBOT_CHARGING.emptyAt) throw new Error('a robot has run empty');
        if (robot instanceof TurtleBot4 && robot.rejections > 0)
          throw new Error('a base has rejected a goal');
        // A robot that is half in, or has only just undocked, still takes up the dock.
        const isThere = robot.where !== 'away' || metersFromDock(robot) <= 0.5;
        return { pad: isThere ? 0 : null, isDriving, isWorking: null, percent: battery.percent };
      },
      setPower() {},
      setDefects: unsupported,
      carry: unsupported,
      driveTo: unsupported,
      close: () => body.close(),
    };
  };
  const settings = { charging: TURTLEBOT_CHARGING, openSecondWorld: open };
  return play(
    { ...settings, startMs: 0, run: (swarm) => run(swarm, robots[0]!, robots[1]!) },
    open,
  );
}

export function metersFromDock({ position }: Nav2Robot): number {
  return Math.hypot(position.x, position.y);
}

function unsupported(): never {
  throw new Error('these tests change the robot double directly');
}
