/**
 * Roster changes as values, and the rules for applying them. The configured roster is version 0,
 * and each change produces the next version. Agreement on changes is in membership.ts.
 *
 * A roster index is never reassigned to another robot, because frames identify their sender by it.
 */
import {
  type Group,
  isMajority,
  MAX_ROBOTS,
  type MemberIndex,
  memberId,
  memberOf,
  type RobotEntry,
  type Roster,
  robotAt,
  robotCount,
} from './roster.ts';

export type RosterChange =
  /** `disk` is the robot's current disk number. It is a voting member only with that disk (S5). */
  | {
      readonly do: 'add';
      readonly place: MemberIndex;
      readonly id: string;
      readonly rank: number;
      readonly disk: number;
    }
  /** The same robot with a new disk. The promises on its old disk are lost. */
  | { readonly do: 'replace'; readonly place: MemberIndex; readonly disk: number }
  | { readonly do: 'remove'; readonly place: MemberIndex }
  | { readonly do: 'rank'; readonly place: MemberIndex; readonly rank: number };

export interface MadeChange {
  /** The epoch of the leader that proposed or committed the change. */
  readonly epoch: number;
  readonly change: RosterChange;
}

/** Placeholder for an unused index below a used one. */
const VACANT: RobotEntry = { id: '', rank: 0, out: true };

export function rosterAfter(first: Roster, made: readonly MadeChange[]): Roster {
  return made.reduce((roster, { change }) => changed(roster, change), first);
}

/** Returns the next version of the roster. */
export function changed(roster: Roster, change: RosterChange): Roster {
  const { place } = change;
  const { id, rank, disk } = robotAt(roster, place) ?? VACANT;
  const known = disk === undefined ? { id, rank } : { id, rank, disk };
  switch (change.do) {
    case 'add':
      return withRobot(roster, place, { id: change.id, rank: change.rank, disk: change.disk });
    case 'replace':
      return withRobot(roster, place, { ...known, disk: change.disk });
    case 'remove':
      return withRobot(roster, place, { ...known, out: true });
    case 'rank':
      return withRobot(roster, place, { ...known, rank: change.rank });
  }
}

function withRobot(roster: Roster, place: MemberIndex, robot: RobotEntry): Roster {
  if (place < roster.robots.length) return { ...roster, robots: roster.robots.with(place, robot) };
  const later = [...(roster.later ?? [])];
  const index = place - roster.robots.length - roster.pads.length;
  while (later.length <= index) later.push(VACANT);
  later[index] = robot;
  return { ...roster, later };
}

/** Returns why the change is invalid for this roster, as text for the operator, or null. */
export function whyNotChange(roster: Roster, change: RosterChange): string | null {
  const { place } = change;
  const robot = robotAt(roster, place);
  const name = memberId(roster, place);
  if (robot?.visitor)
    return `${name} is a visitor here, as the swarm file has it, and no change makes it more`;
  if (change.do === 'add') return whyNotAdd(roster, change, robot);
  if (!robot || robot.out) return `${name} is no robot of the swarm`;
  if (change.do === 'remove' && robotCount(roster) === 1) return `${name} is the last robot`;
  if (change.do === 'replace' && robot.disk === change.disk)
    return `${name} is a member with the disk that it has`;
  return change.do === 'rank' ? whyNotRank(roster, change.rank, place) : null;
}

function whyNotAdd(
  roster: Roster,
  { place, id, rank }: RosterChange & { readonly do: 'add' },
  robot: RobotEntry | undefined,
): string | null {
  if (robot && !robot.out && robot.id === id) return `${id} is a member already`;
  const taken = robot !== undefined && robot.id !== '' && robot.id !== id;
  const isPads = robot === undefined && place < roster.robots.length + roster.pads.length;
  if (taken || isPads)
    return `the place of ${id} in the swarm file is that of ${memberId(roster, place)}: keep the lines of robots that left, and add new ones at the end`;
  if (place >= MAX_ROBOTS)
    return `no place is left: a zone has ${MAX_ROBOTS}, and gives each to one robot alone`;
  const namesake = memberOf(roster, id);
  if (namesake !== null && namesake !== place) return `${id} has another place in the swarm`;
  return whyNotRank(roster, rank, place);
}

function whyNotRank(roster: Roster, rank: number, place: MemberIndex): string | null {
  const places = [...roster.robots, ...roster.pads.map(() => VACANT), ...(roster.later ?? [])];
  const equal = places.findIndex(
    (entry, other) => other !== place && !entry.out && !entry.visitor && entry.rank === rank,
  );
  return equal < 0 ? null : `${memberId(roster, equal)} has rank ${rank}: ranks are distinct`;
}

/**
 * Whether `group` is a majority of the current roster and, if a change has been agreed to, of the
 * next roster as well. Any two quorums then intersect, whichever of the two versions each one used
 * (Ongaro & Ousterhout 2014, joint consensus).
 */
export function isQuorum(roster: Roster, agreed: MadeChange | undefined, group: Group): boolean {
  if (!agreed) return isMajority(roster, group);
  const { change } = agreed;
  // A robot whose disk is being replaced votes with its new disk, which counts only in the next
  // roster.
  const renewed = change.do === 'replace' ? change.place : null;
  return isMajority(roster, group, renewed) && isMajority(changed(roster, change), group);
}
