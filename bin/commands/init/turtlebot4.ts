/** What `roost init --board turtlebot4` writes and prints. */

import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';

/** Off its dock, a TurtleBot 4 powers off at 12 %, and warns from 20 %. */
export const TURTLEBOT_CHARGING = {
  ...RECOMMENDED_CHARGING,
  requestBelow: 40,
  topUpBelow: 60,
  criticalBelow: 20,
  emptyAt: 12,
} as const;

/** The base reverses and turns, the lidar restarts, and Nav2 drives a meter at 0.26 m/s at most. */
const LEAVE_MS = 25_000;

export const TURTLEBOT_NOTE = `# Replace the example poses with poses on your map, in meters and radians. To read one, put the
# robot there and run: ros2 run tf2_ros tf2_echo map base_link
#   dockPoses    the pose of the robot while it is docked
#   waitingPose  where the robot goes after charging, out of the other robots' way
# If the robot's topics have a namespace, add for example namespace: /r1.`;

export function turtlebotEntry(number: number, pads: number): string {
  const poses = Array.from(
    { length: pads },
    (_, index) => `        p${index + 1}: { x: 0, y: ${2 * index}, yaw: 0 }`,
  );
  return `  - id: r${number}
    rank: ${number}
    board:
      ros2: "ws://localhost:9090"
      dockPoses:
${poses.join('\n')}
      waitingPose: { x: -2.5, y: ${-number}, yaw: 0 }
      leaveMs: ${LEAVE_MS}`;
}

/** `config` is the option that selects the swarm file. */
export function turtlebotSteps(config: string, hasController: boolean): string[] {
  return [
    'Next, enter your poses and network addresses in the swarm file, and copy it and its key to each robot.',
    'On each robot, start Nav2 and rosbridge, test the docking, and start Roost:',
    `  roost bench r1 --check${config}`,
    `  roost robot r1${config}`,
    ...(hasController
      ? [
          "Run each pad's controller on any computer that is always on, so that a robot can charge while the others are off:",
          `  roost pad p1${config}`,
        ]
      : []),
  ];
}
