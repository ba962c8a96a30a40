/** Loads a swarm file, checks the keys on this machine, and collects all warnings. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  ADMINISTRATOR_ID,
  IDENTICAL_ID,
  loadZones,
  secretWarnings,
} from '../../firmware/config/index.ts';
import { radioWarnings } from '../../firmware/radio/index.ts';
import { memberIds } from '../../src/protocol/index.ts';
import { checkKeys } from '../keys/check-keys.ts';
import { boardWarnings } from './board-warnings.ts';

/** Returns all zones. Throws a ConfigError that lists all problems. */
export function checkedZones(file: string, set: readonly string[]): readonly SwarmConfig[] {
  const zones = loadZones(file, { set });
  for (const zone of zones) checkKeys(zone);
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
