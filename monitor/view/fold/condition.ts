/** What a check has found. The alarm board turns conditions into alarms. */
import type { Fix } from '../../../src/protocol/fix.ts';
import {
  type AlarmId,
  alarmFields,
  MONITOR_ALARMS,
  type MonitorAlarmRecord,
  type MonitorCode,
  type SubjectOf,
} from '../alarm-records.ts';
import type { AlarmView } from '../view.ts';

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
