/**
 * The summary of a campaign. Summaries from several threads, processes or machines can be merged in
 * any order.
 */

import { TRANSITIONS } from '../../src/roles/index.ts';
import { SOMETIMES, type SometimesCounts, type SometimesName } from '../checks/sometimes.ts';
import { type RunResult, sumByKey, sumCounts } from '../run/run.ts';
import { EXCEPTIONS, type ExceptionCounts } from '../world/exceptions.ts';
import { NO_WEAR, type Wear, worstWear } from '../world/wear.ts';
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

export interface Summary extends OutcomeFigures, FleetFigures {
  readonly schemaVersion: 1;
  readonly commit: string | null;
  /** How many runs there were. */
  readonly seeds: number;
  /** The share of their time that all robots together worked, 0 to 1. */
  readonly workShare: number | null;
  readonly failures: readonly SeedFailure[];
  /** How often a check let a run continue, by the name of the exception. */
  readonly exceptions: ExceptionCounts;
  /** The same counts without the retries within one situation. Older releases lack them. */
  readonly situations?: ExceptionCounts;
  readonly entries: number;
  /** By kind. */
  readonly frames: Readonly<Record<string, number>>;
  /** Frames spent on entries: no beats, renewals, elections or joining. */
  readonly entryFrames: number;
  /** Null without entries. */
  readonly framesPerEntry: number | null;
  readonly disk: Wear;
  readonly deliveries: number;
  readonly cpuSeconds: number;
  readonly simulatedSeconds: number;
  readonly sometimes: SometimesCounts;
  /** How often robots changed their state, for example by `waiting>approaching`. */
  readonly transitions: Readonly<Record<string, number>>;
  readonly worstResumptionMs: number;
  readonly worstOvertaking: number;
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
    exceptions: sumCounts(EXCEPTIONS, []),
    situations: sumCounts(EXCEPTIONS, []),
    entries: 0,
    frames: {},
    entryFrames: 0,
    framesPerEntry: null,
    disk: NO_WEAR,
    deliveries: 0,
    cpuSeconds: 0,
    simulatedSeconds: 0,
    sometimes: sumCounts(SOMETIMES, []),
    transitions: {},
    worstResumptionMs: 0,
    worstOvertaking: 0,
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
  const { failure, simulatedMs, entries, entryFrames, ...figures } = result;
  const { seed, commit, command, cpuSeconds, fleet, notChecked } = about;
  const { frames, deliveries, sometimes, worstResumptionMs, worstOvertaking, traceHash } = figures;
  return {
    schemaVersion: 1,
    commit,
    seeds: 1,
    ...outcomeFigures(result.outcomes),
    workShare: fleetWorkShare(fleet),
    failures: failure
      ? [{ seed, promise: failure.promise, at: failure.atMs, what: failure.what, command }]
      : [],
    exceptions: result.exceptions,
    situations: result.situations,
    entries,
    frames,
    entryFrames,
    framesPerEntry: entries === 0 ? null : entryFrames / entries,
    disk: result.disk,
    deliveries,
    cpuSeconds,
    simulatedSeconds: simulatedMs / 1000,
    sometimes,
    transitions: figures.transitions,
    worstResumptionMs,
    worstOvertaking,
    traceHash,
    ...fleet,
    notChecked,
  };
}

/** Merges two summaries. The caller must ensure that they are of the same commit. */
export function mergeSummaries(one: Summary, other: Summary): Summary {
  if (one.seeds === 0) return other;
  if (other.seeds === 0) return one;
  const entries = one.entries + other.entries;
  const entryFrames = one.entryFrames + other.entryFrames;
  const fleet = mergeFleets(one, other);
  return {
    schemaVersion: 1,
    commit: one.commit,
    seeds: one.seeds + other.seeds,
    ...mergeOutcomes(one, other),
    workShare: fleetWorkShare(fleet),
    failures: [...one.failures, ...other.failures].sort((a, b) => a.seed - b.seed),
    exceptions: sumCounts(EXCEPTIONS, [one.exceptions, other.exceptions]),
    situations: sumCounts(
      EXCEPTIONS,
      [one, other].map((part) => part.situations ?? part.exceptions),
    ),
    entries,
    frames: sumByKey([one.frames, other.frames]),
    entryFrames,
    framesPerEntry: entries === 0 ? null : entryFrames / entries,
    disk: worstWear([one.disk, other.disk]),
    deliveries: one.deliveries + other.deliveries,
    cpuSeconds: one.cpuSeconds + other.cpuSeconds,
    simulatedSeconds: one.simulatedSeconds + other.simulatedSeconds,
    sometimes: sumCounts(SOMETIMES, [one.sometimes, other.sometimes]),
    transitions: sumByKey([one.transitions, other.transitions]),
    worstResumptionMs: Math.max(one.worstResumptionMs, other.worstResumptionMs),
    worstOvertaking: Math.max(one.worstOvertaking, other.worstOvertaking),
    traceHash: null,
    ...fleet,
    notChecked: mergeUnchecked(one.notChecked, other.notChecked),
  };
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
