/** While maintenance makes progress, the alarms that belong to it are shown, but not notified. */
import type { AlarmCode } from '../../../src/protocol/index.ts';
import type { MonitorCode } from '../alarm-records.ts';
import type { Condition } from './condition.ts';
import { isUp } from './facts.ts';
import { isInMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { alarmOf, NEW_CARD_CODES } from './take-alarms.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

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

export function deferInMaintenance(found: Condition, analysis: ZoneAnalysis): Condition {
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
