/** A test of your own, which `npm test` runs. Any other runner works too (docs/start/test.md). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulate } from 'roost/testing';

test('a jammed robot keeps the next one out', async () => {
  using floor = await simulate({ config: 'swarm.yaml', seed: 1 });
  await floor.until(() => floor.robots.some((robot) => robot.isCharging));
  const docked = floor.robots.find((robot) => robot.isCharging)!;
  docked.jam();
  await floor.run('3min');
  assert.deepEqual(
    floor.robots.filter((robot) => robot.isInLane),
    [docked],
  );
  assert.notDeepEqual(floor.alarms, []);
  assert.deepEqual(floor.failures, []);
});
