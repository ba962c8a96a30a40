/** What `roost init --board turtlebot4` writes and prints. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { sshDestination } from '../../firmware/config/index.ts';
import { onFile, quoted } from '../../firmware/index.ts';
import { exampleDockPose, exampleWaitingPose } from '../../hardware/ros2/example-poses.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { flowText } from '../swarm-file/yaml-text.ts';
import { exampleFile } from './own-program.ts';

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

export const ROSBRIDGE_UNIT = 'rosbridge.service';
export const INSTALL_UNIT: readonly string[] = [
  `sudo cp ${ROSBRIDGE_UNIT} /etc/systemd/system/`,
  'sudo systemctl enable --now rosbridge',
];
const INSTALL_ROSBRIDGE = [
  'sudo apt install ros-$ROS_DISTRO-rosbridge-server',
  ...INSTALL_UNIT,
].map((command) => `  ${command}`);

export const TURTLEBOT_NOTE =
  'Replace the example poses with: roost bench r1 --record p1 (or waitingPose)';

export function turtlebotEntry(number: number, pads: number, ssh?: string): string {
  const poses = Array.from(
    { length: pads },
    (_, index) => `        p${index + 1}: ${flowText(exampleDockPose(index))}`,
  );
  return `  - id: r${number}${ssh === undefined ? '' : `\n    ssh: ${JSON.stringify(ssh)}`}
    board:
      ros2: "ws://localhost:9090"
      dockPoses:
${poses.join('\n')}
      waitingPose: ${flowText(exampleWaitingPose(number - 1))}
      leaveMs: ${LEAVE_MS}`;
}

/** Names and contents. A unit that is already in the folder is kept. */
export function turtlebotFiles(folder: string): [string, () => string][] {
  if (existsSync(join(folder, ROSBRIDGE_UNIT))) return [];
  return [[ROSBRIDGE_UNIT, () => readFileSync(exampleFile(ROSBRIDGE_UNIT), 'utf8')]];
}

/** `config` is the option that selects the swarm file. */
function recordingSteps(config: string): string[] {
  return [
    'Start Nav2, set the initial pose, and dock the robot. Record the pose of each dock:',
    `  roost bench r1 --record p1${config}`,
    'Drive the robot to where it should wait. Record that pose, and test the docking:',
    `  roost bench r1 --record waitingPose${config}`,
    `  roost bench r1 --check${config}`,
  ];
}

/** The poses are recorded before flashing, because flash refuses the examples. */
export function turtlebotHubSteps(swarmFile: string, ssh: string): string[] {
  const login = quoted(sshDestination(ssh.replaceAll('%id', 'r1')));
  return [
    `Copy ${join(dirname(swarmFile), ROSBRIDGE_UNIT)} to each robot, and install rosbridge there:`,
    ...INSTALL_ROSBRIDGE,
    'For one robot at a time, forward its rosbridge to this computer in a second terminal:',
    `  ssh -N -L 9090:localhost:9090 ${login}`,
    ...recordingSteps(onFile(swarmFile)),
  ];
}

export function turtlebotSteps(config: string, hasController: boolean): string[] {
  return [
    `Next, enter your network addresses in the swarm file, and copy it, its key and ${ROSBRIDGE_UNIT} to each robot.`,
    'On each robot, install rosbridge:',
    ...INSTALL_ROSBRIDGE,
    ...recordingSteps(config),
    'Start Roost:',
    `  roost robot r1${config}`,
    ...(hasController
      ? [
          "Run each pad's controller on any computer that is always on, so that a robot can charge while the others are off:",
          `  roost pad p1${config}`,
        ]
      : []),
  ];
}
