/** The charging settings reach the role of a running robot, and survive in its trace. */

import { expect, test } from 'vitest';
import { validateIncarnation, validateInput } from '../../../sim/replay/shapes.ts';
import { withSwarm } from './virtual-swarm.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };

test.each<[string, string[], object]>([
  ['the scaled default', [], { settleMs: 10 }],
  [
    'the values that are set',
    ['charging.approachMs=90000', 'charging.settleMs=40'],
    { approachMs: 90_000, settleMs: 40 },
  ],
])('a virtual robot and its replay start with %s', async (_what, set, times) => {
  await withSwarm({ batteries: [60], speed: 300, traceFrames: true, set }, async (swarm) => {
    await swarm.startAll();
    const incarnation = await swarm.line({ event: 'life', from: 'r1' });
    expect(validateIncarnation(incarnation)).toHaveProperty('value.charging', {
      ...LEVELS,
      ...times,
    });
  });
});

test('a replay keeps the pad and the pause of a body report', () => {
  const report = {
    ...{ place: 'docked', pad: 1, batteryPercent: 40, charging: false, paused: true },
    ...{ fault: null, alarm: null },
  };
  expect(validateInput({ type: 'body', report })).toEqual({ value: { type: 'body', report } });
});
