/**
 * Compares Roost with Redis, etcd and ZooKeeper as a lock for eight clients
 * (docs/algorithms/locks.md). The systems take turns, so other load on the machine affects all of
 * them equally.
 *
 * Each figure is the median of the rounds. The servers run from the first round to the last.
 */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';
import { type Column, comparison, markdown } from './locks/comparison.ts';
import { GUARANTEES } from './locks/guarantees.ts';
import { type Measured, measure, warmUp } from './locks/measure.ts';
import type { Servers } from './locks/servers.ts';
import { CLUSTERS, SYSTEMS, type System } from './locks/systems.ts';

const ROUNDS = 5;

type Quantity = readonly [
  name: string,
  unit: string,
  of: (turn: Measured) => number | readonly number[],
];

const QUANTITIES: readonly Quantity[] = [
  ['hand-over, median', 'ms', ({ busy }) => busy.medianMs],
  ['hand-over, p99', 'ms', ({ busy }) => busy.p99Ms],
  ['entries', '1/s', ({ busy }) => busy.entriesPerSecond],
  ['bytes per entry', 'B', ({ busy }) => busy.bytesPerEntry],
  ["Jain's fairness", '1', ({ busy }) => busy.fairness],
  ['sections of 20 ms: hand-over, median', 'ms', ({ sections }) => sections.medianMs],
  ['sections of 20 ms: hand-over, p99', 'ms', ({ sections }) => sections.p99Ms],
  ['sections of 20 ms: wait, p99', 'ms', ({ sections }) => sections.waitP99Ms],
  ["sections of 20 ms: Jain's fairness", '1', ({ sections }) => sections.fairness],
  ['entry while nobody else asks', 'ms', ({ aloneMs }) => aloneMs],
  ['next entry after kill -9 inside', 'ms', ({ recoveriesMs }) => recoveriesMs],
];

export async function locks(): Promise<Figure[]> {
  execFileSync(join(import.meta.dirname, 'locks/provision'), { stdio: 'inherit' });
  const all = [...SYSTEMS, ...CLUSTERS];
  const turns = new Map<System, Measured[]>(all.map((system) => [system, []]));
  const running = new Map<System, Servers>();
  try {
    for (const system of all) {
      const servers = await system.start();
      running.set(system, servers);
      if (system.warmUpMs) await warmUp(system.client, servers, system.warmUpMs);
    }
    for (let round = 1; round <= ROUNDS; round += 1)
      for (const system of all) {
        const turn = await measure(system.client, running.get(system)!);
        turns.get(system)!.push(turn);
        const { medianMs, entriesPerSecond } = turn.busy;
        progress(
          `locks ${round}/${ROUNDS}, ${system.name}: hand-over ${medianMs.toFixed(2)} ms, ` +
            `${entriesPerSecond.toFixed(0)} entries/s`,
        );
      }
  } finally {
    await Promise.all([...running.values()].map((servers) => servers.dispose()));
  }
  const column = (system: System): Column => ({
    system: system.name,
    figures: QUANTITIES.map(([name, unit, of]) =>
      figure(name, unit, turns.get(system)!.flatMap(of)),
    ),
  });
  const [ours, ...baselines] = SYSTEMS.map(column);
  const clusters = CLUSTERS.map(column);
  progress(`medians, and in brackets how many times ours\n${comparison([ours!, ...baselines])}`);
  progress(`the same beside clusters\n${comparison([ours!, ...clusters])}`);
  progress(`what each promises (docs/algorithms/locks.md)\n${markdown(GUARANTEES)}`);
  return [ours!, ...baselines, ...clusters].flatMap(({ system, figures }) =>
    figures.map((one) => ({ ...one, name: `locks, ${system}: ${one.name}` })),
  );
}
