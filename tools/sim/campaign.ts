/**
 * Runs a campaign on worker threads. An idle thread takes the next seed, or the next zone of a
 * single run.
 */
import { Worker } from 'node:worker_threads';
import { emptySummary, mergeSummaries, type Summary } from '../../sim/campaign/index.ts';
import {
  type OnProgress,
  type PartResult,
  runParts,
  runSeed,
  type SeedTask,
  scenarioOf,
  summarizeParts,
} from './run-seed.ts';
import type { Job } from './worker.ts';

interface CampaignOptions {
  readonly task: SeedTask;
  readonly seeds: readonly number[];
  /** With 1, everything runs in the calling thread. */
  readonly threads: number;
  /** No new seed is started after this time. */
  readonly withinMs: number | null;
  readonly onSeed: (summary: Summary, done: number) => void;
  /** Both are called only if there is a single seed. */
  readonly onProgress?: OnProgress;
  readonly onParts?: (parts: readonly PartResult[]) => void;
}

/** Returns the merged summary. Rejects if a thread dies. A run that throws only fails its seed. */
export async function runCampaign(options: CampaignOptions): Promise<Summary> {
  const { task, seeds, threads, withinMs, onSeed } = options;
  const endsAtMs = withinMs === null ? Number.POSITIVE_INFINITY : performance.now() + withinMs;
  let total = emptySummary(task.commit);
  let begun = 0;
  let done = 0;
  const next = (): number | null =>
    begun < seeds.length && performance.now() < endsAtMs ? seeds[begun++]! : null;
  const note = (summary: Summary): void => {
    total = mergeSummaries(total, summary);
    done += 1;
    onSeed(summary, done);
  };
  const [first] = seeds;
  if (seeds.length === 1) {
    const parts = await runZones(options, first!);
    options.onParts?.(parts);
    note(summarizeParts(task, first!, parts));
    return total;
  }
  if (threads === 1) {
    for (let seed = next(); seed !== null; seed = next()) note(runSeed(task, seed));
    return total;
  }
  const job = (): Job | null => {
    const seed = next();
    return seed === null ? null : { seed, zone: null };
  };
  await inThreads(task, Math.min(threads, seeds.length), job, note);
  return total;
}

/**
 * Zones are independent, so they run in parallel. A failure must stop all zones of a scenario at
 * the same simulated time, so such a run is repeated in one thread.
 */
async function runZones(
  { task, threads, onProgress }: CampaignOptions,
  seed: number,
): Promise<PartResult[]> {
  const zones = task.zones?.length ?? scenarioOf(task, seed).zones;
  if (threads === 1 || zones === 1) return runParts(task, seed, onProgress);
  const parts: PartResult[] = [];
  const waiting = Array.from({ length: zones }, (_, zone): Job => ({ seed, zone }));
  const job = (): Job | null => waiting.shift() ?? null;
  await inThreads(task, Math.min(threads, zones), job, (done: PartResult, { zone }) => {
    parts[zone!] = done;
    onProgress?.(Object.keys(parts).length / zones);
  });
  const failed = parts.some(({ result }) => result.failure !== null);
  return failed && !task.zones ? runParts(task, seed, onProgress) : parts;
}

async function inThreads<Result>(
  task: SeedTask,
  count: number,
  next: () => Job | null,
  note: (result: Result, job: Job) => void,
): Promise<void> {
  const runThread = (resolve: () => void, reject: (error: Error) => void): void => {
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { workerData: task });
    let job = next();
    worker.on('message', (result: Result) => {
      note(result, job!);
      job = next();
      worker.postMessage(job);
    });
    worker.on('error', reject);
    worker.on('exit', () => resolve());
    worker.postMessage(job);
  };
  await Promise.all(Array.from({ length: count }, () => new Promise<void>(runThread)));
}
