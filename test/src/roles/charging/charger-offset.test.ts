import { expect, test } from 'vitest';
import { ChargerOffset } from '../../../../src/roles/charging/charger-offset.ts';
import { SETTLE_MS } from '../../../../src/roles/charging/levels.ts';

test.each([
  ['is an offset at real speed', 1, 10],
  ['is a stalled process in a very fast simulation', 6000, null],
])('a jump on the pad that partly falls back %s', (_, speed, points) => {
  const settleMs = SETTLE_MS / speed;
  const offset = new ChargerOffset(settleMs);
  let before = 30;
  for (const [at, level] of [60, 90, 80, 80].entries()) {
    const motion = { isDocked: at < 2, isDriving: false, isCalled: false };
    offset.update({ before, level, raw: level, step: 1, ...motion }, 3 * at * settleMs);
    before = level;
  }
  expect(offset.points).toBe(points);
});
