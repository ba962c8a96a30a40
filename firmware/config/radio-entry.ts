/** The key `radio` of the swarm file, assembled from the records of all transports. */

import * as z from 'zod';
import { allRobots, hasController } from '../../src/protocol/index.ts';
import { MAX_LINKS } from '../../src/radio/duplicate-filter.ts';
import { type Sharers, sharersOf, type TimingProfile } from '../../src/radio/timing.ts';
import { serialSettings } from '../radio/serial/schema.ts';
import { linksIn, TRANSPORTS, transportOf, type WrittenLink } from '../radio/transports.ts';
import { DEFAULT_PROFILE } from '../settings/defaults.ts';
import type { Finding } from '../settings/finding.ts';
import type { Path } from '../settings/path.ts';
import type { LinkConfig, SwarmConfig } from '../settings/swarm-config.ts';
import { brokerUrl } from './broker-entry.ts';

const SETTINGS = new Map(
  TRANSPORTS.map(({ name, settings }) => [name, settings({ z, brokerUrl, serialSettings })]),
);

const linkSchema = z
  .strictObject(
    Object.fromEntries([...SETTINGS].map(([name, { schema }]) => [name, schema.optional()])),
  )
  .check(({ value, issues }) => {
    const named = TRANSPORTS.filter(({ name }) => value[name] !== undefined);
    // An unknown key is reported by itself, with the name that was probably meant.
    if (named.length === 1 || issues.length > 0) return;
    const message =
      named.length === 0
        ? `use ${TRANSPORTS.map(({ example }) => example).join(' or ')}`
        : `use a separate link for each transport: radio: [${named.map(({ name }) => `{ ${name}: ... }`).join(', ')}]`;
    issues.push({ code: 'custom', input: value, message });
  })
  .meta({ examples: [{ mqtt: 'mqtt://localhost:1883' }], minProperties: 1, maxProperties: 1 });

export const radioSchema = z.union([linkSchema, z.array(linkSchema).min(1).max(MAX_LINKS)]).meta({
  type: ['object', 'array'],
  description: 'The link over which members communicate, or a list of redundant links.',
  examples: [{ mqtt: 'mqtt://localhost:1883' }],
});

function settingsOf({ transport }: WrittenLink) {
  return SETTINGS.get(transport.name)!;
}

/** The settings below `radio` that are file paths. */
export function radioPathsIn(swarm: unknown): Path[] {
  return linksIn(swarm).flatMap((link) =>
    (settingsOf(link).paths ?? []).map((path) => [...link.path, ...path]),
  );
}

/**
 * The timing profile if the file names none. It is that of the slowest link, which must be able to
 * carry the swarm alone. May be undefined if `swarm` is invalid.
 */
export function defaultProfileIn(swarm: unknown): TimingProfile | undefined {
  const links = linksIn(swarm);
  const slowest = links.find(({ transport }) => transport.isSharedChannel) ?? links[0]!;
  const { defaultProfile } = settingsOf(slowest);
  return defaultProfile === undefined ? DEFAULT_PROFILE : defaultProfile(slowest.written);
}

/** The transports' own validation. `swarm` may be invalid. */
export function validateTransport(swarm: unknown): Finding[] {
  return linksIn(swarm).flatMap((link) => settingsOf(link).validate?.(swarm, link.path) ?? []);
}

/** `swarm` must be valid. */
export function transportWarnings(swarm: unknown): Finding[] {
  return linksIn(swarm).flatMap(
    (link) => settingsOf(link).warnings?.(link.written, link.path) ?? [],
  );
}

/** `swarm` must be valid. */
export function resolveLinks(swarm: unknown, resolvePath: (path: string) => string): LinkConfig[] {
  return linksIn(swarm).map((link) => settingsOf(link).resolve(link.written, resolvePath));
}

/** Whether members have a network. `swarm` may be invalid. */
export function hasNetworkLink(swarm: unknown): boolean {
  return linksIn(swarm).some(({ transport }) => !transport.isSharedChannel);
}

/** The properties of a zone that affect its timing. */
export function zoneSharers({
  roster,
  relays,
  links,
}: Pick<SwarmConfig, 'roster' | 'relays' | 'links'>): Sharers {
  const controllers = roster.pads.filter(hasController).length;
  const unicastPeers = allRobots(roster).length + controllers - 1;
  return {
    ...sharersOf(roster),
    relayed: relays.length > 0,
    ...(links.some((link) => transportOf(link).unicast) && { unicastPeers }),
    // With a network, the swarm does not depend on the radio's air time.
    ...(links.length === 1 && { dutyShare: transportOf(links[0]!).dutyShare?.(links[0]!) }),
  };
}
