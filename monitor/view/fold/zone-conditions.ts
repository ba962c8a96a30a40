/** Alarm conditions of a whole zone: a fork, no leader, two leaders, lost links and mismatched keys. */

import { sum } from '../../../src/common/sum.ts';
import { advise, FLASH_ALL } from '../../../src/protocol/fix.ts';
import { type AlarmCode, alarmFix, alarmText, codesWith } from '../../../src/protocol/index.ts';
import { ALL_LINKS_DOWN, alarmId, type MonitorCode } from '../alarm-records.ts';
import { STRANDED_CODES } from '../alarm-traits.ts';
import { compareIds, formatList } from '../format.ts';
import { isPassive, robotsAccept } from '../guards.ts';
import { isOnCable } from '../members.ts';
import { CATCH_UP_MS } from '../records.ts';
import { type Condition, condition, type Finding } from './condition.ts';
import { type Member, nameOf, type PadFacts, type RobotFacts, type ZoneFacts } from './facts.ts';
import { HEARING_MS } from './reports.ts';
import { alarmOf, DEFECT_CODES, FORK_CODE, LINK_CODES, SUSPECT_PAD_CODES } from './take-alarms.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

const VOTELESS_CODES = codesWith('voteless');
/** How long a replaced leader may take to learn of its successor. */
const OUSTED_GRACE_MS = 2000;
/** A member reports a link as down until it has worked for 10 s. */
const LINK_RECOVERS_MS = 15_000;
/** Noise and damaged frames cause a few key mismatches, too. */
const MIN_MISMATCHES = 5;
/** As a share of a member's received frames. With a wrong key, all of them mismatch. */
const MISMATCH_SHARE = 1 / 3;

export function zoneConditions(zone: ZoneFacts, analysis: ZoneAnalysis): Condition[] {
  const members = [...zone.members];
  const found = lostLinks(members, analysis);
  if (zone.fork !== null) found.push(fork(zone, analysis));
  const leaderless = noLeader(zone, analysis);
  if (leaderless) found.push(leaderless);
  const leaders = twoLeaders(members);
  if (leaders) {
    const [one, other] = leaders;
    const inOneEpoch = one.epoch === other.epoch;
    found.push(
      condition(inOneEpoch ? 'two-leaders' : 'stale-leader', analysis, {
        member: inOneEpoch ? null : one.id,
        text: `${one.id} and ${other.id} both claim to be the leader${analysis.where}`,
        fix: inOneEpoch
          ? 'Stop the swarm, check for cloned members and restored state files, then start a new swarm (docs/run/fleet.md, A new swarm).'
          : `${one.id} cannot hear the other robots. Check its radio. Pads are still used by one robot at a time.`,
        causes: inOneEpoch ? [] : [...analysis.radioCauses, alarmId('radio-silent', one)],
      }),
    );
  }
  const misfits = keyMismatch(members, analysis.context.nowMs);
  if (misfits) found.push(condition('key-mismatch', analysis, misfits));
  return found;
}

function fork(zone: ZoneFacts, analysis: ZoneAnalysis): Condition {
  const guarded = analysis.pads.filter(robotsAccept);
  const isHeard = zone.fork === 'heard';
  const fix = alarmFix(FORK_CODE, '');
  return condition(FORK_CODE, analysis, {
    text: `${alarmText(FORK_CODE, '')}${analysis.where}`,
    fix: isHeard ? fix : advise`Bring the robots within range of each other. ${fix}`,
    effects: isHeard
      ? analysis.effectsOf(guarded, 'until the robots agree')
      : guarded.map((pad) => `Two robots could be sent onto ${nameOf(pad)}`),
    mode: [...zone.members].every((one) => one.isUnconfirmed) ? 'unconfirmed' : undefined,
  });
}

/** Each side of a fork has its own leader and members, and ignores the other's requests. */
const FORK_CONSEQUENCES: ReadonlySet<string> = new Set<MonitorCode | AlarmCode>([
  'two-leaders',
  'stale-leader',
  'no-leader',
  'no-majority',
  'not-a-member',
  'radio-silent',
  'queue-stalled',
  'long-wait',
]);

/** Makes a fork the cause of a condition that follows from it, whose own advice would mislead. */
export function blameFork(found: Condition, analysis: ZoneAnalysis): Condition {
  if (!analysis.zone?.fork || !FORK_CONSEQUENCES.has(found.code)) return found;
  const causes = [alarmId(FORK_CODE, analysis), ...(found.causes ?? [])];
  return { ...found, causes, fix: alarmFix(FORK_CODE, '') };
}

function noLeader({ leader, online, members }: ZoneFacts, zone: ZoneAnalysis): Condition | null {
  // A leader may outlast its majority, which takes at least one member that is not online.
  if (leader !== null && online === members.size) return null;
  if (leader !== null && ![...members].some((one) => one.isDown)) return null;
  const { voters, missingVoters, where, context } = zone;
  const up = voters.filter((one) => one.isUp).length;
  const guarded = zone.pads.filter(isPassive);
  const lacksMajority = missingVoters.length > 0;
  const isLed =
    leader !== null &&
    !(lacksMajority && guarded.length > 0 && !zone.mayStillRun(missingVoters[0]!));
  if (up === 0 || isLed) return null;
  if (!zone.robots.some((robot) => robot.isUp && zone.needsLeader(robot))) return null;
  const count = `${up} of ${voters.length} robots ${up === 1 ? 'is' : 'are'} online`;
  const needed = Math.floor(voters.length / 2) + 1 - up;
  const voteless = voters
    .filter((one) => one.isUp)
    .flatMap((one) => alarmOf(one, ...VOTELESS_CODES)?.id ?? []);
  const lacksVotes = needed + voteless.length > 0;
  const fix =
    needed > 0
      ? `Start at least ${needed} more ${needed === 1 ? 'robot' : 'robots'}.`
      : lacksVotes
        ? advise`Too many of them have lost their stored state. Run ${FLASH_ALL}.`
        : 'The robots probably cannot hear each other. Run "sudo roost doctor" on one of them.';
  const common = condition(needed > 0 ? 'no-majority' : 'no-leader', zone, {
    text:
      needed > 0 ? `No majority${where}: only ${count}` : `No leader${where}, although ${count}`,
    fix,
    causes: lacksMajority
      ? missingVoters.map((robot) => alarmId('member-offline', robot))
      : [...zone.radioCauses, ...(lacksVotes ? voteless : [])],
    graceMs: context.isSnapshot && lacksMajority ? 0 : context.leaderGraceMs,
  });
  if (guarded.length === 0) return common;
  const names = formatList(guarded.map(nameOf));
  return {
    ...common,
    severity: 'critical',
    fix: advise`${fix} A majority of the robots must grant each turn at ${names}.`,
    effects: zone.effectsOf(guarded, 'without a majority'),
  };
}

/** A link usually fails for many members at once, so members with the same alarm share one. */
function lostLinks(members: readonly Member[], { kind, id, context }: ZoneAnalysis): Condition[] {
  const linkAlarm = (member: Member) => alarmOf(member, ...LINK_CODES);
  const affected = members.filter((one) => linkAlarm(one) && !one.isDown);
  if (affected.length === 0) return [];
  // An outage of the broker or of the member has had its own alarm.
  const { nowMs, broker, brokerLostAtMs, startedAtMs } = context;
  const brokerBackAtMs = brokerLostAtMs > startedAtMs ? broker.sinceMs : null;
  const isRecent = (atMs: number | null): boolean =>
    atMs !== null && nowMs - atMs < CATCH_UP_MS + LINK_RECOVERS_MS;
  const mayRecover = (member: Member): boolean =>
    isRecent(brokerBackAtMs) || isRecent(member.backAtMs) || member.isUnconfirmed;
  const textOf = (member: Member) =>
    alarmOf(member, 'all-links-down') ? ALL_LINKS_DOWN : linkAlarm(member)!.reason;
  return [...Map.groupBy(affected, textOf)].map(([alarm, group]) => {
    const ids = group.map(({ id }) => id).sort(compareIds);
    const isCutOff = alarm === ALL_LINKS_DOWN;
    const names = formatList(ids);
    return condition(
      isCutOff ? 'all-links-down' : 'link-down',
      { kind, id, variant: alarm },
      {
        member: ids.length === 1 ? ids[0]! : null,
        text: `${names}: ${alarm}`,
        fix: linkAlarm(group[0]!)!.fix,
        effects: [
          isCutOff
            ? `${names} cannot take part in charging without a link`
            : 'Charging continues while another link works',
        ],
        mode: group.every(mayRecover) ? 'unconfirmed' : undefined,
      },
    );
  });
}

/**
 * Finds two members that both claim to lead. With different epochs, the older claim counts only if
 * it was repeated well after the newer one began, which excludes a frozen leader.
 */
function twoLeaders(members: readonly Member[]): [Member, Member] | null {
  const claims = members.filter((member) => member.leadsSinceMs !== null && member.isLive);
  // A gateway can deliver claims in any order.
  claims.sort(
    (one, other) =>
      (one.epoch ?? 0) - (other.epoch ?? 0) || one.leadsSinceMs! - other.leadsSinceMs!,
  );
  for (const [at, newer] of claims.entries())
    for (const older of claims.slice(0, at)) {
      const saidAgain = (older.saidAtMs ?? 0) > newer.leadsSinceMs! + OUSTED_GRACE_MS;
      if (older.epoch === newer.epoch || saidAgain) return [older, newer];
    }
  return null;
}

function keyMismatch(members: readonly Member[], nowMs: number): Finding | null {
  const suspects = members.filter(({ hearing }) => hearing.some(({ misfits }) => misfits > 0));
  const heard = suspects.map((member) => ({ member, ...hearingOf(member, nowMs) }));
  const many = heard.filter(({ misfits }) => misfits >= MIN_MISMATCHES);
  const odd = many.filter(({ misfits, taken }) => misfits >= MISMATCH_SHARE * (misfits + taken));
  if (odd.length === 0) return null;
  // If one member has the wrong key, that member sees the most mismatches.
  const worst = odd.reduce((one, other) => (other.misfits > one.misfits ? other : one)).member;
  const others = many.length === 2 ? 'one other' : `${many.length - 1} others`;
  const who = many.length === 1 ? `${worst.id} receives` : `${worst.id} and ${others} receive`;
  return {
    member: worst.id,
    text: `${who} frames that were signed with a different key`,
    fix: `Check that ${worst.id} has the same key file as the others (docs/run/keys.md). Heavy interference, or another swarm on the same radio channel, has the same effect.`,
  };
}

function hearingOf({ hearing }: Member, nowMs: number) {
  const recent = hearing.filter(({ atMs }) => nowMs - atMs <= HEARING_MS);
  const total = (key: 'misfits' | 'taken') => sum(recent.map((one) => one[key]));
  return { misfits: total('misfits'), taken: total('taken') };
}

/** The alarm that a zone's robots need more charge than its working pads can give. */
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
    queued.length > working && queued.some((one) => !one.working && !one.isUnconfirmed);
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
  if (robot.isDown || robot.held || robot.parkedBy || isOnCable(robot)) return false;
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
  return (robots.length * sum(shares)) / (shares.length || 1);
}
