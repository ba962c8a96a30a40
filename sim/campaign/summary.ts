/**
 * The summary of a campaign. Summaries from several threads, processes or machines can be merged in
 * any order.
 */

import { TRANSITIONS } from '../../src/roles/index.ts';
import { SOMETIMES, type SometimesName } from '../checks/sometimes.ts';
import { combineCounts, type RunCounts, type RunResult } from '../run/run.ts';
import { type FleetFigures, fleetWorkShare, mergeFleets, NO_FLEET } from './fleet.ts';
import { mergeOutcomes, NO_OUTCOMES, type OutcomeFigures, outcomeFigures } from './outcomes.ts';
import { mergeUnchecked, type UncheckedGuarantee } from './unchecked.ts';

export interface SeedFailure {
  readonly seed: number;
  /** The guarantee's code, such as `S1`, or `crash`. */
  readonly promise: string;
  /** Milliseconds of virtual time. */
  readonly at: number;
  readonly what: string;
  /** Repeats the run. */
  readonly command: string;
}

export interface Summary extends OutcomeFigures, RunCounts, FleetFigures {
  readonly schemaVersion: 1;
  readonly commit: string | null;
  /** How many runs there were. */
  readonly seeds: number;
  /** The share of their time that all robots together worked, 0 to 1. */
  readonly workShare: number | null;
  readonly failures: readonly SeedFailure[];
  /** Null without entries. */
  readonly framesPerEntry: number | null;
  readonly cpuSeconds: number;
  readonly simulatedSeconds: number;
  /** Null unless there is exactly one run. */
  readonly traceHash: string | null;
  /** Guarantees that some runs could not have violated. */
  readonly notChecked: readonly UncheckedGuarantee[];
}

/** The summary of zero runs. */
export function emptySummary(commit: string | null): Summary {
  return {
    schemaVersion: 1,
    commit,
    seeds: 0,
    ...NO_OUTCOMES,
    workShare: null,
    failures: [],
    ...countsOf([]),
    cpuSeconds: 0,
    simulatedSeconds: 0,
    traceHash: null,
    ...NO_FLEET,
    notChecked: [],
  };
}

/** The summary of one run. */
export function summaryOf(
  result: RunResult,
  about: {
    readonly seed: number;
    readonly commit: string | null;
    readonly command: string;
    readonly cpuSeconds: number;
    readonly fleet: FleetFigures;
    readonly notChecked: readonly UncheckedGuarantee[];
  },
): Summary {
  const { failure, simulatedMs, traceHash } = result;
  const { seed, commit, command, cpuSeconds, fleet, notChecked } = about;
  return {
    schemaVersion: 1,
    commit,
    seeds: 1,
    ...outcomeFigures(result.outcomes),
    workShare: fleetWorkShare(fleet),
    failures: failure
      ? [{ seed, promise: failure.promise, at: failure.atMs, what: failure.what, command }]
      : [],
    ...countsOf([result]),
    cpuSeconds,
    simulatedSeconds: simulatedMs / 1000,
    traceHash,
    ...fleet,
    notChecked,
  };
}

/** Merges two summaries. The caller must ensure that they are of the same commit. */
export function mergeSummaries(one: Summary, other: Summary): Summary {
  if (one.seeds === 0) return other;
  if (other.seeds === 0) return one;
  const fleet = mergeFleets(one, other);
  return {
    schemaVersion: 1,
    commit: one.commit,
    seeds: one.seeds + other.seeds,
    ...mergeOutcomes(one, other),
    workShare: fleetWorkShare(fleet),
    failures: [...one.failures, ...other.failures].sort((a, b) => a.seed - b.seed),
    ...countsOf([one, other]),
    cpuSeconds: one.cpuSeconds + other.cpuSeconds,
    simulatedSeconds: one.simulatedSeconds + other.simulatedSeconds,
    traceHash: null,
    ...fleet,
    notChecked: mergeUnchecked(one.notChecked, other.notChecked),
  };
}

function countsOf(parts: readonly RunCounts[]): Pick<Summary, keyof RunCounts | 'framesPerEntry'> {
  const counts = combineCounts(parts);
  const { entries, entryFrames } = counts;
  return { ...counts, framesPerEntry: entries === 0 ? null : entryFrames / entries };
}

/** The legal transitions between a robot's states that no run has taken. */
export function missedTransitions({ transitions }: Summary): string[] {
  return Object.entries(TRANSITIONS)
    .flatMap(([from, next]) => next.map((to) => `${from}>${to}`))
    .filter((transition) => !transitions[transition]);
}

/** The rare states that no run has visited. */
export function missedStates({ sometimes }: Summary): SometimesName[] {
  return (Object.keys(SOMETIMES) as SometimesName[]).filter((name) => sometimes[name] === 0);
}

/** Splits a seed range into shards. Each takes every n-th seed, so all take about as long. */
export interface Shard {
  /** 1 .. count. */
  readonly index: number;
  readonly count: number;
}

/** The seeds of one shard, in order. Together the shards run every seed once. */
export function seedsOf(from: number, to: number, { index, count }: Shard): number[] {
  const seeds: number[] = [];
  for (let seed = from + index - 1; seed <= to; seed += count) seeds.push(seed);
  return seeds;
}
