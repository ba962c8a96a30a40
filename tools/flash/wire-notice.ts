/** What a release with another wire version does to a swarm that is flashed one by one (docs/inside/wire.md, "Versions"). */

import type { Manifest } from '../../firmware/update/release.ts';
import { WIRE_VERSION } from '../../src/wire/frame.ts';

/**
 * What to tell before boards get a release; null when it understands those that run. `running` is the wire version of
 * the swarm as it is: that of this Roost, unless more is known.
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
