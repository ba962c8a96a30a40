/** `scripts/nightly seeds`: reads the options of the search, and prints its results. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { parseDuration } from '../../../src/common/duration.ts';
import { failureText } from '../../../tools/sim/summary-text.ts';
import { SEED } from '../../support/seed.ts';
import { formatTallies, type RunSeed, search } from './search.ts';
import { SeedThread } from './seed-thread.ts';
import { COMMIT, type Storm, taskOf } from './storm.ts';

/** Several times what the slowest seeds take. The limit is CPU time, so load does not count. */
const MAX_CPU_SECONDS = 120;
/** Each `ROOST_SEED` selects a block of seeds. All blocks fit in 32 bits, above the fixed seeds. */
const BLOCK_SIZE = 100_000;
const BLOCKS = 40_000;

const { values } = parseArgs({
  options: {
    within: { type: 'string', default: '1h' },
    threads: { type: 'string', default: String(availableParallelism()) },
  },
});
const withinMs = parseDuration(values.within);
if (!withinMs || !/^[1-9]\d*$/.test(values.threads)) {
  console.error('usage: scripts/nightly seeds [--within 10min] [--threads 2]');
  process.exit(2);
}

const runners = Array.from({ length: Number(values.threads) }, () => new Map<Storm, SeedThread>());

function runnerWith(threads: Map<Storm, SeedThread>): RunSeed {
  return (storm, seed) => {
    if (!threads.has(storm)) threads.set(storm, new SeedThread(taskOf(storm)));
    return threads.get(storm)!.run(seed, MAX_CPU_SECONDS);
  };
}

const firstSeed = ((SEED % BLOCKS) + 1) * BLOCK_SIZE;
console.log(`searching for ${values.within}, from seed ${firstSeed}`);
const tallies = await search({
  firstSeed,
  withinMs,
  runners: runners.map(runnerWith),
  nowMs: () => performance.now(),
  onFailure: (failure) => console.log(failureText(failure, COMMIT)),
});
for (const threads of runners) for (const thread of threads.values()) await thread.close();
console.log(formatTallies(tallies));
process.exitCode = tallies.some(({ failures }) => failures.length > 0) ? 6 : 0;
