/**
 * The default rank of a robot. It is pseudo-random, but every member derives the same value from
 * the same file, so it is neither sent nor stored.
 */

import { createHash } from 'node:crypto';

/** 48 bits, so that it is exact as a number. */
export function derivedRank(swarm: string, id: string): number {
  return createHash('sha256').update(`rank\0${swarm}\0${id}`).digest().readUIntBE(0, 6);
}
