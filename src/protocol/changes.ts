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
  memberIds,
  memberOf,
  type PadEntry,
  padOf,
  type RobotEntry,
  type Roster,
  robotAt,
  robotCount,
  robotOrder,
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
  /**
   * The same robot with a new disk. The promises on its old disk are lost.
   * Also returns a retired pad.
   */
  | { readonly do: 'replace'; readonly place: MemberIndex; readonly disk: number }
  | { readonly do: 'remove'; readonly place: MemberIndex }
  | { readonly do: 'rank'; readonly place: MemberIndex; readonly rank: number };

export interface CommittedChange {
  /** The epoch of the leader that proposed or committed the change. */
  readonly epoch: number;
  readonly change: RosterChange;
  /** The administrator made the change without a vote. */
  readonly forced?: true | undefined;
}

/** Placeholder for an unused index below a used one. */
const VACANT: RobotEntry = { id: '', rank: 0, out: true };

export function rosterAfter(first: Roster, committed: readonly CommittedChange[]): Roster {
  // An earlier release let a pad take the index of a removed robot, whose changes must not retire it.
  const reused = committed.flatMap(({ change }) =>
    change.do === 'add' && padOf(first, change.place) !== null ? change.place : [],
  );
  return committed
    .filter(({ change }) => !reused.includes(change.place))
    .reduce((roster, { change }) => applyChange(roster, change), first);
}

/** Returns the next version of the roster. */
export function applyChange(roster: Roster, change: RosterChange): Roster {
  const { place: member } = change;
  const pad = padOf(roster, member);
  if (pad !== null) {
    const { out: _, ...entry } = roster.pads[pad]!;
    const changed = change.do === 'remove' ? { ...entry, out: true as const } : entry;
    return { ...roster, pads: roster.pads.with(pad, changed) };
  }
  const { id, rank, disk } = robotAt(roster, member) ?? VACANT;
  const known = disk === undefined ? { id, rank } : { id, rank, disk };
  switch (change.do) {
    case 'add':
      return withRobot(roster, member, { id: change.id, rank: change.rank, disk: change.disk });
    case 'replace':
      return withRobot(roster, member, { ...known, disk: change.disk });
    case 'remove':
      return withRobot(roster, member, { ...known, out: true });
    case 'rank':
      return withRobot(roster, member, { ...known, rank: change.rank });
  }
}

function withRobot(roster: Roster, member: MemberIndex, robot: RobotEntry): Roster {
  if (member < roster.robots.length)
    return { ...roster, robots: roster.robots.with(member, robot) };
  const later = [...(roster.later ?? [])];
  const index = robotOrder(roster, member) - roster.robots.length;
  while (later.length <= index) later.push(VACANT);
  later[index] = robot;
  return { ...roster, later };
}

/** Returns why the change is invalid for this roster, as text for the operator, or null. */
export function validateChange(roster: Roster, change: RosterChange): string | null {
  const { place: member } = change;
  const robot = robotAt(roster, member);
  const name = memberId(roster, member);
  if (robot?.visitor)
    return `${name} is a visitor in this zone according to the swarm file, so its membership cannot be changed here`;
  if (change.do === 'add') return validateAdd(roster, change, robot);
  const pad = roster.pads[padOf(roster, member) ?? -1];
  if (pad && change.do === 'remove') return validateRetirement(roster, pad);
  if (pad && change.do === 'replace')
    return pad.out ? null : `${name} is a pad in service, and needs no command after a new SD card`;
  if (!robot || robot.out) return `${name} is not a robot in this swarm`;
  if (change.do === 'remove' && robotCount(roster) === 1)
    return `${name} is the last robot and cannot be removed`;
  if (change.do === 'replace' && robot.disk === change.disk)
    return `${name} is already a member with its current disk, so there is nothing to replace`;
  return change.do === 'rank' ? validateRank(roster, change.rank, member) : null;
}

function validateRetirement({ pads }: Roster, pad: PadEntry): string | null {
  if (pad.out) return `${pad.id} is already retired`;
  const others = pads.filter((other) => other !== pad && !other.corridor && !other.out);
  if (others.length === 0) return `${pad.id} is the last pad and cannot be removed`;
  const behind = others.find(({ through }) => through?.includes(pad.id));
  return behind ? `${pad.id} leads to ${behind.id} and cannot be removed` : null;
}

function validateAdd(
  roster: Roster,
  { place: member, id, rank }: RosterChange & { readonly do: 'add' },
  robot: RobotEntry | undefined,
): string | null {
  if (robot && !robot.out && robot.id === id) return `${id} is already a member`;
  const taken = robot !== undefined && robot.id !== '' && robot.id !== id;
  if (taken || padOf(roster, member) !== null)
    return `the place of ${id} in the swarm file belongs to ${memberId(roster, member)}; run roost flash --all or roost up to correct that`;
  if (member >= MAX_ROBOTS)
    return `the zone is full: it has room for ${MAX_ROBOTS} robots, including removed ones`;
  const existing = memberOf(roster, id);
  if (existing !== null && existing !== member)
    return `${id} already has a different position in the member list`;
  return validateRank(roster, rank, member);
}

function validateRank(roster: Roster, rank: number, member: MemberIndex): string | null {
  const entries = memberIds(roster).map((_, other) => robotAt(roster, other) ?? VACANT);
  const equal = entries.findIndex(
    (entry, other) => other !== member && !entry.out && !entry.visitor && entry.rank === rank,
  );
  return equal < 0
    ? null
    : `${memberId(roster, equal)} already has rank ${rank}; ranks must be unique`;
}

/**
 * Whether `group` is a majority of the current roster and, if a change has been agreed to, of the
 * next roster as well. Any two quorums then intersect, whichever of the two versions each one used
 * (Ongaro & Ousterhout 2014, joint consensus).
 */
export function isQuorum(
  roster: Roster,
  agreed: CommittedChange | undefined,
  group: Group,
): boolean {
  if (!agreed) return isMajority(roster, group);
  const { change } = agreed;
  // A robot whose disk is being replaced votes with its new disk, which counts only in the next
  // roster.
  const renewed = change.do === 'replace' ? change.place : null;
  return isMajority(roster, group, renewed) && isMajority(applyChange(roster, change), group);
}
