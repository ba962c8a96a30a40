/** One day of each kind of week. week.campaign.test.ts compares longer runs. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { ledgerOf, policyRow } from '../../../sim/plan/compare.ts';
import { weekWith } from '../../../sim/plan/week.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/levels.ts';
import { jobFigures, shiftWeekOf } from './weeks.ts';

const FLEET = { seed: 1, robots: 3, pads: 1, days: 1 };

test('with the recommended settings, robots charge and none runs empty', () => {
  const { failure, ranEmpty, visits } = policyRow(
    nodeCrypto,
    weekWith(RECOMMENDED_CHARGING, FLEET),
  );
  expect([failure, ranEmpty]).toEqual([null, 0]);
  expect(visits).toBeGreaterThan(FLEET.robots);
});

test('with reported activity and a window, robots finish jobs', () => {
  const { failure, ledger } = ledgerOf(nodeCrypto, shiftWeekOf('schedule', FLEET));
  expect(failure).toBeNull();
  expect(jobFigures(ledger)!.done).toBeGreaterThan(FLEET.robots);
});
