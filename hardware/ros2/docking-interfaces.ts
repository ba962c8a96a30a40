/** The docking interfaces of ROS 2 robots, and how Roost detects which one a robot offers. */

import type { Ros2Board } from './board.ts';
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

const OPENNAV: DockingInterface = {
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

export const DOCK_STATUS = { topic: 'dock_status', type: 'irobot_create_msgs/msg/DockStatus' };

export const NO_INTERFACE =
  "the robot has no usable docking server: start Nav2's docking server (on Humble, opennav_docking) or a Create 3 base that publishes dock_status, source its messages for rosbridge, and check namespace";

/** Needs no rosapi, which a robot may not run. */
export class InterfaceDetector {
  current = NAV2;
  private readonly board: Ros2Board;

  constructor(board: Ros2Board) {
    this.board = board;
  }

  /** A TurtleBot 4 on Jazzy also runs a docking server, which counts only if the settings use it. */
  noteDockStatus(hasDockingServer: boolean): void {
    const { dockPoses, docks, dockType } = this.board;
    const needsServer = !dockPoses || dockType !== undefined || Object.keys(docks).length > 0;
    if (!needsServer || !hasDockingServer) this.current = CREATE3;
    else if (this.current === CREATE3) this.current = NAV2;
  }

  /** rosbridge does not know the current types. Returns whether others remain to be tried. */
  noteUnknownType(): boolean {
    if (this.current === CREATE3) return false;
    this.current = this.current === NAV2 ? OPENNAV : NAV2;
    return this.current === OPENNAV;
  }
}
