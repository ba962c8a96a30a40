// A Nav2 goal must never outlive the command that it was sent for.

import { describe, expect, test } from 'vitest';
import { TO_DOCK_MS } from './nav2-robot.ts';
import { ROSBRIDGE_VERSIONS } from './rosbridge-double.ts';
import { actions, dock, drive, leave, openDocked, openStage, reach, type Stage } from './stage.ts';

const WORK_GOAL = {
  pose: {
    header: { frame_id: 'map' },
    pose: { position: { x: 500, y: 0 }, orientation: { z: 0, w: 1 } },
  },
};

async function approachFor(on: Stage, ms: number): Promise<void> {
  await drive(on, 'approach', ms);
  expect(on.robot.motors).toBe('forward');
}

describe.each(ROSBRIDGE_VERSIONS)('rosbridge %s', (rosbridge) => {
  test('leave cancels a docking on the way to the staging pose, without an alarm', async () => {
    const on = await openStage({ rosbridge });
    await approachFor(on, 500);
    await leave(on);
    await on.pass(30_000);
    expect(on.robot.where).toBe('away');
    expect(actions(on)).toEqual(['/dock_robot']);
    expect(on.body.report().alarm).toBeNull();
  });

  test.each([
    ['staging', 500, 'away'],
    ['driving in', TO_DOCK_MS + 500, 'half'],
  ])('stop holds a robot that is %s, until approach resumes', async (_, ms, where) => {
    const on = await openStage({ rosbridge });
    await approachFor(on, ms);
    await drive(on, 'stop', 20);
    expect(on.robot.motors).toBe('off');
    on.body.command({ do: 'stop', resume: true });
    await on.pass(60_000);
    expect(on.robot.where).toBe(where);
    expect(actions(on)).toEqual(['/dock_robot']);
    await dock(on);
  });

  test('stop holds a robot that is undocking, until leave resumes', async () => {
    const on = await openDocked({ rosbridge });
    await drive(on, 'leave', 1000);
    await drive(on, 'stop', 60_000);
    expect([on.robot.where, on.body.report().place]).toEqual(['half', 'leaving']);
    await leave(on);
    expect(on.robot.where).toBe('away');
  });

  test('a restarted Roost cancels the docking of the previous process', async () => {
    const before = await openStage({ rosbridge });
    await approachFor(before, 500);
    await before.kill();
    await before.pass(500);
    expect(before.robot.motors).toBe('forward');
    const on = await openStage({ after: before, remembered: Uint8Array.of(before.saved.at(-1)!) });
    await on.pass(20);
    expect(on.robot.motors).toBe('off');
    await leave(on);
    await on.pass(30_000);
    expect(on.robot.where).toBe('away');
  });

  test('a docking is cancelled when rosbridge is back', async () => {
    const on = await openStage({ rosbridge });
    await approachFor(on, 500);
    on.robot.cut();
    await on.pass(30_000);
    expect(on.robot.where).toBe('away');
    expect(on.body.report()).toMatchObject({ place: 'approaching', fault: null });
  });

  test("leave cancels another client's docking, which would block the undocking", async () => {
    const on = await openStage({ rosbridge, remembered: null });
    on.robot.sendGoal('dock_robot', { dock_id: 'p1' });
    await leave(on);
    expect(on.nowMs()).toBeLessThan(TO_DOCK_MS);
    await on.pass(30_000);
    expect(on.robot.where).toBe('away');
  });

  test('the pad is given up when Nav2 crashes on the way, and docking works after its restart', async () => {
    const on = await openStage({ rosbridge });
    await approachFor(on, 500);
    on.robot.breakNav2('crashed');
    await leave(on);
    await on.until(
      'the alarm names the cause',
      () => on.body.report().alarmCode === 'docking-unavailable',
    );
    on.robot.restartNav2();
    await dock(on);
    expect(on.body.report().alarm).toBeNull();
  });

  test('the pad is kept when Nav2 crashes inside the dock, and the robot leaves when Nav2 is back', async () => {
    const on = await openStage({ rosbridge });
    await approachFor(on, TO_DOCK_MS + 500);
    on.robot.breakNav2('crashed');
    await on.pass(25_000);
    expect(on.body.report()).toMatchObject({ place: 'leaving', alarm: expect.any(String) });
    await on.pass(60_000);
    on.robot.restartNav2();
    await reach(on, 'away');
    expect(on.robot.where).toBe('away');
  });

  test('an approach is a miss when Nav2 is not running', async () => {
    const on = await openStage({ rosbridge, prepare: (robot) => robot.breakNav2('crashed') });
    on.body.command({ do: 'approach', pad: 0 });
    await reach(on, 'away');
    expect(on.body.report()).toMatchObject({ fault: null, alarm: expect.stringContaining('Nav2') });
    on.robot.restartNav2();
    await dock(on);
  });
});

test.each(['2.3.0', '2.7.1'] as const)(
  'rosbridge %s cancels and undocks in time although it allows no service calls',
  async (rosbridge) => {
    const on = await openStage({ rosbridge, services: false });
    await on.pass(5000);
    on.body.command({ do: 'approach', pad: 0 });
    await on.until('it is half in', () => on.robot.where === 'half');
    const fromMs = on.nowMs();
    await leave(on);
    expect(actions(on)).toEqual(['/dock_robot', '/undock_robot', '/backup']);
    expect(on.nowMs() - fromMs).toBeLessThan(on.body.undockMs);
  },
);

test('a hung Nav2 may still dock, so the robot is not away until Nav2 has moved it', async () => {
  const on = await openStage();
  await approachFor(on, 500);
  on.robot.breakNav2('hung');
  await drive(on, 'leave', 120_000);
  expect(on.body.report()).toMatchObject({ place: 'leaving', alarm: expect.any(String) });
  on.robot.restartNav2();
  await leave(on);
  expect(actions(on).at(-1)).toBe('/backup');
});

test('a hang during staging is noticed without a command once max_staging_time is over', async () => {
  const on = await openStage({ prepare: (robot) => (robot.batteryFields = null) });
  await approachFor(on, 500);
  on.robot.breakNav2('hung');
  await on.pass(on.robot.goals[0]!.args.max_staging_time! * 1000 - 1000);
  expect(on.body.report().place).toBe('approaching');
  await reach(on, 'leaving');
});

test('a running docking is cancelled on connecting, even if the saved state is lost', async () => {
  const on = await openStage({
    remembered: null,
    prepare: (robot) => robot.sendGoal('dock_robot', { dock_id: 'p1' }),
  });
  await on.pass(30_000);
  expect(on.robot.where).toBe('away');
});

test('a restarted Roost cancels the undocking of the previous process', async () => {
  const before = await openDocked();
  await drive(before, 'leave', 1000);
  await before.kill();
  const on = await openStage({ after: before, remembered: Uint8Array.of(before.saved.at(-1)!) });
  await on.pass(30_000);
  expect(on.robot.where).toBe('half');
});

test('a docking waits until the state is saved to disk, and an undocking does not', async () => {
  const on = await openStage({ isDiskStuck: true });
  on.robot.where = 'docked';
  await reach(on, 'docked');
  await leave(on);
  await drive(on, 'approach', 30_000);
  expect(actions(on)).toEqual(['/undock_robot']);
});

test('a slow cancellation does not hit the goal that follows it', async () => {
  const on = await openStage({ serviceDelayMs: 300 });
  on.body.command({ do: 'stop' });
  await dock(on);
  on.body.command({ do: 'stop' });
  await leave(on);
  expect(actions(on)).toEqual(['/dock_robot', '/undock_robot']);
});

test('a repeated command does not restart a goal that is in progress', async () => {
  const on = await openStage();
  await approachFor(on, 500);
  await dock(on);
  await drive(on, 'leave', 1000);
  await leave(on);
  expect(actions(on)).toEqual(['/dock_robot', '/undock_robot']);
});

describe("the work program's navigation goal", () => {
  test('is cancelled by stop', async () => {
    const on = await openStage();
    on.robot.sendGoal('navigate_to_pose', WORK_GOAL);
    await drive(on, 'stop', 20);
    expect(on.robot.motors).toBe('off');
  });

  test.each([
    ['first start', null],
    ['restart', Uint8Array.of(0)],
  ])('survives a %s of Roost and a reconnection', async (_, remembered) => {
    const on = await openStage({
      remembered,
      prepare: (robot) => robot.sendGoal('navigate_to_pose', WORK_GOAL),
    });
    await leave(on);
    on.robot.cut();
    await on.pass(1);
    // The role's answer to the fault.
    await drive(on, 'stop', 5000);
    expect(on.robot.motors).toBe('forward');
  });
});
