/** Starts benchmark swarms: robots that move instantly, and a real pad controller. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../integration/processes/run.ts';
import { type Launch, roost, Swarm, type SwarmOptions } from '../integration/processes/swarm.ts';
import { startMosquitto } from '../support/mosquitto.ts';
import { loopbackAddresses } from '../support/udp-ports.ts';

const CONTENDER = join(import.meta.dirname, 'contender.ts');

function contender(mode: 'eager' | 'told'): Launch {
  return (id, args) =>
    args[0] === 'robot'
      ? run(id, [process.execPath, CONTENDER, mode, ...args])
      : roost(id, [...args, '--log', 'warn']);
}

export async function withContenders<Result>(
  mode: 'eager' | 'told',
  options: SwarmOptions,
  measure: (swarm: Swarm) => Promise<Result>,
): Promise<Result> {
  const swarm = new Swarm(
    { speed: 6000, ...options, launch: contender(mode) },
    options.radio ? null : await startMosquitto(),
  );
  try {
    return await measure(swarm);
  } finally {
    await swarm.dispose();
  }
}

/** The value of `radio` for robots r1 to `r<robots>` and the pad p1, over UDP on loopback. */
export async function udpRadioOf(robots: number): Promise<string> {
  const ids = Array.from({ length: robots }, (_, index) => `r${index + 1}`);
  return JSON.stringify({ udp: await loopbackAddresses([...ids, 'p1']) });
}

/** The CPU time that all threads of a process have used so far. */
export function cpuMs(pid: number): number {
  const tasks = `/proc/${pid}/task`;
  const nanoseconds = (task: string) =>
    Number.parseInt(readFileSync(`${tasks}/${task}/schedstat`, 'utf8'), 10);
  return readdirSync(tasks).reduce((sum, task) => sum + nanoseconds(task), 0) / 1e6;
}

export function progress(text: string): void {
  process.stderr.write(`bench: ${text}\n`);
}
