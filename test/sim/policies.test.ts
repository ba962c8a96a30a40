/** Robots that wait for two pads at once, make room, and change their urgency, under all faults: every promise holds. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { isCampaign, sample } from '../support/campaign.ts';
import { WHOLE } from '../support/whole.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const SEEDS = WHOLE ? [1, 2, 3] : [1];
const FOR_MS = isCampaign() ? 180_000 : 60_000;
const HOUR_MS = 3_600_000;

test.each(
  sample([
    ['urgency', 'controller'],
    ['fair', 'robots'],
    ['level', 'controller'],
    [undefined, 'robots'],
  ]),
)('policy %s, guarded by %s, violates no guarantee under all faults', (policy, guard) => {
  const failures = SEEDS.flatMap((seed) => {
    const scenario = scenarioWith({
      seed,
      guard,
      robots: 7,
      pads: 3,
      speed: 300,
      forMs: FOR_MS,
      faults: ALL_FAULTS,
      charging: { ...LEVELS, policy },
    });
    const { failure, entries } = run(scenario, { crypto: nodeCrypto });
    expect(entries).toBeGreaterThan(FOR_MS / 6000);
    return failure ? [{ seed, ...failure }] : [];
  });
  expect(failures).toEqual([]);
});

if (isCampaign())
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
