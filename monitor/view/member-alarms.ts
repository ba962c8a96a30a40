/** The monitor's wording of the alarms that members report, from the record of each code. */
import { alarmFix, alarmRecord, alarmText } from '../../src/protocol/index.ts';
import type { MemberView, ReportedAlarm } from './view.ts';

export interface MemberAlarm extends ReportedAlarm {
  readonly text: string;
  readonly fix: string;
}

/** An alarm of a later release is shown with the member's own text. */
export function readMemberAlarm(id: string, alarm: ReportedAlarm): MemberAlarm {
  const { code, reason, pad } = alarm;
  const own = reason.split(' ').includes(id) ? reason : `${id}: ${reason}`;
  const text = alarmRecord(code).isSummary ? own : alarmText(code, id, pad);
  return { ...alarm, text, fix: alarmFix(code, id, pad) };
}

/** A member's alarms as sentences that name the member. */
export function memberAlarmTexts({ id, alarms = [] }: MemberView): string[] {
  return alarms.map((alarm) => readMemberAlarm(id, alarm).text);
}
