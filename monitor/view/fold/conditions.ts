/**
 * Collects the current alarm conditions for the alarm board. In each, `text` states the problem and
 * `mend` suggests a fix. This runs four times a second, so a check allocates nothing for a healthy
 * member.
 */
import type { Condition } from './alarm-board.ts';
import { type AlarmContext, type ExpiringCertificate, NO_SUBJECT } from './alarm-context.ts';
import { isUnconfirmed, type PadFacts, type RobotFacts } from './facts.ts';
import { leftBehind } from './left-behind.ts';
import { clockDrift, ownAlarms } from './member-conditions.ts';
import { mixedUpPads } from './mixed-up-pads.ts';
import { offlineCondition, outageCondition } from './offline-conditions.ts';
import { overload } from './overload.ts';
import { longStay, noCharge, outOfService, overlap, stalledQueue } from './pad-conditions.ts';
import { unansweredRobot, unansweringPad } from './radio-conditions.ts';
import { criticalBattery, refusedWait } from './wait-conditions.ts';
import { ZoneAnalysis } from './zone-analysis.ts';
import { blameFork, zoneConditions } from './zone-conditions.ts';

type Check<Member> = (member: Member, zone: ZoneAnalysis) => Condition | null;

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
  const run = <Member extends RobotFacts | PadFacts>(
    members: Iterable<Member>,
    checks: readonly Check<Member>[],
  ) => {
    for (const member of members) {
      if (!member.member && isUnconfirmed(member)) continue;
      const analysis = analyses.get(member.zone) ?? noZone;
      if (member.alarms.length > 0) found.push(...ownAlarms(member, analysis));
      for (const check of member.member ? checks : []) {
        const condition = check(member, analysis);
        if (condition) found.push(condition);
      }
    }
  };
  run(registry.pads.values(), PAD_CHECKS);
  run(registry.robots.values(), ROBOT_CHECKS);
  return found.map((condition) => blameFork(condition, registry.zones.get(condition.zone ?? '')));
}

function brokerDown({ broker, brokerLostAtMs, startedAtMs }: AlarmContext): Condition {
  const { reason, sinceMs, effect } = broker;
  const wasUp = brokerLostAtMs > startedAtMs;
  return {
    ...NO_SUBJECT,
    id: 'broker-down',
    kind: 'broker-down',
    code: 'broker-down',
    severity: 'critical',
    text: `No connection to the broker${reason === null ? '' : `: ${reason}`}`,
    mend: 'Check that the broker is running, and that this computer can reach it. With a hub, "roost flash --all" restarts it.',
    effects: [
      ...(effect === undefined ? [] : [effect.replace(/\.$/, '')]),
      wasUp
        ? 'All robots and pads show their last known state'
        : 'The state of all robots and pads is unknown',
    ],
    graceMs: 1000,
    holdMs: 0,
    sinceMs,
  };
}

function expiringCertificate(certificate: ExpiringCertificate): Condition {
  const { broker, isAuthority, lastDay, hasHub } = certificate;
  return {
    ...NO_SUBJECT,
    id: 'certificate-expiring',
    // Released clients know a fixed list of kinds, and `broker-down` would announce an outage.
    kind: 'key-mismatch',
    code: 'certificate-expiring',
    severity: 'warning',
    text: `The ${isAuthority ? 'CA certificate' : 'certificate'} of ${broker} is only valid until ${lastDay}`,
    mend: hasHub
      ? 'To renew it, run "roost flash --all" on your computer.'
      : 'Renew the certificate, and restart the broker (docs/run/broker.md).',
    effects: ['After that date, robots and pads cannot connect to this broker'],
    graceMs: 0,
    holdMs: 0,
  };
}

function hostileInput(reasons: readonly string[]): Condition {
  return {
    ...NO_SUBJECT,
    id: 'hostile-input',
    kind: 'hostile-input',
    code: 'hostile-input',
    severity: 'warning',
    text: `Invalid messages are being published on this swarm's topics (${reasons.join(', ')})`,
    mend: 'After an update, install the same version on all robots, pads and the monitor. Otherwise, check which clients may publish to the broker (docs/run/broker.md).',
    graceMs: 0,
    holdMs: 0,
  };
}
