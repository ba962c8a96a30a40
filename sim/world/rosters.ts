/** Builds the roster of a simulated swarm: robots r1 ..., pads p1 ..., corridors w1 ... */
import {
  type GuardName,
  isJoint,
  majority,
  type RobotEntry,
  type Roster,
} from '../../src/protocol/index.ts';

/**
 * How many slots stay unused at the start in a swarm of identical robots. Each lost disk uses up
 * one slot, and a majority of the slots must stay in use.
 */
export function spareSlots(slots: number): number {
  return Math.ceil((slots - majority(slots)) / 2);
}

export function makeRoster(robots: number, pads: number, guard: GuardName, corridors = 0): Roster {
  const numbered = (length: number, letter: string): string[] =>
    Array.from({ length }, (_, index) => `${letter}${index + 1}`);
  return {
    robots: Array.from({ length: robots }, (_, index) => robotEntry(index)),
    pads:
      corridors === 0
        ? numbered(pads, 'p').map((id) => ({ id, guard }))
        : [
            ...numbered(pads, 'p').map((id, pad) => ({
              id,
              guard: 'controller' as const,
              through: corridorsOf(pad, corridors),
            })),
            ...numbered(corridors, 'w').map((id) => ({ id, guard, corridor: true as const })),
          ],
  };
}

export function withOldGuard(roster: Roster): Roster {
  const pads = roster.pads.map((pad) =>
    isJoint(pad) ? { ...pad, guard: 'controller' as const } : pad,
  );
  return { ...roster, pads };
}

/** The pads form a ring: each is reached through its own corridor and the next one. */
function corridorsOf(pad: number, corridors: number): string[] {
  const ids = [pad, pad + 1].map((index) => `w${(index % corridors) + 1}`);
  return [...new Set(ids)];
}

function robotEntry(index: number): RobotEntry {
  return { id: `r${index + 1}`, rank: index + 1 };
}

/** Appends robots to the roster: visitors, or with `out` robots that have yet to be added. */
export function appendRobots(roster: Roster, count: number, as: 'visitor' | 'out'): Roster {
  if (count === 0) return roster;
  const { robots, later = [] } = roster;
  const more = Array.from({ length: count }, (_, index) => ({
    ...robotEntry(robots.length + later.length + index),
    [as]: true as const,
  }));
  return { ...roster, later: [...later, ...more] };
}
