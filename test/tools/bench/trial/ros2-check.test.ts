import { expect, test } from 'vitest';
import { checkRos2Robot } from '../../../../tools/bench/ros2.ts';
import type { Nav2Robot } from '../../../hardware/ros2/nav2-robot.ts';
import { MODELS, openStage, type StageOptions } from '../../../hardware/ros2/stage.ts';
import type { TurtleBot4 } from '../../../hardware/ros2/turtlebot4.ts';

async function check(options: StageOptions) {
  const { body, time, pass, robot, reports } = await openStage({ remembered: null, ...options });
  const verdict = await checkRos2Robot({
    body,
    pad: 0,
    clock: time,
    sleep: pass,
    say() {},
    recordCommand: '--record p1',
  });
  return {
    problems: verdict.mistakes,
    measuredMs: verdict.measuredLeaveMs,
    tookMs: time.nowMs(),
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

test.each([
  ['missing', {}],
  ['wrong', { dockPoses: { p1: { x: 0, y: 0, yaw: 0 } } }],
])('a %s dock pose is reported with the command that records it', async (_, board) => {
  const { problems } = await check({ ...MODELS['TurtleBot 4 on Jazzy'], board });
  expect(problems).toEqual([expect.stringContaining('--record p1')]);
});

test.each(['docked', 'away'])(
  'without Nav2, the check of a robot that is %s ends early',
  async (where) => {
    const result = await check({
      ...MODELS['TurtleBot 4 on Jazzy'],
      prepare(robot) {
        if (where === 'docked') (robot as TurtleBot4).placeOnDock();
        robot.breakNav2('crashed');
      },
    });
    expect(result).toMatchObject({ problems: [expect.stringContaining('start Nav2')], where });
    expect(result.tookMs).toBeLessThan(20_000);
  },
);

test('a departure that takes longer than leaveMs is reported', async () => {
  const { problems, measuredMs } = await check({ board: { leaveMs: 3000 } });
  expect(measuredMs).toBeGreaterThan(3000);
  expect(problems).toEqual([expect.stringContaining('leaveMs is 3000')]);
});

test('the check does not wait for a charge once the robot is stranded', async () => {
  const { body, time, pass, robot } = await openStage(MODELS['TurtleBot 4 on Jazzy']);
  robot.batteryFields = { current: -0.7 };
  let stoppedAtMs = 0;
  const say = (line: string): void => {
    if (!line.startsWith('3/')) return;
    (robot as TurtleBot4).stopBase();
    stoppedAtMs = time.nowMs();
  };
  const trial = { body, pad: 0, clock: time, sleep: pass, say, recordCommand: null };
  expect((await checkRos2Robot(trial)).mistakes).toEqual([expect.stringContaining('dock_status')]);
  expect(time.nowMs() - stoppedAtMs).toBeLessThan(20_000);
});
