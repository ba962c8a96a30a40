/**
 * The roster: the members of a zone, their ranks and their quorums.
 *
 * A frame identifies its sender by roster index: first the configured robots in order, then the
 * pads, then robots and pads that were added later, in the order of their arrival. All members must
 * therefore be configured with the same list, or with an earlier and shorter form of it
 * (docs/protocol.md, "Membership changes").
 */

/** Valid names of swarms, zones and members. Names appear in MQTT topics and file names. */
export const NAME_PATTERN = /^[A-Za-z0-9_-]{1,32}$/;

/**
 * A robot requests pads and, unless it is a visitor, votes and may lead. The highest rank leads.
 */
export interface RobotEntry {
  readonly id: string;
  /** Unique among the robots. */
  readonly rank: number;
  /** Not yet a member, or no longer one (changes.ts). */
  readonly out?: true | undefined;
  /** The robot travels between zones. It requests pads but counts in no majority. */
  readonly visitor?: true | undefined;
  /** The swarm file no longer lists the robot. It keeps its index, and counts until it is removed. */
  readonly unlisted?: true | undefined;
  /** The disk number with which a roster change added or replaced the robot; otherwise absent. */
  readonly disk?: number | undefined;
}

/** What grants admission to a pad (pad-guards.ts). */
export type GuardName = 'controller' | 'robots' | 'hub';

/** A resource for one robot at a time: a charging pad, or a corridor that leads to pads. */
export interface PadEntry {
  readonly id: string;
  readonly guard: GuardName;
  /** A roster change has retired the pad. */
  readonly out?: true | undefined;
  /** The swarm file no longer lists the pad. It keeps its index. */
  readonly unlisted?: true | undefined;
  /** Robots drive through without charging. Absent for a pad. */
  readonly corridor?: true | undefined;
  /** The ids of the corridors that lead to this pad. Absent if there are none. */
  readonly through?: readonly string[] | undefined;
  /** The roster index of a pad that was added later. Absent for an initial pad. */
  readonly addedAt?: MemberIndex | undefined;
}

export interface Roster {
  /** The robots of the initial configuration. */
  readonly robots: readonly RobotEntry[];
  /** The initial pads and corridors, then the added pads in the order of their indices. */
  readonly pads: readonly PadEntry[];
  /**
   * Robots added later. They take the indices after the initial pads that no added pad has, so
   * existing indices never change.
   */
  readonly later?: readonly RobotEntry[] | undefined;
}

/** A member's index in the roster: the initial robots, the initial pads, then later members. */
export type MemberIndex = number;

/** A pad's index in `Roster.pads`. */
export type PadIndex = number;

/** Limits per zone, chosen so that every message fits in one frame. */
export const MAX_ROBOTS = 64;
export const MAX_PADS = 12;

/** The number of roster indices, including vacant ones. */
export function memberCount({ robots, pads, later }: Roster): number {
  return robots.length + pads.length + (later?.length ?? 0);
}

/** The robot entry at an index, even if that robot is not currently a member. */
export function robotAt(roster: Roster, member: MemberIndex): RobotEntry | undefined {
  const { robots, later } = roster;
  if (member < robots.length) return robots[member];
  if (later === undefined || padOf(roster, member) !== null) return undefined;
  return later[robotOrder(roster, member) - robots.length];
}

/** Whether the index belongs to a robot, even one that is not currently a member. */
export function isRobot(roster: Roster, member: MemberIndex): boolean {
  return robotAt(roster, member) !== undefined;
}

/** Whether the index belongs to a robot that currently counts in majorities. */
export function isRobotMember(roster: Roster, member: MemberIndex): boolean {
  const robot = robotAt(roster, member);
  return robot !== undefined && counts(robot);
}

/** Whether the index belongs to a current member or a visitor. */
export function isMember(roster: Roster, member: MemberIndex): boolean {
  const robot = robotAt(roster, member);
  return robot === undefined ? padOf(roster, member) !== null : !robot.out;
}

/** Whether a member may use a pad. A removed robot may still use corridors, to get off its pad. */
export function mayEnter(roster: Roster, member: MemberIndex, pad: PadIndex): boolean {
  return isMember(roster, member) || (isRobot(roster, member) && isCorridor(roster, pad));
}

/** A visitor counts in no majority, so it is never counted in two zones. */
function counts({ out, visitor }: RobotEntry): boolean {
  return !out && !visitor;
}

/** The robots that currently count in majorities, in roster order. */
export function robotMembers(roster: Roster): MemberIndex[] {
  const robots: MemberIndex[] = [];
  for (let member = 0; member < memberCount(roster); member += 1)
    if (isRobotMember(roster, member)) robots.push(member);
  return robots;
}

/** A robot's position among all robots, skipping the indices of pads. */
export function robotOrder(roster: Roster, robot: MemberIndex): number {
  if (robot < roster.robots.length) return robot;
  let order = robot;
  for (const { addedAt } of roster.pads) if (addedAt === undefined || addedAt < robot) order -= 1;
  return order;
}

/** All robots in the roster, including those that are not currently members. */
export function allRobots({ robots, later = NO_ROBOTS }: Roster): readonly RobotEntry[] {
  return later.length === 0 ? robots : [...robots, ...later];
}

/** The robots that the swarm file lists. */
export function listedRobots(roster: Roster): readonly RobotEntry[] {
  return allRobots(roster).filter(({ unlisted }) => !unlisted);
}

/** The pads and corridors that the swarm file lists. Their positions are not pad indices. */
export function listedPads({ pads }: Roster): readonly PadEntry[] {
  return pads.filter(({ unlisted }) => !unlisted);
}

/** Whether the pad admits no robot anymore. */
export function isRetired({ pads }: Roster, pad: PadIndex): boolean {
  return (pads[pad]?.out ?? pads[pad]?.unlisted) === true;
}

/** The number of robots that currently count in majorities. */
export function robotCount({ robots, later = NO_ROBOTS }: Roster): number {
  let count = 0;
  for (const robot of robots) if (counts(robot)) count += 1;
  for (const robot of later) if (counts(robot)) count += 1;
  return count;
}

const NO_ROBOTS: readonly RobotEntry[] = [];
const NO_PADS: readonly PadIndex[] = [];

/** The roster index of a pad's controller. */
export function controllerOf(roster: Roster, pad: PadIndex): MemberIndex {
  return roster.pads[pad]?.addedAt ?? roster.robots.length + pad;
}

/** The pad that a member controls, or null for a robot. */
export function padOf(roster: Roster, member: MemberIndex): PadIndex | null {
  if (member < roster.robots.length) return null;
  for (let pad = 0; pad < roster.pads.length; pad += 1)
    if (controllerOf(roster, pad) === member) return pad;
  return null;
}

export function memberId(roster: Roster, member: MemberIndex): string {
  const entry = robotAt(roster, member) ?? roster.pads[padOf(roster, member) ?? -1];
  return entry?.id || `#${member}`;
}

/** All ids, in roster order. */
export function memberIds(roster: Roster): string[] {
  return Array.from(
    { length: memberCount(roster) },
    (_, member) => (robotAt(roster, member) ?? roster.pads[padOf(roster, member)!]!).id,
  );
}

/** The roster index of an id, or null if the id is unknown. */
export function memberOf(roster: Roster, id: string): MemberIndex | null {
  const member = memberIds(roster).indexOf(id);
  return member < 0 ? null : member;
}

export function isCorridor(roster: Roster, pad: PadIndex): boolean {
  return roster.pads[pad]?.corridor === true;
}

/** The pads on which robots can charge: no corridor, and none that is retired. */
export function padsInUse(roster: Roster): readonly PadIndex[] {
  return [...roster.pads.keys()].filter(
    (pad) => !isCorridor(roster, pad) && !isRetired(roster, pad),
  );
}

/**
 * The corridors that lead to a pad, or all corridors for null, sorted by id. Every robot acquires
 * corridors in this order, which prevents deadlock (docs/protocol.md, "Admission").
 */
export function corridorsTo({ pads }: Roster, pad: PadIndex | null): readonly PadIndex[] {
  const through = pad === null ? null : pads[pad]?.through;
  if (through === undefined || through?.length === 0) return NO_PADS;
  return pads
    .flatMap(({ id, corridor, unlisted, out }, index) =>
      corridor && !unlisted && !out && (through === null || through.includes(id))
        ? [{ id, index }]
        : [],
    )
    .sort((one, other) => (one.id < other.id ? -1 : 1))
    .map(({ index }) => index);
}

/** The smallest group size for which any two groups out of `count` members intersect. */
export function majority(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** A set of members, by roster index. */
export type Group = { has(member: MemberIndex): boolean };

/** Whether the group contains a majority of the voting robots, without counting `except`. */
export function isMajority(
  roster: Roster,
  group: Group,
  except: MemberIndex | null = null,
): boolean {
  const heard = robotMembers(roster).filter((robot) => robot !== except && group.has(robot));
  return heard.length >= majority(robotCount(roster));
}

/** Whether `a` has priority over `b` for leadership (Garcia-Molina 1982). */
export function outranks(roster: Roster, a: MemberIndex, b: MemberIndex): boolean {
  return rankOf(roster, a) > rankOf(roster, b);
}

/** A non-voter ranks below every voter. */
function rankOf(roster: Roster, robot: MemberIndex): number {
  return isRobotMember(roster, robot) ? robotAt(roster, robot)!.rank : -1;
}

/**
 * Caches `ranksAbove` by roster and robot. It is needed at every beat, and is linear to compute.
 */
const above = new WeakMap<Roster, number[]>();

/** How many robots outrank `robot`, not counting `except`. */
export function ranksAbove(
  roster: Roster,
  robot: MemberIndex,
  except: MemberIndex | null = null,
): number {
  let known = above.get(roster);
  if (!known) {
    known = [];
    above.set(roster, known);
  }
  known[robot] ??= robotMembers(roster).filter((other) => outranks(roster, other, robot)).length;
  return except !== null && outranks(roster, except, robot) ? known[robot] - 1 : known[robot];
}
