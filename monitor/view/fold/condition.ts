/** What a check reads: the swarm's records, configuration and thresholds. And what it finds. */

import type { Fix } from '../../../src/protocol/fix.ts';
import {
  type AlarmId,
  alarmFields,
  MONITOR_ALARMS,
  type MonitorAlarmRecord,
  type MonitorCode,
  type SubjectOf,
} from '../alarm-records.ts';
import type { AlarmView, BrokerView, MonitorView } from '../view.ts';
import type { Registry } from './registry.ts';

export interface RobotRules {
  readonly requestBelow: number;
  readonly criticalBelow: number;
  /** The pads that the robot may use. Absent means all. */
  readonly pads?: readonly string[] | undefined;
}

/** The settings of a zone on which alarms and their advice depend. */
export interface ZoneRules {
  readonly charging: RobotRules;
  /** The robots that have settings of their own. */
  readonly robots: ReadonlyMap<string, RobotRules>;
  /** By pad: the corridors that lead to it. */
  readonly corridors: ReadonlyMap<string, readonly string[]>;
  readonly dockedLeaseMs: number;
  /** The member that publishes the telemetry of the others, or null. */
  readonly gateway: string | null;
  /** The pads that repeat frames. */
  readonly repeaters: readonly string[];
}

export interface AlarmOptions {
  readonly startedAtMs: number;
  /** The critical battery level in percent, for zones without `rules`. */
  readonly criticalBelow: number;
  /** A member that sends nothing for this long counts as down. */
  readonly silentAfterMs: number;
  /** A running member publishes its state within this time. Defaults to `silentAfterMs`. */
  readonly stateWithinMs?: number;
  /** How long a token may stay idle while robots wait for an empty pad. */
  readonly tokenBoundMs: number;
  /** Clock drift above this many parts per million endangers the leases. */
  readonly driftBoundPpm: number;
  /** How long a zone may be without a leader, to allow for an election. Defaults to 10 s. */
  readonly leaderGraceMs?: number;
  /** The zones whose members can keep charging without their telemetry connection. */
  readonly outlastTelemetry?: ReadonlySet<string>;
  /** What a lost broker means for charging: a sentence for each possible cause. */
  readonly brokerOutageEffects?: readonly string[];
  /** By zone. */
  readonly rules?: ReadonlyMap<string, ZoneRules>;
  /** The pads whose smart plugs have a separate broker. */
  readonly unbridgedPlugs?: ReadonlySet<string>;
  /** The view is read only once, so offline members get no time to reconnect. */
  readonly isSnapshot?: boolean;
}

export interface ExpiringCertificate {
  /** The broker's URL, without secrets. */
  readonly broker: string;
  readonly isAuthority: boolean;
  /** Such as `2036-12-31`. */
  readonly lastDay: string;
  /** The swarm file names a hub, whose certificates `roost flash` renews. */
  readonly hasHub: boolean;
}

export interface AlarmContext extends AlarmOptions {
  readonly registry: Registry;
  readonly broker: BrokerView;
  /** When the connection was last lost, or when the monitor started. */
  readonly brokerLostAtMs: number;
  readonly certificate: ExpiringCertificate | null;
  readonly bridge: MonitorView['bridge'];
  /** The reasons for which the monitor recently dropped messages. */
  readonly thrownAway: readonly string[];
  readonly nowMs: number;
  /** As of the previous evaluation. */
  readonly isRaised: (id: AlarmId) => boolean;
}

/** What a check has found. The alarm board turns conditions into alarms. */
export interface Condition extends Omit<AlarmView, 'sinceMs' | 'causedBy' | 'mend' | 'fix'> {
  readonly fix: Fix;
  readonly id: AlarmId;
  readonly graceMs: number;
  readonly holdMs: number;
  /** When the condition began. Defaults to when it was first seen. */
  readonly sinceMs?: number | null;
  /** The alarms that would explain this one. The first that is raised counts. */
  readonly causes?: readonly AlarmId[];
  /**
   * - `covered`: its cause says everything, so it is raised only if it has none.
   * - `unconfirmed`: it rests on old data, so it keeps a raised alarm but raises none.
   * - `recovering`: it is over, and keeps a raised alarm only while that has consequences.
   */
  readonly mode?: 'covered' | 'unconfirmed' | 'recovering' | undefined;
}

/** What a check adds to the record. */
export type Finding = Pick<Condition, 'text' | 'fix'> &
  Partial<Omit<Condition, 'id' | 'kind' | 'code' | 'zone' | 'holdMs' | 'graceMs'>> & {
    readonly graceMs?: number | undefined;
  };

export function condition<Code extends MonitorCode>(
  code: Code,
  subject: SubjectOf<Code>,
  finding: Finding,
): Condition {
  const { graceMs = 0, holdMs = 0 }: MonitorAlarmRecord = MONITOR_ALARMS[code];
  return { ...alarmFields(code, subject), ...finding, graceMs: finding.graceMs ?? graceMs, holdMs };
}
