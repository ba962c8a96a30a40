/** The disks of the model, and the roster changes that an operator can ask for. */
import {
  isRobotMember,
  type Member,
  type MemberIndex,
  type RosterChange,
  robotAt,
} from '../../src/protocol/index.ts';

const FIRST_DISK = 1000;
const DISK_STEP = 100;

/** The member's first disk. */
export function diskOf(member: MemberIndex): number {
  return FIRST_DISK + member;
}

export function nextDisk(disk: number): number {
  return disk + DISK_STEP;
}

export function ownerOf(disk: number): MemberIndex {
  return disk % DISK_STEP;
}

/** The robot's disk according to the roster of `member`. */
export function acceptedDisk({ facts }: Member, robot: MemberIndex): number {
  return robotAt(facts.roster, robot)?.disk ?? diskOf(robot);
}

/** The change that a repair of `robot` forces: its removal, or its return if it was removed. */
export function repairOf({ facts: { roster } }: Member, robot: MemberIndex): RosterChange {
  const { id, rank } = robotAt(roster, robot)!;
  return isRobotMember(roster, robot)
    ? { do: 'remove', place: robot }
    : { do: 'add', place: robot, id, rank, disk: diskOf(robot) };
}

/** The same by a vote, except that a new disk which the leader has heard is accepted. */
export function changeOf(leader: Member, robot: MemberIndex): RosterChange {
  const change = repairOf(leader, robot);
  const disk = leader.facts.durable.peers[robot]?.bootDisk || diskOf(robot);
  if (change.do === 'add') return { ...change, disk };
  return disk === acceptedDisk(leader, robot) ? change : { do: 'replace', place: robot, disk };
}
