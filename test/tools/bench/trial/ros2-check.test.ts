import { expect, test } from 'vitest';
import { checkRos2Robot } from '../../../../tools/bench/trial/ros2-check.ts';
import type { Nav2Robot } from '../../../hardware/ros2/nav2-robot.ts';
import { MODELS, openStage, type StageOptions } from '../../../hardware/ros2/stage.ts';

async function check(options: StageOptions) {
  const { body, time, pass, robot, reports } = await openStage({ remembered: null, ...options });
  const verdict = await checkRos2Robot({ body, pad: 0, clock: time, sleep: pass, say() {} });
  return {
    problems: verdict.mistakes,
    measuredMs: verdict.measuredLeaveMs,
    where: robot.where,
    hasDocked: reports.some(({ place }) => place === 'docked'),
  };
}

test.each(Object.entries(MODELS))(
  'a healthy robot docks, leaves and passes: %s',
  async (_, model) => {
    expect(await check(model)).toMatchObject({ problems: [], where: 'away', hasDocked: true });
  },
);

test.each<[string, Partial<Nav2Robot>]>([
  ['docking server', { hasDockingServer: false }],
  ['battery_state', { batteryFields: null }],
  ['no level', { batteryFields: { percentage: null } }],
  ['905', { failure: 905 }],
  ['not charging', { batteryFields: { power_supply_status: 2, percentage: 0.5 } }],
  ['cable', { position: { x: 0, y: 0 }, batteryFields: { power_supply_status: 1 } }],
])('a problem is reported, and the robot ends up off the dock: %s', async (text, fields) => {
  const result = await check({ ...MODELS.Jazzy, prepare: (robot) => Object.assign(robot, fields) });
  expect(result).toMatchObject({ problems: [expect.stringContaining(text)], where: 'away' });
});

test('a departure that takes longer than leaveMs is reported', async () => {
  const { problems, measuredMs } = await check({ board: { leaveMs: 3000 } });
  expect(measuredMs).toBeGreaterThan(3000);
  expect(problems).toEqual([expect.stringContaining('leaveMs is 3000')]);
});
