/** Alarm conditions of a whole zone: no leader, two leaders, total silence and mismatched keys. */
import { compareIds } from '../order.ts';
import type { Condition } from './alarm-board.ts';
import { type AlarmContext, NO_SUBJECT } from './alarm-context.ts';
import { isAcknowledged, isLive, type MemberFacts, nameOf, type ZoneFacts } from './facts.ts';
import { isRedundancyAlarm, mayComeBack, silentTogether } from './member-conditions.ts';

/** How long a replaced leader may take to learn of its successor. */
const OUSTED_GRACE_MS = 2000;
const MAX_NAMED = 4;
const HEARING_MS = 60_000;
const ALL_SILENT_GRACE_MS = 1000;
/** Noise and damaged frames cause a few key mismatches, too. */
const MIN_MISMATCHES = 5;
/** As a share of a member's received frames. With a wrong key, all of them mismatch. */
const MISMATCH_SHARE = 1 / 3;

export function zoneConditions(zone: ZoneFacts, context: AlarmContext): Condition[] {
  const about = { ...NO_SUBJECT, zone: zone.id };
  const members = [...zone.members];
  // Messages name the zone only if there are several.
  const many = context.registry.zones.size > 1;
  const name = many ? ` zone ${zone.id}` : '';
  const found: Condition[] = [];
  const known = members.filter(({ kind }) => kind === 'robots');
  const robots = known.filter(({ online }) => online === true);
  if (zone.leader === null && robots.length > 0) {
    const guarded = members.flatMap(({ kind, id }) => {
      const pad = kind === 'pads' ? context.registry.pads.get(id) : undefined;
      return pad?.guard === 'robots' ? [nameOf(pad)] : [];
    });
    const attendance = `more than half of the robots have to run and hear each other; ${robots.length} of ${known.length} are on`;
    found.push({
      ...about,
      id: `no-leader:${zone.id}`,
      kind: 'no-leader',
      ...leaderlessTexts(name, guarded, attendance),
      graceMs: context.leaderGraceMs,
      holdMs: 0,
    });
  }
  const leaders = twoLeaders(members);
  if (leaders) {
    const [one, other] = leaders;
    const inOneEpoch = one.epoch === other.epoch;
    found.push({
      ...about,
      id: `two-leaders:${zone.id}`,
      kind: 'two-leaders',
      severity: inOneEpoch ? 'critical' : 'warning',
      text: `${one.id} and ${other.id} both say that they lead${name}`,
      mend: inOneEpoch
        ? 'Stop the swarm. Two programs may run as the same robot, or a card was copied: find out, then start a new swarm (docs/run/operating.md, A new swarm).'
        : `${one.id} does not hear the others: look at its radio. It can do no harm.`,
      graceMs: 0,
      holdMs: 10_000,
    });
  }
  const silent = silentTogether(zone).filter((member) => !isAcknowledged(member));
  if (silent.length > 0 && !silent.some((member) => mayComeBack(member, context))) {
    const isOrderly = silent.every(({ stopped }) => stopped !== null);
    found.push({
      ...about,
      id: `all-silent:${zone.id}`,
      kind: 'member-silent',
      severity: isOrderly ? 'warning' : 'critical',
      text: isOrderly
        ? `${many ? `Zone ${zone.id}` : 'The swarm'} is switched off`
        : `All robots and pads${many ? ` of${name}` : ''} are silent`,
      mend: isOrderly
        ? 'Start its robots and pads when you want them to work.'
        : 'Look at what they share: power, network, or the computer that they run on.',
      graceMs: ALL_SILENT_GRACE_MS,
      holdMs: 0,
    });
  }
  const misfits = keyMismatch(members, context.nowMs);
  if (misfits) found.push({ ...about, id: `key-mismatch:${zone.id}`, ...misfits });
  return [...found, ...lostRedundancy(zone)];
}

/** A link usually fails for many members at once, so members with the same alarm share one. */
function lostRedundancy({ id: zone, members }: ZoneFacts): Condition[] {
  const affected = [...members].filter(
    ({ alarm, online }) => online !== false && isRedundancyAlarm(alarm),
  );
  return [...Map.groupBy(affected, ({ alarm }) => alarm!)].map(([alarm, group]) => {
    const ids = group.map(({ id }) => id).sort(compareIds);
    const more = ids.length > MAX_NAMED ? ` and ${ids.length - MAX_NAMED} more` : '';
    const isCutOff = alarm.endsWith('all links are down');
    const effect = isCutOff
      ? 'A member without a link takes no part in charging.'
      : 'Charging continues while another link works.';
    return {
      ...NO_SUBJECT,
      zone,
      member: ids.length === 1 ? ids[0]! : null,
      id: `member-alarm:${zone}:${alarm}`,
      kind: 'member-alarm',
      severity: isCutOff ? 'critical' : 'warning',
      text: `${ids.slice(0, MAX_NAMED).join(', ')}${more}: ${alarm}`,
      mend: `${effect} Run roost doctor on an affected member to test each link (docs/run/redundancy.md).`,
      graceMs: 0,
      holdMs: 2000,
    };
  });
}

/**
 * A controller serves robots without a leader. `guarded` lists the pads and corridors without one.
 */
function leaderlessTexts(zoneName: string, guarded: readonly string[], attendance: string) {
  if (guarded.length === 0)
    return {
      severity: 'warning',
      text: `No robot leads${zoneName}, so each pad calls the robots itself`,
      mend: `Pads with a controller need no leader. To elect one, ${attendance}.`,
    } as const;
  const more = guarded.length > 1 ? ` and ${guarded.length - 1} more` : '';
  return {
    severity: 'critical',
    text: `No robot leads${zoneName}: a majority is missing, and robots need it to use ${guarded[0]}${more}`,
    mend: `Start more robots, or check their radios: ${attendance}.`,
  } as const;
}

/**
 * Finds two members that both claim to lead. With different epochs, the older claim counts only if
 * it was repeated well after the newer one began, which excludes a frozen leader.
 */
function twoLeaders(members: readonly MemberFacts[]): [MemberFacts, MemberFacts] | null {
  const claims = members.filter((member) => member.leadsSinceMs !== null && isLive(member));
  claims.sort((one, other) => one.leadsSinceMs! - other.leadsSinceMs!);
  for (const [at, newer] of claims.entries())
    for (const older of claims.slice(0, at)) {
      const saidAgain = (older.heardAtMs ?? 0) > newer.leadsSinceMs! + OUSTED_GRACE_MS;
      if (older.epoch === newer.epoch || saidAgain) return [older, newer];
    }
  return null;
}

function keyMismatch(members: readonly MemberFacts[], nowMs: number) {
  const heard = members.map((member) => ({ member, ...hearingOf(member, nowMs) }));
  const many = heard.filter(({ misfits }) => misfits >= MIN_MISMATCHES);
  const odd = many.filter(({ misfits, taken }) => misfits >= MISMATCH_SHARE * (misfits + taken));
  if (odd.length === 0) return null;
  // If one member has the wrong key, that member sees the most mismatches.
  const worst = odd.reduce((one, other) => (other.misfits > one.misfits ? other : one)).member;
  const others = many.length === 2 ? 'one other' : `${many.length - 1} others`;
  const who = many.length === 1 ? `${worst.id} hears` : `${worst.id} and ${others} hear`;
  return {
    member: worst.id,
    kind: 'key-mismatch',
    severity: 'warning',
    text: `${who} messages under another key`,
    mend: `Give ${worst.id} the same key file as the others (docs/run/keys.md). Another swarm on the same radio channel looks like this, too.`,
    graceMs: 0,
    holdMs: 10_000,
  } as const;
}

function hearingOf({ hearing }: MemberFacts, nowMs: number) {
  while (hearing.length > 0 && nowMs - hearing[0]!.atMs > HEARING_MS) hearing.shift();
  let misfits = 0;
  let taken = 0;
  for (const one of hearing) {
    misfits += one.misfits;
    taken += one.taken;
  }
  return { misfits, taken };
}
