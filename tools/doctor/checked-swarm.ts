/** Loads a swarm file, checks the keys on this machine, and collects all warnings. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  ADMINISTRATOR_ID,
  DERIVED_UDP,
  IDENTICAL_ID,
  loadZones,
  secretWarnings,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { brokerCredentials } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrl, radioWarnings } from '../../firmware/radio/index.ts';
import {
  hasController,
  isCorridor,
  isJoint,
  listedPads,
  listedRobots,
  memberIds,
} from '../../src/protocol/index.ts';
import { usesHub } from '../broker/hub-settings.ts';
import { checkKeys } from '../keys/check-keys.ts';
import { signatureWarnings } from '../swarm-file/signature-warnings.ts';
import { boardWarnings } from './board-warnings.ts';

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
 * (docs/reference/large-sites.md).
 */
function slotWarnings({ roster, anonymous }: SwarmConfig): string[] {
  if (!anonymous || roster.pads.some(hasController)) return [];
  return [
    `no pad has a controller, so never run more than ${roster.robots.length} robots with this swarm file: ` +
      'with more, two groups of robots could use the same pad without detecting each other',
  ];
}

export function guardWarnings(config: SwarmConfig): string[] {
  return [...pairWarnings(config), ...lostLinkWarnings(config)];
}

/** The robots can do without the hub only if they still hear each other. */
function lostLinkWarnings(config: SwarmConfig): string[] {
  const pads = listedPads(config.roster).filter(isJoint);
  const isOnHub = (link: SwarmConfig['links'][number]): boolean =>
    config.telemetry!.urls.some((url) => url === radioBrokerUrl(link));
  if (pads.length === 0 || !usesHub(config) || !config.links.every(isOnHub)) return [];
  return [
    `the robots' only link is the hub's broker, so charging at ${pads.map(({ id }) => id).join(', ')} stops with the hub despite guard: hub; ` +
      `add a second link to radio, such as udp: "${DERIVED_UDP}"`,
  ];
}

/** A majority of two robots is both of them. */
function pairWarnings({ roster }: SwarmConfig): string[] {
  const pads = roster.pads.filter((_, pad) => !isCorridor(roster, pad));
  if (listedRobots(roster).length !== 2 || pads.length === 0 || pads.some(hasController)) return [];
  return [
    `two robots guard ${pads.map(({ id }) => id).join(', ')}, so neither can charge while the other is switched off; ` +
      `use guard: controller, and run ${commandFor('pad', pads[0]!.id)} on any computer that is always on`,
  ];
}
