/**
 * S1 to S5 at every event of random fault storms, and L1 to L4 after each. The seeds are fixed, so
 * every machine tests the same runs; `scripts/nightly` tries others.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCampaign } from '../../../bin/commands/sim/campaign.ts';
import { commitOf } from '../../../bin/commands/sim/commit.ts';
import { failureText, summaryText } from '../../../bin/commands/sim/summary-text.ts';
import { missedStates } from '../../../sim/campaign/summary.ts';
import { SOMETIMES, type SometimesName } from '../../../sim/checks/sometimes.ts';
import { ALL_FAULTS } from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';

const ROOT = join(import.meta.dirname, '../../..');
/** Enough to visit every rare state. */
const SEEDS = Array.from({ length: 300 }, (_, index) => index + 1);

test(`${SEEDS.length} seeds break no guarantee, and visit every rare state`, async () => {
  const commit = commitOf(ROOT);
  const summary = await runCampaign({
    task: {
      scenario: scenarioWith({ faults: ALL_FAULTS }),
      given: [],
      commit,
      command: 'bin/roost sim --seeds {seed}..{seed} --faults all',
    },
    seeds: SEEDS,
    threads: 2,
    withinMs: null,
    onSeed: () => {},
  });
  const visited = (Object.keys(SOMETIMES) as SometimesName[]).map(
    (name) => `  ${name} ${summary.sometimes[name]}`,
  );
  console.log(
    [summaryText(summary, { allFaults: true }), 'rare states, how often:', ...visited].join('\n'),
  );
  expect(summary.failures.map((failure) => failureText(failure, commit))).toEqual([]);
  expect(summary.seeds).toBe(SEEDS.length);
  expect(summary.entries).toBeGreaterThan(summary.seeds);
  expect(missedStates(summary)).toEqual([]);
});

test('16 seeds with mixed charging rules break no guarantee', async () => {
  const commit = commitOf(ROOT);
  const summary = await runCampaign({
    task: {
      scenario: scenarioWith({ faults: [...ALL_FAULTS, 'charging-rules'] }),
      given: [],
      commit,
      command: 'bin/roost sim --seeds {seed}..{seed} --faults all,charging-rules',
    },
    // In the last seed, a robot keeps its place in the queue through three restarts.
    seeds: [...SEEDS.slice(0, 15), 62010],
    threads: 2,
    withinMs: null,
    onSeed: () => {},
  });
  expect(summary.failures.map((failure) => failureText(failure, commit))).toEqual([]);
  expect(summary.seeds).toBe(16);
});
