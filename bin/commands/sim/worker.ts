/** A thread of a campaign: does what it is given, one message for each. */
import { enableCompileCache } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import type { SeedTask } from './run-seed.ts';

/** A run, or one of its zones. */
export interface Job {
  readonly seed: number;
  readonly zone: number | null;
}

// As in main.ts; a thread has to ask for it itself.
enableCompileCache();
const { runPart, runSeed } = await import('./run-seed.ts');
const task = workerData as SeedTask;

parentPort?.on('message', (job: Job | null) => {
  if (job === null) parentPort!.close();
  else if (job.zone === null) parentPort!.postMessage(runSeed(task, job.seed));
  else parentPort!.postMessage(runPart(task, job.seed, job.zone));
});
