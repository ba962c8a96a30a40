import { expect, test } from 'vitest';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/levels.ts';
import { POLICY_NAMES } from '../../../src/roles/charging/policy.ts';
import { roostHere } from '../../bin/roost-here.ts';

test('policies --json has a row for each policy, the recommended settings, the dispatcher and the limit', async () => {
  const { code, stdout } = await roostHere(['compare', 'policies', '--robots', '2', '--json']);
  const { rows, recommended, dispatcher, limit } = JSON.parse(stdout);
  expect([code, rows.map(({ policy }: { policy: string }) => policy)]).toEqual([0, POLICY_NAMES]);
  expect(recommended.charging).toEqual(RECOMMENDED_CHARGING);
  expect(limit.hasCapacity).toBe(true);
  for (const { workShare } of [...rows, recommended, dispatcher])
    expect(workShare).toBeLessThan(limit.workShare);
});
