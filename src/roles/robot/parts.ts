import type { Member, MemberInput } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../member/active-alarms.ts';
import type { RoleOutput } from '../role.ts';
import type { Cable } from './cable.ts';
import type { ChargeSession } from './charge-session.ts';
import type { DemandRecord } from './demand.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { DockingAlarms } from './docking-alarms.ts';
import type { Hold } from './hold.ts';
import type { LiveSituation } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import type { Parking } from './parking.ts';
import type { RobotMotion } from './robot-motion.ts';
import type { Sensors } from './sensors.ts';
import type { TurnRecord } from './turn-record.ts';

/** The parts of a robot that its state machine, its guards and its commands share. */
export interface RobotParts {
  readonly member: Member;
  readonly situation: LiveSituation;
  readonly sensors: Sensors;
  readonly demand: DemandRecord;
  readonly record: TurnRecord;
  readonly session: ChargeSession;
  readonly parking: Parking;
  readonly dockingAlarms: DockingAlarms;
  readonly motion: RobotMotion;
  readonly occupancy: Occupancy;
  readonly hold: Hold;
  readonly cable: Cable;
  readonly doubt: DockDoubt;
  readonly alarms: ActiveAlarms;
  /** How long a body may move or dock uncommanded. The robot can claim the turn meanwhile. */
  readonly graceMs: number;
  readonly nowMs: () => number;
  /** Passes an input to the protocol, which may call the `on` methods before it returns. */
  readonly submit: (input: MemberInput) => void;
  readonly emit: (output: RoleOutput) => void;
}
