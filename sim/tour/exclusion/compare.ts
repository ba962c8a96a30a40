/** Measures mutual exclusion algorithms under one profile, for several group sizes. */

import { median } from '../../../src/common/median.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import { quorumOf } from '../baselines/exclusion/quorums.ts';
import { parentOf } from '../baselines/exclusion/raymond.ts';
import type { Medium } from '../names.ts';
import { type Profile, timingAt } from '../profiles.ts';
import type { Churn, ExclusionRow, Theory } from '../rows.ts';
import { frameMsAt, type RunSetup, stageOf } from '../world.ts';
import { FAULT_GROUP_SIZE, outcomesOf } from './faults.ts';
import { measureAlone, measureBusy, measureIdle } from './measure.ts';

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

type Formula = (robots: number) => Theory;
/** By algorithm. */
export type Formulas = Readonly<Record<string, Readonly<Record<Medium, Formula>>>>;

const quorumSize = (robots: number): number => quorumOf(0, robots).length;

/**
 * The papers' cost of one entry among N robots: messages with unicast, frames with broadcast. The
 * formulas assume no loss and, unless noted, no contention.
 */
const FORMULAS: Formulas = {
  centralised: both(() => ({ formula: '3', frames: 3 })),
  'token ring': both(() => ({ formula: '1 when all want', frames: 1 })),
  Lamport: {
    unicast: (n) => ({ formula: '3 (N - 1)', frames: 3 * (n - 1) }),
    broadcast: (n) => ({ formula: 'N + 1', frames: n + 1 }),
  },
  'Ricart-Agrawala': {
    unicast: (n) => ({ formula: '2 (N - 1)', frames: 2 * (n - 1) }),
    broadcast: (n) => ({ formula: 'N', frames: n }),
  },
  Maekawa: {
    unicast: (n) => ({ formula: '3 (K - 1)', frames: 3 * (quorumSize(n) - 1) }),
    broadcast: (n) => ({ formula: 'K + 1', frames: quorumSize(n) + 1 }),
  },
  Raymond: both((n) => ({ formula: '2 d, about log N', frames: 2 * meanDistance(n) })),
  'Suzuki-Kasami': {
    unicast: (n) => ({ formula: 'N', frames: n }),
    broadcast: () => ({ formula: '2', frames: 2 }),
  },
  Roost: {
    unicast: (n) => ({ formula: '4 N', frames: 4 * n }),
    broadcast: () => ({ formula: '4', frames: 4 }),
  },
};

export function both(formula: Formula): Readonly<Record<Medium, Formula>> {
  return { unicast: formula, broadcast: formula };
}

export function theoryOf(algorithm: string, robots: number, medium: Medium): Theory {
  return FORMULAS[algorithm]![medium](robots);
}

/**
 * The mean tree distance over all pairs, including a robot with itself: the token may be anywhere.
 */
function meanDistance(robots: number): number {
  let sum = 0;
  for (let one = 0; one < robots; one += 1)
    for (let other = 0; other < robots; other += 1) sum += distance(one, other);
  return sum / robots ** 2;
}

/** The larger number is never nearer to the root. */
function distance(one: number, other: number): number {
  if (one === other) return 0;
  return 1 + (one > other ? distance(parentOf(one), other) : distance(one, parentOf(other)));
}
