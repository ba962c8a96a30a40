/**
 * One lock client process: `client.ts SYSTEM ID ADDRESS TRACE`.
 *
 * The client reads one command per line from stdin: `want`, `leave`, `loop MS` (repeatedly hold the
 * lock for this long) and `rest`. It traces `ask`, `enter`, `exit` and `free` with the host's
 * monotonic clock, which all processes share.
 */

import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { openTrace } from '../../../firmware/member/trace.ts';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import type { Lock } from './lock.ts';

/** Of delays from 2 to 40 ms the one with which eight clients got in most often. */
const QUICK = { retryDelay: 10, retryJitter: 10 };

const OPEN: Readonly<Record<string, (id: string, address: string) => Promise<Lock>>> = {
  roost: async (id, file) => (await import('./roost.ts')).openRoost(id, file),
  'roost-card': (id, file) => import('./slow-card.ts').then(() => OPEN.roost!(id, file)),
  redlock: async (_id, urls) => (await import('./redlock.ts')).openRedlock(urls.split(',')),
  'redlock-quick': async (_id, urls) =>
    (await import('./redlock.ts')).openRedlock(urls.split(','), QUICK),
  etcd: async (_id, address) => (await import('./etcd.ts')).openEtcd(address),
  zookeeper: async (_id, address) => (await import('./zookeeper.ts')).openZookeeper(address),
};

const [system, id, address, path] = process.argv.slice(2);
const trace = openTrace(path!);
const { monoMs } = monotonicClock();
const note = (event: string) => trace.write({ mono: monoMs(), from: id, event });

const lock = await OPEN[system!]!(id!, address!);
let looping = false;

async function enter(): Promise<void> {
  note('ask');
  await lock.acquire();
  note('enter');
}

async function leave(): Promise<void> {
  note('exit');
  await lock.release();
  note('free');
}

async function loop(stayMs: number): Promise<void> {
  looping = true;
  while (looping) {
    await enter();
    if (stayMs > 0) await sleep(stayMs);
    await leave();
  }
  note('rest');
}

createInterface(process.stdin).on('line', (line) => {
  const [command, argument] = line.split(' ');
  if (command === 'want') void enter();
  if (command === 'leave') void leave();
  if (command === 'loop') void loop(Number(argument));
  if (command === 'rest') looping = false;
});
note('ready');
