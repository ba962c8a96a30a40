/** The resolved charging settings of a swarm. */

import type {
  ChargingSettings,
  NumbersIn,
  ScheduleWindow,
} from '../../src/roles/charging/index.ts';

export interface ChargingConfig extends Omit<ChargingSettings, 'pads' | 'battery' | 'staleMs'> {
  readonly schedule?: readonly ScheduleWindow[] | undefined;
  /** The IANA time zone of the schedule. Absent means that each board uses its own. */
  readonly timeZone?: string | undefined;
  /** The robots that have settings of their own. Absent if there are none. */
  readonly robots?: readonly RobotChargingConfig[] | undefined;
}

/** What one robot's entry overrides. `robotCharging` merges it with the swarm's settings. */
export interface RobotChargingConfig
  extends NumbersIn<'window' | 'robot'>,
    Pick<ChargingSettings, 'offDock'> {
  readonly id: string;
  /** The ids of the pads that the robot fits. Absent means all. */
  readonly pads?: readonly string[] | undefined;
}
