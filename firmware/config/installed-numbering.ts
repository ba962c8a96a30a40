/** Reads the numbering from the swarm file of a board that has no `members.lock`. */

import { ConfigError } from './config-error.ts';
import { isWellFormed, type Numbering, numberingOf } from './numbering.ts';
import { valueAt } from './path.ts';
import { rosterOf } from './roster.ts';
import { checkShape } from './shape.ts';
import { parseSource } from './source.ts';
import type { SwarmConfig } from './swarm-config.ts';
import { addedPads } from './validate.ts';
import { zoneSource } from './zones.ts';

/** Null if the text is invalid, or does not list the members of this zone. */
export function numberingInText(
  text: string,
  { swarm, zone }: Pick<SwarmConfig, 'swarm' | 'zone'>,
): Numbering | null {
  try {
    const source = parseSource(text, 'swarm.yaml');
    const hasZone = valueAt(source.value, ['zones', zone]) !== undefined;
    const file = checkShape(zoneSource(source, hasZone ? zone : null).value);
    if (Array.isArray(file) || file.swarm !== swarm || file.zone !== zone) return null;
    const { robots } = file;
    if (!Array.isArray(robots) || addedPads(file).length > 0) return null;
    const numbering = numberingOf(rosterOf({ ...file, robots }));
    return isWellFormed(numbering) ? numbering : null;
  } catch (error) {
    if (error instanceof ConfigError) return null;
    throw error;
  }
}
