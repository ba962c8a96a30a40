// A robot keeps a way back to its dock, and reports its true place while Nav2 is unavailable.

import { expect, test } from 'vitest';
import {
  actions,
  DOCK_POSE,
  dock,
  leave,
  MODELS,
  openStage,
  reach,
  type Stage,
  type StageOptions,
} from './stage.ts';
import type { TurtleBot4 } from './turtlebot4.ts';

const board = { dockPoses: { p1: DOCK_POSE }, waitingPose: { x: 1, y: -1, yaw: 0 } };
const IN_FRONT = { x: 3.4, y: -1 };

const open = (options: StageOptions = {}) =>
  openStage({ ...MODELS['TurtleBot 4 on Jazzy'], pads: ['p1'], board, ...options }) as Promise<
    Stage & { robot: TurtleBot4 }
  >;

async function tell(on: Stage, command: 'approach' | 'leave' | 'stop', forMs = 30_000) {
  on.body.command(command === 'approach' ? { do: command, pad: 0 } : { do: command });
  await on.pass(forMs);
}

test('a lidar whose node starts after Nav2 is still started', async () => {
  const on = await open();
  await dock(on);
  on.robot.hasLidarNode = false;
  on.robot.launchNav2();
  await tell(on, 'leave');
  expect(on.robot.where).toBe('docked');
  on.robot.hasLidarNode = true;
  await reach(on, 'away');
});

test('a robot whose departure was called off is still docked when Nav2 returns', async () => {
  const on = await open();
  await dock(on);
  on.robot.breakNav2('crashed');
  await tell(on, 'leave');
  await tell(on, 'stop');
  on.robot.restartNav2();
  await on.pass(30_000);
  expect(on.body.report()).toMatchObject({ place: 'docked', alarm: null });
});

test('a base that has turned out of the beams since its last status looks again', async () => {
  const skewed = { x: 3.5, y: -0.5, yaw: Math.PI / 2 };
  const on = await open({ board: { dockPoses: { p1: skewed } } });
  await dock(on);
  expect([on.robot.rejections, actions(on)[1]]).toEqual([0, '/rotate_angle']);
});

test('an outdated pose does not free the pad under a base that has missed the contacts', async () => {
  const on = await open();
  on.robot.moveTo(board.waitingPose);
  on.robot.breakNav2('crashed');
  Object.assign(on.robot, { position: IN_FRONT, failure: 1 });
  await on.pass(3000);
  await tell(on, 'approach');
  expect([on.robot.where, on.body.report().place]).toEqual(['half', 'leaving']);
});

test('a base does not take the dock in its sight when Nav2 finds no path', async () => {
  const on = await open({ board: { dockPoses: { p1: { ...DOCK_POSE, x: 20 } } } });
  on.robot.moveTo(IN_FRONT);
  on.robot.hasPath = false;
  await on.pass(3000);
  await tell(on, 'approach');
  expect(actions(on)).toEqual(['/navigate_to_pose']);
});

test('a base without a waiting pose turns around and docks after Nav2 has stopped', async () => {
  const on = await open({ board: { dockPoses: board.dockPoses } });
  await dock(on);
  await leave(on);
  on.robot.breakNav2('crashed');
  await on.pass(10_000);
  await dock(on);
  expect(on.robot.where).toBe('docked');
});

test.each([
  ['docks if the zone has one pad and a corridor', ['p1'], true],
  ['does not dock if the zone has two pads', ['p1', 'other'], false],
])('without Nav2, a base that was carried to a dock %s', async (_, chargingPads, isDocked) => {
  const on = await open({ pads: ['p1', 'other'], chargingPads, usablePads: ['p1'] });
  on.robot.breakNav2('crashed');
  on.robot.moveTo(IN_FRONT);
  await on.pass(3000);
  await tell(on, 'approach');
  expect(on.robot.where === 'docked').toBe(isDocked);
});

test('a base returns to one of two docks after rosbridge and Nav2 stopped during its turn', async () => {
  const on = await open({ pads: ['p1', 'p2'] });
  await dock(on);
  await tell(on, 'leave', 4000);
  on.robot.breakNav2('crashed');
  on.robot.cut();
  await on.pass(10_000);
  await tell(on, 'leave');
  expect(on.body.report()).toMatchObject({ place: 'leaving', reachablePad: 0 });
  await dock(on);
});

test('a base does not turn on a dock that has lost its power', async () => {
  const on = await open();
  await dock(on);
  on.robot.breakNav2('crashed');
  on.robot.hasPower = false;
  await on.pass(10_000);
  await tell(on, 'leave');
  await tell(on, 'approach');
  expect(actions(on)).not.toContain('/rotate_angle');
});

test.each([
  ['a full robot', { ...MODELS.Jazzy, board }],
  ['a base without dock poses', { ...MODELS['TurtleBot 4 on Jazzy'], board: {} }],
])('%s that first starts on its dock stays there without a docking server', async (_, model) => {
  const docked = { where: 'docked', position: DOCK_POSE, hasDockingServer: false };
  const on = await openStage({
    ...model,
    remembered: null,
    prepare: (robot) => Object.assign(robot, docked, { batteryFields: { power_supply_status: 4 } }),
  });
  await tell(on, 'leave');
  expect(actions(on)).toEqual([]);
  expect(on.body.report()).toMatchObject({ place: 'docked', alarmCode: 'docking-unavailable' });
});
