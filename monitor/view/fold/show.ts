/** Converts the fold's internal records to the public views of view.ts. */
import type { MemberView, PadView, RobotView, ZoneView } from '../view.ts';
import {
  isLookedAfter,
  type MemberFacts,
  type PadFacts,
  type RobotFacts,
  type ZoneFacts,
} from './facts.ts';

function showMember(member: MemberFacts): MemberView {
  const { id, zone, online, onlineSinceMs, heardAtMs, stale, boot, standing } = member;
  const { at, leader, epoch, fault, alarm, via, health, clock } = member;
  return {
    id,
    zone,
    online,
    onlineSinceMs,
    heardAtMs,
    stale,
    looked: online === false && isLookedAfter(member),
    at,
    boot,
    standing,
    leader,
    epoch,
    fault,
    alarm,
    via,
    health,
    clock: clock.view,
  };
}

export function showRobot(robot: RobotFacts): RobotView {
  const { phase, phaseSinceMs, battery, place, charging, held, member } = robot;
  const { stay, wait, waiting, entries } = robot;
  return {
    ...showMember(robot),
    phase,
    phaseSinceMs,
    battery,
    place,
    charging,
    held,
    member,
    pad: stay?.pad ?? null,
    wait,
    waiting,
    entries,
  };
}

export function showPad(pad: PadFacts): PadView {
  const { guard, corridor, phase, power, contact, waking, service } = pad;
  const { token, occupant, lost, queue, entries } = pad;
  return {
    ...showMember(pad),
    guard,
    corridor,
    phase,
    power,
    contact,
    waking,
    service,
    fence: token?.fence ?? null,
    holder: token?.holder ?? null,
    occupant,
    lost,
    queue,
    entries,
  };
}

export function showZone({
  id,
  leader,
  epoch,
  leaderSinceMs,
  online,
  members,
}: ZoneFacts): ZoneView {
  return { id, leader, epoch, leaderSinceMs, online, members: members.size };
}
