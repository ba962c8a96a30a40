/**
 * A swarm is cut in two, and neither half can know whether the other one is dead. If both went on, two robots would be on the pad.
 *
 * So at most one may: the half with more than half of the robots, since there is only one of these. And whoever goes on needs a
 * way out of what the other half has taken with it: the token, or the word of the pad.
 */
import { median } from '../../../src/runtime/median.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { Cuts } from '../../faults/cuts.ts';
import { Chance } from '../../world/chance.ts';
import { type Contender, contenders, roost } from '../baselines/exclusion/contenders.ts';
import { textbookGroup } from '../baselines/exclusion/textbook-group.ts';
import { type Cell, columns } from '../columns.ts';
import { Contest } from '../exclusion/contest.ts';
import { timeText } from '../tables.ts';
import { type Lesson, SEED } from './lesson.ts';
import { twoCoordinators } from './two-coordinators.ts';
import { worldOf } from './world.ts';

export type Half = 'majority' | 'minority';

export interface Outcome {
  /** Visits to the pad during the cut, by the half that the robot was in. */
  readonly visits: Readonly<Record<Half, number>>;
  /** Never were two robots on the pad. */
  readonly safe: boolean;
  /** From the end of the cut until each robot has been on the pad; null when it took longer than the cut. */
  readonly allServedMs: number | null;
}

const ROBOTS = 5;
const MAJORITY = 3;
const STAY_MS = 1000;
const CUT_MS = 20_000;

/** All robots want the pad, again and again. The cut comes at some moment, and mends. */
export function cutInTwo(contender: Contender, seed: number, padIn: Half): Outcome {
  const world = worldOf(ROBOTS, seed);
  const { schedule } = world;
  const contest = new Contest(contender, world, {
    wants: 'all',
    stayMs: STAY_MS,
    pauseMs: STAY_MS,
  });
  const halfOf = (station: number): Half => {
    if (station === ROBOTS) return padIn;
    return station < MAJORITY ? 'majority' : 'minority';
  };
  schedule.run(10_000 + new Chance(seed, 'cut').between(0, ROBOTS * STAY_MS));
  const cutAtMs = schedule.nowMs;
  const mend = new Cuts(contest.group.air, ROBOTS + 1).cut(
    (from, to) => halfOf(from) !== halfOf(to),
  );
  schedule.run(cutAtMs + CUT_MS);
  mend();
  const mendedAtMs = schedule.nowMs;
  schedule.run(mendedAtMs + CUT_MS);

  const visits = { majority: 0, minority: 0 };
  const served = new Map<number, number>();
  for (const { robot, enteredMs } of contest.entries)
    if (enteredMs > mendedAtMs) served.set(robot, served.get(robot) ?? enteredMs - mendedAtMs);
    else if (enteredMs > cutAtMs) visits[halfOf(robot)] += 1;
  const allServedMs = served.size === ROBOTS ? Math.max(...served.values()) : null;
  return { visits, safe: contest.overlapMs === null, allServedMs };
}

export function rivals(crypto: Crypto): readonly Contender[] {
  const names = ['centralised', 'Suzuki-Kasami', 'Roost'];
  const { name, source } = twoCoordinators;
  const both: Contender = {
    ...{ name, source, mostRobots: ROBOTS },
    // Its beats would wait for those who cannot hear them.
    make: (world, listener) =>
      textbookGroup(twoCoordinators, { ...world, acknowledged: false }, listener),
  };
  const guarded = { ...roost(crypto, { guard: 'robots' }), name: 'Roost, pad without controller' };
  return [both, ...contenders(crypto).filter((rival) => names.includes(rival.name)), guarded];
}

const CUTS = 3;
const HALVES: readonly Half[] = ['majority', 'minority'];

export const partitions: Lesson = {
  name: 'partitions',
  run(crypto) {
    const rows = rivals(crypto).flatMap((rival) => {
      const [majority, minority] = HALVES.map((padIn) => summaryOf(rival, padIn));
      if (`${majority}` === `${minority}`) return [[rival.name, 'either', ...majority!]];
      return [
        [rival.name, 'majority', ...majority!],
        [rival.name, 'minority', ...minority!],
      ];
    });
    const head = ['algorithm', 'pad is in', ...HALVES, 'two at once', 'then all within'];
    const halves = `${MAJORITY} robots and ${ROBOTS - MAJORITY}`;
    return `Visits to the pad while ${halves} do not hear each other for ${timeText(CUT_MS)}.\n\n${columns(head, rows)}`;
  },
};

/** Of several cuts: visits in the median, and the worst of all else. */
function summaryOf(rival: Contender, padIn: Half): Cell[] {
  const outcomes = Array.from({ length: CUTS }, (_, cut) => cutInTwo(rival, SEED + cut, padIn));
  const servedMs = outcomes.flatMap(({ allServedMs }) => allServedMs ?? []);
  return [
    ...HALVES.map((half) => median(outcomes.map(({ visits }) => visits[half]))),
    outcomes.every(({ safe }) => safe) ? 'never' : 'yes',
    servedMs.length < CUTS ? 'stuck' : timeText(Math.max(...servedMs)),
  ];
}
