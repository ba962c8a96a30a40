/** Which members have a board to flash, and in which order. */

import { boardOf, type SwarmConfig } from '../../firmware/config/index.ts';
import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';

/**
 * Robots in swarm file order, then pads with a board. Visitors are skipped, since they may be
 * in another zone.
 */
export function flashingOrder(
  config: Pick<SwarmConfig, 'roster' | 'hostedPads'>,
  without: readonly string[],
): string[] {
  const { roster } = config;
  const withBoard = [
    ...listedRobots(roster).filter(({ visitor }) => !visitor),
    ...listedPads(roster).filter(hasController),
  ];
  return withBoard
    .map(({ id }) => id)
    .filter((id) => boardOf(config, id) === id && !without.includes(id));
}

/** Like `flashingOrder`. With a hub, identical robots are left to be flashed one by one. */
export function namedBoards(config: SwarmConfig, without: readonly string[]): string[] {
  const { roster, anonymous, hub } = config;
  const slots = anonymous && hub !== undefined ? roster.robots.map(({ id }) => id) : [];
  return flashingOrder(config, [...without, ...slots]);
}
