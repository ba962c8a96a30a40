/**
 * Collects the current alarm conditions for the alarm board. In each, `text` states the problem and
 * `fix` suggests a fix. This runs four times a second, so a check allocates nothing for a healthy
 * member.
 */

import { advise, FLASH_ALL } from '../../../src/protocol/fix.ts';
import type { AlarmCode } from '../../../src/protocol/index.ts';
import type { MonitorCode } from '../alarm-records.ts';
import { DROP_REASONS } from '../telemetry.ts';
import {
  type AlarmContext,
  type Condition,
  condition,
  type ExpiringCertificate,
} from './condition.ts';
import type { Member, PadFacts, RobotFacts } from './facts.ts';
import { leftBehind } from './left-behind.ts';
import { isInMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { bridgeDown, clockDrift, ownAlarms } from './member-conditions.ts';
import { offlineCondition, outageCondition, unheardRobots } from './offline-conditions.ts';
import * as padChecks from './pad-conditions.ts';
import { alarmOf, NEW_CARD_CODES } from './take-alarms.ts';
import * as waitChecks from './wait-conditions.ts';
import { ZoneAnalysis } from './zone-analysis.ts';
import { blameFork, overload, zoneConditions } from './zone-conditions.ts';

type Check<One> = (member: One, zone: ZoneAnalysis) => Condition | null;

/** These update the facts that depend on the analysis of a zone. */
const PAD_UPDATES = [padChecks.updateStall, waitChecks.updatePassedOver, padChecks.updateMixUps];
const MEMBER_CHECKS = [offlineCondition, clockDrift];
const ROBOT_CHECKS: readonly Check<RobotFacts>[] = [
  ...MEMBER_CHECKS,
  waitChecks.criticalBattery,
  waitChecks.refusedWait,
  waitChecks.unansweredRobot,
  padChecks.mixedUpPads,
];
const PAD_CHECKS: readonly Check<PadFacts>[] = [
  ...MEMBER_CHECKS,
  padChecks.overlap,
  leftBehind,
  unheardRobots,
  padChecks.stalledQueue,
  padChecks.longStay,
  padChecks.outOfService,
  padChecks.noCharge,
  waitChecks.unansweringPad,
];

export function conditionsOf(context: AlarmContext): Condition[] {
  const { registry, broker } = context;
  // While the broker is down, the members' states are unknown.
  if (!broker.up) return [brokerDown(context)];
  const found: Condition[] = [];
  const add = (one: Condition | null) => one && found.push(one);
  if (context.thrownAway.length > 0) found.push(hostileInput(context.thrownAway));
  if (context.certificate) found.push(expiringCertificate(context.certificate));
  add(bridgeDown(context));
  const noZone = new ZoneAnalysis(null, context);
  const analyses = new Map<string | null, ZoneAnalysis>();
  for (const zone of registry.zones.values()) {
    const analysis = new ZoneAnalysis(zone, context);
    analyses.set(zone.id, analysis);
    add(outageCondition(zone, analysis));
    add(overload(zone, analysis));
    found.push(...zoneConditions(zone, analysis));
  }
  // The checks change no facts, so their order does not matter.
  for (const pad of registry.pads.values())
    for (const update of PAD_UPDATES) update(pad, analyses.get(pad.zone) ?? noZone);
  const run = <One extends Member>(members: Iterable<One>, checks: readonly Check<One>[]) => {
    for (const member of members) {
      if (!member.member && member.isUnconfirmed) continue;
      const analysis = analyses.get(member.zone) ?? noZone;
      if (member.alarms.length > 0) found.push(...ownAlarms(member, analysis));
      for (const check of member.member ? checks : []) add(check(member, analysis));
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

const WINDOW_MS = 60_000;

/** Tracks the reasons for which the monitor dropped messages in the last minute. */
export class HostileInput {
  private readonly counts = new Map<string, number>();
  private readonly grownAtMs = new Map<string, number>();

  /** Only `DROP_REASONS` count. Other reasons, such as overload, are not the sender's fault. */
  note(dropped: Readonly<Record<string, number>>, nowMs: number): void {
    for (const reason of DROP_REASONS) {
      const count = dropped[reason] ?? 0;
      if (count > (this.counts.get(reason) ?? 0)) this.grownAtMs.set(reason, nowMs);
      this.counts.set(reason, count);
    }
  }

  lately(nowMs: number): string[] {
    return [...this.grownAtMs]
      .filter(([, atMs]) => nowMs - atMs < WINDOW_MS)
      .map(([reason]) => reason)
      .sort();
  }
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
  if (code === 'program-unavailable' && member?.software?.trial) return member.isUp;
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
      (one) => !one.member && one.isUp && !one.roster?.removed?.includes(one.id),
    )
  );
}
