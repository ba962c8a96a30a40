/** What `roost up` and `roost demo` print without a terminal. */
import { beforeAll, expect, test, vi } from 'vitest';
import type { RobotView } from '../../../monitor/view/view.ts';
import { plainLine, WaitLines } from '../../../tools/up/run-swarm.ts';
import { record } from '../../firmware/telemetry/gateway/reports/stage.ts';
import { robot, view } from '../../support/fake-swarm.ts';

beforeAll(() => {
  vi.stubEnv('TZ', 'UTC');
  return () => void vi.unstubAllEnvs();
});

test('one line for each reason to wait, and none for the countdown or the position', () => {
  const lines = new WaitLines();
  const take = (change: Partial<RobotView>) => lines.take(view({ robots: [robot('r1', change)] }));
  const starting = { pad: 'p1', reason: 'pad-starting', position: 2, secondsLeft: 30 };
  const queued = { ...starting, reason: 'queue', secondsLeft: null };
  expect(take({ waiting: starting, stale: true })).toEqual([]);
  expect(take({ waiting: starting })).toEqual([expect.stringMatching(/r1 .*p1 .*\b30 s/)]);
  expect(take({ waiting: { ...starting, position: 1, secondsLeft: 29 } })).toEqual([]);
  const inQueue = take({ waiting: queued });
  expect(inQueue).toMatchInlineSnapshot(`
    [
      "12:00:00  r1 is waiting for p1 (position 2): in the queue
    ",
    ]
  `);
  expect(take({ waiting: null })).toEqual([]);
  expect(take({ waiting: queued })).toEqual(inQueue);
});

test.each([
  ['exit', { reason: 'done' }],
  ['exit', { reason: 'not-renewed' }],
  ['wake', { seconds: 600 }],
  ['wake', { seconds: 0 }],
])('%s %j', (event, fields) => {
  expect(plainLine(record(event, fields), undefined)).toMatchSnapshot();
});
