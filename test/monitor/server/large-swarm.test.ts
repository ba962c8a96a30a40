/** What a monitor does less often in a large swarm. */
import { expect, test } from 'vitest';
import { MonitorStage } from './stage.ts';

test.each([
  { members: 500, batchMs: undefined, states: 20 },
  { members: 501, batchMs: 50, states: 4 },
])('with $members members, hub/state is published $states times in 20 s', async (expected) => {
  const zones = new Map(Array.from({ length: expected.members }, (_, at) => [`r${at}`, 'east']));
  const stage = new MonitorStage({ zones });
  stage.link.onUp();
  for (let second = 0; second < 20; second += 1) {
    stage.state('r1', { battery: 50 + second });
    await stage.wait(1000);
  }
  expect(stage.publishedOn('roost/orchard/hub/state')).toHaveLength(expected.states);
  expect(stage.link.batchMs).toBe(expected.batchMs);
});
