/** Which members have a board to flash, and in which order. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import {
  hasController,
  listedPads,
  listedRobots,
  type Roster,
} from '../../../src/protocol/index.ts';

/**
 * Robots in swarm file order, then pads with a controller. Visitors are skipped, since they may be
 * in another zone.
 */
export function flashingOrder(roster: Roster, without: readonly string[]): string[] {
  const withBoard = [
    ...listedRobots(roster).filter(({ visitor }) => !visitor),
    ...listedPads(roster).filter(hasController),
  ];
  return withBoard.map(({ id }) => id).filter((id) => !without.includes(id));
}

/** Like `flashingOrder`. With a hub, identical robots are left to be flashed one by one. */
export function namedBoards(
  { roster, anonymous, hub }: SwarmConfig,
  without: readonly string[],
): string[] {
  const slots = anonymous && hub !== undefined ? roster.robots.map(({ id }) => id) : [];
  return flashingOrder(roster, [...without, ...slots]);
}
