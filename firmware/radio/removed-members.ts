/** The members that still have a number, but that the swarm file no longer lists. */

import {
  listedPads,
  listedRobots,
  type MemberIndex,
  memberIds,
  type Roster,
} from '../../src/protocol/index.ts';

export function removedMembers(roster: Roster): ReadonlySet<MemberIndex> {
  const listed = new Set([...listedRobots(roster), ...listedPads(roster)].map(({ id }) => id));
  return new Set(memberIds(roster).flatMap((id, member) => (listed.has(id) ? [] : member)));
}
