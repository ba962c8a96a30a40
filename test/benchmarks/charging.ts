/**
 * Measures what the charging rules gain, in simulated weeks. The figures do not depend on the
 * machine. "Before" is without top-ups, and "after" is with the settings that `roost init` writes.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import {
  DOCKING_BUDGET,
  dispatcherRow,
  ledgerOf,
  noWaitingLimit,
  policyRow,
} from '../../sim/plan/compare.ts';
import { type WeekOptions, weekOf, weekWith } from '../../sim/plan/week.ts';
import { columns } from '../../sim/report/columns.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/levels.ts';
import { DISPATCHERS, jobFigures, SHIFT_RULES, shiftWeekOf } from '../sim/plan/weeks.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
/** From 5301 on, the first eight seeds with a pad load below 100 %. */
const UNTUNED_SEEDS = [5301, 5302, 5303, 5304, 5305, 5306, 5307, 5308];
const WEEK = { robots: 17, pads: 1, days: 7 };

const SETTINGS = {
  'level rule': (options: WeekOptions) => weekOf('level', options),
  'recommended rules': (options: WeekOptions) => weekWith(RECOMMENDED_CHARGING, options),
};

function rowOf(week: Scenario) {
  const row = policyRow(nodeCrypto, week);
  if (row.failure) throw new Error(`seed ${week.seed}, ${week.robots} robots: ${row.failure}`);
  return row;
}

const percent = (share: number): string => (100 * share).toFixed(2);

/** The week of `roost compare policies --robots 17` with and without top-ups, and under both dispatchers. */
export async function policies(): Promise<Figure[]> {
  const weeks = UNTUNED_SEEDS.map((seed) => {
    const week = weekWith(RECOMMENDED_CHARGING, { ...WEEK, seed });
    const before = rowOf(weekOf('level', { ...WEEK, seed }));
    const dispatchers = DISPATCHERS.map(({ variant }) =>
      dispatcherRow(week, DOCKING_BUDGET * before.visits, variant),
    );
    return { seed, limit: noWaitingLimit(week), before, after: rowOf(week), dispatchers };
  });
  const rows = weeks.map(({ seed, limit, before, after, dispatchers }) => [
    `${seed}`,
    percent(limit.padLoad),
    percent(limit.workShare),
    ...[before, after, ...dispatchers].map(
      ({ workShare, ranEmpty, visits }) => `${percent(workShare)} / ${ranEmpty} / ${visits}`,
    ),
  ]);
  const head = [
    'seed',
    'pad load',
    'limit',
    'level',
    'init',
    ...DISPATCHERS.map(({ name }) => name),
  ];
  progress(`time at work (%) / empty batteries / dockings\n${columns(head, rows)}`);
  const of = (name: string, unit: string, value: (week: (typeof weeks)[number]) => number) =>
    figure(`17 robots: ${name}`, unit, weeks.map(value));
  const gaps = DISPATCHERS.map(({ name }, at) =>
    of(
      `gap to the ${name}`,
      'points',
      ({ dispatchers, after }) => 100 * (dispatchers[at]!.workShare - after.workShare),
    ),
  );
  return [
    of('time at work, level rule', '%', ({ before }) => 100 * before.workShare),
    of('time at work, recommended rules', '%', ({ after }) => 100 * after.workShare),
    of(
      'gap to the no-waiting limit',
      'points',
      ({ limit, after }) => 100 * (limit.workShare - after.workShare),
    ),
    ...gaps,
    of('empty batteries', 'times', ({ after }) => after.ranEmpty),
    of(
      'dockings, recommended rules relative to level rule',
      'ratio',
      ({ before, after }) => after.visits / before.visits,
    ),
  ];
}

const SUSTAINED_WORK_SHARE = 0.9;
/** The search starts at this size, and adds or removes one robot at a time. */
const FIRST_SIZE = 15;

/** The largest fleet on one pad that works 90 % of the time, with no battery empty. */
export async function fleetSize(): Promise<Figure[]> {
  return Object.entries(SETTINGS).map(([name, weekFor]) => {
    const sizes = SEEDS.map((seed) => {
      const isSustained = (robots: number): boolean => {
        const { workShare, ranEmpty } = rowOf(weekFor({ ...WEEK, seed, robots }));
        return workShare >= SUSTAINED_WORK_SHARE && ranEmpty === 0;
      };
      let robots = FIRST_SIZE;
      if (isSustained(robots)) while (isSustained(robots + 1)) robots += 1;
      else
        do robots -= 1;
        while (robots > 0 && !isSustained(robots));
      return robots;
    });
    progress(`${name}, by seed: ${sizes.join(', ')}`);
    return figure(`robots per pad at 90 % time at work, ${name}`, 'robots', sizes);
  });
}

/** A week of ten robots with jobs, idle time and a shift, on two pads. */
export async function shift(): Promise<Figure[]> {
  return SHIFT_RULES.flatMap((rules) => {
    const weeks = SEEDS.map((seed) => {
      const week = shiftWeekOf(rules, { seed, robots: 10, pads: 2, days: 7 });
      const { ledger, failure } = ledgerOf(nodeCrypto, week);
      if (failure) throw new Error(`seed ${seed}: ${failure.promise}: ${failure.what}`);
      return { ...jobFigures(ledger)!, ...ledger.swarm.outcomes.total };
    });
    const of = (name: string, unit: string, value: (week: (typeof weeks)[number]) => number) =>
      figure(`${rules}: ${name}`, unit, weeks.map(value));
    return [
      of('jobs completed', 'per week', ({ done }) => done),
      of('jobs interrupted', 'per week', ({ interrupted }) => interrupted),
      of('dockings', 'per week', ({ dockings }) => dockings),
      of('empty batteries', 'per week', ({ ranEmpty }) => ranEmpty),
      of(
        'mean battery at shift start',
        '%',
        ({ shiftStartLevels: levels }) =>
          levels.reduce((sum, level) => sum + level, 0) / levels.length,
      ),
      of('lowest battery at shift start', '%', (week) => Math.min(...week.shiftStartLevels)),
    ];
  });
}
