/** Measures mutual exclusion algorithms under one profile, for several group sizes. */

import { median } from '../../../src/common/median.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { Medium } from '../names.ts';
import type { Profile } from '../profiles.ts';
import { timingAt } from '../profiles.ts';
import type { Churn, ExclusionRow } from '../rows.ts';
import { frameMsAt, type RunSetup, stageOf } from '../world.ts';
import { FAULT_GROUP_SIZE, outcomesOf } from './faults.ts';
import { measureAlone, measureBusy, measureIdle } from './measure.ts';
import { theoryOf } from './theory.ts';

export interface Comparison {
  readonly contenders: readonly Contender[];
  readonly profile: Profile;
  readonly medium: Medium;
  /** The first is the profile's typical size. */
  readonly sizes: readonly number[];
  readonly seed: number;
  readonly onProgress?: (algorithm: string, robots: number) => void;
}

/** The group sizes that are compared by default. */
export function usualSizes({ robots, maxRobots }: Profile): number[] {
  const others = [3, 5, 9, 16, 32, 64, 128].filter((size) => size <= maxRobots && size !== robots);
  return [robots, ...others];
}

/** Rows by size and then by contender, omitting unsupported sizes. */
export function exclusionRows(comparison: Comparison): ExclusionRow[] {
  const { contenders, profile, medium, sizes, seed, onProgress } = comparison;
  const underFaults = contenders.map((contender) => {
    onProgress?.(contender.name, FAULT_GROUP_SIZE);
    const setup = { profile, medium, seed, robots: FAULT_GROUP_SIZE };
    return {
      outcomes: outcomesOf(contender, setup),
      churn: profile.matters === 'churn' ? churnOf(contender, setup) : null,
      struckRobots: FAULT_GROUP_SIZE,
    };
  });
  return sizes.flatMap((robots) =>
    contenders.flatMap((contender, index) => {
      if (robots > contender.maxRobots) return [];
      onProgress?.(contender.name, robots);
      const setup = { profile, medium, seed, robots };
      return {
        algorithm: contender.name,
        robots,
        medium,
        profile: profile.name,
        ...measureBusy(contender, setup),
        ...measureAlone(contender, setup),
        idleFramesPerMinute: measureIdle(contender, setup),
        theory: theoryOf(contender.name, robots, medium),
        ...underFaults[index]!,
      };
    }),
  );
}

/** Odd, so that the median is a single run, whose duration may be infinite. */
const RUNS = 7;
const MINUTE_MS = 60_000;
/** In Roost's leases for the profile: a robot's mean uptime, its downtime, and the run's length. */
const THERE = 50;
const AWAY = 1;
const WHOLE = 200;
/** A run is stuck if it ends with this many leases without an entry. */
const STUCK = 30;

/** Measures how long an algorithm survives while members keep crashing and restarting. */
function churnOf(contender: Contender, setup: RunSetup): Churn {
  const runs = Array.from({ length: RUNS }, (_, run) =>
    churnOnce(contender, { ...setup, seed: setup.seed + run, mayLose: true }),
  );
  const lastedMs = median(runs.map((run) => run.lastedMs))!;
  return {
    safe: runs.every(({ safe }) => safe),
    entriesPerMinute: median(runs.map(({ perMinute }) => perMinute))!,
    lastedMs: lastedMs === Number.POSITIVE_INFINITY ? null : lastedMs,
  };
}

function churnOnce(contender: Contender, setup: RunSetup) {
  const { profile, robots } = setup;
  const { leaseMs } = timingAt(profile, robots);
  const { contest, world } = stageOf(contender, setup, {
    wants: 'all',
    stayMs: leaseMs / 5,
    pauseMs: frameMsAt(profile),
  });
  const { schedule } = world;
  const random = new RandomStream(setup.seed, 'churn');
  const fall = (robot: number): void => {
    contest.crash(robot);
    schedule.after(AWAY * leaseMs, () => {
      contest.restart(robot);
      plan(robot);
    });
  };
  const plan = (robot: number): void =>
    schedule.after(-Math.log(1 - random.between(0, 1)) * THERE * leaseMs, () => fall(robot));
  for (let robot = 0; robot < robots; robot += 1) plan(robot);
  schedule.run(WHOLE * leaseMs);
  const lastMs = contest.entries.at(-1)?.enteredMs ?? 0;
  return {
    safe: contest.overlapMs === null,
    perMinute: (MINUTE_MS * contest.entries.length) / schedule.nowMs,
    lastedMs: schedule.nowMs - lastMs > STUCK * leaseMs ? lastMs : Number.POSITIVE_INFINITY,
  };
}
