/**
 * Builds the roster from a valid swarm file. Added robots, visitors and added pads come last, in the
 * order of their arrival, so that no other member's index changes.
 */

import { createHash } from 'node:crypto';
import type { PadEntry, RobotEntry, Roster } from '../../src/protocol/index.ts';
import { DEFAULT_GUARD } from '../settings/defaults.ts';
import type { SwarmFile } from './schema.ts';

type Robot = SwarmFile['robots'][number];
type Pad = SwarmFile['pads'][number];

export function rosterOf({ swarm, robots, pads, corridors = [] }: SwarmFile): Roster {
  const entry = ({ id, rank }: Robot): RobotEntry => ({ id, rank: rank ?? derivedRank(swarm, id) });
  const isLater = ({ added, visitor }: Robot) => added || visitor;
  const later = robots
    .filter(isLater)
    .map((robot) => ({ ...entry(robot), [robot.visitor ? 'visitor' : 'out']: true as const }));
  const initialRobots = robots.filter((robot) => !isLater(robot)).map(entry);
  const initialPads = [
    ...pads.filter(({ addedAfter }) => addedAfter === undefined).map(padOf),
    ...corridors.map(corridorOf),
  ];
  const withFollowers = ({ id }: { readonly id: string }): string[] => [id, ...followersOf(id)];
  const followersOf = (id: string): string[] =>
    pads.filter(({ addedAfter }) => addedAfter === id).flatMap(withFollowers);
  const initial = [...initialRobots, ...initialPads].map(({ id }) => id);
  const order = [...initial, ...initial.flatMap(followersOf), ...later.flatMap(withFollowers)];
  const addedPads = pads
    .filter(({ addedAfter }) => addedAfter !== undefined)
    .map((pad) => ({ ...padOf(pad), addedAt: order.indexOf(pad.id) }))
    .sort((one, other) => one.addedAt - other.addedAt);
  return {
    robots: initialRobots,
    pads: [...initialPads, ...addedPads],
    ...(later.length === 0 ? {} : { later }),
  };
}

function padOf({ id, guard, through }: Pad): PadEntry {
  return { id, guard: guard ?? DEFAULT_GUARD, ...(through ? { through } : {}) };
}

/**
 * A corridor has nothing to switch, so the robots guard it by default. A controller only saves
 * frames.
 */
function corridorOf({ id, guard }: NonNullable<SwarmFile['corridors']>[number]): PadEntry {
  return { id, guard: guard ?? 'robots', corridor: true };
}

/** 48 bits, so that it is exact as a number. */
export function derivedRank(swarm: string, id: string): number {
  return createHash('sha256').update(`rank\0${swarm}\0${id}`).digest().readUIntBE(0, 6);
}
