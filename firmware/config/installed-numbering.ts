/** Reads the numbering from the swarm file of a board that has no `members.lock`. */

import { ConfigError } from './config-error.ts';
import { withListedRobots } from './identical-robots.ts';
import { isWellFormed, type Numbering, numberingOf } from './numbering.ts';
import { valueAt } from './path.ts';
import { rosterOf } from './roster.ts';
import type { SwarmFile } from './schema.ts';
import { checkShape } from './shape.ts';
import { parseSource } from './source.ts';
import type { SwarmConfig } from './swarm-config.ts';
import { addedPads } from './validate.ts';
import { zoneSource } from './zones.ts';

type ZoneName = Pick<SwarmConfig, 'swarm' | 'zone'>;

/** Null if the text is invalid, or does not list the members of this zone. */
export function numberingInText(text: string, config: ZoneName): Numbering | null {
  return read(text, config, { isIdentical: false });
}

/** The slots and pads. Null unless the text describes this zone with identical robots. */
export function identicalMembersInText(text: string, config: ZoneName): Numbering | null {
  return read(text, config, { isIdentical: true });
}

function read(
  text: string,
  { swarm, zone }: ZoneName,
  { isIdentical }: { readonly isIdentical: boolean },
): Numbering | null {
  try {
    const source = parseSource(text, 'swarm.yaml');
    const hasZone = valueAt(source.value, ['zones', zone]) !== undefined;
    const { value } = zoneSource(source, hasZone ? zone : null);
    const file = checkShape(value);
    if (Array.isArray(file) || file.swarm !== swarm || file.zone !== zone) return null;
    const listed = withListedRobots(value);
    if (listed.anonymous !== isIdentical || addedPads(file).length > 0) return null;
    const robots = (isIdentical ? listed.value : file).robots as SwarmFile['robots'];
    const numbering = numberingOf(rosterOf({ ...file, robots }));
    return isWellFormed(numbering) ? numbering : null;
  } catch (error) {
    if (error instanceof ConfigError) return null;
    throw error;
  }
}
