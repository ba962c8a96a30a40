/** A thread that runs one seed of `roost test` after another. */

import { parentPort, workerData } from 'node:worker_threads';
import { runSeed, type SeedPlan, type Setup } from '../../sim/testing/index.ts';

const post = (message: unknown): void => parentPort!.postMessage(message);

parentPort!.on('message', async (plan: SeedPlan) =>
  post(await runSeed(workerData as Setup, plan, post)),
);
