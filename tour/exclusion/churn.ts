/** Measures how long an algorithm survives while members keep crashing and restarting. */

import { RandomStream } from '../../sim/world/random-stream.ts';
import { median } from '../../src/runtime/median.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import { timingAt } from '../profiles.ts';
import type { Churn } from '../rows.ts';
import { frameMsAt, type RunSetup, stageOf } from '../world.ts';

/** Odd, so that the median is a single run, whose duration may be infinite. */
const RUNS = 7;
const MINUTE_MS = 60_000;
/** In Roost's leases for the profile: a robot's mean uptime, its downtime, and the run's length. */
const THERE = 50;
const AWAY = 1;
const WHOLE = 200;
/** A run is stuck if it ends with this many leases without an entry. */
const STUCK = 30;

export function churnOf(contender: Contender, setup: RunSetup): Churn {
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
