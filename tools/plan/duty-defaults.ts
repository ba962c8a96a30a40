/** The defaults and the help of the options that `roost plan` and `roost sim` share. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import type { Battery } from '../../sim/index.ts';

export const HOUR_MS = 3_600_000;

export const DUTY_DEFAULTS = { batteryMs: 8 * HOUR_MS, chargeMs: 1.5 * HOUR_MS, wayMs: 60_000 };

export const BATTERY_HELP =
  'a CSV log of your battery, turtlebot4, rover, or properties such as chemistry=lithium-ion,rest=0.6 (default: battery in the swarm file)';

/** The options --work, --charge and --drive, in milliseconds. */
export interface GivenTimes {
  readonly work?: number | undefined;
  readonly charge?: number | undefined;
  readonly drive?: number | undefined;
}

/** Options override the battery's times, which override the defaults. */
export function timesOf(
  battery: Battery | undefined,
  { work, charge }: GivenTimes,
): { workMs: number; chargeMs: number } {
  return {
    workMs: work ?? battery?.workMs ?? DUTY_DEFAULTS.batteryMs,
    chargeMs: charge ?? battery?.chargeMs ?? DUTY_DEFAULTS.chargeMs,
  };
}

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
