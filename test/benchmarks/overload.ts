/**
 * Compares overloaded fleets with the physical limit of their pads, and with a central dispatcher.
 * ROOST_SEED sets the first seed. The figures do not depend on the machine.
 */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { workLimitOf } from '../../sim/plan/plan.ts';
import { columns } from '../../sim/report/columns.ts';
import {
  dispatcherShareOf,
  OVERLOADED_FLEETS,
  overloadedSiteOf,
  profileOfFleet,
  type SteadyState,
  steadyStateOf,
} from '../sim/plan/overload.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const SEEDS = 10;
const HOURS = 108;
const HEAD = [
  'fleet',
  'limit',
  'dispatcher',
  'Roost',
  'taper',
  'drives',
  'dockings',
  'critical',
  'empty',
];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const percent = (shares: readonly number[]): string =>
  ((100 * sum(shares)) / shares.length).toFixed(2);

export async function overload(): Promise<Figure[]> {
  const firstSeed = Number(process.env.ROOST_SEED ?? 8101);
  const fleets = Object.entries(OVERLOADED_FLEETS).map(([name, fleet]) => {
    const sites = Array.from({ length: SEEDS }, (_, at) =>
      overloadedSiteOf(fleet, firstSeed + at, HOURS),
    );
    const runs = sites.map((site) => steadyStateOf(nodeCrypto, site));
    const failure = runs.find((run) => run.failure)?.failure;
    if (failure) throw new Error(`${name}: ${failure.promise}: ${failure.what}`);
    const limit = workLimitOf(fleet.robots, fleet.pads, profileOfFleet(fleet));
    const of = (key: Exclude<keyof SteadyState, 'failure'>): number[] =>
      runs.map((run) => run[key]);
    return { name, limit, of, dispatched: sites.map(dispatcherShareOf) };
  });
  const rows = fleets.map(({ name, limit, of, dispatched }) => [
    name,
    ...[[limit], dispatched, of('workShare'), of('taperShare'), of('driveShare')].map(percent),
    (sum(of('dockingsPerDay')) / SEEDS).toFixed(1),
    sum(of('criticalAlarms')),
    sum(of('ranEmpty')),
  ]);
  progress(
    `time at work (%), pad time (%), and dockings per robot and day\n${columns(HEAD, rows)}`,
  );
  return fleets.flatMap(({ name, limit, of, dispatched }) => [
    figure(
      `${name}: time at work, relative to the limit`,
      '%',
      of('workShare').map((share) => (100 * share) / limit),
    ),
    figure(
      `${name}: gap to the safe dispatcher`,
      'points',
      of('workShare').map((share, at) => 100 * (dispatched[at]! - share)),
    ),
  ]);
}
