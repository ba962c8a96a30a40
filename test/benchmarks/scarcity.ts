/** Measures fleets with scarce pads, in simulated days. The figures do not depend on the machine. */
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { bestDispatch, DOCKING_BUDGET, dispatcherRow, ledgerOf } from '../../sim/plan/compare.ts';
import { columns } from '../../sim/report/columns.ts';
import { quantile } from '../../sim/report/statistics.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { harmOf } from '../sim/plan/faulty-robot.ts';
import {
  type FaultySite,
  faultySiteOf,
  mixedSiteOf,
  ROBOT_DEFECTS,
  type RobotDefect,
  SITE_FAILURES,
  type SiteFailure,
  siteOf,
  sizeAt,
} from '../sim/plan/sites.ts';
import { DISPATCHERS } from '../sim/plan/weeks.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

/** No rule was tuned on these. */
const SEEDS = [5301, 5302, 5303];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const mean = (values: readonly number[]): number => sum(values) / values.length;

function resultOf(scenario: Scenario) {
  const { failure, ...result } = outcomeOf(scenario);
  if (failure) throw new Error(failure);
  return result;
}

function outcomeOf(scenario: Scenario) {
  const { ledger, failure } = ledgerOf(nodeCrypto, scenario);
  const { ranEmpty, waitsMs, swarm } = ledger;
  const workShares = ledger.workedMs().map((workedMs) => workedMs / scenario.forMs);
  const margins = ledger
    .robotLedgers()
    .map(({ lowestBattery }, at) => lowestBattery! - (swarm.robots[at]!.charging.emptyAt ?? 0));
  return {
    workShare: mean(workShares),
    workShares,
    ranEmpty,
    visits: waitsMs.length,
    margins,
    failure: failure && `seed ${scenario.seed}: ${failure.promise}: ${failure.what}`,
  };
}

/** The mean time at work in percent, and the total of empty batteries. */
function cell(runs: readonly { workShare: number; ranEmpty: number }[]): string {
  const percent = (100 * sum(runs.map((run) => run.workShare))) / runs.length;
  return `${percent.toFixed(2)} / ${sum(runs.map((run) => run.ranEmpty))}`;
}

/** Ordinary sites against single failures. Each cell covers both guards. */
export async function sites(): Promise<Figure[]> {
  const failures = Object.keys(SITE_FAILURES) as SiteFailure[];
  const sizes = [
    [3, 1],
    [8, 2],
    [20, 4],
  ] as const;
  const avoidable: number[] = [];
  const run = (scenario: Scenario) => {
    const result = resultOf(scenario);
    const { ranEmpty } = result;
    avoidable.push(
      ranEmpty &&
        Math.max(0, ranEmpty - dispatcherRow(scenario, Number.POSITIVE_INFINITY).ranEmpty),
    );
    return result;
  };
  const rows = sizes.flatMap(([robots, pads]) =>
    [0.1, 0.6].map((restShare) => {
      const variants = (['controller', 'robots'] as const).flatMap((guard) =>
        SEEDS.map((seed) => ({ seed, robots, pads, guard, restShare })),
      );
      const cells = failures.map((failure) =>
        cell(
          variants.map((site) =>
            run({ ...siteOf(site, failure), battery: { chemistry: 'li-ion' } }),
          ),
        ),
      );
      return [`${robots} on ${pads}`, restShare, ...cells];
    }),
  );
  progress(`time at work (%) / empty batteries\n${columns(['site', 'rest', ...failures], rows)}`);
  return [
    figure(`avoidable empty batteries in ${avoidable.length} runs`, 'times', [sum(avoidable)]),
  ];
}

/** Every combination, each with a separate seed. Every third has passive pads. */
const FAULTY_SITES: readonly FaultySite[] = [
  { robots: 3, pads: 1 },
  { robots: 5, pads: 1 },
  { robots: 8, pads: 2 },
]
  .flatMap((site) => [0.1, 0.6].map((restShare) => ({ ...site, restShare })))
  .flatMap((site) => [false, true].map((sensor) => ({ ...site, sensor })))
  .flatMap((site) => [false, true].map((hasCharged) => ({ ...site, hasCharged })))
  .map((site, at) => ({
    ...site,
    seed: SEEDS[0]! + at,
    guard: at % 3 === 2 ? 'robots' : 'controller',
  }));

/** Ordinary sites at which the gauge or the contacts of r1 fail. */
export async function faulty(): Promise<Figure[]> {
  const results = (Object.keys(ROBOT_DEFECTS) as RobotDefect[]).map((defect) => ({
    defect,
    runs: FAULTY_SITES.map((site) => {
      const harm = harmOf(nodeCrypto, faultySiteOf(site, defect));
      const { avoidablyEmpty, failure } = harm;
      const name = `${defect}, ${JSON.stringify(site)}`;
      if (failure) progress(`${name}: ${failure.promise}: ${failure.what}`);
      if (avoidablyEmpty > 0) progress(`${name}: ${avoidablyEmpty} empty`);
      return harm;
    }),
  }));
  const rows = results.map(({ defect, runs }) => {
    const percents = runs.map(({ padShare }) => 100 * padShare);
    const codes = Map.groupBy(runs.flatMap(({ alarms }) => alarms).sort(), (code) => code);
    return [
      defect,
      sum(runs.map((run) => run.avoidablyEmpty)),
      runs.filter((run) => run.isFaultyEmpty).length,
      `${mean(percents).toFixed(0)} / ${Math.max(...percents).toFixed(0)}`,
      [...codes].map(([code, { length }]) => `${code} ${length}`).join(', '),
    ];
  });
  const head = ['defect', 'healthy empty', 'r1 empty', 'pad time (%), mean / max', 'alarms of r1'];
  progress(`${FAULTY_SITES.length} runs for each defect\n${columns(head, rows)}`);
  const all = results.flatMap(({ runs }) => runs);
  return [
    figure(`avoidably empty healthy robots in ${all.length} runs`, 'robots', [
      sum(all.map((run) => run.avoidablyEmpty)),
    ]),
    figure('runs with a faulty robot that violate a guarantee', 'runs', [
      all.filter((run) => run.failure).length,
    ]),
    figure(
      'pad time of the faulty robot',
      '%',
      all.map((run) => 100 * run.padShare),
    ),
  ];
}

/** Three small and three large robots on one overloaded pad. */
export async function mixed(): Promise<Figure[]> {
  const scenarios = SEEDS.map((seed) =>
    mixedSiteOf({ seed, robots: 6, pads: 1, guard: 'controller', restShare: 0.1 }),
  );
  const own = scenarios.map(resultOf);
  const dispatchers = DISPATCHERS.map(({ name, variant }) => ({
    name,
    runs: scenarios.map((site, at) =>
      bestDispatch(site, DOCKING_BUDGET * own[at]!.visits, variant),
    ),
  }));
  return [{ name: 'Roost', runs: own }, ...dispatchers].flatMap(({ name, runs }) => [
    ...['small', 'large', 'all'].map((size) => {
      const isCounted = (_: number, at: number): boolean => size === 'all' || sizeAt(at) === size;
      const percents = runs.map(({ workShares }) => 100 * mean(workShares.filter(isCounted)));
      return figure(`mixed sizes, ${name}: time at work of ${size} robots`, '%', percents);
    }),
    figure(
      `mixed sizes, ${name}: empty batteries`,
      'times',
      runs.map((run) => run.ranEmpty),
    ),
  ]);
}

/**
 * Candidates for the `requestBelow` of `roost init`, with five random batteries on two pads. A
 * violated guarantee ends a day early, so that day is reported, and counts for no candidate.
 */
export async function levels(): Promise<Figure[]> {
  const candidates = [18, 25, 30, 35].map((requestBelow) => {
    const own = { charging: { requestBelow } };
    const days = Array.from({ length: 30 }, (_, day) =>
      outcomeOf({
        ...siteOf(
          { seed: SEEDS[0]! + day, robots: 5, pads: 2, guard: 'controller', restShare: 0 },
          'none',
        ),
        bodies: null,
        faults: ['batteries'],
        fleet: { r1: own, r2: own, r3: own, r4: own, r5: own },
      }),
    );
    return { requestBelow, days };
  });
  const failures = candidates.flatMap(({ days }) => days.flatMap(({ failure }) => failure ?? []));
  for (const failure of failures) progress(failure);
  const figures = candidates.map(({ requestBelow, days }) => {
    const whole = days.filter((_, day) => candidates.every((other) => !other.days[day]!.failure));
    const margins = whole.flatMap((day) => day.margins);
    progress(`requestBelow ${requestBelow}: ${cell(whole)}, margin p10 ${quantile(margins, 0.1)}`);
    return figure(
      `lowest level above the cut-off, requestBelow ${requestBelow}`,
      'points',
      margins,
    );
  });
  return [...figures, figure('days that violate a guarantee', 'runs', [failures.length])];
}
