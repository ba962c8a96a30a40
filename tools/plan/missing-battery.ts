/** What forecasts report about a swarm file that does not describe the battery. */

import type { SwarmConfig } from '../../firmware/config/index.ts';

export const HOW_TO_DESCRIBE =
  'add a line such as battery: turtlebot4, battery: log.csv or battery: work=4h,charge=1h';

const TURTLEBOT_EMPTY_AT = 12;

/** Recognizes the file that `init --board turtlebot4` wrote before the setting existed. */
export function missingPresetWarnings({ batteries, boards, charging }: SwarmConfig): string[] {
  const usesRos = [...boards.values()].some(({ kind }) => kind === 'ros2');
  if (batteries || !usesRos || charging.emptyAt !== TURTLEBOT_EMPTY_AT) return [];
  return [
    'the swarm file does not describe the battery, and the default one lasts much longer than that of a TurtleBot 4; ' +
      'for that robot, add the line battery: turtlebot4',
  ];
}
