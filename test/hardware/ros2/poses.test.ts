import { describe, expect, test } from 'vitest';
import { CLEARANCE_METERS, defaultRos2LeaveMs } from '../../../hardware/ros2/board.ts';
import { OUT_OF_DOCK_MS } from './nav2-robot.ts';
import { actions, dock, drive, leave, openDocked, openStage, reach, type Stage } from './stage.ts';

const DOCK_POSE = { x: 3.25, y: -0.3, yaw: Math.PI / 2 };
const WAITING_POSE = { x: 3.25, y: -11, yaw: 0 };
const board = { waitingPose: WAITING_POSE, leaveMs: defaultRos2LeaveMs(true) };

async function expectToReachWaitingPose(on: Stage): Promise<void> {
  await on.until('the robot stands', () => on.robot.motors === 'off');
  expect(on.robot.position.y).toBeCloseTo(WAITING_POSE.y);
}

describe('a dock pose', () => {
  test('replaces the dock database for its pad only', async () => {
    const on = await openStage({
      docks: ['p2'],
      dockTypes: ['floor', 'wall'],
      board: { dockPoses: { p1: DOCK_POSE }, dockType: 'floor' },
    });
    await dock(on, 0);
    await leave(on);
    await dock(on, 1);
    const [byPose, , byName] = on.robot.goals.map(({ args }) => args);
    expect(byPose).toMatchObject({
      use_dock_id: false,
      dock_type: 'floor',
      dock_pose: {
        pose: {
          position: { x: 3.25, y: -0.3 },
          orientation: { z: expect.closeTo(Math.SQRT1_2), w: expect.closeTo(Math.SQRT1_2) },
        },
      },
    });
    expect(byName).toMatchObject({ use_dock_id: true, dock_id: 'p2' });
  });

  test('needs dockType with several plugins, and the alarm says so', async () => {
    const on = await openStage({
      dockTypes: ['floor', 'wall'],
      board: { dockPoses: { p1: DOCK_POSE } },
    });
    on.body.command({ do: 'approach', pad: 0 });
    await reach(on, 'away');
    expect(on.body.report().alarmCode).toBe('docking-failed');
    expect(on.body.report().alarm).toContain('dockType');
  });
});

describe('with a waiting pose', () => {
  test('the robot is away within leaveMs, once it is clear of the staging pose', async () => {
    const on = await openDocked({ board });
    const fromMs = on.nowMs();
    await leave(on);
    expect(on.nowMs() - fromMs).toBeLessThan(board.leaveMs);
    expect(on.robot.metersFromStaging).toBeGreaterThanOrEqual(CLEARANCE_METERS);
    on.body.command({ do: 'work' });
    await expectToReachWaitingPose(on);
    expect(actions(on)).toEqual(['/dock_robot', '/undock_robot', '/navigate_to_pose']);
    expect(on.saved).toEqual([1, 2, 3, 0]);
  });

  test('the robot is away at a waiting pose that is nearer than the clearance', async () => {
    const on = await openDocked({ board: { waitingPose: { x: 4, y: -1, yaw: 0 } } });
    await leave(on);
    expect(on.robot.position).toEqual({ x: 4, y: -1 });
  });

  test('a robot that is stuck on the staging pose keeps the pad, until leave succeeds', async () => {
    const on = await openDocked({ board });
    await drive(on, 'leave', OUT_OF_DOCK_MS + 100);
    on.robot.isStuck = true;
    await on.pass(60_000);
    expect(on.body.report().place).toBe('leaving');
    expect(on.body.report().alarm).toMatchInlineSnapshot(
      `"the robot cannot reach its waitingPose: Nav2 aborted the goal (error 105)"`,
    );
    on.robot.isStuck = false;
    await leave(on);
    expect(on.body.report().alarm).toBeNull();
    expect(actions(on).slice(2)).toEqual(['/navigate_to_pose', '/navigate_to_pose']);
  });

  test('a robot that is put back on the pad undocks before it navigates again', async () => {
    const on = await openDocked({ board });
    await drive(on, 'leave', OUT_OF_DOCK_MS + 100);
    await drive(on, 'stop', 1000);
    on.robot.where = 'docked';
    await reach(on, 'docked');
    await leave(on);
    expect(actions(on).slice(3)).toEqual(['/undock_robot', '/navigate_to_pose']);
  });

  test('a robot that gets stuck farther out is away, with an alarm', async () => {
    const on = await openDocked({ board });
    await leave(on);
    on.robot.isStuck = true;
    await on.pass(5000);
    expect(on.body.report()).toMatchObject({
      place: 'away',
      alarm: expect.stringContaining('waitingPose'),
      alarmCode: 'undocking-failed',
    });
  });

  test('a robot that is stuck on its way to the staging pose gives up the pad', async () => {
    const on = await openStage({ board, prepare: (robot) => (robot.isStuck = true) });
    await drive(on, 'approach', 60_000);
    await drive(on, 'leave', 20);
    expect(on.body.report().place).toBe('away');
  });

  test('a robot that cannot detect the dock clears the staging pose first', async () => {
    const on = await openStage({ board, prepare: (robot) => (robot.failure = 904) });
    on.body.command({ do: 'approach', pad: 0 });
    await reach(on, 'away');
    expect(on.robot.metersFromStaging).toBeGreaterThanOrEqual(CLEARANCE_METERS);
  });

  test('a restarted Roost clears the staging pose without backing out again', async () => {
    const before = await openDocked({ board });
    await drive(before, 'leave', OUT_OF_DOCK_MS + 100);
    await before.kill();
    const remembered = Uint8Array.of(before.saved.at(-1)!);
    const on = await openStage({ board, after: before, remembered });
    expect(on.body.report().place).toBe('leaving');
    await leave(on);
    await expectToReachWaitingPose(on);
    expect(actions(on).slice(2)).toEqual(['/navigate_to_pose', '/navigate_to_pose']);
  });

  test('a first start away from the docks does not move the robot', async () => {
    const on = await openStage({ board, remembered: null });
    await leave(on);
    await on.pass(1000);
    expect(actions(on)).toEqual(['/undock_robot']);
  });
});

describe('the drive to the waiting pose', () => {
  async function onTheWay(): Promise<Stage> {
    const on = await openDocked({ board });
    await leave(on);
    expect(on.robot.motors).toBe('forward');
    return on;
  }

  test('ends at stop, and does not resume by itself', async () => {
    const on = await onTheWay();
    await drive(on, 'stop', 20);
    const { position } = on.robot;
    await on.pass(30_000);
    expect(on.robot.position).toEqual(position);
  });

  test('gives way to an approach', async () => {
    const on = await onTheWay();
    await dock(on);
    expect(on.robot.motors).toBe('off');
  });

  test("gives way to a work program's goal, without an alarm", async () => {
    const on = await onTheWay();
    const pose = { position: { x: 500, y: 0 }, orientation: { z: 0, w: 1 } };
    on.robot.sendGoal('navigate_to_pose', { pose: { header: { frame_id: 'map' }, pose } });
    await on.pass(30_000);
    expect(on.robot.motors).toBe('forward');
    expect(on.body.report()).toMatchObject({ place: 'away', alarm: null });
  });
});
