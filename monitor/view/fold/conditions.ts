/**
 * Collects the current alarm conditions for the alarm board. In each, `text` states the problem and
 * `fix` suggests a fix. This runs four times a second, so a check allocates nothing for a healthy
 * member.
 */

import { advise, FLASH_ALL } from '../../../src/protocol/fix.ts';
import type { AlarmCode } from '../../../src/protocol/index.ts';
import type { MonitorCode } from '../alarm-records.ts';
import type { AlarmContext, ExpiringCertificate } from './alarm-context.ts';
import { bridgeDown } from './bridge-conditions.ts';
import { type Condition, condition } from './condition.ts';
import { isUnconfirmed, isUp, type PadFacts, type RobotFacts } from './facts.ts';
import { leftBehind } from './left-behind.ts';
import { isInMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { clockDrift, ownAlarms } from './member-conditions.ts';
import { offlineCondition, outageCondition } from './offline-conditions.ts';
import {
  longStay,
  mixedUpPads,
  noCharge,
  outOfService,
  overlap,
  stalledQueue,
  updateMixUps,
  updateStall,
} from './pad-conditions.ts';
import { unansweredRobot, unansweringPad, updatePassedOver } from './radio-conditions.ts';
import { alarmOf, NEW_CARD_CODES } from './take-alarms.ts';
import { unheardRobots } from './unheard-robots.ts';
import { criticalBattery, refusedWait } from './wait-conditions.ts';
import { ZoneAnalysis } from './zone-analysis.ts';
import { blameFork, overload, zoneConditions } from './zone-conditions.ts';

type Check<Member> = (member: Member, zone: ZoneAnalysis) => Condition | null;

/** These update the facts that depend on the analysis of a zone. */
const PAD_UPDATES = [updateStall, updatePassedOver, updateMixUps];
const MEMBER_CHECKS = [offlineCondition, clockDrift];
const ROBOT_CHECKS: readonly Check<RobotFacts>[] = [
  ...MEMBER_CHECKS,
  criticalBattery,
  refusedWait,
  unansweredRobot,
  mixedUpPads,
];
const PAD_CHECKS: readonly Check<PadFacts>[] = [
  ...MEMBER_CHECKS,
  overlap,
  leftBehind,
  unheardRobots,
  stalledQueue,
  longStay,
  outOfService,
  noCharge,
  unansweringPad,
];

export function conditionsOf(context: AlarmContext): Condition[] {
  const { registry, broker } = context;
  // While the broker is down, the members' states are unknown.
  if (!broker.up) return [brokerDown(context)];
  const found: Condition[] = [];
  if (context.thrownAway.length > 0) found.push(hostileInput(context.thrownAway));
  if (context.certificate) found.push(expiringCertificate(context.certificate));
  const bridge = bridgeDown(context);
  if (bridge) found.push(bridge);
  const noZone = new ZoneAnalysis(null, context);
  const analyses = new Map<string | null, ZoneAnalysis>();
  for (const zone of registry.zones.values()) {
    const analysis = new ZoneAnalysis(zone, context);
    analyses.set(zone.id, analysis);
    const outage = outageCondition(zone, analysis);
    if (outage) found.push(outage);
    const overloaded = overload(zone, analysis);
    if (overloaded) found.push(overloaded);
    found.push(...zoneConditions(zone, analysis));
  }
  // The checks change no facts, so their order does not matter.
  for (const pad of registry.pads.values())
    for (const update of PAD_UPDATES) update(pad, analyses.get(pad.zone) ?? noZone);
  const run = <Member extends RobotFacts | PadFacts>(
    members: Iterable<Member>,
    checks: readonly Check<Member>[],
  ) => {
    for (const member of members) {
      if (!member.member && isUnconfirmed(member)) continue;
      const analysis = analyses.get(member.zone) ?? noZone;
      if (member.alarms.length > 0) found.push(...ownAlarms(member, analysis));
      for (const check of member.member ? checks : []) {
        const one = check(member, analysis);
        if (one) found.push(one);
      }
    }
  };
  run(registry.pads.values(), PAD_CHECKS);
  run(registry.robots.values(), ROBOT_CHECKS);
  return found.map((one) => {
    const analysis = analyses.get(one.zone) ?? noZone;
    return deferInMaintenance(blameFork(one, analysis), analysis);
  });
}

function brokerDown(context: AlarmContext): Condition {
  const { broker, brokerLostAtMs, startedAtMs, brokerOutageEffects = [] } = context;
  const { reason, sinceMs, effect } = broker;
  const wasUp = brokerLostAtMs > startedAtMs;
  return condition('broker-down', null, {
    text: `No connection to the broker${reason === null ? '' : `: ${reason}`}`,
    fix: advise`Check that the broker is running, and that this computer can reach it. With a hub, ${FLASH_ALL} restarts it.`,
    effects: [
      ...(effect === undefined ? [] : brokerOutageEffects.map((one) => one.replace(/\.$/, ''))),
      wasUp
        ? 'All robots and pads show their last known state'
        : 'The state of all robots and pads is unknown',
    ],
    sinceMs,
  });
}

function expiringCertificate(certificate: ExpiringCertificate): Condition {
  const { broker, isAuthority, lastDay, hasHub } = certificate;
  return condition('certificate-expiring', null, {
    text: `The ${isAuthority ? 'CA certificate' : 'certificate'} of ${broker} is only valid until ${lastDay}`,
    fix: hasHub
      ? advise`To renew it, run ${FLASH_ALL} on your computer.`
      : 'Renew the certificate, and restart the broker (docs/reference/without-hub.md).',
    effects: ['After that date, robots and pads cannot connect to this broker'],
  });
}

function hostileInput(reasons: readonly string[]): Condition {
  return condition('hostile-input', null, {
    text: `Invalid messages are being published on this swarm's topics (${reasons.join(', ')})`,
    fix: 'After an update, install the same version on all robots, pads and the monitor. Otherwise, check which clients may publish to the broker (docs/reference/without-hub.md).',
  });
}

/** None of these is about safety, a blocked pad or a battery. */
const EXPECTED: ReadonlySet<string> = new Set<AlarmCode | MonitorCode>([
  ...NEW_CARD_CODES,
  'not-a-member',
  'no-majority',
  'no-leader',
  'stale-leader',
  'key-mismatch',
  'wire-version-mismatch',
  'member-never-connected',
  'member-stopped',
]);

/** While maintenance makes progress, the alarms that belong to it are shown, but not notified. */
function deferInMaintenance(found: Condition, analysis: ZoneAnalysis): Condition {
  const { zone, context } = analysis;
  const isUnderWay = zone !== null && isInMaintenance(zone, context.nowMs);
  return isUnderWay && isExpected(found, analysis) ? { ...found, deferred: true } : found;
}

function isExpected({ code, member: id, pad }: Condition, zone: ZoneAnalysis): boolean {
  const { robots, pads } = zone.context.registry;
  const member = robots.get(id ?? '') ?? pads.get(id ?? '');
  // The owner sees this error in the terminal, and the board is about to roll back.
  if (code === 'program-unavailable' && member?.software?.trial) return isUp(member);
  if (!EXPECTED.has(code)) return false;
  if (!member) return true;
  if (member.kind === 'robots') {
    // A robot that is no member yet has no separate alarm for its battery.
    const isFlat = (member.battery ?? 100) <= zone.rulesOf(member).criticalBelow;
    if (pad !== null || isFlat || alarmOf(member, 'battery-critical')) return false;
  }
  if (code !== 'member-stopped' || member.stopped === UPDATE_REASON) return true;
  // A renamed robot is stopped until its new ID is added.
  return (
    member.kind === 'robots' &&
    [...zone.zone!.members].some(
      (one) => !one.member && isUp(one) && !one.roster?.removed?.includes(one.id),
    )
  );
}
