/** Keeps the list of a member's alarms, and gives each an ID that lasts until it clears. */
import {
  type AlarmCode,
  alarmFix,
  alarmRecord,
  alarmText,
  codesWith,
} from '../../../src/protocol/index.ts';
import { type AlarmId, reportedAlarmId } from '../alarm-records.ts';
import { STRANDED_CODES } from '../alarm-traits.ts';
import type { MemberState } from '../telemetry.ts';
import type { ReportedAlarm } from '../view.ts';
import type { ListedAlarm, Member, PadFacts, RobotFacts } from './facts.ts';

/** How long an alarm is shown that was sent as an event, and that no state has listed. */
const EVENT_SHOWN_MS = 60_000;
/** Robots try a failed pad again within half of this time, unless they no longer need it. */
const KEPT_MS = 24 * 3_600_000;
/** More than a member has codes for. Anyone who may publish can invent codes. */
const MAX_ALARMS = 32;

export const LINK_CODES = codesWith('link');
export const LEFT_ON_PAD = 'robot-left-on-pad';
export const FORK_CODE = 'members-disagree';
/** These are reported for the whole zone, together with their reason, or for their pad. */
const SHOWN_ELSEWHERE: readonly string[] = [
  ...LINK_CODES,
  FORK_CODE,
  'battery-critical',
  LEFT_ON_PAD,
] satisfies AlarmCode[];
const NO_GAIN_CODES = codesWith('no-gain');
/** The pad may be to blame for the robot's failed turn. */
export const SUSPECT_PAD_CODES = codesWith('no-gain', 'unreached');
export const DEFECT_CODES = codesWith('defect');
export const FAILED_TURN_CODES = codesWith('no-gain', 'unreached', 'defect', 'crashed');
export const NEW_CARD_CODES = codesWith('new-card');

/** The member's alarm with one of these codes, according to its state. */
export function alarmOf(member: Member, ...codes: AlarmCode[]): ListedAlarm | undefined {
  return member.alarms.find(({ code, from }) => from === 'state' && codes.includes(code as never));
}

/** The pad on which the robot got no charge, even if it has charged elsewhere since. */
export function deadPadOf({ alarms }: Member): string | undefined {
  return alarms.find(({ code, from }) => code === 'no-charge' && from !== 'event')?.pad;
}

/** The IDs of the member's fault and of its alarms with these codes. */
export function faultOrAlarmIds(member: Member, ...codes: AlarmCode[]): AlarmId[] {
  return member.alarms
    .filter(
      ({ code, from }) => from === 'fault' || (from !== 'kept' && codes.includes(code as never)),
    )
    .flatMap(({ id }) => id ?? []);
}

export function takeAlarms(member: RobotFacts | PadFacts, state: MemberState, atMs: number): void {
  const { alarms: before } = member;
  const { fault = null, faultCode: code = 'other-fault' } = state;
  if (before.length === 0 && fault === null && state.alarm == null) return;
  const faults = fault === null ? [] : [{ code, reason: fault }];
  list(member, atMs, [
    ...faults.map((alarm) => ({ ...alarm, from: 'fault' as const })),
    ...alarmsOf(member.id, state).map((alarm) => ({ ...alarm, from: 'state' as const })),
    ...before.filter(({ from }) => from === 'event' || from === 'kept'),
    ...before
      .filter((alarm) => member.kind === 'robots' && isAboutOtherPad(alarm, member))
      .map((alarm) => ({ ...alarm, from: 'kept' as const, untilMs: atMs + KEPT_MS })),
  ]);
}

/** Only the most severe alarm of a state is sure to have a text. */
function alarmsOf(id: string, state: MemberState): ReportedAlarm[] {
  const { alarm = null, alarmCode: code = 'other-alarm', alarmPad: pad, alarms } = state;
  if (alarm === null) return [];
  return (alarms?.length ? alarms : [{ code, pad }]).map((each, at) => ({
    reason: at === 0 ? alarm : alarmText(each.code, id, each.pad),
    ...each,
  }));
}

/** Whether a turn has failed at a pad other than the one that the robot has used since. */
function isAboutOtherPad(
  { from, code, pad }: ListedAlarm,
  { lastPad, visit }: RobotFacts,
): boolean {
  const isFailure = from === 'state' && SUSPECT_PAD_CODES.includes(code as never);
  return isFailure && pad !== undefined && pad !== (lastPad ?? visit?.pad ?? pad);
}

export function takeAlarmEvent(member: Member, alarm: ReportedAlarm, atMs: number): void {
  const others = member.alarms.filter(({ from, code }) => from !== 'event' || code !== alarm.code);
  list(member, atMs, [...others, { ...alarm, from: 'event', untilMs: atMs + EVENT_SHOWN_MS }]);
}

export function dropAlarms(member: Member, isOver: (alarm: ListedAlarm) => boolean): void {
  if (member.alarms.length > 0) member.alarms = member.alarms.filter((alarm) => !isOver(alarm));
}

/** Keeps one alarm for each code. The first to be raised has the member's plain ID. */
function list(
  member: Member,
  atMs: number,
  given: readonly (ReportedAlarm & Pick<ListedAlarm, 'from' | 'untilMs'>)[],
): void {
  const isLive = ({ untilMs = atMs }: (typeof given)[number]) => untilMs >= atMs;
  const known = new Map(member.alarms.filter(isLive).map(({ code, id }) => [code, id]));
  // A robot's defect explains why it gained nothing, on any pad.
  const hasDefect = given.some(
    ({ from, code }) => from === 'state' && DEFECT_CODES.includes(code as never),
  );
  const alarms = given
    .filter(isLive)
    .filter(({ code }) => !hasDefect || !NO_GAIN_CODES.includes(code as never))
    .filter((alarm, at, all) => all.findIndex((other) => isSame(alarm, other)) === at)
    .slice(0, MAX_ALARMS);
  const plainId = reportedAlarmId(member.id);
  const owner =
    alarms.find(({ code }) => known.get(code) === plainId) ??
    alarms.find(({ code }) => !known.has(code) && !SHOWN_ELSEWHERE.includes(code));
  const stranding = alarms.find(({ code }) => STRANDED_CODES.includes(code as never));
  member.alarms = alarms.map((alarm) => {
    const isOwn = alarm.from === 'fault' || !SHOWN_ELSEWHERE.includes(alarm.code);
    const id = alarm === owner ? plainId : isOwn ? reportedAlarmId(member.id, alarm.code) : null;
    return { ...alarm, ...wordingOf(member.id, alarm, stranding), id };
  });
}

/** An alarm of a later release is shown with the member's own text. */
function wordingOf(id: string, { code, reason, pad }: ReportedAlarm, stranding?: ReportedAlarm) {
  const own = reason.split(' ').includes(id) ? reason : `${id}: ${reason}`;
  // A stranded robot is not stuck, and freeing it would not help.
  if (stranding && code === 'blocking-pad') return { text: own, fix: alarmFix(stranding.code, id) };
  const text = alarmRecord(code).isSummary ? own : alarmText(code, id, pad);
  return { text, fix: alarmFix(code, id, pad) };
}

/** A leader reports a left robot for each pad that the robots guard. */
function isSame(one: ReportedAlarm, other: ReportedAlarm): boolean {
  return one.code === other.code && (one.code !== LEFT_ON_PAD || one.pad === other.pad);
}
