/** Imperfect robots at real-life durations. The storms in seeds/fixed.ts speed their bodies up. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { faultsOf } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';

test.each([1, 2])('imperfect robots break no guarantee in 12 hours, seed %i', (seed) => {
  const base = scenarioWith({
    faults: faultsOf(['bodies']),
    robots: 4,
    speed: 1,
    forMs: 12 * 3_600_000,
  });
  const scenario = mixScenario(base, seed, new Set(['robots', 'speed']));
  const { failure, outcomes } = run(scenario, { crypto: nodeCrypto });
  expect(failure).toBeNull();
  expect(outcomes.chargesCompleted).toBeGreaterThan(0);
});
