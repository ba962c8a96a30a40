/**
 * An alarm also leaves the view when the monitor can no longer tell: its robot goes offline, the
 * whole zone goes silent, or the monitor has just connected. Only evidence clears an alarm.
 */

import { isRemoved, memberOf } from '../view/members.ts';
import type { AlarmView, MemberView, SwarmView } from '../view/view.ts';

/** Alarms that depend on what their member reports. */
const SELF_REPORTED: ReadonlySet<string> = new Set([
  'member-alarm',
  'robot-critical-waiting',
  'clock-drift',
  'long-wait',
]);

/**
 * Whether an alarm that is not raised in `view` is really over. The broker must be connected.
 * `isSettled` means that the monitor would have detected the alarm's condition by now.
 */
export function isKnownOver(alarm: AlarmView, view: SwarmView, isSettled: boolean): boolean {
  const { kind, zone } = alarm;
  if (kind === 'broker-down') return true;
  const isAboutMember = kind === 'member-silent' || SELF_REPORTED.has(kind);
  const subject = memberOf(view, isAboutMember ? (alarm.member ?? alarm.pad) : alarm.pad);
  if (subject !== undefined) {
    if (subject.looked || isRemoved(subject)) return true;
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
  if (kind === 'no-leader') return view.zones[zone]!.leader !== null;
  return kind === 'member-silent' || isSettled;
}

/** A member or zone that is back keeps its alarm for a while, to group what it has caused. */
export function isRecovering(alarm: AlarmView, view: SwarmView): boolean {
  return alarm.kind === 'member-silent' && isKnownOver(alarm, view, false);
}

/** A restarted monitor does not know when a stay began, and takes hours to find it too long. */
function isStillOccupying({ id, member, pad }: AlarmView, { pads }: SwarmView): boolean {
  if (pad === null || id !== `long-wait:${pad}` || !Object.hasOwn(pads, pad)) return false;
  const { occupant, queue } = pads[pad]!;
  return occupant?.robot === member && queue.length > 0;
}

/** A retained `online` proves nothing, because a member can die together with its broker. */
export function isHeard({ online, heardAtMs }: MemberView, { broker }: SwarmView): boolean {
  return online === true && heardAtMs !== null && heardAtMs >= broker.sinceMs;
}

/** The members that run a process. A pad that robots guard has none. */
export function membersOf({ robots, pads }: SwarmView): MemberView[] {
  const controllers = Object.values(pads).filter(({ guard }) => guard !== 'robots');
  return [...Object.values(robots), ...controllers].filter((member) => !isRemoved(member));
}
