/** Runs one seed of a campaign and summarizes the result. */
import { nodeCrypto } from '../../firmware/index.ts';
import {
  campaignScenario,
  type FleetFigures,
  FleetLedger,
  fleetFigures,
  type Mix,
  type MixedPart,
  RecoveryCounter,
  type Summary,
  summaryOf,
  type UncheckedGuarantee,
  uncheckedIn,
} from '../../sim/campaign/index.ts';
import { HistoryRecorder, type ZoneHistory } from '../../sim/history/index.ts';
import type { Scenario } from '../../sim/index.ts';
import { avoidablyEmpty } from '../../sim/plan/dispatcher.ts';
import { combineResults, Run, type RunResult } from '../../sim/run/index.ts';
import type { Swarm } from '../../sim/world/index.ts';

/** What all runs of a campaign share. It must be plain data, because it is sent to workers. */
export interface SeedTask {
  readonly scenario: Scenario;
  /** The zones of a swarm file, which replace `scenario`. */
  readonly zones?: readonly Scenario[] | undefined;
  /** Record each zone's history, at a resolution that suits a run of this length. */
  readonly historyMs?: number | undefined;
  /** Settings that the seed must not vary. Null if the seed only drives the random source. */
  readonly given: readonly MixedPart[] | null;
  /** Default: the seed chooses. */
  readonly mix?: Mix | undefined;
  readonly commit: string | null;
  /** The command that repeats a run, with `{seed}` as a placeholder. */
  readonly command: string;
}

/** `zone` matters only for a swarm file, which has a scenario for each zone. */
export function scenarioOf(
  { scenario, zones, given, mix }: SeedTask,
  seed: number,
  zone = 0,
): Scenario {
  if (zones) return { ...zones[zone]!, seed };
  return given === null
    ? { ...scenario, seed }
    : campaignScenario(scenario, seed, new Set(given), mix);
}

/** The result of a run or of one zone. It must be plain data, because workers return it. */
export interface PartResult {
  readonly result: RunResult;
  readonly cpuSeconds: number;
  readonly fleet: FleetFigures;
  readonly notChecked: readonly UncheckedGuarantee[];
  /** By zone; empty unless the task keeps them. */
  readonly histories: readonly ZoneHistory[];
}

export function runSeed(task: SeedTask, seed: number): Summary {
  return summarizeParts(task, seed, runParts(task, seed));
}

/** Receives the share of a run that is done. */
export type OnProgress = (share: number) => void;

/** Runs all zones in this thread. */
export function runParts(task: SeedTask, seed: number, onProgress?: OnProgress): PartResult[] {
  const { zones } = task;
  if (!zones) return [runPart(task, seed, null, onProgress)];
  return zones.map((_, zone) =>
    runPart(task, seed, zone, onProgress && ((share) => onProgress((zone + share) / zones.length))),
  );
}

const PROGRESS_STEPS = 200;

/** Advances a run to `untilMs`, in steps if its progress is shown. */
export function advance(run: Run, untilMs: number, onProgress?: OnProgress): void {
  // With several zones, steps would change how far the others run after one has failed.
  if (onProgress && run.zones.length === 1)
    for (let step = 1; step < PROGRESS_STEPS; step += 1) {
      run.advance((untilMs * step) / PROGRESS_STEPS);
      onProgress(step / PROGRESS_STEPS);
    }
  run.advance(untilMs);
}

/** Runs one zone, or all zones of a scenario if `zone` is null. */
export function runPart(
  task: SeedTask,
  seed: number,
  zone: number | null,
  onProgress?: OnProgress,
): PartResult {
  const scenario = scenarioOf(task, seed, zone ?? 0);
  const recorders: HistoryRecorder[] = [];
  const before = process.threadCpuUsage();
  const ledgers: FleetLedger[] = [];
  const recoveries: RecoveryCounter[] = [];
  const options = {
    crypto: nodeCrypto,
    observe: (swarm: Swarm) => {
      const watching = [new FleetLedger(swarm), new RecoveryCounter()] as const;
      ledgers.push(watching[0]);
      recoveries.push(watching[1]);
      if (task.historyMs === undefined) return watching;
      recorders.push(new HistoryRecorder(swarm, task.historyMs));
      return [...watching, recorders.at(-1)!];
    },
  };
  const run = new Run(scenario, options, task.zones ? null : zone);
  advance(run, scenario.forMs, onProgress);
  const { user, system } = process.threadCpuUsage(before);
  const result = run.result();
  return {
    result: { ...result, outcomes: { ...result.outcomes, avoidablyEmpty: avoidablyEmpty(run) } },
    cpuSeconds: (user + system) / 1e6,
    fleet: fleetFigures(ledgers),
    notChecked: uncheckedIn(run, recoveries),
    histories: recorders.map((recorder) => recorder.end()),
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
    notChecked.getOrInsert(unchecked.promise, unchecked);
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
