/** Shorter runs of the weeks that `roost compare policies` and the benchmarks show. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { dispatcherRow, ledgerOf, policyRow } from '../../../sim/plan/compare.ts';
import { planOf } from '../../../sim/plan/plan.ts';
import { weekOf, weekWith } from '../../../sim/plan/week.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/levels.ts';
import type { PolicyName } from '../../../src/roles/charging/policy.ts';
import { calmWeekOf, jobFigures, type SHIFT_RULES, shiftWeekOf } from './weeks.ts';

const FLEET = { seed: 1, robots: 17, pads: 1, days: 3 };

const rowOf = (policy: PolicyName, seed = FLEET.seed) =>
  policyRow(nodeCrypto, weekOf(policy, { ...FLEET, seed }));
const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;

test('at a busy pad, no robot runs empty even under fifo, and urgency shortens the waits', () => {
  // The longest wait of a single run is mostly chance.
  const [fifo, urgency] = (['fifo', 'urgency'] as const).map((policy) => {
    const rows = [1, 2, 3].map((seed) => rowOf(policy, seed));
    for (const row of rows) expect(row).toMatchObject({ failure: null, ranEmpty: 0 });
    return {
      longestWaitMs: mean(rows.map((row) => row.longestWaitMs)),
      leastWorkShare: mean(rows.map((row) => row.leastWorkShare)),
    };
  });
  expect(urgency!.longestWaitMs).toBeLessThan(fifo!.longestWaitMs);
  expect(urgency!.leastWorkShare).toBeGreaterThan(fifo!.leastWorkShare);
});

// The reserve of `roost init` costs working time at a busy pad.
test.each([
  [18, 0.01],
  [RECOMMENDED_CHARGING.requestBelow, 0.02],
])('top-ups with requestBelow %i come within %f of a central dispatcher', (requestBelow, gap) => {
  const week = weekWith({ ...RECOMMENDED_CHARGING, requestBelow }, FLEET);
  const [before, after] = [rowOf('level'), policyRow(nodeCrypto, week)];
  expect([after.failure, after.ranEmpty]).toEqual([null, 0]);
  expect(after.workShare).toBeGreaterThan(before.workShare + 0.04);
  expect(after.workShare).toBeGreaterThan(dispatcherRow(week, after.visits).workShare - gap);
  expect(after.visits).toBeLessThanOrEqual(1.7 * before.visits);
});

test('with reported activity and a window, jobs finish and the shift starts full', () => {
  const jobsUnder = (rules: (typeof SHIFT_RULES)[number]) => {
    const week = shiftWeekOf(rules, { seed: 1, robots: 5, pads: 1, days: 3 });
    const { ledger, failure } = ledgerOf(nodeCrypto, week);
    expect(failure).toBeNull();
    return jobFigures(ledger)!;
  };
  const [before, after] = [jobsUnder('before'), jobsUnder('schedule')];
  expect(before.interrupted).toBeGreaterThan(20);
  expect(after.interrupted).toBeLessThan(before.interrupted / 10);
  expect(after.done).toBeGreaterThan(before.done);
  expect(after.shiftStartLevels).toHaveLength(15);
  expect(mean(before.shiftStartLevels)).toBeLessThan(70);
  expect(mean(after.shiftStartLevels)).toBeGreaterThan(90);
});

test.each([
  [3, '00:00'],
  [5, '04:00'],
])('the plan for %i robots with top-ups and a window from %s agrees with a run', (robots, from) => {
  const profile = {
    batteryMs: 8 * 3_600_000,
    chargeMs: 90 * 60_000,
    wayMs: 60_000,
    requestBelow: 35,
    topUpBelow: 60,
    chargeTo: 90,
    schedule: [{ from, to: '06:00', topUpBelow: 90, chargeTo: 100 }],
  };
  const week = calmWeekOf(profile, { seed: 1, robots, pads: 1, days: 7 });
  // Robots that never pause and report nothing. Their shifts only take the samples.
  const shift = { from: '06:00', to: '05:59' };
  const jobs = { jobMs: week.forMs, idleMs: 0, shift, reports: false };
  const { ledger } = ledgerOf(nodeCrypto, { ...week, jobs });
  const plan = planOf(robots, 1, profile);
  expect(plan.workShare).toBeCloseTo(mean(ledger.workedMs()) / week.forMs, 1.6);
  const endPercent = mean(jobFigures(ledger)!.shiftStartLevels);
  expect(Math.abs(plan.windows![0]!.endPercent - endPercent)).toBeLessThan(5);
});
