/** The changes that make the members of a running zone match its swarm file. */
import { allRobots, memberOf, type Roster } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import { newestRoster, type ZoneStates } from './zone-states.ts';

export interface Wanted {
  readonly roster: Roster;
  /** A member that `roost member remove` took out keeps its line, so a line alone is no return. */
  readonly returning: readonly string[];
  /** The members whose removal the owner has confirmed. */
  readonly leaving: readonly string[];
}

/** Changes that strengthen the majority come first, so that fewer of the others must be forced. */
export function differences(wanted: Wanted, states: ZoneStates): MemberOrder[] {
  const { roster, returning, leaving } = wanted;
  const { robots: ranks, removed = [], retired = [] } = newestRoster(states, roster);
  const robots = allRobots(roster).filter(({ visitor }) => !visitor);
  const members = robots.filter(({ id }) => Object.hasOwn(ranks, id));
  const blank = members.filter(
    ({ id, unlisted }) => !unlisted && states.get(id)?.standing === 'outsider',
  );
  const newcomers = robots.filter(
    (robot) =>
      !robot.unlisted &&
      !members.includes(robot) &&
      (!removed.includes(robot.id) || returning.includes(robot.id)),
  );
  const deleted = [...members, ...roster.pads.filter(({ id }) => !retired.includes(id))]
    .filter(({ id, unlisted }) => unlisted && leaving.includes(id))
    .sort((a, b) => Number(states.has(a.id)) - Number(states.has(b.id)));
  const padsBack = retired.filter((id) => returning.includes(id));
  return [
    ...blank.map(({ id }): MemberOrder => ({ how: 'replace', id })),
    ...newcomers.map(
      ({ id, rank }): MemberOrder => ({ how: 'add', id, place: memberOf(roster, id)!, rank }),
    ),
    ...deleted.map(({ id }): MemberOrder => ({ how: 'remove', id })),
    ...padsBack.map((id): MemberOrder => ({ how: 'replace', id })),
  ];
}

/** The first change that is possible now. A newcomer must be running, and its rank must be free. */
export function nextChange(wanted: Wanted, states: ZoneStates): MemberOrder | undefined {
  const ranks = Object.values(newestRoster(states, wanted.roster).robots);
  return differences(wanted, states).find(
    (order) => order.how !== 'add' || (states.has(order.id) && !ranks.includes(order.rank)),
  );
}

export function changeLine({ how, id }: MemberOrder, { pads }: Roster): string {
  if (how !== 'replace') return `${how} ${id}`;
  return pads.some((pad) => pad.id === id) ? `add ${id} again` : `accept the new SD card of ${id}`;
}
