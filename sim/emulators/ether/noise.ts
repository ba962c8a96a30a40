/**
 * A jammer, modelled as an extra station. It overpowers every other signal, and hears nothing, so
 * it never defers. A jam is one long transmission, because a short frame could slip between two.
 */

import { airtimeMs } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Air } from '../../air/air.ts';
import type { RandomStream } from '../../world/random-stream.ts';

/** The gain over the normal received power. Far more than the capture effect needs. */
const JAM_GAIN_DB = 60;

/** A jam's noise is held in memory, and must fit into one window of any duty cycle. */
export const MAX_JAM_MS = 300_000;

interface JammerOptions {
  readonly air: Air;
  readonly profile: SharedProfile;
  /** The jammer's station number. Real stations have lower numbers. */
  readonly station: number;
}

export class Jammer {
  private readonly options: JammerOptions;

  constructor(options: JammerOptions) {
    this.options = options;
    const { air, station } = options;
    for (let other = 0; other < station; other += 1) {
      air.setGain(station, other, JAM_GAIN_DB);
      air.setLink(other, station, false);
    }
  }

  /** Starts a jam of up to MAX_JAM_MS, replacing any current one. */
  start(forMs: number): void {
    const { air, profile, station } = this.options;
    this.stop();
    // A jammer ignores duty-cycle limits.
    air.refillDutyCycle(station);
    air.send(station, new Uint8Array(noiseBytes(profile, forMs)));
  }

  stop(): void {
    const { air, station } = this.options;
    air.stationDown(station);
  }
}

/** The fewest bytes whose air time is at least `forMs`. */
function noiseBytes({ airtime }: SharedProfile, forMs: number): number {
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
