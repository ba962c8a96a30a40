/**
 * A robot that stopped responding on a pad or on its way, as the controller or the leader reports it.
 * The alarm belongs to the pad, so it stays the same when the leader changes.
 */

import { advise, roost } from '../../../src/protocol/fix.ts';
import { alarmId } from '../alarm-records.ts';
import { isPassive } from '../guards.ts';
import type { PadReport } from '../telemetry.ts';
import { type Condition, condition } from './condition.ts';
import type { ListedAlarm, Member, PadFacts, ZoneFacts } from './facts.ts';
import type { Registry } from './registry.ts';
import { noteElsewhere } from './stays.ts';
import { LEFT_ON_PAD } from './take-alarms.ts';
import { isGuard } from './token.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** A guard that was away has an outdated record, until the robot that it names has answered. */
const ANSWER_MS = 60_000;

export function settleLeftBehind(registry: Registry, { members, leader }: ZoneFacts): void {
  for (const pad of members) {
    if (pad.kind !== 'pads') continue;
    const speaker = isPassive(pad)
      ? (registry.robots.get(leader ?? '') ?? standIn(pad, members))
      : pad;
    if (!speaker) continue;
    // A robot that names another leader must not silence the one that is still leading.
    const rivals =
      speaker === pad ? [] : [...members].filter((one) => one.leader === one.id && one.isLive);
    const reporter = [speaker, ...rivals].find((one) => reportOf(one, pad)) ?? speaker;
    const alarm = reportOf(reporter, pad);
    const report = alarm ? { robot: alarm.robot ?? null, reporter } : null;
    if (report?.robot !== pad.leftBehind?.robot) {
      registry.touch(pad);
      registry.dirtyPads.add(pad);
    }
    pad.leftBehind = report;
  }
}

/** Without a leader, any robot may report. Otherwise the last report stands until its robot is back. */
function standIn(pad: PadFacts, members: ZoneFacts['members']): Member | undefined {
  const running = [...members].filter((one) => one.member && one.isUp);
  return (
    running.find((one) => one.kind === 'robots' && reportOf(one, pad)) ??
    running.find(({ id }) => id === pad.leftBehind?.robot)
  );
}

function reportOf({ id, alarms }: Member, pad: PadFacts): ListedAlarm | undefined {
  return alarms.find(
    ({ code, from, pad: about = id }) =>
      code === LEFT_ON_PAD && from === 'state' && about === pad.id,
  );
}

/** The reports of the pad's running guards that record a robot from its grant. */
export function recordsOf(registry: Registry, pad: PadFacts): [guard: string, PadReport][] {
  return [...registry.membersIn(pad.zone)]
    .filter((member) => isGuard(member, pad) && member.isUp)
    .flatMap(({ id, pads }): [string, PadReport][] => {
      const report = pads.find((one) => one.pad === pad.id);
      return report?.cleared ? [[id, report]] : [];
    });
}

/** A robot that is down cannot report that a person has removed it, but the pad's guards do. */
export function forgetCleared(registry: Registry, pad: PadFacts): void {
  for (const id of pad.lastOn) {
    const robot = registry.robots.get(id);
    if (robot?.isDown && hasCleared(registry, pad, id)) noteElsewhere(registry, robot);
  }
}

/** Whether the guards contradict the last report of a robot that is down, that it blocks a pad. */
export function isAccountedFor(
  member: Member,
  named: string | undefined,
  { pads, context }: ZoneAnalysis,
): boolean {
  if (!member.isDown) return false;
  const blocked = pads.filter(({ id }) => id === (named ?? id));
  return (
    blocked.some((pad) => hasCleared(context.registry, pad, member.id)) &&
    blocked.every(({ leftBehind }) => leftBehind?.robot !== member.id)
  );
}

function hasCleared(registry: Registry, pad: PadFacts, id: string): boolean {
  if (pad.leftBehind?.robot === id) return false;
  const records = recordsOf(registry, pad);
  // A state that lacks the robot's current lease is about its previous turn.
  const agreeing = records.filter(
    ([guard, { cleared, lease }]) =>
      cleared!.includes(id) && (lease === id || pad.grants.get(guard) !== id),
  );
  return agreeing.length * 2 > records.length;
}

export function leftBehind(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  if (pad.leftBehind === null || (pad.isDown && pad.isAcknowledged)) return null;
  const { id } = pad;
  const { robot, reporter } = pad.leftBehind;
  const facts = zone.context.registry.robots.get(robot ?? '');
  // The robot's own alarm came first, and already names the pad or a corridor that leads to it.
  const isKnown =
    facts !== undefined && (pad.lastOn.has(facts.id) || (facts.isDown && facts.corridors.size > 0));
  const isDisputed = facts?.isLive && !isKnown && (facts.place === 'away' || facts.stay !== null);
  return condition(LEFT_ON_PAD, pad, {
    text: `${robot ?? 'A robot'} may still be ${pad.corridor ? `in corridor ${id}` : `on pad ${id} or in front of it`}`,
    fix: advise`Switch ${robot ?? 'that robot'} on, or move it out of the way and run ${roost('release', id, robot)}.`,
    effects: zone.effectsOf([pad], 'until it is clear', facts),
    causes: [
      ...(isKnown ? [alarmId('member-offline', facts)] : []),
      ...(pad.isDown ? [alarmId('member-offline', pad)] : []),
    ],
    graceMs: isDisputed && !zone.context.isSnapshot ? ANSWER_MS : undefined,
    mode: reporter.isUnconfirmed ? 'unconfirmed' : undefined,
  });
}
