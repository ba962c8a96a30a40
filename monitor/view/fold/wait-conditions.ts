/** Alarm conditions of a robot that needs a charge and does not get it. */

import { advise, type Fix, roost } from '../../../src/protocol/fix.ts';
import { waitFix } from '../../../src/runtime/reason-text.ts';
import { type AlarmId, alarmId } from '../alarm-records.ts';
import { STRANDED_CODES } from '../alarm-traits.ts';
import { formatList, waitText } from '../format.ts';
import { isPassive } from '../guards.ts';
import { isAtPadPhase, isOnCable } from '../members.ts';
import type { WaitingView } from '../view.ts';
import { type Condition, condition } from './condition.ts';
import { type Member, nameOf, type PadFacts, type RobotFacts } from './facts.ts';
import { alarmOf, DEFECT_CODES, FAILED_TURN_CODES, faultOrAlarmIds } from './take-alarms.ts';
import { forgetPassedOver } from './visits.ts';
import { isAsking } from './waits.ts';
import { awaited, type ZoneAnalysis } from './zone-analysis.ts';

/** These keep a robot from charging although its pads work. */
const OWN_CAUSES = [...DEFECT_CODES, ...STRANDED_CODES] as const;

/** Whether the robot has its turn and is using it. */
export function isBeingServed({ phase, waiting }: RobotFacts): boolean {
  return isAtPadPhase(phase) && waiting === null;
}

const failedTurnOf = (robot: RobotFacts) => alarmOf(robot, ...FAILED_TURN_CODES);

export function criticalBattery(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, battery, phase } = robot;
  const isLow = battery !== null && battery <= zone.rulesOf(robot).criticalBelow;
  if (!isLow && !alarmOf(robot, 'battery-critical')) return null;
  if (robot.isDown || robot.fault !== null || isOnCable(robot)) return null;
  const isServed = isBeingServed(robot);
  // Turns that keep failing must not clear and raise the alarm each time.
  if (isServed && !failedTurnOf(robot)) return null;
  const pad = zone.context.registry.pads.get(awaited(robot) ?? '');
  const isWaiting = pad !== undefined || isAsking(robot);
  const left =
    battery === null ? 'a critically low battery' : `only ${Math.floor(battery)} % battery left`;
  const state = isWaiting
    ? `is waiting for ${pad ? nameOf(pad) : 'a pad'} with`
    : phase === 'parked'
      ? 'is parked with'
      : 'has';
  return condition('battery-critical', robot, {
    pad: pad?.id ?? null,
    text: `${id} ${state} ${left}`,
    fix: batteryAdvice(robot, isWaiting, zone),
    causes: causesOfLowBattery(robot, zone),
    mode: isServed || robot.isUnconfirmed ? 'unconfirmed' : undefined,
    graceMs: isWaiting || zone.context.isSnapshot ? 0 : undefined,
  });
}

function causesOfLowBattery(robot: RobotFacts, zone: ZoneAnalysis): AlarmId[] {
  if (robot.held) return [];
  if (alarmOf(robot, ...OWN_CAUSES)) return faultOrAlarmIds(robot, ...OWN_CAUSES);
  return [...causesOfWait(robot, zone), alarmId('pads-overloaded', zone)];
}

function batteryAdvice(robot: RobotFacts, isWaiting: boolean, zone: ZoneAnalysis): Fix {
  const { id, waiting, held } = robot;
  if (robot.disabled)
    return advise`${id} is disabled. Charge it by hand, switch it off, or run ${roost('resume', id)}.`;
  if (held) return advise`${id} is on hold and does not request a pad. Run ${roost('resume', id)}.`;
  const byHand = `Charge ${id} by hand if it does not get a charge soon.`;
  const defect = alarmOf(robot, ...OWN_CAUSES);
  if (defect) return advise`${defect.fix} ${byHand}`;
  const obstacles = zone.obstaclesFor(robot).map(({ text }) => text);
  if (obstacles.length > 0) return `${id} has no pad to use: ${formatList(obstacles)}. ${byHand}`;
  if (failedTurnOf(robot)) return `Its last turn failed, and it retries automatically. ${byHand}`;
  if (!isWaiting) return advise`Run ${roost('charge', id)} to send it to a pad now. ${byHand}`;
  const hint = waiting && waitAdvice(waiting, zone);
  if (hint) return advise`${hint} ${byHand}`;
  const pad = zone.context.registry.pads.get(awaited(robot) ?? '');
  const occupant = pad?.occupant?.robot;
  if (!pad || pad.corridor || occupant === undefined || zone.obstacleAt(pad)) return byHand;
  return advise`Run ${roost('release', occupant)} to free ${pad.id} now, or charge ${id} by hand.`;
}

/** A robot that is refused, or gets no answer, although nothing is known to be wrong at its pad. */
export function refusedWait(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, waiting } = robot;
  if (waiting === null || waiting.reason === 'queue' || robot.isDown) return null;
  const { label, needsAction } = waitText(waiting);
  const pad = zone.context.registry.pads.get(waiting.pad);
  if (!needsAction || !pad || pad.waking) return null;
  return condition('long-wait', robot, {
    pad: pad.id,
    text: `${id} cannot get its turn at ${nameOf(pad)}: ${label}`,
    fix: waitAdvice(waiting, zone) ?? `Check the log of ${id}.`,
    // The alarm about a critical battery gives the same reason.
    causes: [...causesOfWait(robot, zone), alarmId('battery-critical', robot)],
    mode: robot.isUnconfirmed ? 'unconfirmed' : 'covered',
  });
}

/** The robot's own hint, unless the monitor knows better. Null for an ordinary queue. */
export function waitAdvice(waiting: WaitingView, zone: ZoneAnalysis): Fix | null {
  const pad = zone.context.registry.pads.get(waiting.pad);
  if (waiting.reason === 'pad-unreachable' && pad?.isUp)
    return `${pad.id} is online, but robots cannot reach it over the radio. Run "sudo roost doctor" on ${pad.id} and on a waiting robot.`;
  if (
    waiting.reason === 'no-majority' &&
    zone.voters.filter((one) => one.isUp).length * 2 > zone.voters.length
  )
    return 'Enough robots are online, but they cannot hear each other. Run "sudo roost doctor" on one of them.';
  return waitFix(waiting);
}

function causesOfWait(robot: RobotFacts, zone: ZoneAnalysis): AlarmId[] {
  const pad = zone.context.registry.pads.get(awaited(robot) ?? '');
  const obstacles = [pad && zone.obstacleAt(pad), ...zone.obstaclesFor(robot)];
  return [
    ...faultOrAlarmIds(
      robot,
      ...FAILED_TURN_CODES,
      'wrong-pad',
      'charge-paused',
      'charge-interrupted',
    ),
    alarmId('radio-silent', robot),
    ...obstacles.flatMap((obstacle) => obstacle?.causes ?? []),
    ...causesOfSilence(robot.waiting?.reason, zone),
    ...(pad ? [alarmId('queue-stalled', pad), alarmId('long-stay', pad)] : []),
    ...(pad ? faultOrAlarmIds(pad, 'robot-not-docked') : []),
  ];
}

/** The alarms that explain why a waiting robot gets no answer. `reason` is the one it reports. */
export function causesOfSilence(reason: string | undefined, zone: ZoneAnalysis): AlarmId[] {
  if (reason !== 'pad-unreachable' && reason !== 'no-majority') return [];
  // Missing robots explain a missing leader, but not a controller that does not answer.
  const isRelated = reason === 'no-majority' || zone.missingVoters.length === 0;
  return [...zone.radioCauses, ...(isRelated ? [alarmId('no-leader', zone)] : [])];
}

// Alarm conditions of a member that reaches the monitor, but not the other members.

/** Two states of each member, which carry its frame counters and queues. */
const QUIET_MS = 60_000;
/** Longer than the start of a pad, during which robots also choose other pads. */
const PASSED_OVER_MS = 600_000;

function causesOfNoAnswer(member: Member, zone: ZoneAnalysis): AlarmId[] {
  return [...zone.radioCauses, alarmId('no-leader', zone), alarmId('member-offline', member)];
}

/** A robot is `requesting` until it hears that another member has heard it. */
export function unansweredRobot(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, phase } = robot;
  if (phase !== 'requesting' || !robot.isUp || robot.via !== null) return null;
  const pad = zone.context.registry.pads.get(awaited(robot) ?? '');
  return condition('radio-silent', robot, {
    causes: causesOfNoAnswer(robot, zone),
    text: `${id} is online, but its requests for a pad get no answer over the radio`,
    fix: `Check the radio and the antenna of ${id}, and whether it is in range. Run "sudo roost doctor" on ${id} and on another member.`,
    mode: pad && isCutOff(robot, pad, zone) ? undefined : 'unconfirmed',
    graceMs: Math.max(QUIET_MS, zone.context.tokenBoundMs),
  });
}

/** The pad's guards hear other members, but they do not hear the robot, or it hears nothing. */
function isCutOff(robot: RobotFacts, pad: PadFacts, zone: ZoneAnalysis): boolean {
  const hears = ({ hearing }: Member) =>
    hearing.some(({ taken, atMs }) => taken > 0 && zone.context.nowMs - atMs < QUIET_MS);
  const guards: readonly Member[] = isPassive(pad) ? zone.robots : [pad];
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
    causes: causesOfNoAnswer(pad, zone),
    text: `Pad ${id} is online and free, but robots get no answer from it over the radio`,
    fix: `Check the radio and the antenna of ${id}, and run "sudo roost doctor" on it.`,
    effects: zone.effectsOf([pad], `while ${id} does not answer`),
  });
}

/** Robots have a good reason to pass over a pad that is in use or has an obstacle. */
export function updatePassedOver(pad: PadFacts, zone: ZoneAnalysis): void {
  if (pad.passedOver && (pad.guests.size > 0 || zone.obstacleAt(pad))) forgetPassedOver(pad);
}
