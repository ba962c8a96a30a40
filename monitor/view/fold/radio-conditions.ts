/** Alarm conditions of a member that reaches the monitor, but not the other members. */

import { type AlarmId, alarmId } from '../alarm-records.ts';
import { isPassive } from '../guards.ts';
import { type Condition, condition } from './condition.ts';
import type { MemberFacts, PadFacts, RobotFacts } from './facts.ts';
import { forgetPassedOver } from './visits.ts';
import { awaited, type ZoneAnalysis } from './zone-analysis.ts';

/** Two states of each member, which carry its frame counters and queues. */
const QUIET_MS = 60_000;
/** Longer than the start of a pad, during which robots also choose other pads. */
const PASSED_OVER_MS = 600_000;

function causesOf(member: MemberFacts, zone: ZoneAnalysis): AlarmId[] {
  return [...zone.radioCauses, alarmId('no-leader', zone), alarmId('member-offline', member)];
}

/** A robot is `requesting` until it hears that another member has heard it. */
export function unansweredRobot(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, phase } = robot;
  if (phase !== 'requesting' || !robot.isUp || robot.via !== null) return null;
  const pad = zone.context.registry.pads.get(awaited(robot) ?? '');
  return condition('radio-silent', robot, {
    causes: causesOf(robot, zone),
    text: `${id} is online, but its requests for a pad get no answer over the radio`,
    fix: `Check the radio and the antenna of ${id}, and whether it is in range. Run "sudo roost doctor" on ${id} and on another member.`,
    mode: pad && isCutOff(robot, pad, zone) ? undefined : 'unconfirmed',
    graceMs: Math.max(QUIET_MS, zone.context.tokenBoundMs),
  });
}

/** The pad's guards hear other members, but they do not hear the robot, or it hears nothing. */
function isCutOff(robot: RobotFacts, pad: PadFacts, zone: ZoneAnalysis): boolean {
  const hears = ({ hearing }: MemberFacts) =>
    hearing.some(({ taken, atMs }) => taken > 0 && zone.context.nowMs - atMs < QUIET_MS);
  const guards: readonly MemberFacts[] = isPassive(pad) ? zone.robots : [pad];
  const listeners = guards.filter((one) => one !== robot && one.isUp && hears(one));
  if (listeners.length === 0 || zone.obstacleAt(pad)) return false;
  const isListed = listeners.some(({ pads }) =>
    pads.some(({ queue, holder }) => holder === robot.id || queue?.includes(robot.id)),
  );
  return !isListed || !hears(robot);
}

/** Robots give up on a silent pad within seconds, so no wait shows that it has failed. */
export function unansweringPad(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  const { id, passedOver } = pad;
  if (!passedOver || passedOver.lastMs - passedOver.firstMs < PASSED_OVER_MS) return null;
  return condition('radio-silent', pad, {
    causes: causesOf(pad, zone),
    text: `Pad ${id} is online and free, but robots get no answer from it over the radio`,
    fix: `Check the radio and the antenna of ${id}, and run "sudo roost doctor" on it.`,
    effects: zone.effectsOf([pad], `while ${id} does not answer`),
  });
}

/** Robots have a good reason to pass over a pad that is in use or has an obstacle. */
export function updatePassedOver(pad: PadFacts, zone: ZoneAnalysis): void {
  if (pad.passedOver && (pad.guests.size > 0 || zone.obstacleAt(pad))) forgetPassedOver(pad);
}
