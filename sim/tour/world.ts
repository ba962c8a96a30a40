/** Builds a new simulated environment for one run of one algorithm under a profile. */
import { CALM, type Impairments } from '../air/impairments.ts';
import { DecisionLedger } from '../faults/ledger.ts';
import { Schedule } from '../world/schedule.ts';
import type { Contender } from './baselines/exclusion/contenders.ts';
import { frameMsOn } from './baselines/frame.ts';
import type { World } from './baselines/processes.ts';
import { CrossTraffic } from './cross-traffic.ts';
import { ExclusionRun, type Workload } from './exclusion/exclusion-run.ts';
import type { Medium } from './names.ts';
import { type Profile, timingAt } from './profiles.ts';

export interface RunSetup {
  readonly profile: Profile;
  readonly robots: number;
  readonly medium: Medium;
  readonly seed: number;
  /** Added to the profile's own conditions. */
  readonly impairments?: Partial<Impairments> | undefined;
  /** Whether frames can be lost even on a lossless radio. */
  readonly mayLose?: boolean;
}

export interface ExclusionStage {
  readonly contest: ExclusionRun;
  readonly world: World;
  /** Runs until there are `entries` entries, or for at most `maxMs`. */
  until(entries: number, maxMs: number): void;
}

/** Returns the environment, and the channel conditions to set on its air. */
export function worldOf(setup: RunSetup): {
  readonly world: World;
  readonly impairments: Impairments;
} {
  const { profile, robots, medium, seed, impairments, mayLose = false } = setup;
  const { radio, crossTraffic } = profile;
  const schedule = new Schedule();
  const traffic = crossTraffic && new CrossTraffic({ ...crossTraffic, schedule, seed });
  const names = Array.from({ length: robots + 1 }, (_, station) => `${station}`);
  const world: World = {
    schedule,
    seed,
    robots,
    radio,
    medium,
    timing: timingAt(profile, robots),
    // The papers assume no loss, so use the reliable link wherever frames can be lost.
    acknowledged: radio.medium === 'shared' || mayLose,
    decisions: traffic ?? new DecisionLedger({ seed, names, script: [], log: null }),
  };
  return { world, impairments: { ...(traffic?.impairments ?? CALM), ...impairments } };
}

export function stageOf(contender: Contender, setup: RunSetup, work: Workload): ExclusionStage {
  const { world, impairments } = worldOf(setup);
  const { schedule } = world;
  const contest = new ExclusionRun(contender, world, work);
  contest.group.air.impairments = impairments;
  return {
    contest,
    world,
    until: (entries, maxMs) =>
      schedule.run(schedule.nowMs + maxMs, () => contest.entries.length >= entries),
  };
}

/** The end-to-end time of a typical frame under a profile. */
export function frameMsAt({ radio }: Profile): number {
  return frameMsOn(radio);
}
