/** Loads a swarm file, checks the keys on this machine, and collects all warnings. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  ADMINISTRATOR_ID,
  IDENTICAL_ID,
  loadZones,
  secretWarnings,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { brokerCredentials } from '../../firmware/mqtt/index.ts';
import { radioWarnings } from '../../firmware/radio/index.ts';
import { isCorridor, listedRobots, memberIds } from '../../src/protocol/index.ts';
import { checkKeys } from '../keys/check-keys.ts';
import { boardWarnings } from './board-warnings.ts';
import { signatureWarnings } from './signature-warnings.ts';

/** Returns all zones. Throws a ConfigError that lists all problems. */
export function checkedZones(file: string, set: readonly string[]): readonly SwarmConfig[] {
  const zones = loadZones(file, { set });
  for (const zone of zones) checkKeys(zone);
  const { bridge, hub } = zones[0]!;
  // This throws if the bridge's password file is unusable.
  if (bridge) brokerCredentials({ broker: bridge }, hub!, {});
  return zones;
}

export function warningsOf(config: SwarmConfig): string[] {
  const ids = [ADMINISTRATOR_ID, IDENTICAL_ID, ...memberIds(config.roster)];
  return [
    ...(config.warnings ?? []),
    ...secretWarnings(config, ids),
    ...radioWarnings(config),
    ...boardWarnings(config),
    ...slotWarnings(config),
    ...guardWarnings(config),
    ...signatureWarnings(config),
  ];
}

/**
 * Without a pad controller that remembers slots, the robot count must not be exceeded
 * (docs/run/identical-robots.md).
 */
function slotWarnings({ roster, anonymous }: SwarmConfig): string[] {
  if (!anonymous || roster.pads.some(({ guard }) => guard === 'controller')) return [];
  return [
    `no pad has a controller, so never run more than ${roster.robots.length} robots with this swarm file: ` +
      'with more, two groups of robots could use the same pad without detecting each other',
  ];
}

/** A majority of two robots is both of them. */
export function guardWarnings({ roster }: SwarmConfig): string[] {
  const pads = roster.pads.filter((_, pad) => !isCorridor(roster, pad));
  const hasController = pads.some(({ guard }) => guard === 'controller');
  if (listedRobots(roster).length !== 2 || pads.length === 0 || hasController) return [];
  return [
    `two robots guard ${pads.map(({ id }) => id).join(', ')}, so neither can charge while the other is switched off; ` +
      `use guard: controller, and run ${commandFor('pad', pads[0]!.id)} on any computer that is always on`,
  ];
}
