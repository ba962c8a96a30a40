/** Reads a board's swarm file: its guards, and its numbering if the board has no `members.lock`. */

import { ConfigError, orConfigError } from '../settings/config-error.ts';
import { isWellFormed, type Numbering, numberingOf } from '../settings/numbering.ts';
import { isMapping, valueAt } from '../settings/path.ts';
import { parseSource, type Source } from '../settings/source.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { completeHubPads, hubPads } from './hub-guard.ts';
import { withListedRobots } from './identical-robots.ts';
import { rosterOf } from './roster.ts';
import type { SwarmFile } from './schema.ts';
import { checkShape } from './shape.ts';
import { addedPads } from './validate.ts';
import { zoneSource } from './zones.ts';

type ZoneName = Pick<SwarmConfig, 'swarm' | 'zone'>;

/** Null if the text is invalid, or does not list the members of this zone. */
export function numberingInText(text: string, config: ZoneName): Numbering | null {
  return readText(text, (source) => numberingIn(source, config, { isIdentical: false }));
}

/** The slots and pads. Null unless the text describes this zone with identical robots. */
export function identicalMembersInText(text: string, config: ZoneName): Numbering | null {
  return readText(text, (source) => numberingIn(source, config, { isIdentical: true }));
}

/** The IDs of the pads with `guard: hub`, in any zone. Empty if the text is invalid. */
export function hubGuardedInText(text: string): string[] {
  const value = readText(text, (source) => source.value) ?? {};
  const zones = [value, ...Object.values(isMapping(value.zones) ? value.zones : {})];
  return zones.flatMap(hubPads).map(({ member }) => String(valueAt(member, ['id'])));
}

function readText<T>(text: string, read: (source: Source) => T): T | null {
  const result = orConfigError(() => read(parseSource(text, 'swarm.yaml')));
  return result instanceof ConfigError ? null : result;
}

function numberingIn(
  source: Source,
  { swarm, zone }: ZoneName,
  { isIdentical }: { readonly isIdentical: boolean },
): Numbering | null {
  const hasZone = valueAt(source.value, ['zones', zone]) !== undefined;
  const { value } = zoneSource(source, hasZone ? zone : null);
  completeHubPads(value);
  const file = checkShape(value);
  if (Array.isArray(file) || file.swarm !== swarm || file.zone !== zone) return null;
  const listed = withListedRobots(value);
  if (listed.anonymous !== isIdentical || addedPads(file).length > 0) return null;
  const robots = (isIdentical ? listed.value : file).robots as SwarmFile['robots'];
  const numbering = numberingOf(rosterOf({ ...file, robots }));
  return isWellFormed(numbering) ? numbering : null;
}
