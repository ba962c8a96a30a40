import { expect, test } from 'vitest';
import { DemandRecord } from '../../../src/roles/robot/demand.ts';

test('the fourth withdrawal pauses the next request for ten settling times', () => {
  const demand = new DemandRecord();
  const pauses = [1, 2, 3, 4, 5].map((nowMs) => {
    demand.noteWish({ wantsPad: false, reason: 'not-needed' }, true, { nowMs, settleMs: 3000 });
    return demand.current.pausedUntilMs - nowMs;
  });
  expect(pauses).toEqual([0, 0, 0, 30_000, 30_000]);
});
