/** Robots that wait for two pads at once, make room, and change their urgency, under all faults: every promise holds. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { inCampaign, sampled } from '../support/campaign.ts';
import { WHOLE } from '../support/whole.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const SEEDS = WHOLE ? [1, 2, 3] : [1];
const HOUR_MS = 3_600_000;

sampled(test).each([
  ['urgency', 'controller', 60_000],
  ['urgency', 'controller', 180_000],
  ['fair', 'robots', 180_000],
  ['level', 'controller', 180_000],
  [undefined, 'robots', 180_000],
] as const)(
  'policy %s, guarded by %s, violates no guarantee in %i ms of all faults',
  (policy, guard, forMs) => {
    const failures = SEEDS.flatMap((seed) => {
      const scenario = scenarioWith({
        seed,
        guard,
        robots: 7,
        pads: 3,
        speed: 300,
        forMs,
        faults: ALL_FAULTS,
        charging: { ...LEVELS, policy },
      });
      const { failure, entries } = run(scenario, { crypto: nodeCrypto });
      expect(entries).toBeGreaterThan(forMs / 6000);
      return failure ? [{ seed, ...failure }] : [];
    });
    expect(failures).toEqual([]);
  },
);

inCampaign(() => {
  test('the liveness checks allow for charges that take hours', () => {
    const scenario = scenarioWith({
      robots: 5,
      speed: 60,
      forMs: 1_200_000,
      charging: LEVELS,
      bodies: {
        workMs: 8 * HOUR_MS,
        chargeMs: 3 * HOUR_MS,
        driveMs: 300_000,
        restShare: 0.5,
        differ: 0,
      },
    });
    expect(run(scenario, { crypto: nodeCrypto }).failure).toBeNull();
  });
});
