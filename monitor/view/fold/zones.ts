/**
 * Determines a zone's leader: the one with the highest epoch that any online member reports.
 *
 * Offline members are ignored, because a new swarm's epochs start at one again.
 */
import { isLive, type MemberFacts, type ZoneFacts } from './facts.ts';
import type { Roll } from './roll.ts';

/** Updates the zone's leader and online count, and returns whether anything changed. */
export function settleZone(roll: Roll, zone: ZoneFacts, nowMs: number): boolean {
  const members = [...zone.members];
  const live = members.filter((member) => isLive(member));
  const claim =
    highestClaim(live) ?? highestClaim(members.filter(({ online }) => online !== false));
  const isOff = claim !== null && roll.robots.get(claim.leader)?.online === false;
  const leader = claim === null || isOff ? null : claim.leader;
  // The epoch outlives its leader.
  const epoch = claim?.epoch ?? zone.epoch;
  const online = members.filter((member) => member.online === true).length;
  if (leader === zone.leader && epoch === zone.epoch && online === zone.online) return false;
  if (leader !== zone.leader || epoch !== zone.epoch)
    zone.leaderSinceMs = leader === null || live.length === 0 ? null : nowMs;
  Object.assign(zone, { leader, epoch, online });
  return true;
}

function highestClaim(members: readonly MemberFacts[]) {
  let highest: { readonly leader: string; readonly epoch: number } | null = null;
  for (const { leader, epoch } of members)
    if (leader !== null && epoch !== null && epoch > (highest?.epoch ?? -1))
      highest = { leader, epoch };
  return highest;
}
