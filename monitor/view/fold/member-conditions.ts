/** Alarm conditions that a member reports itself, and those of its clock. */
import { formatList } from '../format.ts';
import { isLinkAlarm, type MemberAlarm, readMemberAlarm } from '../member-alarms.ts';
import type { Condition } from './alarm-board.ts';
import { subjectOf } from './alarm-context.ts';
import {
  isAcknowledged,
  isDown,
  isUnconfirmed,
  type MemberFacts,
  nameOf,
  type PadFacts,
  type RobotFacts,
} from './facts.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** How long an alarm that was only sent as an event is shown. */
const EVENT_ALARM_SHOWN_MS = 60_000;
/** How long a clock step is shown. */
const JUMP_SHOWN_MS = 600_000;
/** The robot on a pad gets this long to leave, to report that it is stuck, or to go offline. */
const OCCUPANT_GRACE_MS = 20_000;

type Wording = Pick<Condition, 'text' | 'mend'> & Partial<Condition>;

export function ownAlarm(member: RobotFacts | PadFacts, zone: ZoneAnalysis): Condition | null {
  const { id, fault } = member;
  const alarm = fault === null ? currentAlarm(member, zone) : null;
  if (fault === null && alarm === null) return null;
  const common = {
    ...subjectOf(member),
    id: `member-alarm:${id}`,
    kind: 'member-alarm',
    code: alarm?.code ?? member.faultCode!,
    severity: fault === null ? 'warning' : 'critical',
    graceMs: 0,
    holdMs: 2000,
    mode: isUnconfirmed(member) ? 'unconfirmed' : undefined,
  } as const;
  if (isDown(member)) {
    // The problem has not been fixed just because its member went offline.
    if (member.stopped !== null || isAcknowledged(member)) return null;
    return {
      ...common,
      text: `Last report: ${alarm?.text ?? `${id} has a fault: ${fault}`}`,
      mend: alarm?.fix ?? `Check ${id} and its log.`,
      causes: [`member-silent:${id}`],
    };
  }
  if (member.kind === 'pads')
    return { ...common, ...(alarm ? padAlarm(member, alarm, zone) : padFault(member, zone)) };
  return { ...common, ...(alarm ? robotAlarm(member, alarm, zone) : robotFault(member, zone)) };
}

function currentAlarm(
  member: RobotFacts | PadFacts,
  { context }: ZoneAnalysis,
): MemberAlarm | null {
  const { report, cried, leader } = member;
  if (report && isOwnAlarm(report)) return report;
  if (member.kind === 'robots' && member.failedTurn) return member.failedTurn;
  if (cried === null || context.nowMs - cried.atMs >= EVENT_ALARM_SHOWN_MS) return null;
  const recent = readMemberAlarm(member.id, cried);
  const isOver = recent.code === 'no-majority' && leader !== null;
  return isOwnAlarm(recent) && !isOver ? recent : null;
}

/** A lost link is reported for the whole zone, and a low battery together with its reason. */
function isOwnAlarm(alarm: MemberAlarm): boolean {
  return !isLinkAlarm(alarm) && alarm.code !== 'battery-critical';
}

function padFault(pad: PadFacts, zone: ZoneAnalysis): Wording {
  return {
    text: `Pad ${pad.id} has a fault: ${pad.fault}`,
    mend: `Check ${pad.id}. docs/run/alarms.md lists the faults of a pad and their fixes.`,
    effects: zone.effectsOf([pad], 'until the fault clears'),
  };
}

function robotFault(robot: RobotFacts, zone: ZoneAnalysis): Wording {
  const { id, fault } = robot;
  const blocked = zone.blockedBy(robot);
  const mend = `Check ${id} and its log. If the fault remains after you fix the cause, run "roost resume ${id}".`;
  if (blocked.length === 0) return { text: `${id} has a fault: ${fault}`, mend };
  return {
    pad: blocked[0]!.id,
    text: `${id} has a fault and is blocking ${formatList(blocked.map(nameOf))}: ${fault}`,
    mend,
    effects: zone.effectsOf(blocked, `while ${id} is in the way`, robot),
  };
}

function padAlarm(pad: PadFacts, { text, fix, code }: MemberAlarm, zone: ZoneAnalysis): Wording {
  const causes = zone.obstacleAt(pad)?.causes.filter((id) => id !== `member-alarm:${pad.id}`) ?? [];
  if (code === 'pad-blocked' && causes.length > 0)
    return {
      text: `Pad ${pad.id} admits no robot while something is on its contacts`,
      mend: `Clear pad ${pad.id}.`,
      causes,
    };
  if (code === 'pad-blocked')
    return {
      text,
      mend: fix,
      severity: pad.queue.length > 0 ? 'critical' : 'warning',
      effects: zone.effectsOf([pad], 'until it is clear'),
      graceMs: pad.lastOn.size > 0 && !zone.context.isSnapshot ? OCCUPANT_GRACE_MS : 0,
    };
  const robot = pad.occupant?.robot;
  if (code !== 'robot-not-docked' || robot === undefined) return { text, mend: fix };
  return {
    text: `${robot} was admitted to pad ${pad.id}, but has not docked`,
    mend: `Check whether ${robot} is stuck. If it is on the pad, check the contact sensor of ${pad.id}.`,
    effects: causes.length > 0 ? [] : zone.waitsAt(pad),
    causes: [...causes, `member-alarm:${robot}`],
  };
}

function robotAlarm(robot: RobotFacts, alarm: MemberAlarm, zone: ZoneAnalysis): Wording {
  const { id, waiting } = robot;
  const plain = { text: alarm.text, mend: alarm.fix, pad: alarm.pad ?? null };
  const { pads } = zone.context.registry;
  switch (alarm.code) {
    case 'blocking-pad':
    case 'docked-out-of-turn': {
      // A robot stays on its pad while it cannot get the corridor.
      const corridor = waiting && pads.get(waiting.pad);
      return {
        ...plain,
        severity: alarm.code === 'blocking-pad' ? 'critical' : 'warning',
        effects: zone.effectsOf(zone.blockedBy(robot), `while ${id} is in the way`, robot),
        causes: (corridor?.corridor && zone.obstacleAt(corridor)?.causes) || [],
      };
    }
    case 'no-charge':
      return { ...plain, causes: [`member-alarm:${alarm.pad}:no-charge`] };
    case 'dock-missed':
    case 'approach-timeout': {
      const pad = pads.get(alarm.pad ?? '');
      const obstacle = pad && zone.obstacleAt(pad);
      return {
        ...plain,
        causes: obstacle?.robot && obstacle.robot !== robot ? obstacle.causes : [],
      };
    }
    case 'no-majority':
      return { ...plain, causes: [`no-leader:${robot.zone}`, ...zone.radioCauses] };
    default:
      return plain;
  }
}

export function clockDrift(member: MemberFacts, { context }: ZoneAnalysis): Condition | null {
  const { nowMs, driftBoundPpm } = context;
  const { id, clock } = member;
  const { minDriftPpm: drift, jump } = clock;
  const isDrifting = Math.abs(drift) > driftBoundPpm;
  if (!isDrifting && (!jump || nowMs - jump.atMs > JUMP_SHOWN_MS)) return null;
  const common = {
    ...subjectOf(member),
    id: `clock-drift:${id}`,
    kind: 'clock-drift',
    severity: 'warning',
    graceMs: 0,
    holdMs: 60_000,
  } as const;
  if (isDrifting || !jump)
    return {
      ...common,
      code: 'clock-drift',
      text: `The clock of ${id} runs ${drift > 0 ? 'fast' : 'slow'} by more than ${Math.round(driftBoundPpm * 0.0864)} s a day`,
      mend: `Leases are unsafe with this much drift. Stop ${id} and check its board, or increase timing.drift and restart the whole swarm.`,
    };
  const seconds = Math.abs(jump.byMs / 1000).toFixed(1);
  return {
    ...common,
    code: 'clock-jump',
    sinceMs: jump.atMs,
    text: `The clock of ${id} ${jump.byMs < 0 ? 'paused for' : 'jumped forward by'} ${seconds} s`,
    mend: `Disable suspend on the computer of ${id}. A member whose clock pauses can overrun a lease.`,
  };
}
