/** The topics `roost/activity` and `roost/need`. */

import { expect, test } from 'vitest';
import { JOB_STATE_EXPIRES_MS } from '../../../hardware/ros2/job-state.ts';
import { openStage, type Stage } from './stage.ts';

const jobOf = ({ reports }: Stage) => [reports.at(-1)?.activity, reports.at(-1)?.needPercent];

test.each(['', '/r3'])('both topics are read in the namespace "%s"', async (namespace) => {
  const stage = await openStage({ namespace, board: { namespace } });
  stage.robot.publishJob({ activity: 'busy', need: Math.fround(60.1) });
  await stage.pass(500);
  expect(jobOf(stage)).toEqual(['busy', 60.1]);
  stage.robot.publishJob({ activity: '', need: 0 });
  await stage.pass(500);
  expect(jobOf(stage)).toEqual([undefined, undefined]);
});

test('each value expires unless it is repeated', async () => {
  const stage = await openStage();
  stage.robot.publishJob({ activity: 'busy', need: 60 });
  await stage.pass(JOB_STATE_EXPIRES_MS - 1000);
  stage.robot.publishJob({ need: 60 });
  await stage.pass(2000);
  expect(jobOf(stage)).toEqual([undefined, 60]);
  await stage.pass(JOB_STATE_EXPIRES_MS);
  expect(jobOf(stage)).toEqual([undefined, undefined]);
});

test('the values are forgotten when rosbridge restarts, and read again afterwards', async () => {
  const stage = await openStage();
  stage.robot.publishJob({ activity: 'idle', need: 60 });
  await stage.pass(500);
  stage.robot.cut();
  await stage.pass(5000);
  expect(stage.body.report().fault).toBeNull();
  expect(jobOf(stage)).toEqual([undefined, undefined]);
  stage.robot.publishJob({ activity: 'idle' });
  await stage.pass(500);
  expect(jobOf(stage)).toEqual(['idle', undefined]);
});

test('an invalid value counts as none, with one warning per topic', async () => {
  const stage = await openStage();
  stage.robot.publishJob({ activity: 'idle', need: 60 });
  for (let count = 0; count < 3; count += 1) stage.robot.publishJob({ activity: 'on', need: 0.5 });
  await stage.pass(5000);
  expect(jobOf(stage)).toEqual([undefined, undefined]);
  expect(stage.body.report().alarm).toBeNull();
  expect(stage.notices).toEqual([
    expect.stringMatching(/^on \/roost\/activity, .*"on"/),
    expect.stringMatching(/^on \/roost\/need, .*0\.5/),
  ]);
});

test('a change of both topics reaches the role as one report', async () => {
  const stage = await openStage();
  stage.robot.publishJob({ activity: 'idle', need: 0 });
  await stage.pass(500);
  const since = stage.reports.length;
  stage.robot.publishJob({ activity: '' });
  await stage.pass(50);
  stage.robot.publishJob({ need: 60 });
  await stage.pass(500);
  expect(jobOf(stage)).toEqual([undefined, 60]);
  expect(stage.reports.slice(since).filter((one) => !one.activity && !one.needPercent)).toEqual([]);
});
