/** Runs campaigns of random faults as `roost sim --seeds` does. */
import { expect } from 'vitest';
import { runCampaign } from '../../../tools/sim/campaign.ts';
import { failureText } from '../../../tools/sim/summary-text.ts';
import { COMMIT, type Storm, taskOf } from '../seeds/storm.ts';

/** Fails with the commands that repeat the violations, or if the robots hardly charged. */
export async function expectGuarantees(storm: Storm, seeds: readonly number[]): Promise<void> {
  const summary = await runCampaign({
    task: taskOf(storm),
    seeds,
    // Each new thread would load and optimize the simulator again, for only a few seeds.
    threads: 1,
    withinMs: null,
    onSeed: () => {},
  });
  expect(summary.failures.map((failure) => failureText(failure, COMMIT))).toEqual([]);
  expect(summary.seeds).toBe(seeds.length);
  expect(summary.outcomes.chargesCompleted).toBeGreaterThan(summary.seeds);
}
