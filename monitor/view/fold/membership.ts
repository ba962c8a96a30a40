/** Decides which robots and pads belong to a zone, from the rosters that its members publish. */
import type { MemberFacts, ZoneFacts } from './facts.ts';
import { markPadsDirty, type Registry } from './registry.ts';
import { alarmOf, FORK_CODE } from './take-alarms.ts';

type Roster = MemberFacts['roster'];

export function settleMembership(registry: Registry, zone: ZoneFacts): void {
  const witnesses = witnessesOf([...zone.members]);
  const roster = newestRoster(witnesses);
  zone.fork = forkAmong(witnesses);
  const voters = roster?.robots ? new Set(Object.keys(roster.robots)) : null;
  zone.roster = voters;
  for (const one of zone.members) {
    const isDeleted = registry.deleted.has(one.id) && !one.isUp;
    const isListed = belongs(one, roster);
    const isDisputed =
      !isListed &&
      (zone.fork === null
        ? !registry.deleted.has(one.id) && !isConfirmedOut(one, witnesses)
        : witnesses.some((other) => other.roster !== null && belongs(one, other.roster)));
    if (isDisputed && one.kind === 'robots') voters?.add(one.id);
    // A robot counts in majorities until it is removed, but no robot uses a pad that is not listed.
    const member = (isListed || isDisputed) && !(isDeleted && one.kind === 'pads');
    const isGone = isDeleted && !member;
    if (one.member === member && one.isGone === isGone) continue;
    Object.assign(one, { member, isGone });
    registry.names.markDirty();
    registry.touch(one);
    registry.touched.zones.add(zone.id);
    markPadsDirty(registry, one);
  }
}

/** Running members decide, because a retained roster may be that of an earlier swarm. */
function witnessesOf(members: readonly MemberFacts[]): MemberFacts[] {
  const reporters = members.filter(({ stale, heardAtMs }) => stale || heardAtMs !== null);
  const running = reporters.filter((one) => !one.isUnconfirmed);
  return running.length > 0 ? running : reporters;
}

/** One member's roster removes another only if there is no second witness to ask. */
function isConfirmedOut(one: MemberFacts, witnesses: readonly MemberFacts[]): boolean {
  if (!one.claimsMembership) return true;
  // A gateway publishes the states of the members behind it, so they are no separate witnesses.
  const asked = witnesses.filter(
    (other) => (other.via ?? other.id) === other.id && (other !== one || one.isLive),
  );
  return asked.length < 2 || asked.filter(({ roster }) => !belongs(one, roster)).length >= 2;
}

function newestRoster(witnesses: readonly MemberFacts[]): Roster {
  let newest: Roster = null;
  for (const { roster } of witnesses) {
    if (!roster) continue;
    // A join outranks any version, because the members of a longer history adopt the joined one.
    const joinLead: number = (roster.join?.epoch ?? 0) - (newest?.join?.epoch ?? 0);
    if (!newest || (joinLead || (roster.version ?? 0) - (newest.version ?? 0)) > 0) newest = roster;
  }
  return newest;
}

function belongs(one: MemberFacts, roster: Roster): boolean {
  const { id, kind, expected, claimsMembership } = one;
  const { robots, removed = [], retired = [], join } = roster ?? {};
  // After a join, the swarm file brings back the members that only one side had removed.
  if (expected && join?.out?.includes(id)) return true;
  if (removed.includes(id) || retired.includes(id)) return false;
  if (!robots) return claimsMembership;
  // A member that was taken back while it was off has not learned that yet.
  if (kind === 'pads' || Object.hasOwn(robots, id)) return claimsMembership || one.isDown;
  // Visitors are in no roster.
  return !expected && claimsMembership;
}

/** `witnesses` are the running members, or all of them if none runs. */
function forkAmong(witnesses: readonly MemberFacts[]): ZoneFacts['fork'] {
  if (witnesses.some((one) => alarmOf(one, FORK_CODE))) return 'heard';
  const names = new Map<number | undefined, string>();
  for (const one of witnesses) {
    const { history } = one;
    const version = one.roster?.version;
    if (history === null || one.isUnconfirmed) continue;
    if ((names.get(version) ?? history) !== history) return 'unheard';
    names.set(version, history);
  }
  return null;
}
