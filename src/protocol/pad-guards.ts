/**
 * The guards that a pad can have: who accepts, and which groups suffice to admit a robot. Any two
 * sufficient groups share a member (S1; docs/protocol.md, "Guards").
 */
import {
  controllerOf,
  type Group,
  type GuardName,
  isRobotMember,
  type MemberIndex,
  majority,
  type PadIndex,
  type Roster,
  robotCount,
  robotMembers,
} from './roster.ts';

export interface Guard {
  /** The pad has a member of its own, which accepts, issues tokens and takes commands. */
  readonly hasController: boolean;
  /** Every robot that counts in majorities accepts. */
  readonly robotsAccept: boolean;
  /** How many robots must admit together with the controller. */
  readonly withController: number;
  /** How many of all `robots` must admit without it. */
  readonly withoutController: (robots: number) => number;
}

const NEVER = Number.POSITIVE_INFINITY;

export const GUARDS: Readonly<Record<GuardName, Guard>> = {
  controller: {
    hasController: true,
    robotsAccept: false,
    withController: 0,
    withoutController: () => NEVER,
  },
  robots: {
    hasController: false,
    robotsAccept: true,
    withController: NEVER,
    withoutController: majority,
  },
  hub: {
    hasController: true,
    robotsAccept: true,
    withController: 1,
    withoutController: (robots) => robots,
  },
};

export const GUARD_NAMES = Object.keys(GUARDS) as [GuardName, ...GuardName[]];

interface Guarded {
  readonly guard: GuardName;
}

export function hasController({ guard }: Guarded): boolean {
  return GUARDS[guard].hasController;
}

/** The pad has no member of its own. */
export function isPassive(pad: Guarded): boolean {
  return !hasController(pad);
}

export function robotsAccept({ guard }: Guarded): boolean {
  return GUARDS[guard].robotsAccept;
}

/** The controller and the robots both accept, so the robots need its mandate to do without it. */
export function isJoint(pad: Guarded): boolean {
  return hasController(pad) && robotsAccept(pad);
}

export function isAcceptor(roster: Roster, member: MemberIndex, pad: PadIndex): boolean {
  const entry = roster.pads[pad];
  if (entry === undefined) return false;
  if (hasController(entry) && member === controllerOf(roster, pad)) return true;
  return robotsAccept(entry) && isRobotMember(roster, member);
}

export function acceptorCount(roster: Roster, pad: PadIndex): number {
  const entry = roster.pads[pad]!;
  return Number(hasController(entry)) + (robotsAccept(entry) ? robotCount(roster) : 0);
}

/** The size of the smallest group that can admit a robot. */
export function smallestQuorum(roster: Roster, pad: PadIndex): number {
  const guard = GUARDS[roster.pads[pad]!.guard];
  return Math.min(1 + guard.withController, guard.withoutController(robotCount(roster)));
}

/** Whether the group can admit a robot. With `needsController`, robots alone do not suffice. */
export function canAdmit(
  roster: Roster,
  pad: PadIndex,
  group: Group,
  needsController = false,
): boolean {
  const guard = GUARDS[roster.pads[pad]!.guard];
  const all = guard.robotsAccept ? robotMembers(roster) : [];
  const robots = all.filter((robot) => group.has(robot)).length;
  if (robots >= guard.withController && group.has(controllerOf(roster, pad))) return true;
  return !needsController && robots >= guard.withoutController(all.length);
}

/**
 * The `roster` field of ENTER, or 0 for none. A joint pad always has one, which tells its acceptors
 * that the sender does not rely on the controller alone.
 */
export function rosterMark(pad: Guarded, version: number): number {
  return robotsAccept(pad) ? version + Number(isJoint(pad)) : 0;
}
