// Where Roost takes a robot to be, from its pose, its battery and its saved state.

import { describe, expect, test } from 'vitest';
import type { Nav2Robot } from './nav2-robot.ts';
import {
  actions,
  DOCK_POSE,
  dock,
  drive,
  leave,
  MODELS,
  openDocked,
  openStage,
  reach,
} from './stage.ts';

const FAR = { x: 1, y: -1 };
const SAVED = [
  ['nothing', null],
  ['clear', Uint8Array.of(0)],
  ['perhaps docked', Uint8Array.of(1)],
  ['docked', Uint8Array.of(2)],
  ['staging', Uint8Array.of(3)],
] as const;

function plugIn(robot: Nav2Robot): void {
  robot.moveTo(FAR);
  robot.batteryFields = { power_supply_status: 1, percentage: 0.2 };
}

describe.each(Object.entries(MODELS))('%s', (_, model) => {
  test.each(SAVED)(
    'a robot that starts far from its dock is away (saved: %s)',
    async (_, remembered) => {
      const on = await openStage({ ...model, remembered, prepare: (robot) => robot.moveTo(FAR) });
      expect(on.body.report()).toMatchObject({ place: 'away', alarm: null });
      await leave(on);
      await on.pass(1000);
      expect(actions(on)).toEqual([]);
    },
  );

  test.each([true, false])(
    'a robot that first starts on its dock leaves it (power: %s)',
    async (hasPower) => {
      const prepare = (robot: Nav2Robot) =>
        Object.assign(robot, { where: 'docked', position: DOCK_POSE, hasPower });
      const on = await openStage({ ...model, remembered: null, prepare });
      // A charging TurtleBot 4 has no pose, because its lidar is off.
      const pad = hasPower && 'Robot' in model ? undefined : 0;
      expect([on.body.report().place, on.body.report().pad]).toEqual(['docked', pad]);
      expect(on.body.report().isPlaceGuessed).toBeUndefined();
      await leave(on);
      expect(on.robot.where).toBe('away');
    },
  );

  test('a pose that jumps during a charge does not free the pad', async () => {
    const on = await openDocked(model);
    on.robot.moveTo(FAR);
    await on.pass(20_000);
    expect(on.body.report()).toMatchObject({ place: 'docked', alarm: null });
  });

  test('a robot that is carried far from its dock is away without driving', async () => {
    const on = await openDocked(model);
    const before = actions(on);
    on.robot.where = 'away';
    on.robot.moveTo(FAR);
    await reach(on, 'away');
    expect(actions(on)).toEqual(before);
  });
});

test('a robot with an onboard source docks and leaves while it reports a charge', async () => {
  const on = await openStage({ ...MODELS.Jazzy, prepare: plugIn, offDock: 'onboard' });
  await on.pass(20_000);
  expect(on.body.report()).toMatchObject({ place: 'away', charging: true, alarm: null });
  await dock(on);
  await leave(on);
  expect([on.robot.where, on.body.report().alarm]).toEqual(['away', null]);
});

describe('a robot on a cable', () => {
  const options = {
    ...MODELS.Jazzy,
    board: { ...MODELS.Jazzy.board, waitingPose: { x: 0, y: 0, yaw: 0 } },
    prepare: plugIn,
  };

  test.each(SAVED)('is not driven until it is unplugged (saved: %s)', async (_, remembered) => {
    const on = await openStage({ ...options, remembered });
    await leave(on);
    await drive(on, 'approach', 20_000);
    expect(on.body.report()).toMatchObject({ place: 'away', alarmCode: 'charging-off-dock' });
    expect(actions(on)).toEqual([]);
    on.robot.batteryFields = {};
    await on.pass(1000);
    await dock(on);
    expect(on.body.report().alarm).toBeNull();
  });

  test('stops if it is plugged in on its way to the dock', async () => {
    const on = await openStage({ ...options, prepare: (robot) => (robot.stagingMs = 60_000) });
    await drive(on, 'approach', 1000);
    plugIn(on.robot);
    await on.pass(3000);
    expect([on.robot.motors, on.body.report().place]).toEqual(['off', 'away']);
  });

  test('is not driven at its first start while it has no pose', async () => {
    const prepare = (robot: Nav2Robot) => plugIn(Object.assign(robot, { isLocalized: false }));
    const on = await openStage({ ...options, remembered: null, prepare });
    await drive(on, 'leave', 600_000);
    expect(on.body.report()).toMatchObject({ place: 'leaving', alarmCode: 'charging-off-dock' });
    on.robot.isLocalized = true;
    on.robot.moveTo(FAR);
    await reach(on, 'away');
    expect(actions(on)).toEqual([]);
  });

  test('that never reports a pose stands still when it is full and after a restart, until it is declared moved', async () => {
    const prepare = (robot: Nav2Robot) => plugIn(Object.assign(robot, { isLocalized: false }));
    const first = await openStage({ ...options, remembered: null, prepare });
    await first.pass(5000);
    first.robot.batteryFields = { power_supply_status: 4, percentage: 1 };
    await first.kill();
    const remembered = Uint8Array.of(first.saved.at(-1)!);
    const on = await openStage({ ...options, prepare: () => {}, remembered, after: first });
    await drive(on, 'leave', 600_000);
    // It could just as well be on its dock, so that stays closed.
    expect(on.body.report()).toMatchObject({ place: 'leaving', alarmCode: 'charging-off-dock' });
    expect(on.body.report().isPlaceGuessed).toBeUndefined();
    on.body.command({ do: 'stop', moved: true });
    await reach(on, 'away');
    expect([actions(on), on.body.report().alarm]).toEqual([[], null]);
  });

  test('is ruled out by a late pose at the dock', async () => {
    const prepare = (robot: Nav2Robot) =>
      Object.assign(robot, { where: 'docked', position: DOCK_POSE, isLocalized: false });
    const on = await openStage({ ...options, remembered: null, prepare });
    await drive(on, 'leave', 600_000);
    expect(actions(on)).toEqual([]);
    on.robot.isLocalized = true;
    on.robot.moveTo(DOCK_POSE);
    await reach(on, 'away');
    expect(on.robot.where).toBe('away');
  });

  test('is not assumed for a driver that reports charging while the level falls', async () => {
    const on = await openStage(options);
    await on.pass(5000);
    on.robot.batteryFields = { power_supply_status: 1, percentage: 0.15 };
    await on.pass(1000);
    await dock(on);
  });
});

test('a pose does not free the pad if the robot also uses a dock without a pose', async () => {
  const on = await openStage({
    ...MODELS.Jazzy,
    usablePads: ['p1', 'p2'],
    remembered: Uint8Array.of(2),
    prepare: plugIn,
  });
  await on.pass(5000);
  expect(on.body.report()).toMatchObject({ place: 'docked', alarm: null });
});
