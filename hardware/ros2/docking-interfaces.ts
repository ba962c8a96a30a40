/** The docking interfaces of ROS 2 robots. */

import type { Goal } from './rosbridge.ts';

type Action = Pick<Goal, 'action' | 'type'>;

export interface DockingInterface {
  readonly name: string;
  readonly dock: Action;
  readonly undock: Action;
  /**
   * Set if the base docks only from nearby. Its goals have no arguments, and Nav2 first takes it
   * to a staging pose this far in front of the dock.
   */
  readonly stagingMeters?: number;
  /** Outside a dock, an undocking ends without motion, so it also serves as a question. */
  readonly declinesUndocking: boolean;
}

export const NAV2: DockingInterface = {
  name: "Nav2's docking server",
  dock: { action: 'dock_robot', type: 'nav2_msgs/action/DockRobot' },
  undock: { action: 'undock_robot', type: 'nav2_msgs/action/UndockRobot' },
  declinesUndocking: true,
};

export const OPENNAV: DockingInterface = {
  name: 'opennav_docking',
  dock: { action: 'dock_robot', type: 'opennav_docking_msgs/action/DockRobot' },
  undock: { action: 'undock_robot', type: 'opennav_docking_msgs/action/UndockRobot' },
  // It reverses from wherever the robot is.
  declinesUndocking: false,
};

export const CREATE3: DockingInterface = {
  name: 'the Create 3 base',
  dock: { action: 'dock', type: 'irobot_create_msgs/action/Dock' },
  undock: { action: 'undock', type: 'irobot_create_msgs/action/Undock' },
  // The dock's beams reach 1 m, and Nav2 may stop 0.25 m short.
  stagingMeters: 0.5,
  // It rejects the goal, which older releases of rosbridge never report.
  declinesUndocking: false,
};

export const ROTATE = { action: 'rotate_angle', type: 'irobot_create_msgs/action/RotateAngle' };

export const DOCK_STATUS = { topic: 'dock_status', type: 'irobot_create_msgs/msg/DockStatus' };

export const NO_INTERFACE =
  "the robot has no usable docking server: start Nav2's docking server (on Humble, opennav_docking) or a Create 3 base that publishes dock_status, and check namespace. Start rosbridge with their messages sourced, and with ROS_SUPER_CLIENT=True";
