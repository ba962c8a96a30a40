/** Three days of a third of the fleet that `roost compare policies` shows for a week. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { policyRow } from '../../../sim/plan/compare.ts';
import { weekOf } from '../../../sim/plan/week.ts';
import type { PolicyName } from '../../../src/roles/charging/policy.ts';

const FLEET = { seed: 1, robots: 17, pads: 1, days: 3 };

const rowOf = (policy: PolicyName) => policyRow(nodeCrypto, weekOf(policy, FLEET));

test('who asked first is no order for a busy pad: robots run empty in the queue, and by urgency none does', () => {
  const fifo = rowOf('fifo');
  const urgency = rowOf('urgency');
  expect([fifo.failure, urgency.failure]).toEqual([null, null]);
  expect(fifo.ranEmpty).toBeGreaterThan(0);
  expect(urgency.ranEmpty).toBe(0);
  expect(urgency.longestWaitMs).toBeLessThan(fifo.longestWaitMs);
  expect(urgency.leastWorkShare).toBeGreaterThan(fifo.leastWorkShare);
}, 120_000);
