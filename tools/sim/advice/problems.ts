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
  /** The measure of its size, and the name of that. Lower is better. */
  readonly size: keyof Measures;
  readonly label: string;
  isPoor(measures: Measures): boolean;
  describe(measures: Measures): string;
}

/** An occasional lost lease or trip costs little. */
const MAX_LOST_PER_DOCKING = 0.1;

function times(count: number): string {
  return count === 1 ? 'once' : `${formatCount(count)} times`;
}

const PROBLEMS: readonly Problem[] = [
  {
    cause: 'capacity',
    size: 'ranEmpty',
    label: 'empty batteries',
    isPoor: ({ ranEmpty }) => ranEmpty > 0,
    describe: ({ ranEmpty }) => `a battery ran empty ${times(ranEmpty)}`,
  },
  {
    cause: 'capacity',
    size: 'critical',
    label: 'robots at the critical level',
    isPoor: ({ critical, ranEmpty }) => critical > 0 && ranEmpty === 0,
    describe: ({ critical }) => `${plural(critical, 'robot')} reached the critical battery level`,
  },
  {
    cause: 'capacity',
    size: 'waitShare',
    label: 'time waiting',
    isPoor: ({ waitShare }) => waitShare > MAX_WAIT_SHARE,
    describe: ({ waitShare }) =>
      `robots spent ${formatShare(waitShare)} of their time waiting for a pad`,
  },
  {
    cause: 'capacity',
    size: 'tripsTimedOut',
    label: 'timed-out trips',
    isPoor: ({ tripsTimedOut, dockings }) =>
      tripsTimedOut > Math.max(1, MAX_LOST_PER_DOCKING * dockings),
    describe: ({ tripsTimedOut }) =>
      `a robot turned back ${times(tripsTimedOut)} because its trip to a pad timed out`,
  },
  {
    cause: 'network',
    size: 'leasesLost',
    label: 'lost leases',
    isPoor: ({ leasesLost, dockings }) => leasesLost > Math.max(1, MAX_LOST_PER_DOCKING * dockings),
    describe: ({ leasesLost }) =>
      `a robot aborted a charge or a trip to a pad ${times(leasesLost)} because its lease was not renewed in time`,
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
      ({ isPoor, size }) => isPoor(best) && after[size] <= NEARLY * best[size],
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
  const isReduced = problems.some(({ size }) => after[size] <= CLEAR_GAIN * before[size]);
  const isWorse =
    after.ranEmpty > before.ranEmpty ||
    after.workShare < before.workShare - WORK_TOLERANCE ||
    problemsIn(after).some((problem) => !problems.includes(problem));
  return isReduced && !isWorse;
}

/** Names every problem, whether the change solves it, leaves it or causes it. */
export function describeEffect(before: Measures, after: Measures): string {
  const problems = PROBLEMS.filter(({ isPoor }) => isPoor(before) || isPoor(after));
  const changes = [...problems, { size: 'workShare', label: 'time at work' } as const].map(
    ({ size, label }) => {
      const format = size.endsWith('Share') ? formatShare : formatCount;
      return `${label} from ${format(before[size])} to ${format(after[size])}`;
    },
  );
  return `this changes ${changes.join(', ')}`;
}
