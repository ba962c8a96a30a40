/**
 * Robots that may be on a pad, and that the monitor has neither heard nor declared down yet, as after
 * a power cut. Most turn out to be starting, so only the alarm that follows this one is notified.
 */
import { alarmId } from '../alarm-records.ts';
import { formatList } from '../format.ts';
import { CATCH_UP_MS } from '../records.ts';
import { type Condition, condition } from './condition.ts';
import { nameOf, type PadFacts, type RobotFacts } from './facts.ts';
import { gatewayOf, TOGETHER_MS } from './presence.ts';
import { lastOccupantOf } from './stays.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** Without a sign that the pad is occupied, running robots get time to reconnect. */
const RECONNECT_MS = 5000;

export function unheardRobots(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  const { context } = zone;
  const placed = lastOccupantOf(context.registry, pad);
  const isPlaced = placed !== undefined && isUnheard(placed, zone);
  const robots = isPlaced ? [placed] : unplaced(pad, zone);
  if (robots.length === 0 || context.isRaised(alarmId('robot-left-on-pad', pad))) return null;
  const names = formatList(robots.map(({ id }) => id));
  const pads = isPlaced ? [pad] : zone.pads.filter((one) => mayBeOccupied(one, zone));
  // Robots whose place is unknown count at one pad only.
  if (pads[0] !== pad) return null;
  const gateway = gatewayOf(robots[0]!, context);
  const isLikely =
    isPlaced ||
    pads.some(({ contact }) => contact) ||
    zone.robots.some(({ waiting }) => waiting?.reason === 'pad-blocked');
  return condition('robot-unheard', pad, {
    member: robots.length === 1 ? robots[0]!.id : null,
    text: `No data yet from ${names}, so ${pads.length === 1 ? nameOf(pad) : 'a pad'} may be occupied`,
    fix: `Switch on ${names}. If the swarm is just starting, no action is needed.`,
    effects: zone.waitsAt(pad),
    causes: gateway ? [alarmId('member-offline', gateway)] : [],
    mode: 'covered',
    deferred: true,
    graceMs: !isLikely ? RECONNECT_MS : context.isSnapshot ? 0 : undefined,
  });
}

/** A broker that lost power may have lost the last states, so any unheard robot may be on the pad. */
function unplaced(pad: PadFacts, zone: ZoneAnalysis): RobotFacts[] {
  const { nowMs, broker, silentAfterMs } = zone.context;
  // By then, each of them has its own alarm.
  if (nowMs - broker.sinceMs > silentAfterMs + 2 * TOGETHER_MS) return [];
  if (zone.unheard.length === 0 || !mayBeOccupied(pad, zone)) return [];
  const isReconnecting = nowMs - broker.sinceMs < CATCH_UP_MS;
  const hasKnownPlace = ({ lastPad, signAtMs, online, keptFromMs }: RobotFacts) =>
    lastPad !== null ||
    // A broker that has kept the robot's last will has also kept the state before it.
    (online === false && keptFromMs !== null) ||
    (signAtMs !== null && (isReconnecting || broker.sinceMs - signAtMs <= silentAfterMs));
  return zone.unheard.filter((robot) => !hasKnownPlace(robot) && isUnheard(robot, zone));
}

function mayBeOccupied(pad: PadFacts, { context }: ZoneAnalysis): boolean {
  if (pad.corridor || (pad.isUp && pad.contact === false)) return false;
  return context.registry.robots.get(pad.occupant?.robot ?? '')?.phase !== 'charging';
}

function isUnheard(robot: RobotFacts, zone: ZoneAnalysis): boolean {
  // A member that fails now gets its own alarm within a second, unless it is behind a gateway.
  const isWatched = robot.member && robot.via === null;
  if (zone.hasCurrentData(robot) && (isWatched || !robot.isUnconfirmed)) return false;
  if (robot.isRestarting || robot.isAcknowledged) return false;
  const { context } = zone;
  // A snapshot raises the robot's own alarm immediately.
  if (context.isSnapshot && robot.member && robot.online === false) return false;
  const gateway = gatewayOf(robot, context);
  return ![
    alarmId('member-offline', robot),
    ...(zone.zone?.outage?.endedAtMs === null ? [alarmId('zone-offline', zone)] : []),
    ...(gateway ? [alarmId('member-offline', gateway)] : []),
  ].some(context.isRaised);
}
