/** Alarm conditions of members that are down: one member, a gateway, or a whole zone. */

import { advise, type Fix, roost } from '../../../src/protocol/fix.ts';
import { alarmId, type MonitorCode } from '../alarm-records.ts';
import { compareIds, formatList, formatWholeSeconds } from '../format.ts';
import { isPassive } from '../guards.ts';
import { CATCH_UP_MS } from '../records.ts';
import { type AlarmContext, type Condition, condition, type Finding } from './condition.ts';
import { type Member, nameOf, type PadFacts, type RobotFacts, type ZoneFacts } from './facts.ts';
import { recordsOf } from './left-behind.ts';
import { UPDATE_REASON } from './maintenance-steps.ts';
import { downSinceMs, gatewayOf, RECOVERY_MS, TOGETHER_MS, wasHeard } from './presence.ts';
import { isElsewhere, lastOccupantOf } from './stays.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** A member that announced a restart is back within this time, even on a slow board. */
const RESTART_GRACE_MS = 60_000;
/** A stopping broker sends all last wills just before its clients notice the disconnect. */
const BROKER_ENDS_MS = 500;

const RECOVERING = {
  severity: 'warning',
  fix: 'No action is needed yet. Related alarms that last another minute are then listed separately.',
  mode: 'recovering',
} as const;

export function offlineCondition(member: Member, zone: ZoneAnalysis): Condition | null {
  const { context } = zone;
  const { id, backAtMs } = member;
  const isBack = backAtMs !== null && context.nowMs - backAtMs < RECOVERY_MS;
  if (!member.isDown && !isBack) return null;
  if (member.isAcknowledged) return null;
  const code = offlineCode(member);
  if (!member.isDown)
    return condition(code, member, { ...RECOVERING, text: `${id} is back online` });
  const behind = behindGateway(member, zone);
  const wording =
    member.kind === 'pads' ? padWording(member, zone, behind) : robotWording(member, zone);
  const isInOutage = zone.zone?.outage?.members.has(member) ?? false;
  const isOnPad = member.kind === 'robots' && wording.pad !== undefined;
  const staysDocked =
    isOnPad && member.parkedBy !== null && member.stopped !== null && member.place === 'docked';
  const isExpectedBack = mayComeBack(member, context) || (!isOnPad && isUpdating(member, context));
  return condition(code, member, {
    ...wording,
    ...(behind.length > 0 && {
      severity: 'critical',
      effects: [...behind, ...(wording.effects ?? [])],
    }),
    ...(isInOutage && {
      causes: [alarmId('zone-offline', zone)],
      mode: isOnPad && !staysDocked ? undefined : 'covered',
      effects: [],
    }),
    ...(isExpectedBack && { mode: 'unconfirmed' }),
    graceMs: graceOf(member, isOnPad, context),
    sinceMs: downSinceMs(member),
  });
}

/** A grace period would also delay the alarms that this one explains, such as a critical battery. */
function isUpdating(member: Member, { nowMs }: AlarmContext): boolean {
  const sinceMs = downSinceMs(member);
  return member.stopped === UPDATE_REASON && sinceMs !== null && nowMs - sinceMs < RESTART_GRACE_MS;
}

function graceOf(member: Member, isOnPad: boolean, context: AlarmContext): number | undefined {
  if (context.isSnapshot) return 0;
  if (member.kind === 'robots' && member.isRestarting) return RESTART_GRACE_MS;
  // The member's last will may come first when its gateway has lost power.
  const gateway = member.stopped === null ? gatewayOf(member, context) : null;
  if (gateway && (gateway.signAtMs ?? 0) <= (downSinceMs(member) ?? 0)) return TOGETHER_MS;
  if (member.isOverdue) return 0;
  return isOnPad ? BROKER_ENDS_MS : undefined;
}

function behindGateway(gateway: Member, zone: ZoneAnalysis): string[] {
  const behind = zone.behindGateway.filter((one) => gatewayOf(one, zone.context) === gateway);
  if (behind.length === 0) return [];
  const names = formatList(behind.map(({ id }) => id));
  return [`The state of ${names} is unknown, because ${gateway.id} is the gateway`];
}

function offlineCode(member: Member): Extract<MonitorCode, `member-${string}`> {
  if (member.stopped !== null) return 'member-stopped';
  if (member.online === false) return 'member-offline';
  return wasHeard(member) ? 'member-no-data' : 'member-never-connected';
}

/** How the member is down, as a predicate, and how to bring it back. */
function describe(member: Member): { readonly state: string; readonly fix: string } {
  const { id, stopped, doubt, via } = member;
  const code = offlineCode(member);
  if (stopped === UPDATE_REASON)
    return {
      state: 'was stopped for an update',
      fix: `If ${id} does not start by itself, check its power, and flash it again.`,
    };
  if (code === 'member-stopped')
    return { state: `was stopped (${stopped})`, fix: `Start ${id} again.` };
  const link = via === null ? 'network connection' : 'radio';
  const fix = `Check the power and the ${link} of ${id}, and restart it if necessary.`;
  if (code === 'member-offline') return { state: 'is offline', fix };
  if (code === 'member-never-connected')
    return {
      state: 'is in the swarm file, but has not connected',
      fix: `Start ${id}, and check that it uses this broker for telemetry.`,
    };
  const isOld = doubt !== null && doubt.ageMs > 0 && member.signAtMs === null;
  const age = isOld
    ? ` By its own clock, its last state is over ${formatWholeSeconds(doubt.ageMs)} old.`
    : '';
  return { state: 'has stopped sending data', fix: `${fix}${age}` };
}

function acknowledgeHint({ id }: Member): Fix {
  return advise`run ${roost('acknowledge', id)}`;
}

function padWording(pad: PadFacts, zone: ZoneAnalysis, behind: readonly string[]): Finding {
  const { state, fix } = describe(pad);
  const name = pad.corridor ? `The controller of ${nameOf(pad)}` : `Pad ${pad.id}`;
  const mayStillRun = zone.mayStillRun(pad) || (behind.length > 0 && pad.stopped === null);
  const hedge = mayStillRun
    ? [`If ${pad.id} has only lost the broker, it still serves robots`]
    : [];
  return {
    severity: 'critical',
    text: `${name} ${state}`,
    fix: advise`${fix} If it is off on purpose, ${acknowledgeHint(pad)}.`,
    effects: zone.admitsWithoutController(pad)
      ? [`Charging continues at ${pad.id} while all robots are running`]
      : [...zone.effectsOf([pad], `while ${pad.id} is down`), ...dockedEffect(pad, zone), ...hedge],
  };
}

/** A docked robot notices a dead pad only when its lease is not renewed. */
function dockedEffect({ id, occupant }: PadFacts, { context, rules }: ZoneAnalysis): string[] {
  const robot = occupant && context.registry.robots.get(occupant.robot);
  if (!robot?.isUp || robot.phase !== 'charging') return [];
  const within = rules ? ` within ${formatWholeSeconds(rules.dockedLeaseMs)}` : '';
  return [`${robot.id} is still docked, and leaves${within} unless ${id} renews its lease`];
}

function robotWording(robot: RobotFacts, zone: ZoneAnalysis): Finding {
  const { id, battery } = robot;
  const { state, fix: restart } = describe(robot);
  const blocked = zone.blockedBy(robot);
  const [pad] = blocked;
  if (pad) {
    const hedge = zone.mayStillRun(robot)
      ? [`If ${id} has only lost the broker, it continues normally`]
      : [];
    return {
      severity: 'critical',
      pad: pad.id,
      text: `${id} ${state} and may be blocking ${formatList(blocked.map(nameOf))}`,
      fix: advise`${restart} If it does not come back, move it out of the way${afterRemoval(robot, pad, zone)}.`,
      effects: [
        ...zone.effectsOf(blocked, `while ${id} is in the way`, robot),
        `${pad.id} admits no other robot until ${id} reports, or you state that you have moved it`,
        ...hedge,
      ],
    };
  }
  const fix = advise`${restart} If it is off on purpose, ${acknowledgeHint(robot)}.`;
  const leftOn = zone.pads.find(({ leftBehind }) => leftBehind?.robot === id);
  // Another member's report does not explain a robot that the monitor last heard elsewhere.
  const wasElsewhere = robot.heardAtMs !== null && isElsewhere(robot);
  if (leftOn && leftOn.id !== robot.lastPad && !wasElsewhere)
    return {
      severity: 'warning',
      text: `${id} ${state}`,
      fix,
      causes: [alarmId('robot-left-on-pad', leftOn)],
    };
  if (robot.lastPad !== null)
    return {
      severity: 'critical',
      pad: robot.lastPad,
      text: `${id} ${state}, and was last seen at ${robot.lastPad}`,
      fix,
      effects: [`Another robot has used ${robot.lastPad} since then`],
    };
  const isFlat = battery !== null && battery <= zone.rulesOf(robot).criticalBelow;
  if (!isFlat || robot.stopped !== null)
    return { severity: 'warning', text: `${id} ${state}`, fix };
  const waker = zone.padsOf(robot).find((one) => !isPassive(one) && !zone.obstacleAt(one));
  const wake = waker ? advise`, or put it on ${waker.id} and run ${roost('charge', waker.id)}` : '';
  return {
    severity: 'critical',
    text: `${id} ${state}, and its battery was at ${Math.floor(battery)} %`,
    fix: advise`The battery may be empty. Charge ${id} by hand${wake}.`,
    causes: zone.obstaclesFor(robot).flatMap(({ causes }) => causes),
  };
}

/** Unless a running guard reports the release, only an acknowledgment tells the monitor. */
function afterRemoval(robot: RobotFacts, pad: PadFacts, { context }: ZoneAnalysis): Fix {
  const release = roost('release', pad.id, robot.id);
  return recordsOf(context.registry, pad).length > 0
    ? advise` and run ${release}`
    : advise`, run ${release}, and ${acknowledgeHint(robot)}`;
}

export function outageCondition({ id, outage }: ZoneFacts, zone: ZoneAnalysis): Condition | null {
  if (!outage) return null;
  const { context, where } = zone;
  const members = [...outage.members];
  const code = outage.isOrderly ? 'zone-shut-down' : 'zone-offline';
  const name = where === '' ? 'The swarm' : `Zone ${id}`;
  const down = members.filter((member) => member.member && member.isDown && !member.isAcknowledged);
  if (outage.endedAtMs !== null) {
    const names = formatList(down.map((member) => member.id).sort(compareIds));
    const effects = down.length === 0 ? [] : [`Still offline: ${names}`];
    return condition(code, zone, { ...RECOVERING, text: `${name} is coming back online`, effects });
  }
  if (down.length === 0) return null;
  const timing = {
    graceMs: context.isSnapshot ? 0 : undefined,
    mode: down.some((member) => mayComeBack(member, context)) ? 'unconfirmed' : undefined,
  } as const;
  if (outage.isOrderly)
    return condition(code, zone, {
      ...timing,
      text: `${name} is shut down`,
      fix: 'Start its robots and pads to resume charging.',
    });
  const mayStillRun = context.outlastTelemetry?.has(id);
  const wasWatched = down.some((member) => downSinceMs(member) !== null);
  return condition(code, zone, {
    ...timing,
    text: down.some(wasHeard)
      ? `All robots and pads${where} are offline`
      : `No robot or pad${where} has connected`,
    fix: `${wasWatched ? 'Check' : 'Unless they are off on purpose, check'} what they share: power, the network, or the computer that they run on.`,
    effects: mayStillRun ? ['If they have only lost the broker, charging continues'] : [],
  });
}

/** After a restart of the broker or the monitor, members appear offline until they reconnect. */
function mayComeBack({ online, onlineSinceMs, signAtMs }: Member, context: AlarmContext): boolean {
  const { nowMs, broker, brokerLostAtMs, isSnapshot } = context;
  if (isSnapshot || online !== false) return false;
  const wasBack = signAtMs !== null && signAtMs >= broker.sinceMs;
  if (wasBack || nowMs - broker.sinceMs >= CATCH_UP_MS) return false;
  return onlineSinceMs === null || onlineSinceMs >= brokerLostAtMs - BROKER_ENDS_MS;
}

// Robots that may be on a pad, and that the monitor has neither heard nor declared down yet, as after
// a power cut. Most turn out to be starting, so only the alarm that follows this one is notified.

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
