/** Runs several seeds at once: in virtual time on threads, and in real time side by side. */

import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import {
  isVirtual,
  runSeed,
  type SeedPlan,
  type SeedResult,
  type Setup,
} from '../../sim/testing/index.ts';

interface SeedListener {
  /** The share of a running seed that is done. */
  onProgress(seed: number, share: number): void;
  onResult(result: SeedResult): void;
}

/** In real time, a program mostly waits. */
const PROGRAMS_PER_CORE = 12;

export async function runSeeds(
  setup: Setup,
  plans: IteratorObject<SeedPlan>,
  count: number,
  { onProgress, onResult }: SeedListener,
): Promise<void> {
  const isThreaded = isVirtual(setup);
  const cores = availableParallelism();
  const lanes = isThreaded ? cores : Math.ceil((cores * PROGRAMS_PER_CORE) / setup.robots.length);
  const lane = async (): Promise<void> => {
    await using worker = isThreaded
      ? new Worker(new URL('./worker.ts', import.meta.url), { workerData: setup })
      : null;
    for (const plan of plans) {
      const show = (share: number): void => onProgress(plan.seed, share);
      onResult(await (worker ? runOn(worker, plan, show) : runSeed(setup, plan, show)));
    }
  };
  await Promise.all(Array.from({ length: Math.min(lanes, count) }, lane));
}

function runOn(
  worker: Worker,
  plan: SeedPlan,
  onProgress: (share: number) => void,
): Promise<SeedResult> {
  const { promise, resolve, reject } = Promise.withResolvers<SeedResult>();
  const hear = (message: number | SeedResult): void =>
    typeof message === 'number' ? onProgress(message) : resolve(message);
  worker.on('message', hear).on('error', reject).postMessage(plan);
  return promise.finally(() => worker.off('message', hear).off('error', reject));
}
