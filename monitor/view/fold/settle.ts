/** Recomputes the derived values of the pads and zones that are marked dirty. */

import { isPassive } from '../guards.ts';
import type { OccupantView } from '../view.ts';
import { isSameFence, type Member, type PadFacts, type ZoneFacts } from './facts.ts';
import { forgetCleared, settleLeftBehind } from './left-behind.ts';
import { settleQueue } from './queues.ts';
import { markPadsDirty, type Registry } from './registry.ts';
import { lostOn, occupantOf } from './stays.ts';
import { alarmOf, FORK_CODE } from './take-alarms.ts';

export function settle(registry: Registry, nowMs: number): void {
  for (const zone of registry.dirtyZones) {
    settleMembership(registry, zone);
    if (settleZone(registry, zone, nowMs)) registry.touched.zones.add(zone.id);
    settleLeftBehind(registry, zone);
    settleDeputies(registry, zone);
  }
  registry.dirtyZones.clear();
  // Ending a stay marks its pad dirty again. One pass over a copy of the set is enough.
  const pads = [...registry.dirtyPads];
  for (const pad of pads) settlePad(registry, pad, nowMs);
  registry.dirtyPads.clear();
}

function settlePad(registry: Registry, pad: PadFacts, nowMs: number): void {
  const occupant = occupantOf(registry, pad, nowMs);
  const isSame = isSameOccupant(occupant, pad.occupant);
  if (!isSame) {
    pad.occupant = occupant;
    registry.touch(pad);
  }
  forgetCleared(registry, pad);
  const lost = lostOn(registry, pad);
  if (lost.join() !== pad.lost.join()) {
    pad.lost = lost;
    registry.touch(pad);
  }
  settleQueue(registry, pad, nowMs, { hasNewOccupant: !isSame });
}

/** Moving a robot may be what leaves a zone without a leader, so any guard takes that statement. */
function settleDeputies(registry: Registry, { members, leader }: ZoneFacts): void {
  for (const pad of members) {
    if (pad.kind !== 'pads' || !isPassive(pad)) continue;
    const guards = (robot: Member): boolean =>
      robot.member &&
      robot.isUp &&
      robot.pads.some((one) => one.pad === pad.id && one.lease !== undefined);
    const deputy = leader === null ? ([...members].find(guards)?.id ?? null) : null;
    if (deputy !== pad.deputy) registry.touch(pad);
    pad.deputy = deputy;
  }
}

function isSameOccupant(one: OccupantView | null, other: OccupantView | null): boolean {
  if (one === null || other === null) return one === other;
  if (one.robot !== other.robot || one.sinceMs !== other.sinceMs) return false;
  return isSameFence(one.fence, other.fence);
}

/**
 * Updates the zone's leader and online count, and returns whether anything changed.
 *
 * The leader is the one with the highest epoch among the credible claims. Offline members are
 * ignored, because a new swarm's epochs start at one again.
 */
function settleZone(registry: Registry, zone: ZoneFacts, nowMs: number): boolean {
  const members = [...zone.members];
  const live = members.filter((member) => member.isLive);
  const isBelieved = (member: Member) => isCredible(registry, member);
  const claim = highestClaim(live, isBelieved) ?? highestClaim(members, isBelieved);
  const leader = claim?.leader ?? null;
  // The epoch outlives its leader.
  const epoch = (claim ?? highestClaim(live, () => true))?.epoch ?? zone.epoch;
  const online = members.filter((one) => one.isUp).length;
  if (leader === zone.leader && epoch === zone.epoch && online === zone.online) return false;
  if (leader !== zone.leader || epoch !== zone.epoch)
    zone.leaderSinceMs = leader === null || live.length === 0 ? null : nowMs;
  Object.assign(zone, { leader, epoch, online });
  return true;
}

/** A member remembers a leader until it hears another, so the named robot's own report decides. */
function isCredible(registry: Registry, witness: Member): boolean {
  if (witness.leader === null || witness.isDown || witness.doubt !== null) return false;
  const named = registry.robots.get(witness.leader);
  if (named && (named.isDown || !named.member)) return false;
  // Robots notice that their leader is gone, but a pad does not.
  if (!named || named.epoch === null || named.doubt !== null) return witness.kind === 'robots';
  if (named.leader === named.id && named.epoch === witness.epoch) return true;
  // The winner's own report of an election may be late, above all through a gateway.
  const reportedAtMs = Math.max(named.saidAtMs ?? 0, named.leaderChangedAtMs ?? 0);
  const isNews = (witness.leaderChangedAtMs ?? 0) > reportedAtMs;
  return isNews && named.epoch > 0 && (witness.epoch ?? 0) > named.epoch;
}

function highestClaim(members: readonly Member[], counts: (member: Member) => boolean) {
  let highest: { readonly leader: string; readonly epoch: number } | null = null;
  for (const member of members) {
    const { leader, epoch } = member;
    if (leader !== null && epoch !== null && epoch > (highest?.epoch ?? -1) && counts(member))
      highest = { leader, epoch };
  }
  return highest;
}

// Decides which robots and pads belong to a zone, from the rosters that its members publish.

type Roster = Member['roster'];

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
function witnessesOf(members: readonly Member[]): Member[] {
  const reporters = members.filter(({ stale, heardAtMs }) => stale || heardAtMs !== null);
  const running = reporters.filter((one) => !one.isUnconfirmed);
  return running.length > 0 ? running : reporters;
}

/** One member's roster removes another only if there is no second witness to ask. */
function isConfirmedOut(one: Member, witnesses: readonly Member[]): boolean {
  if (!one.claimsMembership) return true;
  // A gateway publishes the states of the members behind it, so they are no separate witnesses.
  const asked = witnesses.filter(
    (other) => (other.via ?? other.id) === other.id && (other !== one || one.isLive),
  );
  return asked.length < 2 || asked.filter(({ roster }) => !belongs(one, roster)).length >= 2;
}

function newestRoster(witnesses: readonly Member[]): Roster {
  let newest: Roster = null;
  for (const { roster } of witnesses) {
    if (!roster) continue;
    // A join outranks any version, because the members of a longer history adopt the joined one.
    const joinLead: number = (roster.join?.epoch ?? 0) - (newest?.join?.epoch ?? 0);
    if (!newest || (joinLead || (roster.version ?? 0) - (newest.version ?? 0)) > 0) newest = roster;
  }
  return newest;
}

function belongs(one: Member, roster: Roster): boolean {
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
function forkAmong(witnesses: readonly Member[]): ZoneFacts['fork'] {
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
