import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { overlapMs } from '../../../../sim/tour/experiments/drift.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { sampled } from '../../../support/campaign.ts';

/** The request, from which the robot times its lease, takes no longer to reach the pad. */
const FRAMES_MS = 5;

sampled(test).each([1, 2, 3, 4, 5, 6])(
  'the guard time is just long enough for a lease to end first on the robot (seed %i)',
  (seed) => {
    const random = new RandomStream(seed, 'leases');
    const leaseMs = 2000 + random.below(30_000);
    const drift = random.between(3e-3, 2e-2);
    const unguarded = overlapMs(nodeCrypto, seed, { leaseMs, drift, believedDrift: 0 });
    expect(unguarded).toBeGreaterThan(2 * drift * leaseMs - FRAMES_MS);
    const guarded = overlapMs(nodeCrypto, seed, { leaseMs, drift, believedDrift: drift });
    expect(guarded).toBeLessThan(0);
    expect(guarded).toBeGreaterThan(-FRAMES_MS);
    // Half of the guard is not enough.
    const half = overlapMs(nodeCrypto, seed, { leaseMs, drift, believedDrift: drift / 2 });
    expect(half).toBeGreaterThan(0);
  },
);
