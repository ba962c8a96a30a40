/** A worker thread of a campaign. It answers each job with one message. */
import { enableCompileCache } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import type { SeedTask } from './run-seed.ts';

/** A run, or one of its zones. */
export interface Job {
  readonly seed: number;
  readonly zone: number | null;
}

// Each thread must enable the compile cache itself (see bin/main.ts).
enableCompileCache();
const { runPart, runSeed } = await import('./run-seed.ts');
const task = workerData as SeedTask;

parentPort?.on('message', (job: Job | null) => {
  if (job === null) parentPort!.close();
  else if (job.zone === null) parentPort!.postMessage(runSeed(task, job.seed));
  else parentPort!.postMessage(runPart(task, job.seed, job.zone));
});
