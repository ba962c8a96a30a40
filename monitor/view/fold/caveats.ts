/**
 * Why a command that its member accepts will not have its usual result, and what to do about that.
 * Members keep accepting such commands, because most take effect once the obstacle is gone.
 */

import { advise, type Fix, roost } from '../../../src/protocol/fix.ts';
import { type AlarmCode, codesWith } from '../../../src/protocol/index.ts';
import { STRANDED_CODES } from '../alarm-traits.ts';
import { whyStaysOn } from '../blockers.ts';
import { formatList } from '../format.ts';
import { isOnCable } from '../members.ts';
import type { SwarmView } from '../view.ts';
import type { CommandRequest } from '../wire.ts';
import type { AlarmContext } from './condition.ts';
import { conditionsOf } from './conditions.ts';
import type { PadFacts, RobotFacts } from './facts.ts';
import { alarmOf } from './take-alarms.ts';
import { isBeingServed } from './wait-conditions.ts';
import { type Obstacle, ZoneAnalysis } from './zone-analysis.ts';

export interface PlannedCommand
  extends Pick<CommandRequest, 'verb' | 'member' | 'moved' | 'until'> {
  /** The pads that return to service together with this command. */
  readonly reopened?: readonly string[];
}

/** With one of these alarms, a robot does not get to a pad. */
const GROUNDING_CODES = codesWith('stranded', 'grounded');

/** Call before the command is sent. Null if nothing is known to be in its way. */
export function caveatOf(
  command: PlannedCommand,
  context: AlarmContext,
  view: () => SwarmView,
): Fix | null {
  const { robots, pads, zones } = context.registry;
  const member = robots.get(command.member) ?? pads.get(command.member);
  if (!member) return null;
  const zone = new ZoneAnalysis(zones.get(member.zone ?? '') ?? null, context);
  const sendsOff = (command.verb === 'release' && !command.moved) || command.verb === 'hold';
  if (member.kind === 'pads')
    return padCaveat(command, member, zone) ?? (sendsOff ? whyStaysOn(view(), member.id) : null);
  switch (command.verb) {
    case 'charge':
    case 'park':
    case 'resume':
    case 'enable':
      return ownCaveat(command, member) ?? noPadCaveat(command, member, zone);
    case 'release':
      return isOnCable(member)
        ? `${member.id} is not on a pad. It no longer assumes a cable, and may drive.`
        : alarmCaveat(member, 'leave', STRANDED_CODES);
    case 'lead':
      return leadCaveat(member, zone);
    default:
      return null;
  }
}

function ownCaveat({ verb, until }: PlannedCommand, robot: RobotFacts): Fix | null {
  const { id, fault, held } = robot;
  if (!robot.member)
    return advise`${id} is not a member of the swarm, so it gets no turn. To add it, run ${roost('member add', id)}.`;
  if (fault !== null && (verb === 'resume' || verb === 'enable'))
    return `${id} tries to continue, but cannot charge if its fault remains: ${fault}`;
  if (fault !== null)
    return advise`${id} cannot charge while it has a fault: ${fault}. Fix the cause, and run ${roost('resume', id)} if the fault remains.`;
  if (held && until)
    return advise`${id} is on hold, so it will not charge for its deadline. Run ${roost('resume', id)} in time.`;
  // Parking ends no hold, which may protect a repair.
  if (held && verb === 'park')
    return advise`${id} is on hold too, so it will not request a pad. When it may use one again, run ${roost('resume', id)}, then ${roost('park', id)} to keep it charged.`;
  const sensor = robot.battery === null ? (['battery-sensor-failed'] as const) : [];
  return alarmCaveat(robot, 'use a pad', [...GROUNDING_CODES, ...sensor]);
}

function alarmCaveat(robot: RobotFacts, action: string, codes: readonly AlarmCode[]): Fix | null {
  const alarm = alarmOf(robot, ...codes);
  return alarm ? advise`${robot.id} cannot ${action} yet. ${alarm.text}. ${alarm.fix}` : null;
}

function noPadCaveat(
  { verb, reopened = [] }: PlannedCommand,
  robot: RobotFacts,
  zone: ZoneAnalysis,
): Fix | null {
  if (verb === 'charge' && isBeingServed(robot)) return null;
  if (zone.pads.length > 0 && zone.padsOf(robot).length === 0)
    return `${robot.id} may use none of the remaining pads. Correct its pads in the swarm file.`;
  const obstacles = zone.obstaclesFor(robot);
  const isEnding = (one: Obstacle): boolean =>
    one.robot === robot || reopened.includes(one.closed?.id ?? '');
  if (obstacles.length === 0 || obstacles.some(isEnding)) return null;
  const reasons = formatList(obstacles.map(({ text }) => text));
  return advise`${robot.id} has no pad to use: ${reasons}. ${fixFor(obstacles[0]!, zone)}`;
}

function leadCaveat({ id }: RobotFacts, { missingVoters }: ZoneAnalysis): Fix | null {
  if (missingVoters.length === 0) return null;
  const names = formatList(missingVoters.map((robot) => robot.id));
  return `${id} cannot become the leader unless most robots are running. Switch on ${names}.`;
}

function padCaveat({ verb, moved }: PlannedCommand, pad: PadFacts, zone: ZoneAnalysis): Fix | null {
  const { id, occupant } = pad;
  if (verb === 'resume' || verb === 'drain') {
    const obstacle = zone.obstacleAt(pad);
    if (!obstacle || obstacle.closed) return null;
    return advise`${id} cannot serve robots yet: ${obstacle.text}. ${fixFor(obstacle, zone)}`;
  }
  const robot = zone.context.registry.robots.get(occupant?.robot ?? pad.lost[0] ?? '');
  if (!robot?.isDown || moved !== undefined) return null;
  if (verb === 'hold') return `${robot.id} is offline, so it may stay on ${id}.`;
  if (verb !== 'release') return null;
  return advise`${robot.id} is offline, so ${id} stays closed. Once you have moved ${robot.id} out of the way, run ${roost('release', id, robot.id)}.`;
}

/** The fix of the obstacle's alarm, which may not have been raised yet. */
function fixFor({ closed, causes }: Obstacle, zone: ZoneAnalysis): Fix {
  if (closed) return advise`Run ${roost('resume', closed.id)} to put it back into service.`;
  const found = conditionsOf(zone.context).find(({ id }) => causes.includes(id));
  return found?.fix ?? 'Switch on the members that are off.';
}
