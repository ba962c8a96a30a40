/** Recomputes the derived values of the pads and zones that are marked dirty. */

import { isPassive } from '../guards.ts';
import type { OccupantView } from '../view.ts';
import { isSameFence, type MemberFacts, type PadFacts, type ZoneFacts } from './facts.ts';
import { forgetCleared, settleLeftBehind } from './left-behind.ts';
import { settleMembership } from './membership.ts';
import { settleQueue } from './queues.ts';
import type { Registry } from './registry.ts';
import { lostOn, occupantOf } from './stays.ts';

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
    const guards = (robot: MemberFacts): boolean =>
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
  const isBelieved = (member: MemberFacts) => isCredible(registry, member);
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
function isCredible(registry: Registry, witness: MemberFacts): boolean {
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

function highestClaim(members: readonly MemberFacts[], counts: (member: MemberFacts) => boolean) {
  let highest: { readonly leader: string; readonly epoch: number } | null = null;
  for (const member of members) {
    const { leader, epoch } = member;
    if (leader !== null && epoch !== null && epoch > (highest?.epoch ?? -1) && counts(member))
      highest = { leader, epoch };
  }
  return highest;
}
