/**
 * Compares charging settings over the same week: empty batteries, work time and waits. A central
 * dispatcher and the no-waiting limit show how much better any rule could be.
 */
import { sum } from '../../src/common/sum.ts';
import {
  POLICY_NAMES,
  type PolicyName,
  RECOMMENDED_CHARGING,
} from '../../src/roles/charging/index.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { FleetLedger } from '../campaign/ledger.ts';
import { mappingText } from '../faults/fields.ts';
import { columns } from '../report/columns.ts';
import { quantile } from '../report/statistics.ts';
import { runObserved } from '../run/run.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { taperFactor } from '../world/battery-kinds.ts';
import type { Failure } from '../world/failure.ts';
import { bodyModelOf } from '../world/pace.ts';
import { DISPATCH_RULES, type DispatchResult, type DispatchRule, dispatch } from './dispatcher.ts';
import { type WeekOptions, weekOf, weekWith } from './week.ts';

export interface WeekFigures {
  /** How often a battery ran empty away from a pad. */
  readonly ranEmpty: number;
  /** The share of their time that robots worked: the mean, and the minimum. */
  readonly workShare: number;
  readonly leastWorkShare: number;
  readonly visits: number;
  /** From the request until the robot's turn. */
  readonly waitP50Ms: number;
  readonly waitP99Ms: number;
  readonly longestWaitMs: number;
}

export interface PolicyRow extends WeekFigures {
  readonly policy: PolicyName;
  /** The violated guarantee with its description, or null. */
  readonly failure: string | null;
}

/** What the fleet would reach if no robot ever waited or crashed. */
export interface NoWaitingLimit {
  readonly workShare: number;
  /** The share of the pads' time that this would take, including the drives to them. */
  readonly padLoad: number;
  readonly hasCapacity: boolean;
}

export interface PolicyComparison {
  /** One row for each policy, without top-ups. */
  readonly rows: readonly PolicyRow[];
  /** The settings that `roost init` writes. */
  readonly recommended: PolicyRow & {
    readonly charging: Readonly<Record<keyof typeof RECOMMENDED_CHARGING, number>>;
  };
  readonly dispatcher: WeekFigures;
  readonly limit: NoWaitingLimit;
}

/** The dispatcher may dock this many times as often as `level` without top-ups. */
export const DOCKING_BUDGET = 1.7;

/** `onProgress` receives the number of finished runs and their total. */
export function comparePolicies(
  crypto: Crypto,
  options: WeekOptions,
  onProgress: (done: number, total: number) => void = () => {},
): PolicyComparison {
  const charging = RECOMMENDED_CHARGING;
  const weeks = [weekWith(charging, options), ...POLICY_NAMES.map((name) => weekOf(name, options))];
  const [recommended, ...rows] = weeks.map((week, done) => {
    onProgress(done, weeks.length);
    return policyRow(crypto, week);
  });
  const { visits } = rows.find(({ policy }) => policy === 'level')!;
  return {
    rows,
    recommended: { ...recommended!, charging },
    dispatcher: dispatcherRow(weeks[0]!, DOCKING_BUDGET * visits),
    limit: noWaitingLimit(weeks[0]!),
  };
}

export function ledgerOf(
  crypto: Crypto,
  scenario: Scenario,
): { ledger: FleetLedger; failure: Failure | null } {
  const { observer, failure } = runObserved(crypto, scenario, (swarm) => new FleetLedger(swarm));
  return { ledger: observer, failure };
}

/** Runs a week (week.ts), or another scenario of one zone. */
export function policyRow(crypto: Crypto, scenario: Scenario): PolicyRow {
  const { ledger, failure } = ledgerOf(crypto, scenario);
  const { waitsMs, ranEmpty, swarm } = ledger;
  const workShares = ledger.workedMs().map((workedMs) => workedMs / swarm.schedule.nowMs);
  return {
    policy: scenario.charging.policy ?? 'level',
    ...figuresOf({ ranEmpty, workShares, waitsMs }),
    failure: failure && `${failure.promise}: ${failure.what}`,
  };
}

/** The dispatcher with the levels that, in hindsight, suit this week best within `maxVisits`. */
export function bestDispatch(
  week: Scenario,
  maxVisits: number,
  variant: Pick<DispatchRule, 'isSafe'> = {},
): DispatchResult {
  const tried = DISPATCH_RULES.map((rule) => dispatch(week, { ...rule, ...variant }));
  const excess = ({ waitsMs }: DispatchResult): number => Math.max(0, waitsMs.length - maxVisits);
  const work = ({ workShares }: DispatchResult): number => sum(workShares);
  return tried.sort(
    (a, b) => excess(a) - excess(b) || a.ranEmpty - b.ranEmpty || work(b) - work(a),
  )[0]!;
}

/** The figures of `bestDispatch`. */
export function dispatcherRow(...given: Parameters<typeof bestDispatch>): WeekFigures {
  return figuresOf(bestDispatch(...given));
}

/** For a scenario with `bodies`. Each robot works, drives to a pad and charges, without a pause. */
export function noWaitingLimit(week: Scenario): NoWaitingLimit {
  const { robots, pads, battery = {}, charging } = week;
  const taper = taperFactor(battery, charging.requestBelow, charging.chargeTo);
  let padTime = 0;
  for (let robot = 1; robot <= robots; robot += 1) {
    const { workMs, chargeMs, driveMs } = bodyModelOf(week, `r${robot}`).pace!;
    const visitMs = taper * chargeMs + driveMs;
    padTime += visitMs / (workMs + visitMs);
  }
  return { workShare: 1 - padTime / robots, padLoad: padTime / pads, hasCapacity: padTime <= pads };
}

function figuresOf({
  ranEmpty,
  workShares,
  waitsMs,
}: Pick<DispatchResult, 'ranEmpty' | 'workShares' | 'waitsMs'>): WeekFigures {
  const waits = waitsMs.length > 0 ? waitsMs : [0];
  return {
    ranEmpty,
    workShare: sum(workShares) / workShares.length,
    leastWorkShare: Math.min(...workShares),
    visits: waitsMs.length,
    waitP50Ms: quantile(waits, 0.5),
    waitP99Ms: quantile(waits, 0.99),
    longestWaitMs: Math.max(...waits),
  };
}

const HEAD = [
  'policy',
  'empty batteries',
  'at work',
  'worst robot',
  'dockings',
  'median wait',
  'p99 wait',
  'max wait',
];

const MINUTE_MS = 60_000;

/** A table of all rows, with shares in percent and waits in minutes, and the limit below it. */
export function policyTable({ rows, recommended, dispatcher, limit }: PolicyComparison): string {
  const named: (readonly [string, WeekFigures & { readonly failure?: string | null }])[] = [
    ...rows.map((row) => [row.policy, row] as const),
    ['init', recommended],
    ['dispatcher', dispatcher],
  ];
  const cells = named.map(([name, row]) => [
    name,
    row.ranEmpty,
    100 * row.workShare,
    100 * row.leastWorkShare,
    row.visits,
    ...[row.waitP50Ms, row.waitP99Ms, row.longestWaitMs].map((ms) =>
      Number((ms / MINUTE_MS).toFixed(1)),
    ),
  ]);
  const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
  return [
    columns(HEAD, cells),
    ...named.flatMap(([name, { failure }]) => (failure ? [`${name} violated ${failure}`] : [])),
    '',
    `No-waiting limit: ${percent(limit.workShare)} at work, excluding the simulated crashes, which cost about 1 percentage point.`,
    `Pad load at that limit: ${percent(limit.padLoad)}, so there is ${limit.hasCapacity ? '' : 'not '}enough capacity.`,
    `init: the settings that roost init writes, ${mappingText(Object.entries(recommended.charging))}.`,
    'dispatcher: an ideal central server that knows every battery level, loses no messages and never fails.',
  ].join('\n');
}
