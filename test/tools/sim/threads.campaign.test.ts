/** A run of several zones is the same on one thread and on several. */
import { expect, test } from 'vitest';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { runCampaign } from '../../../tools/sim/campaign.ts';
import type { SeedTask } from '../../../tools/sim/run-seed.ts';

test('zones run on several threads as on one', async () => {
  const scenario = scenarioWith({ zones: 3, robots: 3, speed: 600, forMs: 5000 });
  const task: SeedTask = { scenario, given: null, commit: null, command: '' };
  const on = async (threads: number) => {
    const runs: number[] = [];
    const onSeed = (_: unknown, done: number) => void runs.push(done);
    const summary = await runCampaign({ task, seeds: [7], threads, withinMs: null, onSeed });
    expect(runs).toEqual([1]);
    return { ...summary, cpuSeconds: 0 };
  };
  const [one, several] = [await on(1), await on(2)];
  expect(one.entries).toBeGreaterThan(0);
  expect(several).toEqual(one);
});
