/** The alarm that a zone's robots need more charge than its working pads can give. */
import { formatList } from '../format.ts';
import { isOnCable, STRANDED_CODES } from '../members.ts';
import { type Condition, condition } from './condition.ts';
import { isDown, isUnconfirmed, type PadFacts, type RobotFacts, type ZoneFacts } from './facts.ts';
import { alarmOf, DEFECT_CODES, SUSPECT_PAD_CODES } from './take-alarms.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

export function overload({ members }: ZoneFacts, zone: ZoneAnalysis): Condition | null {
  if (![...members].some((one) => one.kind === 'robots' && one.waiting)) return null;
  const robots = zone.robots.filter(needsPads);
  const pads = zone.pads.filter(({ corridor }) => !corridor);
  const queued = robots.filter(({ waiting }) => waiting?.reason === 'queue');
  const failed = pads.filter((pad) => hasFailed(pad, queued, zone));
  const working = pads.length - failed.length;
  const demand = padsNeeded(robots);
  // Without any working pad, the pads' own alarms say everything.
  if (working === 0 || demand <= working) return null;
  const needed = Math.ceil(demand);
  const missing = needed - pads.length;
  const steps = [
    ...(failed.length > 0 ? [`get ${formatList(failed.map((pad) => pad.id))} working again`] : []),
    ...(missing > 0 ? [`add ${missing} ${missing === 1 ? 'pad' : 'pads'}`] : []),
  ];
  const surplus = Math.ceil(robots.length * (1 - working / demand));
  // Robots that are often idle need less than their batteries suggest, so the queue must show it.
  const isFelt =
    queued.length > working && queued.some((one) => !one.working && !isUnconfirmed(one));
  return condition('pads-overloaded', zone, {
    text: `The robots${zone.where} need ${needed} pads, but only ${working} ${working === 1 ? 'is' : 'are'} working`,
    fix: `Either ${steps.join(' and ')}, or switch off ${surplus} of the ${robots.length} robots.`,
    effects: ['Robots work less, so that their batteries last until their turns'],
    mode: isFelt ? undefined : 'unconfirmed',
    graceMs: zone.context.isSnapshot ? 0 : undefined,
  });
}

/** More pads would not help a robot with a defect, however long it waits. */
function needsPads(robot: RobotFacts): boolean {
  if (isDown(robot) || robot.held || robot.parkedBy || isOnCable(robot)) return false;
  return !alarmOf(robot, ...DEFECT_CODES, ...STRANDED_CODES);
}

/** A robot's alarm about a pad ends with its next charge, but it then still avoids that pad. */
function hasFailed(pad: PadFacts, queued: readonly RobotFacts[], zone: ZoneAnalysis): boolean {
  const isBlamed = (robot: RobotFacts): boolean =>
    alarmOf(robot, ...SUSPECT_PAD_CODES)?.pad === pad.id;
  if (zone.obstacleAt(pad) !== null || zone.robots.filter(isBlamed).length > 1) return true;
  if (pad.occupant || queued.some(({ waiting }) => waiting!.pad === pad.id)) return false;
  return queued.filter((robot) => zone.padsOf(robot).includes(pad)).length > zone.pads.length;
}

/** For robots that never wait. One that has not learned its battery counts as an average one. */
function padsNeeded(robots: readonly RobotFacts[]): number {
  const shares = robots.flatMap(({ runSeconds, chargeSeconds }) =>
    runSeconds && chargeSeconds ? chargeSeconds / (runSeconds + chargeSeconds) : [],
  );
  return (robots.length * shares.reduce((sum, share) => sum + share, 0)) / (shares.length || 1);
}
