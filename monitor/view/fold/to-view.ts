/** Converts the fold's internal records to the public views of view.ts. */
import { noteOf } from '../../../src/runtime/logbook-text.ts';
import { type NameOf, withNames } from '../members.ts';
import type { MemberView, PadView, RobotView, ZoneView } from '../view.ts';
import type { Member, PadFacts, RobotFacts, ZoneFacts } from './facts.ts';
import { wasHeard } from './presence.ts';
import { LEFT_ON_PAD } from './take-alarms.ts';
import { isAsking } from './waits.ts';

function toMemberView(member: Member, nameOf: NameOf): MemberView {
  const { id, zone, online, onlineSinceMs, heardAtMs, stale, boot, standing } = member;
  const { at, leader, epoch, fault, via, health, links, clock } = member;
  const faultCode = member.alarms.find(({ from }) => from === 'fault')?.code;
  const alarms = member.alarms
    // A leader only speaks for the pad.
    .filter(
      ({ from, code }) => from === 'state' && (code !== LEFT_ON_PAD || member.kind === 'pads'),
    )
    .map(({ code, reason, text, pad }) => ({
      code,
      reason,
      text: withNames(text, nameOf),
      ...(pad !== undefined && { pad }),
    }));
  const [first] = alarms;
  const hasNoData = online !== false && wasHeard(member) && member.isUnconfirmed;
  const unknown = member.isBehindGateway ? 'gateway' : hasNoData && 'no-data';
  const recentAtMs = member.isUp ? member.recentAtMs : null;
  return {
    id,
    ...(nameOf(id) !== id && { name: nameOf(id) }),
    zone,
    online: hasNoData ? null : online,
    ...(unknown && { unknown }),
    onlineSinceMs,
    heardAtMs: recentAtMs === null ? heardAtMs : Math.max(heardAtMs ?? 0, recentAtMs),
    stale: (stale && recentAtMs === null) || Boolean(unknown),
    looked: member.isDown && member.isAcknowledged,
    at,
    boot,
    standing,
    leader,
    epoch,
    fault,
    ...(faultCode !== undefined && { faultCode }),
    ...(member.isStarting && { isStarting: true }),
    alarm: first?.reason ?? null,
    ...(first && { alarmCode: first.code, alarms }),
    ...(first?.pad !== undefined && { alarmPad: first.pad }),
    via,
    health,
    ...(links && { links }),
    clock: clock.view,
    ...(member.software && { software: member.software }),
    ...(member.programError && { programError: member.programError.view }),
  };
}

export function toRobotView(robot: RobotFacts, nameOf: NameOf): RobotView {
  const { phase, phaseSinceMs, battery, place, charging, held, member } = robot;
  const { stay, wait, waiting, entries } = robot;
  return {
    ...toMemberView(robot, nameOf),
    phase,
    phaseSinceMs,
    battery,
    place,
    charging,
    held,
    ...(robot.disabled && { disabled: true }),
    ...(robot.parkedBy !== null && { parkedBy: robot.parkedBy }),
    ...(noteOf('restReason', robot.restReason) && { restReason: String(robot.restReason) }),
    ...(robot.standby && phase === 'charging' && { standby: true }),
    ...(robot.runSeconds !== undefined && { runSeconds: robot.runSeconds }),
    ...(robot.chargeSeconds !== undefined && { chargeSeconds: robot.chargeSeconds }),
    ...(robot.batteryFacts && { batteryFacts: robot.batteryFacts }),
    ...(robot.chargeEnd && !robot.isDown && { chargeEndsAtMs: robot.chargeEnd.atMs }),
    ...availabilityView(robot),
    ...(robot.requests && { requests: robot.requests }),
    ...(robot.working && isAsking(robot) && { working: true }),
    member,
    pad: stay?.pad ?? null,
    wait,
    waiting,
    entries,
  };
}

function availabilityView(robot: RobotFacts): Partial<RobotView> {
  if (!robot.availability) return {};
  if (robot.isDown) return { available: false, unavailableReason: 'offline' };
  const { reason, seconds, untilMs } = robot.availability;
  return {
    available: reason === null,
    ...(reason !== null && { unavailableReason: reason }),
    ...(seconds !== undefined && { availabilityEndsAtMs: untilMs }),
  };
}

export function toPadView(pad: PadFacts, nameOf: NameOf): PadView {
  const { guard, corridor, phase, power, contact, waking, service } = pad;
  const { token, occupant, lost, queue, entries } = pad;
  return {
    ...toMemberView(pad, nameOf),
    ...(!pad.member && { retired: true }),
    guard,
    corridor,
    ...(pad.lane && { lane: pad.lane }),
    phase,
    power,
    contact,
    waking,
    service,
    fence: token?.fence ?? null,
    holder: token?.holder ?? null,
    occupant,
    lost,
    ...(pad.leftBehind && { leftBehind: pad.leftBehind.robot }),
    ...(pad.deputy !== null && { deputy: pad.deputy }),
    queue,
    entries,
  };
}

export function toZoneView(zone: ZoneFacts): ZoneView {
  const { id, leader, epoch, leaderSinceMs, online } = zone;
  const members = [...zone.members].filter(({ isGone }) => !isGone).length;
  return { id, leader, epoch, leaderSinceMs, online, members };
}
