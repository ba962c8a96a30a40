/** Runs seeds in a thread, so that a seed that never ends can be stopped. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Summary } from '../../../sim/campaign/summary.ts';
import type { SeedTask } from '../../../tools/sim/run-seed.ts';
import type { Job } from '../../../tools/sim/worker.ts';

const WORKER = new URL('../../../tools/sim/worker.ts', import.meta.url);
const POLL_MS = 500;

export class SeedThread {
  readonly #task: SeedTask;
  #worker: Worker | null = null;

  constructor(task: SeedTask) {
    this.#task = task;
  }

  /** Rejects if the thread dies or exceeds the limit. The next seed then gets a new thread. */
  async run(seed: number, maxCpuSeconds: number): Promise<Summary> {
    const worker = this.#worker ?? (await this.#start());
    const before = await worker.cpuUsage();
    const { promise, resolve, reject } = Promise.withResolvers<Summary>();
    const checkLimit = async (): Promise<void> => {
      const { user, system } = await worker.cpuUsage(before);
      if ((user + system) / 1e6 > maxCpuSeconds)
        throw new Error(`no result within ${maxCpuSeconds} s of CPU time`);
    };
    const timer = setInterval(() => checkLimit().catch(reject), POLL_MS);
    worker.on('message', resolve).on('error', reject);
    worker.postMessage({ seed, zone: null } satisfies Job);
    try {
      return await promise;
    } catch (error) {
      await this.close();
      throw error;
    } finally {
      clearInterval(timer);
      worker.off('message', resolve).off('error', reject);
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = null;
  }

  async #start(): Promise<Worker> {
    const worker = new Worker(WORKER, { workerData: this.#task });
    await once(worker, 'online');
    this.#worker = worker;
    return worker;
  }
}
