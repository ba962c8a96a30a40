/** The key `radio` of the swarm file, assembled from the records of all transports. */

import * as z from 'zod';
import type { TimingProfile } from '../../src/radio/timing.ts';
import { serialSettings } from '../radio/serial-settings.ts';
import { TRANSPORTS, transportIn } from '../radio/transports.ts';
import { brokerUrl } from './broker-entry.ts';
import { DEFAULT_PROFILE } from './defaults.ts';
import type { Finding } from './finding.ts';
import { type Path, valueAt } from './path.ts';
import type { LinkConfig } from './swarm-config.ts';

const SETTINGS = new Map(
  TRANSPORTS.map(({ name, settings }) => [name, settings({ z, brokerUrl, serialSettings })]),
);

export const radioSchema = z
  .strictObject(
    Object.fromEntries([...SETTINGS].map(([name, { schema }]) => [name, schema.optional()])),
  )
  .refine((radio) => TRANSPORTS.filter(({ name }) => radio[name] !== undefined).length === 1, {
    error: `write either ${TRANSPORTS.map(({ example }) => example).join(' or ')}`,
  })
  .meta({
    description: 'How the members hear each other',
    examples: [{ mqtt: 'mqtt://localhost:1883' }],
    minProperties: 1,
    maxProperties: 1,
  });

/** The settings below `radio` that are file paths. */
export const RADIO_PATHS: readonly Path[] = [...SETTINGS].flatMap(([name, { paths = [] }]) =>
  paths.map((path) => ['radio', name, ...path]),
);

function entryIn(swarm: unknown) {
  const { name } = transportIn(swarm);
  return { settings: SETTINGS.get(name)!, written: valueAt(swarm, ['radio', name]) };
}

/** The timing profile if the file names none. May be undefined if `swarm` is invalid. */
export function defaultProfileIn(swarm: unknown): TimingProfile | undefined {
  const { settings, written } = entryIn(swarm);
  return settings.defaultProfile === undefined ? DEFAULT_PROFILE : settings.defaultProfile(written);
}

/** The transport's own validation. `swarm` may be invalid. */
export function validateTransport(swarm: unknown): Finding[] {
  return entryIn(swarm).settings.validate?.(swarm) ?? [];
}

/** `swarm` must be valid. */
export function transportWarnings(swarm: unknown): Finding[] {
  const { settings, written } = entryIn(swarm);
  return settings.warnings?.(written) ?? [];
}

/** `swarm` must be valid. */
export function resolveLinks(swarm: unknown, resolvePath: (path: string) => string): LinkConfig[] {
  const { settings, written } = entryIn(swarm);
  return [settings.resolve(written, resolvePath)];
}

/** Whether members have a network. `swarm` may be invalid. */
export function hasNetworkLink(swarm: unknown): boolean {
  return !transportIn(swarm).isSharedChannel;
}
