/**
 * A jammer, modelled as an extra station. It overpowers every other signal, and hears nothing, so
 * it never defers. A jam is one long transmission, because a short frame could slip between two.
 */

import { airtimeMs } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { RandomStream } from '../../world/random-stream.ts';

/** The gain over the normal received power. Far more than the capture effect needs. */
export const JAM_GAIN_DB = 60;

/** A jam's noise is held in memory, and must fit into one window of any duty cycle. */
export const MAX_JAM_MS = 300_000;

/** The fewest bytes whose air time is at least `forMs`. */
export function noiseBytes({ airtime }: SharedProfile, forMs: number): number {
  let high = 1;
  while (airtimeMs(airtime, high) < forMs) high *= 2;
  let low = 0;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (airtimeMs(airtime, middle) < forMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A short burst of random bytes, as a receiver without a checksum outputs them. */
export function noiseBurst(random: RandomStream): Uint8Array {
  return Uint8Array.from({ length: 1 + random.below(12) }, () => random.below(256));
}
