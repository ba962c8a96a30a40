import { expect, onTestFinished, test } from 'vitest';
import type { SeedFailure } from '../../../sim/campaign/summary.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { formatTallies, search } from './search.ts';
import { SeedThread } from './seed-thread.ts';
import { nameOf, type Storm } from './storm.ts';

const HOUR_MS = 3_600_000;

/** A large swarm takes 10 s, and an owner's 1 s. `play` returns the violated guarantees. */
async function searchForAnHour(play: (storm: Storm, seed: number) => string[]) {
  const spentMs = { owners: 0, large: 0 };
  const reported: SeedFailure[] = [];
  const run = async (storm: Storm, seed: number) => {
    spentMs[storm.mix] += storm.mix === 'large' ? 10_000 : 1000;
    const failure = { seed, at: 0, what: '', command: '' };
    return { failures: play(storm, seed).map((promise) => ({ ...failure, promise })) };
  };
  const tallies = await search({
    firstSeed: 500,
    withinMs: HOUR_MS,
    runners: [run],
    nowMs: () => spentMs.owners + spentMs.large,
    onFailure: (failure) => reported.push(failure),
  });
  return { tallies, spentMs, reported };
}

test("the search gives half of its time to owners' swarms, and repeats no run", async () => {
  const runs: string[] = [];
  const { spentMs } = await searchForAnHour((storm, seed) => {
    runs.push(`${nameOf(storm)} ${seed}`);
    return [];
  });
  expect(spentMs).toEqual({ owners: HOUR_MS / 2, large: HOUR_MS / 2 });
  expect(new Set(runs).size).toBe(runs.length);
});

test('the search continues after failures, and counts a stuck seed as one', async () => {
  const { tallies, reported } = await searchForAnHour((storm, seed) => {
    if (nameOf(storm) !== '--mix large --faults all') return [];
    if (seed === 500) throw new Error('stuck');
    return { 501: ['S10'], 502: ['L1'] }[seed] ?? [];
  });
  expect(reported.map(({ promise }) => promise)).toEqual(['crash', 'S10', 'L1']);
  expect(reported[0]!.command).toBe('bin/roost sim --seeds 500..500 --mix large --faults all');
  expect(formatTallies(tallies).split('\n').at(-1)).toMatchInlineSnapshot(
    `"seeds run: 1980, safety violations: 1, other failures: 2"`,
  );
});

test('a seed is stopped at its CPU limit, and the next seed runs in a new thread', async () => {
  const scenario = scenarioWith({ forMs: 10_000 * HOUR_MS });
  const task = { scenario, given: null, commit: null, command: '' };
  const thread = new SeedThread(task);
  onTestFinished(() => thread.close());
  await expect(thread.run(1, 1)).rejects.toThrow('CPU');
  task.scenario = scenarioWith({ forMs: 1000 });
  expect(await thread.run(2, 60)).toMatchObject({ seeds: 1, failures: [] });
});
