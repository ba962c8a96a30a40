/**
 * Decides when an alarm is over. That takes two steps:
 *
 * 1. It *lapses*, and leaves the view, once its condition has been absent for its record's `holdMs`.
 * 2. It is *over* once there is evidence for that. A condition is also absent when the monitor cannot
 *    tell: its robot is offline, the whole zone is silent, or the monitor has just connected.
 *
 * The second step uses kinds and the view, because the alarm may be one that an earlier run saved.
 */

import { alarmId, MONITOR_ALARMS, type MonitorAlarmRecord } from './alarm-records.ts';
import { isPassive } from './guards.ts';
import { isRemoved, memberOf } from './members.ts';
import { CATCH_UP_MS } from './records.ts';
import type { AlarmView, MemberView, PadView, RobotView, SwarmView } from './view.ts';

/** After connecting, the monitor needs this long to hear or miss every member. */
const REDETECT_MS = 120_000;
const CARRIED_OVER_MS = 1000;
const RECORDS_BY_KIND = Map.groupBy(
  Object.values<MonitorAlarmRecord>(MONITOR_ALARMS),
  ({ kind }) => kind,
);

/** Alarms that depend on what their member reports. */
const SELF_REPORTED: ReadonlySet<AlarmView['kind']> = new Set([
  'member-alarm',
  'robot-critical-waiting',
  'clock-drift',
  'long-wait',
]);

/** The current states are enough to detect these. Other kinds need the monitor to watch for a while. */
const STATELESS: ReadonlySet<AlarmView['kind']> = new Set([
  'member-alarm',
  'robot-critical-waiting',
  'pad-out-of-service',
  'no-leader',
]);

/**
 * For an alarm that was last raised `absentMs` ago, which is infinite for that of an earlier run. Both
 * durations must come from a monotonic clock, because a board sets its wall clock after booting.
 */
export function isOver(
  alarm: AlarmView,
  view: SwarmView,
  absentMs: number,
  connectedMs: number,
): boolean {
  if (!view.broker.up) return false;
  const gracesMs = RECORDS_BY_KIND.get(alarm.kind)?.map(({ graceMs = 0 }) => graceMs) ?? [0];
  // Just after connecting, an alarm is raised only because it has not lapsed yet.
  const wasConfirmed = connectedMs - absentMs > CARRIED_OVER_MS;
  return hasEvidence(alarm, view, {
    isSettled: wasConfirmed || connectedMs >= REDETECT_MS + Math.max(...gracesMs),
  });
}

/** For an alarm from before a gap, whose condition is absent. A later condition is then a new alarm. */
export function hasEndedInGap(alarm: AlarmView, view: SwarmView, connectedMs: number): boolean {
  if (!view.broker.up || connectedMs < CATCH_UP_MS) return false;
  return STATELESS.has(alarm.kind)
    ? hasEvidence(alarm, view, { isSettled: true })
    : isOver(alarm, view, Number.POSITIVE_INFINITY, connectedMs);
}

/** `isSettled` means that the monitor would have detected the alarm's condition by now. */
function hasEvidence(
  alarm: AlarmView,
  view: SwarmView,
  { isSettled }: { isSettled: boolean },
): boolean {
  const { kind, zone } = alarm;
  if (kind === 'broker-down') return true;
  const isAboutMember = kind === 'member-silent' || SELF_REPORTED.has(kind);
  const subject = memberOf(view, isAboutMember ? (alarm.member ?? alarm.pad) : alarm.pad);
  if (subject !== undefined) {
    if (subject.looked) return true;
    if (isRemoved(subject)) return !isLeftOnPad(subject, view);
    if (isStillOccupying(alarm, view)) return false;
    return kind === 'member-silent'
      ? isHeard(subject, view)
      : isSettled && subject.online !== false && subject.unknown === undefined;
  }
  const isZoneKnown = zone !== null && Object.hasOwn(view.zones, zone);
  if (!isZoneKnown || (isAboutMember && alarm.member !== null)) return isSettled;
  const members = membersOf(view).filter((member) => member.zone === zone);
  if (!members.some((member) => isHeard(member, view)))
    return isSettled && members.every(({ online, looked }) => looked || online === null);
  if (kind === 'no-leader') {
    // Robots that have a controller's pad again no longer need a leader.
    const hasRobots = members.some((one) => 'battery' in one && isHeard(one, view));
    const hasController = members.some((one) => 'queue' in one && isHeard(one, view));
    return view.zones[zone]!.leader !== null || (isSettled && hasRobots && hasController);
  }
  return kind === 'member-silent' || isSettled;
}

/** A member or zone that is back keeps its alarm for a while, to group what it has caused. */
export function isRecovering(alarm: AlarmView, view: SwarmView): boolean {
  return (
    alarm.kind === 'member-silent' &&
    view.broker.up &&
    hasEvidence(alarm, view, { isSettled: false })
  );
}

/** Removing a robot and switching it off does not move it. */
function isLeftOnPad(member: RobotView | PadView, { pads }: SwarmView): boolean {
  if (member.online !== false || !('place' in member) || (member.place ?? 'away') === 'away')
    return false;
  return Object.values(pads).some(
    ({ zone, leftBehind, occupant, contact }) =>
      zone === member.zone &&
      ((leftBehind ?? occupant?.robot) === member.id || (contact === true && !occupant)),
  );
}

/** A restarted monitor does not know when a stay began, and takes hours to find it too long. */
function isStillOccupying({ id, zone, member, pad }: AlarmView, { pads }: SwarmView): boolean {
  if (pad === null || !Object.hasOwn(pads, pad)) return false;
  if (id !== alarmId('long-stay', { kind: 'pads', id: pad, zone })) return false;
  const { occupant, queue } = pads[pad]!;
  return occupant?.robot === member && queue.length > 0;
}

/** A retained `online` proves nothing, because a member can die together with its broker. */
export function isHeard({ online, heardAtMs }: MemberView, { broker }: SwarmView): boolean {
  return online === true && heardAtMs !== null && heardAtMs >= broker.sinceMs;
}

/** The members that run a process. A pad that robots guard has none. */
export function membersOf({ robots, pads }: SwarmView): MemberView[] {
  const controllers = Object.values(pads).filter((pad) => !isPassive(pad));
  return [...Object.values(robots), ...controllers].filter((member) => !isRemoved(member));
}
