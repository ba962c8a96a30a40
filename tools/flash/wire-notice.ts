/**
 * The warning about flashing a swarm with a different wire version (docs/inside/wire.md,
 * "Versions").
 */

import type { Manifest } from '../../firmware/update/index.ts';
import { WIRE_VERSION } from '../../src/wire/frame.ts';

/**
 * Returns the warning, or null if the wire versions match. `running` is the swarm's current wire
 * version, assumed to be this program's unless known.
 */
export function wireNotice(
  { version, wire }: Pick<Manifest, 'version' | 'wire'>,
  running: number = WIRE_VERSION,
): string | null {
  if (wire === running) return null;
  const age = wire > running ? 'newer' : 'older';
  return (
    `release ${version} speaks wire version ${wire}, ${age} than version ${running} of those that run: until all have it, ` +
    'members of the two do not hear each other. No pad is given twice, but robots on the wrong side wait: charge ' +
    'them before, and flash all without a pause'
  );
}
