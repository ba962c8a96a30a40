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
    `release ${version} uses wire protocol version ${wire}, which is ${age} than the running version ${running}. Members on different ` +
    'versions cannot communicate. Pads stay exclusive, but some robots cannot charge until all boards are updated, so ' +
    'charge them first and flash all boards in one session'
  );
}
