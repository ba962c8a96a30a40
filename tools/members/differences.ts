/**
 * The changes that make the members of a running zone match its swarm file. They follow from the
 * file and the members' states, so an interrupted run is continued by the next one.
 */

import type { ZoneLock } from '../../firmware/config/index.ts';
import type { RobotEntry } from '../../src/protocol/index.ts';
import { allRobots, listedPads, memberOf, type Roster } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { newestRoster, type ZoneStates } from '../client/zone-states.ts';
import { JOIN_LINE, joinOrder, returningAfterJoin } from './histories.ts';
import { repairFor } from './repair.ts';

export interface Wanted {
  readonly roster: Roster;
  /** A member that `roost member remove` took out keeps its line, so a line alone is no return. */
  readonly returning: readonly string[];
  /** The members whose removal the owner has confirmed. */
  readonly leaving: readonly string[];
  /** The robots whose rank was edited in the file. */
  readonly reranked?: readonly string[] | undefined;
}

export function wantedOf(roster: Roster, lock: ZoneLock | null | undefined): Wanted {
  const leaving = (lock?.members ?? []).filter(({ unlisted }) => unlisted).map(({ id }) => id);
  return { roster, returning: lock?.returning ?? [], leaving, reranked: lock?.reranked };
}

/** The robots that the file lists as voters. */
export function listedVoters(roster: Roster): RobotEntry[] {
  return allRobots(roster).filter(({ visitor, unlisted }) => !visitor && !unlisted);
}

/**
 * Changes that strengthen the majority come first, so that fewer of the others must be forced. Pads
 * come last, because a leader whose line is deleted may not know them.
 */
export function differences(wanted: Wanted, states: ZoneStates): MemberOrder[] {
  const { roster, leaving, reranked = [] } = wanted;
  const newest = newestRoster(states, roster);
  const { robots: ranks, removed = [], retired = [] } = newest;
  const returning = [
    ...wanted.returning,
    ...returningAfterJoin(newest, roster),
    ...ifAllOut(listedVoters(roster), removed),
    ...ifAllOut(
      listedPads(roster).filter(({ corridor }) => !corridor),
      retired,
    ),
  ];
  const isMember = ({ id }: RobotEntry): boolean => Object.hasOwn(ranks, id);
  const listed = listedVoters(roster).filter(
    (robot) => isMember(robot) || !removed.includes(robot.id) || returning.includes(robot.id),
  );
  const blank = listed.filter(isMember).filter(({ id }) => states.get(id)?.standing === 'outsider');
  const removals = (members: readonly Pick<RobotEntry, 'id' | 'unlisted'>[]): MemberOrder[] =>
    members
      .filter(({ id, unlisted }) => unlisted && leaving.includes(id))
      .sort((a, b) => Number(states.has(a.id)) - Number(states.has(b.id)))
      .map(({ id }) => ({ how: 'remove', id }));
  const padsBack = retired.filter((id) => returning.includes(id));
  return [
    ...blank.map(({ id }): MemberOrder => ({ how: 'replace', id })),
    ...listed
      .filter((robot) => !isMember(robot))
      .map(({ id, rank }): MemberOrder => ({ how: 'add', id, place: memberOf(roster, id)!, rank })),
    ...removals(allRobots(roster).filter(isMember)),
    ...toRerank(listed, ranks, reranked).map(
      ({ id, rank }): MemberOrder => ({ how: 'rank', id, rank }),
    ),
    ...padsBack.map((id): MemberOrder => ({ how: 'replace', id })),
    ...removals(roster.pads.filter(({ id }) => !retired.includes(id))),
  ];
}

/** A file that lists only removed robots, or only retired pads, can only mean that they return. */
function ifAllOut(listed: readonly { readonly id: string }[], out: readonly string[]): string[] {
  return listed.every(({ id }) => out.includes(id)) ? listed.map(({ id }) => id) : [];
}

/** The best change that is possible now. `hasFailed` excludes those that were already tried. */
export function nextChange(
  wanted: Wanted,
  states: ZoneStates,
  hasFailed: (order: MemberOrder) => boolean = () => false,
): MemberOrder | undefined {
  const join = joinOrder(states, wanted.roster);
  return (join ? [join] : possibleChanges(wanted, states)).find((order) => !hasFailed(order));
}

/**
 * A newcomer must be running, and a rank must be free. A temporary rank costs one more change, so
 * it is used only if no other change can free the rank.
 */
function possibleChanges(wanted: Wanted, states: ZoneStates): MemberOrder[] {
  const { robots: ranks } = newestRoster(states, wanted.roster);
  const members = Object.keys(ranks);
  const running = members.filter((id) => states.has(id));
  const orders = differences(wanted, states).filter(({ how, id }) =>
    how === 'add' ? states.has(id) : running.length > 0,
  );
  const removesLast = (among: readonly string[], { how, id }: MemberOrder): boolean =>
    how === 'remove' && among.every((other) => other === id);
  const isFree = (order: MemberOrder): boolean =>
    !('rank' in order) || !Object.values(ranks).includes(order.rank);
  const isInTheWay = ({ id }: MemberOrder): boolean =>
    !isTemporary(ranks[id]) && orders.some((other) => 'rank' in other && other.rank === ranks[id]);
  const rank = temporaryRank(listedVoters(wanted.roster), ranks);
  const isPadChange = ({ id }: MemberOrder): boolean =>
    wanted.roster.pads.some((pad) => pad.id === id);
  const ofRobots = orders.filter((order) => !isPadChange(order));
  return [
    ...ofRobots.filter((order) => isFree(order) && !removesLast(running, order)),
    ...ofRobots
      .filter((order) => order.how === 'add' || (order.how === 'rank' && isInTheWay(order)))
      .map((order) => ({ ...order, rank })),
    ...orders.filter(isPadChange),
    // No further change is possible after this one.
    ...ofRobots.filter((order) => removesLast(running, order) && !removesLast(members, order)),
    ...stuckChange(wanted.roster, states),
  ];
}

/**
 * An interrupted run can leave a change for which too few robots run, and which blocks all
 * elections. Any repair completes it, so this is one that would change nothing itself.
 */
export function stuckChange(roster: Roster, states: ZoneStates): MemberOrder[] {
  const { robots: ranks } = newestRoster(states, roster);
  return allRobots(roster)
    .filter(({ id }) => Object.hasOwn(ranks, id) && states.get(id)?.pendingChange)
    .map(({ id, rank }): MemberOrder => ({ how: 'rank', id, rank: ranks[id] ?? rank }))
    .filter((order) => repairFor(order, states, roster) !== null)
    .slice(0, 1);
}

export function changeLine(order: MemberOrder, { pads }: Roster): string {
  const { how, id } = order;
  if (how === 'join') return JOIN_LINE;
  if (order.how === 'rank')
    return `give ${id} ${isTemporary(order.rank) ? 'a temporary rank' : `rank ${order.rank}`}`;
  if (how !== 'replace') return `${how} ${id}`;
  return pads.some((pad) => pad.id === id) ? `add ${id} again` : `accept the new SD card of ${id}`;
}

/**
 * By id. A roster change stores its rank, so the swarm can differ from the file, and no change may give
 * two robots the same rank. A gateway reports a rank above 32 bits as null.
 */
type Ranks = Readonly<Record<string, number | null>>;

/** A later run recognizes a temporary rank by its value. These fit in a gateway's 32 bits. */
const TEMPORARY = { from: 4_294_000_000, count: 256 } as const;

export function isTemporary(rank: number | null | undefined): boolean {
  return rank != null && rank >= TEMPORARY.from && rank < TEMPORARY.from + TEMPORARY.count;
}

/** A rank for a robot whose own is still taken. */
export function temporaryRank(listed: readonly RobotEntry[], ranks: Ranks): number {
  const used = [...listed.map(({ rank }) => rank), ...Object.values(ranks)];
  let rank: number = TEMPORARY.from;
  while (used.includes(rank)) rank += 1;
  return rank;
}

/** The members whose rank in the swarm is not the one in their line. */
export function withOtherRank(listed: readonly RobotEntry[], ranks: Ranks): RobotEntry[] {
  return listed.filter(({ id, rank }) => Object.hasOwn(ranks, id) && (ranks[id] ?? rank) !== rank);
}

/**
 * A rank from `roost member rank` stays, unless its line was edited since, or another listed robot
 * needs that rank. `listed` are the robots that are members or are to become members.
 */
function toRerank(
  listed: readonly RobotEntry[],
  ranks: Ranks,
  edited: readonly string[],
): RobotEntry[] {
  const others = withOtherRank(listed, ranks);
  const moving = new Set(others.filter(({ id }) => edited.includes(id) || isTemporary(ranks[id])));
  // The loop also visits the robots that it adds.
  const claimants = new Set(listed.filter((robot) => moving.has(robot) || !others.includes(robot)));
  for (const { rank } of claimants)
    for (const holder of others.filter(({ id }) => ranks[id] === rank)) claimants.add(holder);
  return others.filter((robot) => claimants.has(robot));
}
