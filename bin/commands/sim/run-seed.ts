/** Runs one seed of a campaign and summarizes the result. */
import { nodeCrypto } from '../../../firmware/index.ts';
import {
  type FleetFigures,
  FleetLedger,
  fleetFigures,
  type MixedPart,
  mixScenario,
  RecoveryCounter,
  type Summary,
  summaryOf,
  type UncheckedGuarantee,
  uncheckedIn,
} from '../../../sim/campaign/index.ts';
import type { Scenario } from '../../../sim/index.ts';
import { combineResults, Run, type RunResult } from '../../../sim/run/index.ts';
import type { Swarm } from '../../../sim/world/index.ts';

/** What all runs of a campaign share. It must be plain data, because it is sent to workers. */
export interface SeedTask {
  readonly scenario: Scenario;
  /** Settings that the seed must not vary. Null if the seed only drives the random source. */
  readonly given: readonly MixedPart[] | null;
  readonly commit: string | null;
  /** The command that repeats a run, with `{seed}` as a placeholder. */
  readonly command: string;
}

export function scenarioOf({ scenario, given }: SeedTask, seed: number): Scenario {
  return given === null ? { ...scenario, seed } : mixScenario(scenario, seed, new Set(given));
}

/** The result of a run or of one zone. It must be plain data, because workers return it. */
export interface PartResult {
  readonly result: RunResult;
  readonly cpuSeconds: number;
  readonly fleet: FleetFigures;
  readonly notChecked: readonly UncheckedGuarantee[];
}

export function runSeed(task: SeedTask, seed: number): Summary {
  return summarizeParts(task, seed, [runPart(task, seed, null)]);
}

/** Runs one zone, or all zones if `zone` is null. */
export function runPart(task: SeedTask, seed: number, zone: number | null): PartResult {
  const before = process.threadCpuUsage();
  const ledgers: FleetLedger[] = [];
  const peaces: RecoveryCounter[] = [];
  const options = {
    crypto: nodeCrypto,
    observe: (swarm: Swarm) => {
      const watching = [new FleetLedger(swarm), new RecoveryCounter()] as const;
      ledgers.push(watching[0]);
      peaces.push(watching[1]);
      return watching;
    },
  };
  const run = new Run(scenarioOf(task, seed), options, zone);
  run.advance();
  const { user, system } = process.threadCpuUsage(before);
  return {
    result: run.result(),
    cpuSeconds: (user + system) / 1e6,
    fleet: fleetFigures(ledgers),
    notChecked: uncheckedIn(run, peaces),
  };
}

/** Summarizes a run from its parts, which must be in zone order. */
export function summarizeParts(
  task: SeedTask,
  seed: number,
  parts: readonly PartResult[],
): Summary {
  const notChecked = new Map<string, UncheckedGuarantee>();
  for (const unchecked of parts.flatMap((part) => part.notChecked))
    if (!notChecked.has(unchecked.promise)) notChecked.set(unchecked.promise, unchecked);
  return summaryOf(combineResults(parts.map(({ result }) => result)), {
    seed,
    commit: task.commit,
    command: task.command.replaceAll('{seed}', String(seed)),
    cpuSeconds: parts.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0),
    fleet: {
      robots: parts.flatMap(({ fleet }) => fleet.robots),
      pads: parts.flatMap(({ fleet }) => fleet.pads),
    },
    notChecked: [...notChecked.values()],
  });
}
