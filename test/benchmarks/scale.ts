/**
 * Measures the cost per robot in simulated swarms of 8 to 2,000, with the full stack and all
 * checks. Larger swarms have more zones of three pads each. The sizes are measured in rotation.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { FleetLedger } from '../../sim/campaign/ledger.ts';
import { quantile } from '../../sim/report/statistics.ts';
import { Run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import { heapBytes } from '../support/heap.ts';
import { progress } from './contenders.ts';
import { type Figure, figure, short } from './figures.ts';

const ROUNDS = 3;
const SIZES = [
  { zones: 1, robots: 8 },
  { zones: 1, robots: 50 },
  { zones: 4, robots: 50 },
  { zones: 20, robots: 50 },
  { zones: 40, robots: 50 },
] as const;
const PADS = 3;
/** Bodies live so many times faster than real ones: a minute is ten hours of work and charging. */
const SPEED = 600;
/** Everybody has started, and the members know each other. */
const SETTLED_MS = 10_000;
/** Entries and waits are those up to here. */
const FOR_MS = 30_000;
const HOUR_MS = 3_600_000;
/** Small swarms go on until they have used as much processor time as can be measured. */
const ROBOT_HOURS = 1;

interface Cost {
  /** Processor time for each robot and simulated hour. */
  readonly cpuMs: number;
  /** For each robot and simulated second. */
  readonly heard: number;
  readonly heapKb: number;
  readonly framesPerEntry: number;
  readonly waitP50Ms: number;
  readonly waitP95Ms: number;
}

const MEASURES: readonly [key: keyof Cost, what: string, unit: string][] = [
  ['cpuMs', 'CPU time per robot and simulated hour', 'ms'],
  ['heard', 'frames received per robot and simulated second', ''],
  ['heapKb', 'memory per robot', 'kB'],
  ['framesPerEntry', 'frames per entry', ''],
  ['waitP50Ms', 'wait, median', 'ms'],
  ['waitP95Ms', 'wait, p95', 'ms'],
];

export async function scale(): Promise<Figure[]> {
  const costs = SIZES.map((): Cost[] => []);
  // What is compiled while it runs would be at the cost of the first.
  costOf(SIZES[1], 0);
  for (let round = 1; round <= ROUNDS; round += 1)
    for (const [index, size] of SIZES.entries()) {
      const cost = costOf(size, round);
      costs[index]!.push(cost);
      const output = MEASURES.map(([key, , unit]) => `${short(cost[key])} ${unit}`.trimEnd());
      progress(`scale, ${round}/${ROUNDS}, ${nameOf(size)}: ${output.join(', ')}`);
    }
  return SIZES.flatMap((size, index) =>
    MEASURES.map(([key, what, unit]) =>
      figure(
        `${nameOf(size)}: ${what}`,
        unit,
        costs[index]!.map((cost) => cost[key]),
      ),
    ),
  );
}

function nameOf({ zones, robots }: (typeof SIZES)[number]): string {
  const all = (zones * robots).toLocaleString('en');
  return `${all} robots in ${zones === 1 ? 'one zone' : `${zones} zones`}`;
}

function costOf({ zones, robots }: (typeof SIZES)[number], seed: number): Cost {
  const all = zones * robots;
  const heapBefore = heapBytes();
  const ledgers: FleetLedger[] = [];
  const scenario = scenarioWith({
    seed,
    zones,
    robots,
    pads: PADS,
    speed: SPEED,
    forMs: Math.max(FOR_MS, SETTLED_MS + (ROBOT_HOURS * HOUR_MS) / all),
  });
  const run = new Run(scenario, {
    crypto: nodeCrypto,
    observe: (swarm) => {
      ledgers.push(new FleetLedger(swarm));
      return ledgers.slice(-1);
    },
  });
  run.advance(SETTLED_MS);
  const before = run.result();
  const usage = process.cpuUsage();
  run.advance(FOR_MS);
  const after = run.result();
  const waitedMs = ledgers.flatMap(({ waitsMs }) => waitsMs);
  run.advance();
  const { user, system } = process.cpuUsage(usage);
  if (run.failure) throw new Error(`${run.failure.promise}: ${run.failure.what}`);
  return {
    cpuMs: ((user + system) / 1000 / all) * (HOUR_MS / (run.nowMs - SETTLED_MS)),
    // Pads hear as much.
    heard:
      (after.deliveries - before.deliveries) /
      (all + zones * PADS) /
      ((FOR_MS - SETTLED_MS) / 1000),
    heapKb: (heapBytes() - heapBefore) / 1000 / all,
    framesPerEntry: (after.entryFrames - before.entryFrames) / (after.entries - before.entries),
    waitP50Ms: quantile(waitedMs, 0.5),
    waitP95Ms: quantile(waitedMs, 0.95),
  };
}
