/**
 * What the protocol guarantees after repairs (docs/protocol.md, "Repair" and "Forks"). The search
 * compares whole histories, and so does not rely on the members' own detection of a fork.
 */
import {
  type History,
  isMajority,
  joinEpochOf,
  type MemberIndex,
  type Roster,
} from '../../src/protocol/index.ts';

/** A history as text. That of an earlier version is a prefix, and that of version 0 is empty. */
export type Side = string;

/** What the checks need to know about one member. */
export interface Position {
  readonly isLive: boolean;
  readonly side: Side;
  readonly joinEpoch: number;
  readonly roster: Roster;
  /** Until when the robot believes that it may occupy the pad, or -infinity. */
  readonly untilMs: number;
}

export function sideOf(history: History): Side {
  return history.map(({ change }) => `${change.do} ${change.place};`).join('');
}

export function positionIn(history: History): Pick<Position, 'side' | 'joinEpoch'> {
  return { side: sideOf(history), joinEpoch: joinEpochOf(history) };
}

export function areInConflict(one: Side, other: Side): boolean {
  return !one.startsWith(other) && !other.startsWith(one);
}

/**
 * Whether a robot that has just been admitted violates S1. Only on a passive pad may the two sides
 * of a fork each admit a robot, and only until both robots have the same history again.
 */
export function intrudes(robot: MemberIndex, all: readonly Position[], nowMs: number): boolean {
  const { side, roster } = all[robot]!;
  return all.some(
    (other, member) =>
      member !== robot &&
      other.untilMs > nowMs &&
      !(isPassive(roster) && areInConflict(side, other.side)),
  );
}

/**
 * Whether running robots that lack a repair are a majority of their own roster, and guard a passive
 * pad. The owner must rule this out, so the protocol guarantees nothing from then on.
 */
export function hasStaleMajority(all: readonly Position[]): boolean {
  return all.some(
    ({ side, roster }) =>
      isPassive(roster) &&
      all.some((other) => other.side !== side && other.side.startsWith(side)) &&
      isMajority(roster, { has: (robot) => all[robot]!.isLive && all[robot]!.side === side }),
  );
}

/** Whether the running members still differ, although the newest join that they know has no rival. */
export function ignoresJoin(all: readonly Position[]): boolean {
  const live = all.filter(({ isLive }) => isLive);
  const newest = Math.max(0, ...live.map(({ joinEpoch }) => joinEpoch));
  const joined = live.filter(({ joinEpoch }) => joinEpoch === newest);
  const hasRival = joined.some((one) => joined.some(({ side }) => areInConflict(one.side, side)));
  return newest > 0 && !hasRival && live.some(({ side }) => side !== joined[0]!.side);
}

function isPassive({ pads }: Roster): boolean {
  return pads[0]!.guard === 'robots';
}
