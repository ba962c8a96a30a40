/** Measures how well a zone served its robots, and names what was poor. */
import { formatShare } from '../../../sim/campaign/index.ts';
import type { ZoneHistory } from '../../../sim/history/index.ts';
import { MAX_WAIT_SHARE } from '../../../sim/plan/index.ts';
import { formatCount, plural } from '../../../src/common/format.ts';

export interface Measures {
  readonly ranEmpty: number;
  /** Robots whose battery reached `criticalBelow`. */
  readonly critical: number;
  /** How far all batteries stayed above `criticalBelow`, in points. */
  readonly reserve: number;
  /** Shares of the time in which the robots were not parked. */
  readonly waitShare: number;
  readonly workShare: number;
  readonly leasesLost: number;
  readonly tripsTimedOut: number;
  readonly dockings: number;
}

export function measure({ robots, endMs }: ZoneHistory): Measures {
  const sum = (of: (robot: ZoneHistory['robots'][number]) => number): number =>
    robots.reduce((total, robot) => total + of(robot), 0);
  const totalMs = Math.max(1, robots.length * endMs - sum(({ parkedMs }) => parkedMs));
  return {
    ranEmpty: sum(({ ranEmpty }) => ranEmpty),
    critical: sum(({ lowestBattery, levels }) => Number(lowestBattery <= levels.criticalBelow)),
    reserve: Math.min(...robots.map((robot) => robot.lowestBattery - robot.levels.criticalBelow)),
    waitShare: sum(({ stoppedMs }) => stoppedMs) / totalMs,
    workShare: sum(({ workedMs }) => workedMs) / totalMs,
    leasesLost: sum(({ leasesLost }) => leasesLost),
    tripsTimedOut: sum(({ tripsTimedOut }) => tripsTimedOut),
    dockings: sum(({ dockings }) => dockings),
  };
}

export interface Problem {
  /** Decides which remedies are worth trying. */
  readonly cause: 'capacity' | 'network';
  /** Lower is better. */
  size(measures: Measures): number;
  isPoor(measures: Measures): boolean;
  describe(measures: Measures): string;
  compare(before: Measures, after: Measures): string;
}

/** An occasional lost lease or trip costs little. */
const MAX_LOST_PER_DOCKING = 0.1;

function times(count: number): string {
  return count === 1 ? 'once' : `${formatCount(count)} times`;
}

function countChange(before: number, after: number): string {
  return `from ${formatCount(before)} to ${formatCount(after)}`;
}

function shareChange(before: number, after: number): string {
  return `from ${formatShare(before)} to ${formatShare(after)}`;
}

const PROBLEMS: readonly Problem[] = [
  {
    cause: 'capacity',
    size: ({ ranEmpty }) => ranEmpty,
    isPoor: ({ ranEmpty }) => ranEmpty > 0,
    describe: ({ ranEmpty }) => `a battery ran empty ${times(ranEmpty)}`,
    compare: (before, after) => `empty batteries ${countChange(before.ranEmpty, after.ranEmpty)}`,
  },
  {
    cause: 'capacity',
    size: ({ critical }) => critical,
    isPoor: ({ critical, ranEmpty }) => critical > 0 && ranEmpty === 0,
    describe: ({ critical }) => `${plural(critical, 'robot')} reached the critical battery level`,
    compare: (before, after) =>
      `robots at the critical level ${countChange(before.critical, after.critical)}`,
  },
  {
    cause: 'capacity',
    size: ({ waitShare }) => waitShare,
    isPoor: ({ waitShare }) => waitShare > MAX_WAIT_SHARE,
    describe: ({ waitShare }) =>
      `robots spent ${formatShare(waitShare)} of their time waiting for a pad`,
    compare: (before, after) => `time waiting ${shareChange(before.waitShare, after.waitShare)}`,
  },
  {
    cause: 'capacity',
    size: ({ tripsTimedOut }) => tripsTimedOut,
    isPoor: ({ tripsTimedOut, dockings }) =>
      tripsTimedOut > Math.max(1, MAX_LOST_PER_DOCKING * dockings),
    describe: ({ tripsTimedOut }) =>
      `a robot turned back ${times(tripsTimedOut)} because its trip to a pad timed out`,
    compare: (before, after) =>
      `timed-out trips ${countChange(before.tripsTimedOut, after.tripsTimedOut)}`,
  },
  {
    cause: 'network',
    size: ({ leasesLost }) => leasesLost,
    isPoor: ({ leasesLost, dockings }) => leasesLost > Math.max(1, MAX_LOST_PER_DOCKING * dockings),
    describe: ({ leasesLost }) =>
      `a robot aborted a charge or a trip to a pad ${times(leasesLost)} because its lease was not renewed in time`,
    compare: (before, after) => `lost leases ${countChange(before.leasesLost, after.leasesLost)}`,
  },
];

export function problemsIn(measures: Measures): Problem[] {
  return PROBLEMS.filter(({ isPoor }) => isPoor(measures));
}

/** In points of the battery. An estimate that comes closer than this to critical is too tight. */
const MIN_RESERVE = 3;

const NEARLY = 1.1;

/** Whether a smaller change does about as well as the largest of its kind, which gives `best`. */
export function isNearBest(before: Measures, after: Measures, best: Measures): boolean {
  const hasReserve = before.reserve > 0 || after.reserve >= Math.min(MIN_RESERVE, best.reserve);
  return (
    hasReserve &&
    problemsIn(after).every(
      ({ isPoor, size }) => isPoor(best) && size(after) <= NEARLY * size(best),
    )
  );
}

/** A smaller gain could be the luck of one seed. */
const CLEAR_GAIN = 2 / 3;
const WORK_TOLERANCE = 0.01;

/** Whether a change clearly reduces a problem, without making the outcome worse in another way. */
export function isBetter(before: Measures, after: Measures): boolean {
  // Time at work is no guide here: a robot that ran empty gets a fresh battery without a pad.
  if (before.ranEmpty > 0 && after.ranEmpty === 0) return true;
  const problems = problemsIn(before);
  const isReduced = problems.some(({ size }) => size(after) <= CLEAR_GAIN * size(before));
  const isWorse =
    after.ranEmpty > before.ranEmpty ||
    after.workShare < before.workShare - WORK_TOLERANCE ||
    problemsIn(after).some((problem) => !problems.includes(problem));
  return isReduced && !isWorse;
}

/** Names every problem, whether the change solves it, leaves it or causes it. */
export function describeEffect(before: Measures, after: Measures): string {
  const problems = PROBLEMS.filter(({ isPoor }) => isPoor(before) || isPoor(after));
  const work = `time at work ${shareChange(before.workShare, after.workShare)}`;
  return `this changes ${[...problems.map(({ compare }) => compare(before, after)), work].join(', ')}`;
}
