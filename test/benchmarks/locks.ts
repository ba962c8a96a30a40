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
import { type Measured, measure } from './locks/measure.ts';
import type { Servers } from './locks/servers.ts';
import { SYSTEMS, type System } from './locks/systems.ts';

const ROUNDS = 3;

type Quantity = readonly [
  name: string,
  unit: string,
  of: (turn: Measured) => number | readonly number[],
];

const QUANTITIES: readonly Quantity[] = [
  ['hand-over, median', 'ms', ({ busy }) => busy.medianMs],
  ['hand-over, p99', 'ms', ({ busy }) => busy.p99Ms],
  ['entries', '1/s', ({ busy }) => busy.entriesPerSecond],
  ['TCP bytes per entry', 'B', ({ busy }) => busy.bytesPerEntry],
  ["Jain's fairness", '1', ({ busy }) => busy.fairness],
  ['20 ms hold: hand-over, median', 'ms', ({ sections }) => sections.medianMs],
  ['20 ms hold: hand-over, p99', 'ms', ({ sections }) => sections.p99Ms],
  ['20 ms hold: wait, p99', 'ms', ({ sections }) => sections.waitP99Ms],
  ["20 ms hold: Jain's fairness", '1', ({ sections }) => sections.fairness],
  ['uncontended acquisition', 'ms', ({ aloneMs }) => aloneMs],
  ['recovery after kill -9 of the holder', 'ms', ({ recoveriesMs }) => recoveriesMs],
];

export async function locks(): Promise<Figure[]> {
  const columns = await compare();
  const [ours, ...baselines] = columns;
  progress(`medians, with the ratio to Roost in parentheses\n${comparison([ours!, ...baselines])}`);
  progress(`guarantees of each system (docs/algorithms/locks.md)\n${markdown(GUARANTEES)}`);
  return figuresOf(columns);
}

async function compare(): Promise<Column[]> {
  execFileSync(join(import.meta.dirname, 'locks/provision'), { stdio: 'inherit' });
  const turns = new Map<System, Measured[]>(SYSTEMS.map((system) => [system, []]));
  const running = new Map<System, Servers>();
  try {
    for (const system of SYSTEMS) running.set(system, await system.start());
    for (let round = 1; round <= ROUNDS; round += 1)
      for (const system of SYSTEMS) {
        const turn = await measure(system, running.get(system)!);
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
  return SYSTEMS.map((system) => ({
    system: system.name,
    figures: QUANTITIES.flatMap(([name, unit, of]) => {
      const values = turns.get(system)!.flatMap(of);
      return values.length > 0 ? figure(name, unit, values) : [];
    }),
  }));
}

function figuresOf(columns: readonly Column[]): Figure[] {
  return columns.flatMap(({ system, figures }) =>
    figures.map((one) => ({ ...one, name: `locks, ${system}: ${one.name}` })),
  );
}
