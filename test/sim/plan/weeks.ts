/** The weeks and figures with which tests and benchmarks judge plans and charging rules. */

import type { FleetLedger } from '../../../sim/campaign/ledger.ts';
import { bodiesOf, type DutyProfile } from '../../../sim/plan/plan.ts';
import { WEEK_TIMING, type WeekOptions, withLevels } from '../../../sim/plan/week.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** A week without faults for the robots of `roost plan`. Their work times vary by 20 %. */
export function calmWeekOf(profile: DutyProfile, options: WeekOptions): Scenario {
  const { seed, robots, pads, days } = options;
  const { requestBelow, topUpBelow, chargeTo, schedule } = profile;
  return scenarioWith({
    seed,
    robots,
    pads,
    speed: 1,
    timing: WEEK_TIMING,
    forMs: days * DAY_MS,
    bodies: { ...bodiesOf(profile), differ: 0.2 },
    charging: { requestBelow, topUpBelow, chargeTo, criticalBelow: 10 },
    schedule,
  });
}

/** Each step adds to the one before: the settings of `roost init`, reported activity, a window. */
export const SHIFT_RULES = ['before', 'top-ups', 'activity', 'schedule'] as const;

/** A week of the default robots of `roost plan`, with jobs for two thirds of a 16-hour shift. */
export function shiftWeekOf(rules: (typeof SHIFT_RULES)[number], options: WeekOptions): Scenario {
  const has = (step: typeof rules): boolean =>
    SHIFT_RULES.indexOf(rules) >= SHIFT_RULES.indexOf(step);
  const times = { batteryMs: 8 * HOUR_MS, chargeMs: 90 * MINUTE_MS, wayMs: MINUTE_MS };
  const week = calmWeekOf({ ...times, requestBelow: 35, chargeTo: 90 }, options);
  const shift = { from: '06:00', to: '22:00' };
  return {
    ...(has('top-ups') ? withLevels(week, RECOMMENDED_CHARGING) : week),
    jobs: { jobMs: 20 * MINUTE_MS, idleMs: 10 * MINUTE_MS, shift, reports: has('activity') },
    schedule: has('schedule')
      ? [{ from: '02:00', to: '06:00', topUpBelow: 95, chargeTo: 100 }]
      : [],
  };
}

/** The gap between these two is the cost of safety. */
export const DISPATCHERS = [
  { name: 'ideal dispatcher', variant: {} },
  { name: 'safe dispatcher', variant: { isSafe: true } },
] as const;

/** The totals of all robots that have jobs. */
interface JobFigures {
  readonly done: number;
  /** Jobs during which the robot was told to wait, dock or stop. */
  readonly interrupted: number;
  /** In percent: each robot's level at each start of its shift. */
  readonly shiftStartLevels: readonly number[];
}

/** Null if no robot has jobs. */
export function jobFigures({ swarm }: FleetLedger): JobFigures | null {
  const programs = swarm.robots.flatMap((host) => robotBodyOf(host)?.jobs ?? []);
  if (programs.length === 0) return null;
  return {
    done: programs.reduce((sum, { done }) => sum + done, 0),
    interrupted: programs.reduce((sum, { interrupted }) => sum + interrupted, 0),
    shiftStartLevels: programs.flatMap(({ shiftStartLevels }) => shiftStartLevels),
  };
}
