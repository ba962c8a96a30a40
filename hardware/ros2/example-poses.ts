/** The poses that `roost init` writes, and that a recording may replace for every robot. */

import type { Pose } from './board.ts';

export function exampleDockPose(padIndex: number): Pose {
  return { x: 0, y: 2 * padIndex, yaw: 0 };
}

export function exampleWaitingPose(robotIndex: number): Pose {
  return { x: -2.5, y: -1 - robotIndex, yaw: 0 };
}
