/** Alarm conditions that a member reports itself, and those of its clock and of the bridge to its plug. */

import { advise, type Fix, FLASH_ALL, roost } from '../../../src/protocol/fix.ts';
import { alarmFix, alarmRecord, withBystanders } from '../../../src/protocol/index.ts';
import { type AlarmId, alarmId, REPORTED, subjectFields } from '../alarm-records.ts';
import { ON_PAD_CODES, STRANDED_CODES } from '../alarm-traits.ts';
import { formatList } from '../format.ts';
import { type AlarmContext, type Condition, condition, type Finding } from './condition.ts';
import { type ListedAlarm, type Member, nameOf, type PadFacts, type RobotFacts } from './facts.ts';
import { isAccountedFor } from './left-behind.ts';
import { alarmOf, FAILED_TURN_CODES, faultOrAlarmIds } from './take-alarms.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** How long a clock step is shown. */
const JUMP_SHOWN_MS = 600_000;
/** The robot on a pad gets this long to leave, to report that it is stuck, or to go offline. */
const OCCUPANT_GRACE_MS = 20_000;
/** The hub is flashed last, so its monitor starts just before the new robots get their answer. */
const JOIN_GRACE_MS = 20_000;

export function ownAlarms(member: Member, zone: ZoneAnalysis): Condition[] {
  // A problem has not been fixed just because its member went offline.
  if (member.isDown && (member.stopped !== null || member.isAcknowledged)) return [];
  return member.alarms.flatMap((alarm): Condition | [] => {
    const { id, code, from, untilMs = Number.POSITIVE_INFINITY } = alarm;
    const isOver =
      (from === 'event' && isRefuted(code, member)) ||
      (ON_PAD_CODES.includes(code as never) && isAccountedFor(member, alarm.pad, zone));
    const isHarmless = code === 'no-majority' && !zone.needsLeader(member);
    if (id === null || isOver || isHarmless || zone.context.nowMs >= untilMs) return [];
    const isCritical = from === 'fault' || alarmRecord(code).severity === 'critical';
    const finding = wordingOf(member, alarm, zone);
    // Failed moves may end in a fault, which is then shown as their cause.
    const obstructed = from === 'fault' ? member.alarms.find(({ resting }) => resting) : alarm;
    return {
      ...REPORTED,
      ...subjectFields(member),
      id,
      code,
      severity: isCritical ? 'critical' : 'warning',
      mode: member.isUnconfirmed ? 'unconfirmed' : undefined,
      ...finding,
      text: withBystanders(finding.text, obstructed?.resting),
      graceMs: finding.graceMs ?? REPORTED.graceMs,
    };
  });
}

/** An event has no end, but the member's state may show that its problem is over. */
function isRefuted(code: string, member: Member): boolean {
  if (code === 'no-majority') return member.leader !== null;
  if (code !== 'pad-blocked' || member.kind !== 'pads') return false;
  return member.contact === false || member.phase === 'leased';
}

/** The robot is on a pad, but not on one for which it has a lease. */
function isOnUnknownPad({ place, phase, lastPad }: RobotFacts, { context }: ZoneAnalysis): boolean {
  if (phase === 'charging') return context.registry.pads.get(lastPad ?? '')?.contact === false;
  return place === 'docked' || place === 'leaving';
}

/** The alarms that say that the robot confuses two pads. */
function wrongPadIds(robot: RobotFacts): AlarmId[] {
  return [alarmOf(robot, 'wrong-pad')?.id ?? alarmId('wrong-pad', robot)];
}

function wordingOf(member: Member, alarm: ListedAlarm, zone: ZoneAnalysis): Finding {
  const { id } = member;
  const isFault = alarm.from === 'fault';
  if (member.isDown)
    return {
      text: `Last report: ${isFault ? `${id} has a fault: ${alarm.reason}` : alarm.text}`,
      fix: alarm.fix,
      causes: [alarmId('member-offline', member)],
    };
  if (member.kind === 'robots')
    return isFault ? robotFault(member, alarm, zone) : robotAlarm(member, alarm, zone);
  const finding = isFault ? padFault(member, alarm, zone) : padAlarm(member, alarm, zone);
  return alarm.code === 'plug-unavailable' ? blameBridge(finding, member, zone.context) : finding;
}

function padFault(pad: PadFacts, { reason, fix }: ListedAlarm, zone: ZoneAnalysis): Finding {
  return {
    text: `Pad ${pad.id} has a fault: ${reason}`,
    fix,
    effects: zone.effectsOf([pad], 'until the fault clears'),
  };
}

function robotFault(robot: RobotFacts, alarm: ListedAlarm, zone: ZoneAnalysis): Finding {
  const { id } = robot;
  const { reason } = alarm;
  const blocked = zone.blockedBy(robot);
  const fix = advise`${alarm.fix} If the fault remains after you fix the cause, run ${roost('resume', id)}.${removalAdvice(robot, zone)}`;
  if (blocked.length === 0) return { text: `${id} has a fault: ${reason}`, fix };
  return {
    pad: blocked[0]!.id,
    text: `${id} has a fault and is blocking ${formatList(blocked.map(nameOf))}: ${reason}`,
    fix,
    effects: zone.effectsOf(blocked, `while ${id} is in the way`, robot),
  };
}

function padAlarm(
  pad: PadFacts,
  { id, text, fix, code }: ListedAlarm,
  zone: ZoneAnalysis,
): Finding {
  if (code === 'state-lost')
    return {
      text: `${pad.id} has no stored state, as after a new card, so it waits for earlier reservations to end`,
      fix: 'No action is needed. It admits robots again within a few minutes, but has forgotten any hold.',
    };
  const causes = zone.obstacleAt(pad)?.causes.filter((cause) => cause !== id) ?? [];
  if (code === 'pad-blocked' && causes.length > 0)
    return {
      text: `Pad ${pad.id} admits no robot while something is on its contacts`,
      fix: `Clear pad ${pad.id}.`,
      causes,
    };
  if (code === 'pad-blocked')
    return {
      text,
      fix,
      severity: pad.queue.length > 0 ? 'critical' : 'warning',
      effects: zone.effectsOf([pad], 'until it is clear'),
      causes: zone.robots.filter((robot) => isOnUnknownPad(robot, zone)).flatMap(wrongPadIds),
      graceMs: pad.lastOn.size > 0 && !zone.context.isSnapshot ? OCCUPANT_GRACE_MS : 0,
    };
  const robot = zone.context.registry.robots.get(pad.occupant?.robot ?? '');
  if (code !== 'robot-not-docked' || robot === undefined) return { text, fix };
  return {
    text: `${robot.id} was admitted to pad ${pad.id}, but has not docked`,
    fix: `Check whether ${robot.id} is stuck. If it is on the pad, check the contact sensor of ${pad.id}.`,
    effects: causes.length > 0 ? [] : zone.waitsAt(pad),
    causes: [
      ...causes,
      ...wrongPadIds(robot),
      ...faultOrAlarmIds(robot, ...FAILED_TURN_CODES, 'docking-failed'),
    ],
  };
}

function robotAlarm(robot: RobotFacts, alarm: ListedAlarm, zone: ZoneAnalysis): Finding {
  const { id, waiting } = robot;
  const plain = { text: alarm.text, fix: alarm.fix, pad: alarm.pad ?? null };
  const { pads } = zone.context.registry;
  const pad = pads.get(alarm.pad ?? '');
  const stranding = robot.alarms.find(({ code }) => STRANDED_CODES.includes(code as never));
  if (stranding && (stranding === alarm || alarm.code === 'blocking-pad')) {
    const stranded = { ...plain, fix: advise`${alarm.fix}${removalAdvice(robot, zone)}` };
    return stranding === alarm
      ? { ...stranded, effects: effectsOfStranding(robot, zone) }
      : { ...stranded, causes: faultOrAlarmIds(robot, ...STRANDED_CODES) };
  }
  switch (alarm.code) {
    case 'blocking-pad':
    case 'held-on-pad':
    case 'may-be-on-pad':
    case 'docked-out-of-turn': {
      // A robot stays on its pad while it cannot get the corridor.
      const corridor = waiting && pads.get(waiting.pad);
      const told =
        alarm.code === 'docked-out-of-turn' ? undefined : (pad ?? padToTell(robot, zone));
      return {
        ...plain,
        ...(told && { fix: alarmFix(alarm.code, id, told.id) }),
        effects: zone.effectsOf(zone.blockedBy(robot), `while ${id} is in the way`, robot),
        causes: [
          ...faultOrAlarmIds(robot),
          ...(alarm.code === 'docked-out-of-turn' ? wrongPadIds(robot) : []),
          ...((corridor?.corridor && zone.obstacleAt(corridor)?.causes) || []),
        ],
      };
    }
    case 'no-charge':
      return {
        ...plain,
        causes: [alarmId('wrong-pad', robot), ...(pad ? [alarmId('pad-not-charging', pad)] : [])],
      };
    case 'gauge-stuck':
    case 'contacts-failed':
      // The pad works, so the alarm belongs neither on its card nor in its logbook.
      return { ...plain, pad: null, causes: [alarmId('wrong-pad', robot)] };
    case 'dock-missed':
    case 'approach-timeout': {
      const obstacle = pad && zone.obstacleAt(pad);
      return {
        ...plain,
        causes: [
          ...(stranding?.id ? [stranding.id] : []),
          ...(obstacle?.robot && obstacle.robot !== robot ? obstacle.causes : wrongPadIds(robot)),
        ],
      };
    }
    case 'join-incomplete':
      return { ...plain, graceMs: zone.context.isSnapshot ? 0 : JOIN_GRACE_MS };
    case 'no-majority':
      return {
        ...plain,
        causes: [alarmId('no-leader', zone), ...zone.radioCauses, alarmId('radio-silent', robot)],
      };
    default:
      return plain;
  }
}

function effectsOfStranding(robot: RobotFacts, zone: ZoneAnalysis): string[] {
  const { id, place } = robot;
  if (place !== 'docked' && place !== 'leaving') return [`${id} cannot navigate to a pad`];
  return [
    `${id} stays ${place === 'docked' ? 'on' : 'in front of'} its pad, and continues automatically once this is fixed`,
    ...zone.effectsOf(zone.blockedBy(robot), `while ${id} is in the way`, robot),
  ];
}

export function clockDrift(member: Member, { context }: ZoneAnalysis): Condition | null {
  const { nowMs, driftBoundPpm } = context;
  const { id, clock } = member;
  const { minDriftPpm: drift, jump } = clock;
  const isDrifting = Math.abs(drift) > driftBoundPpm;
  const hasJumped = jump !== null && nowMs - jump.atMs <= JUMP_SHOWN_MS;
  const likelyPpm = clock.view?.driftPpm ?? 0;
  if (!isDrifting && !hasJumped && Math.abs(likelyPpm) <= driftBoundPpm) return null;
  if (isDrifting || !hasJumped)
    return condition('clock-drift', member, {
      // A network stall makes the drift uncertain, which does not mean that it has ended.
      mode: isDrifting ? undefined : 'unconfirmed',
      text: `The clock of ${id} runs ${(drift || likelyPpm) > 0 ? 'fast' : 'slow'} by more than ${Math.round(driftBoundPpm * 0.0864)} s a day`,
      fix: `Leases are unsafe with this much drift. Stop ${id} and check its board, or increase timing.drift and restart the whole swarm.`,
    });
  const seconds = Math.abs(jump.byMs / 1000).toFixed(1);
  return condition('clock-jump', member, {
    sinceMs: jump.atMs,
    text: `The clock of ${id} ${jump.byMs < 0 ? 'paused for' : 'jumped forward by'} ${seconds} s`,
    fix: `Disable suspend on the computer of ${id}. A member whose clock pauses can overrun a lease.`,
  });
}

/** The pad to tell that the robot was moved. Any pad passes that on to a running robot. */
function padToTell(robot: RobotFacts, zone: ZoneAnalysis): PadFacts | undefined {
  const blocked = zone.blockedBy(robot);
  const pads = blocked.length > 0 ? blocked : zone.padsOf(robot);
  const running = pads.filter((pad) => !pad.isDown);
  const mayHold = ({ occupant }: PadFacts): boolean => (occupant?.robot ?? robot.id) === robot.id;
  return running.find(mayHold) ?? running[0] ?? pads[0];
}

/** Empty if the robot is away from the pads. */
function removalAdvice(robot: RobotFacts, zone: ZoneAnalysis): Fix {
  const isAway = (robot.place ?? 'away') === 'away' && zone.blockedBy(robot).length === 0;
  const pad = isAway ? undefined : padToTell(robot, zone);
  if (!pad) return '';
  const release = roost('release', pad.id, robot.id);
  return advise` To free the pad, you can also move ${robot.id} out of the way and run ${release}.`;
}

// The alarm for the hub's bridge, and what it means for the smart plugs behind it.

const BRIDGE_FIX = advise`Check that your other broker is running. If its address or login has changed, correct bridge in the swarm file, and run ${FLASH_ALL}.`;

export function bridgeDown({ bridge, isSnapshot }: AlarmContext): Condition | null {
  if (bridge === undefined || bridge.up) return null;
  return condition('bridge-down', null, {
    text: `The bridge to your other broker is down${bridge.reason === null ? '' : `: ${bridge.reason}`}`,
    fix: BRIDGE_FIX,
    graceMs: isSnapshot && bridge.reason !== null ? 0 : undefined,
    effects: ['Home Assistant and smart plugs on that broker are cut off from the swarm'],
  });
}

/** Rewords the alarm of a pad whose plug does not respond. */
function blameBridge(finding: Finding, pad: PadFacts, context: AlarmContext): Finding {
  if (context.bridge?.up !== false || context.unbridgedPlugs?.has(pad.id)) return finding;
  return {
    ...finding,
    text: `Pad ${pad.id} cannot reach its smart plug while the bridge is down`,
    fix: BRIDGE_FIX,
    causes: [alarmId('bridge-down', null)],
  };
}
