/** Compares the charging policies over the same week: empty batteries, work time and waits. */
import type { PolicyName } from '../../src/roles/charging/policy.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import { FleetLedger } from '../campaign/ledger.ts';
import { columns } from '../compare/columns.ts';
import { quantile } from '../compare/statistics.ts';
import { Run } from '../run/run.ts';
import type { Scenario } from '../scenario/scenario.ts';

export interface PolicyRow {
  readonly policy: PolicyName;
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
  /** The violated guarantee with its description, or null. */
  readonly failure: string | null;
}

/** Runs a week (week.ts), or another scenario of one zone. */
export function policyRow(crypto: Crypto, scenario: Scenario): PolicyRow {
  const ledgers: FleetLedger[] = [];
  const run = new Run(scenario, {
    crypto,
    observe: (swarm) => {
      ledgers.push(new FleetLedger(swarm));
      return ledgers;
    },
  });
  run.advance();
  const ledger = ledgers[0]!;
  const { waitsMs, ranEmpty } = ledger;
  const workShares = ledger.workedMs().map((workedMs) => workedMs / run.nowMs);
  const { failure } = run;
  const waits = waitsMs.length > 0 ? waitsMs : [0];
  return {
    policy: scenario.charging.policy ?? 'level',
    ranEmpty,
    workShare: workShares.reduce((sum, share) => sum + share, 0) / workShares.length,
    leastWorkShare: Math.min(...workShares),
    visits: waitsMs.length,
    waitP50Ms: quantile(waits, 0.5),
    waitP99Ms: quantile(waits, 0.99),
    longestWaitMs: Math.max(...waits),
    failure: failure && `${failure.promise}: ${failure.what}`,
  };
}

const HEAD = [
  'policy',
  'ran empty',
  'at work',
  'least of one',
  'visits',
  'median wait',
  '99 % within',
  'longest',
];

const MINUTE_MS = 60_000;

/** A table of all policies, with shares in percent and waits in minutes. */
export function policyTable(rows: readonly PolicyRow[]): string {
  const cells = rows.map((row) => [
    row.policy,
    row.ranEmpty,
    100 * row.workShare,
    100 * row.leastWorkShare,
    row.visits,
    row.waitP50Ms / MINUTE_MS,
    row.waitP99Ms / MINUTE_MS,
    row.longestWaitMs / MINUTE_MS,
  ]);
  const broken = rows.flatMap(({ policy, failure }) =>
    failure ? [`${policy} broke ${failure}`] : [],
  );
  return [columns(HEAD, cells), ...broken].join('\n');
}
