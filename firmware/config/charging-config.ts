/** The resolved charging settings of a swarm. */

import type { PolicyName, ScheduleWindow } from '../../src/roles/charging/index.ts';

export interface ChargingConfig {
  /** All in percent of the battery; criticalBelow < requestBelow < chargeTo. */
  readonly requestBelow: number;
  readonly chargeTo: number;
  readonly criticalBelow: number;
  /** Absent if robots do not top up. */
  readonly topUpBelow?: number | undefined;
  /** Decides which robot is next. Defaults to `level`. */
  readonly policy?: PolicyName | undefined;
  /** Present only if set, because the defaults differ between robots. */
  readonly approachMs?: number | undefined;
  readonly settleMs?: number | undefined;
  readonly schedule?: readonly ScheduleWindow[] | undefined;
  /** The IANA time zone of the schedule. Absent means that each board uses its own. */
  readonly timeZone?: string | undefined;
  /** The robots that have settings of their own. Absent if there are none. */
  readonly robots?: readonly RobotChargingConfig[] | undefined;
}

/** What one robot's entry overrides. `robotCharging` merges it with the swarm's settings. */
export interface RobotChargingConfig {
  readonly id: string;
  readonly requestBelow?: number | undefined;
  readonly topUpBelow?: number | undefined;
  readonly chargeTo?: number | undefined;
  readonly criticalBelow?: number | undefined;
  /** The ids of the pads that the robot fits. Absent means all. */
  readonly pads?: readonly string[] | undefined;
}
