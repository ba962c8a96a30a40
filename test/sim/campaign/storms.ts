/** Runs campaigns of random faults as `roost sim --seeds` does. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { runCampaign } from '../../../bin/commands/sim/campaign.ts';
import { commitOf } from '../../../bin/commands/sim/commit.ts';
import { failureText } from '../../../bin/commands/sim/summary-text.ts';
import type { Mix } from '../../../sim/campaign/mix-owners.ts';
import { type FaultName, faultsOf } from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { seedsUpTo } from '../../support/campaign.ts';
import { SEED } from '../../support/seed.ts';

/** The seeds from 1 to `count`, or a separate block of seeds for each other `ROOST_SEED`. */
export function seedBlock(count: number): number[] {
  return seedsUpTo(count).map((seed) => (Math.abs(SEED - 1) % 1_000_000) * 1000 + seed);
}

/** Fails with the commands that repeat the violations, or if the robots hardly charged. */
export async function expectGuarantees(
  faults: readonly (FaultName | 'all')[],
  seeds: number[],
  mix: Mix = 'large',
) {
  const commit = commitOf(join(import.meta.dirname, '../../..'));
  const summary = await runCampaign({
    task: {
      scenario: scenarioWith({ faults: faultsOf(faults) }),
      given: [],
      mix,
      commit,
      command: `bin/roost sim --seeds {seed}..{seed} --mix ${mix} --faults ${faults.join(',')}`,
    },
    seeds,
    threads: 2,
    withinMs: null,
    onSeed: () => {},
  });
  expect(summary.failures.map((failure) => failureText(failure, commit))).toEqual([]);
  expect(summary.seeds).toBe(seeds.length);
  expect(summary.outcomes.chargesCompleted).toBeGreaterThan(summary.seeds);
  return summary;
}
