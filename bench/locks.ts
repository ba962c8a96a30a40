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
import {
  type HandOvers,
  type Measured,
  measure,
  measureHandOvers,
  warmUp,
} from './locks/measure.ts';
import type { Servers } from './locks/servers.ts';
import { CLUSTERS, QUEUES, SYSTEMS, type System } from './locks/systems.ts';

const ROUNDS = 5;
const UDP_ROUNDS = 3;

type Quantity<Turn> = readonly [
  name: string,
  unit: string,
  of: (turn: Turn) => number | readonly number[],
];

const HAND_OVER: readonly Quantity<HandOvers>[] = [
  ['hand-over, median', 'ms', ({ busy }) => busy.medianMs],
  ['hand-over, p99', 'ms', ({ busy }) => busy.p99Ms],
  ['entries', '1/s', ({ busy }) => busy.entriesPerSecond],
  ['20 ms hold: hand-over, median', 'ms', ({ sections }) => sections.medianMs],
  ['20 ms hold: hand-over, p99', 'ms', ({ sections }) => sections.p99Ms],
];

const QUANTITIES: readonly Quantity<Measured>[] = [
  ['hand-over, median', 'ms', ({ busy }) => busy.medianMs],
  ['hand-over, p99', 'ms', ({ busy }) => busy.p99Ms],
  ['entries', '1/s', ({ busy }) => busy.entriesPerSecond],
  ['bytes per entry', 'B', ({ busy }) => busy.bytesPerEntry],
  ["Jain's fairness", '1', ({ busy }) => busy.fairness],
  ['20 ms hold: hand-over, median', 'ms', ({ sections }) => sections.medianMs],
  ['20 ms hold: hand-over, p99', 'ms', ({ sections }) => sections.p99Ms],
  ['20 ms hold: wait, p99', 'ms', ({ sections }) => sections.waitP99Ms],
  ["20 ms hold: Jain's fairness", '1', ({ sections }) => sections.fairness],
  ['uncontended acquisition', 'ms', ({ aloneMs }) => aloneMs],
  ['recovery after kill -9 of the holder', 'ms', ({ recoveriesMs }) => recoveriesMs],
];

export async function locks(): Promise<Figure[]> {
  const columns = await compare([...SYSTEMS, ...CLUSTERS], ROUNDS, measure, QUANTITIES);
  const [ours, ...baselines] = columns.slice(0, SYSTEMS.length);
  const clusters = columns.slice(SYSTEMS.length);
  progress(`medians, with the ratio to Roost in parentheses\n${comparison([ours!, ...baselines])}`);
  progress(`compared with server clusters\n${comparison([ours!, ...clusters])}`);
  progress(`guarantees of each system (docs/algorithms/locks.md)\n${markdown(GUARANTEES)}`);
  return figuresOf(columns);
}

/** A shorter comparison of the hand-over alone, with Roost over UDP. */
export async function udpHandOver(): Promise<Figure[]> {
  const [ours, ...baselines] = await compare(QUEUES, UDP_ROUNDS, measureHandOvers, HAND_OVER);
  progress(`medians, with the ratio to Roost in parentheses\n${comparison([ours!, ...baselines])}`);
  return figuresOf([ours!, ...baselines]);
}

async function compare<Turn extends HandOvers>(
  systems: readonly System[],
  rounds: number,
  measureTurn: (client: string, servers: Servers) => Promise<Turn>,
  quantities: readonly Quantity<Turn>[],
): Promise<Column[]> {
  execFileSync(join(import.meta.dirname, 'locks/provision'), { stdio: 'inherit' });
  const turns = new Map<System, Turn[]>(systems.map((system) => [system, []]));
  const running = new Map<System, Servers>();
  try {
    for (const system of systems) {
      const servers = await system.start();
      running.set(system, servers);
      if (system.warmUpMs) await warmUp(system.client, servers, system.warmUpMs);
    }
    for (let round = 1; round <= rounds; round += 1)
      for (const system of systems) {
        const turn = await measureTurn(system.client, running.get(system)!);
        turns.get(system)!.push(turn);
        const { medianMs, entriesPerSecond } = turn.busy;
        progress(
          `locks ${round}/${rounds}, ${system.name}: hand-over ${medianMs.toFixed(2)} ms, ` +
            `${entriesPerSecond.toFixed(0)} entries/s`,
        );
      }
  } finally {
    await Promise.all([...running.values()].map((servers) => servers.dispose()));
  }
  return systems.map((system) => ({
    system: system.name,
    figures: quantities.map(([name, unit, of]) =>
      figure(name, unit, turns.get(system)!.flatMap(of)),
    ),
  }));
}

function figuresOf(columns: readonly Column[]): Figure[] {
  return columns.flatMap(({ system, figures }) =>
    figures.map((one) => ({ ...one, name: `locks, ${system}: ${one.name}` })),
  );
}
