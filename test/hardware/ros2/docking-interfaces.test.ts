import { describe, expect, test } from 'vitest';
import type { Nav2Robot } from './nav2-robot.ts';
import {
  actions,
  dock,
  drive,
  leave,
  MODELS,
  openDocked,
  openStage,
  reach,
  type Stage,
  type StageOptions,
} from './stage.ts';
import type { TurtleBot4 } from './turtlebot4.ts';

const set = (fields: Partial<TurtleBot4>) => (robot: Nav2Robot) => Object.assign(robot, fields);

describe.each(['Jazzy', 'Humble'] as const)('the docking server on %s', (name) => {
  const model = { ...MODELS[name], board: { detectDocking: undefined } };

  test('a first start without poses does not move a robot that is not charging', async () => {
    const on = await openStage({ ...model, remembered: null });
    await drive(on, 'leave', 10);
    expect([on.body.report().place, on.robot.motors]).toEqual(['away', 'off']);
  });

  test('a robot without it is away, and has an alarm until it starts', async () => {
    const on = await openStage({
      ...model,
      remembered: null,
      prepare: set({ hasDockingServer: false }),
    });
    await leave(on);
    await on.pass(5000);
    expect(on.body.report().alarmCode).toBe('docking-unavailable');
    expect(actions(on)).toEqual([]);
    on.robot.hasDockingServer = true;
    await on.pass(5000);
    expect(on.body.report().alarm).toBeNull();
    await dock(on);
  });

  test('a robot without it stays on the dock until it starts', async () => {
    const on = await openStage({
      ...model,
      remembered: null,
      prepare: set({ hasDockingServer: false, where: 'docked' }),
    });
    await drive(on, 'leave', 60_000);
    expect(on.body.report()).toMatchObject({ place: 'docked', alarmCode: 'docking-unavailable' });
    expect([on.robot.where, actions(on)]).toEqual(['docked', []]);
    on.robot.hasDockingServer = true;
    await reach(on, 'away');
  });

  test('a robot without it backs out of a dock that it has not reached', async () => {
    const on = await openStage({
      ...model,
      remembered: Uint8Array.of(1),
      prepare: set({ hasDockingServer: false, where: 'half' }),
    });
    await leave(on);
    expect([on.robot.where, actions(on)]).toEqual(['away', ['/backup']]);
  });

  test('a moving robot docks although the first feedback is lost', async () => {
    const on = await openStage({
      ...model,
      prepare: set({ losesFeedback: true, stagingMs: 100_000 }),
    });
    await drive(on, 'approach', 50_000);
    on.robot.moveTo({ x: 0, y: 0 });
    await reach(on, 'docked');
  });

  test('a docking without feedback or motion is given up', async () => {
    const on = await openStage({ ...model, prepare: set({ losesFeedback: true, isStuck: true }) });
    await drive(on, 'approach', 65_000);
    expect(on.body.report()).toMatchObject({ place: 'away', alarmCode: 'docking-failed' });
  });

  test('a crash during staging frees the pad without a command', async () => {
    const on = await openStage(model);
    await drive(on, 'approach', 500);
    on.robot.breakNav2('crashed');
    await on.pass(22_000);
    expect(on.body.report().place).toBe('away');
  });

  test('a departure after a failed docking is repeated until stop', async () => {
    const on = await openStage({ ...model, prepare: set({ failure: 905 }) });
    await drive(on, 'approach', 2500);
    on.robot.isStuck = true;
    await on.pass(45_000);
    expect(on.robot.motors).toBe('backward');
    await on.until('the second try fails', () => on.robot.motors === 'off');
    await on.pass(10);
    await drive(on, 'stop', 20_000);
    expect(on.robot.motors).toBe('off');
  });

  test.each(['stop', 'a restart of Roost'])(
    '%s ends the drive to the staging pose',
    async (cause) => {
      const on = await openStage({ ...model, prepare: set({ stagingMs: 60_000 }) });
      await drive(on, 'approach', 500);
      if (cause === 'stop') on.body.command({ do: 'stop' });
      else
        await on
          .kill()
          .then(() => openStage({ ...model, after: on, remembered: Uint8Array.of(1) }));
      await on.pass(500);
      expect(on.robot.motors).toBe('off');
    },
  );
});

test('an alarm names the requirement if rosbridge knows neither message package', async () => {
  const on = await openStage({ prepare: set({ fieldsOf: () => undefined }) });
  await drive(on, 'approach', 3000);
  expect(on.robot.goals).toHaveLength(2);
  expect(on.body.report()).toMatchObject({
    place: 'away',
    alarm: expect.stringContaining('opennav_docking'),
  });
});

test('a docking that fails instantly still takes time, which paces the retries', async () => {
  const on = await openStage({ docks: [] });
  await drive(on, 'approach', 1000);
  expect(on.body.report()).toMatchObject({ place: 'approaching', alarmCode: 'docking-failed' });
});

test('a Create 3 whose settings name a dock plugin keeps using the docking server', async () => {
  const model = MODELS['TurtleBot 4 on Jazzy'];
  const on = await openDocked({ ...model, board: { ...model.board, dockType: 'simple' } });
  await leave(on);
  expect(actions(on)).toEqual(['/dock_robot', '/undock_robot']);
});

describe.each(['TurtleBot 4 on Jazzy', 'TurtleBot 4 on Humble'] as const)('%s', (name) => {
  const open = (options: StageOptions = {}) =>
    openStage({ ...MODELS[name], ...options }) as Promise<Stage & { robot: TurtleBot4 }>;

  test.each([0, 2, -1.57])('navigates to a dock with yaw %d, charges and undocks', async (yaw) => {
    const pose = { x: 1, y: 2, yaw };
    const on = await open({
      namespace: '/r1',
      board: { namespace: '/r1', dockPoses: { p1: pose } },
      prepare: set({ dockPoses: [pose] }),
    });
    await dock(on);
    await on.until('it charges', () => on.body.report().charging === true);
    await leave(on);
    await on.pass(20_000);
    expect(actions(on)).toEqual(['/r1/navigate_to_pose', '/r1/dock', '/r1/undock']);
    expect(on.body.report()).toMatchObject({ place: 'away', charging: false, alarm: null });
  });

  test.each([
    ['the dock has no power', { hasPower: false }],
    ['the base misses the contacts', { failure: 1 }],
  ])('gives up the pad with an alarm if %s, and docks later', async (_, fields) => {
    const on = await open({ prepare: set(fields) });
    await drive(on, 'approach', 90_000);
    expect(on.body.report()).toMatchObject({
      place: 'away',
      alarm: expect.stringContaining('power'),
    });
    expect(on.robot.where).toBe('away');
    on.robot.hasPower = true;
    await dock(on);
  });

  test('an alarm asks for a missing dock pose', async () => {
    const on = await open({ board: {} });
    await on.pass(1000);
    await drive(on, 'approach', 3000);
    expect(on.body.report()).toMatchObject({
      place: 'away',
      alarm: expect.stringContaining('dockPoses'),
    });
  });

  test('keeps the pad when the dock loses power, and navigates off it', async () => {
    const on = await open();
    await dock(on);
    on.robot.hasPower = false;
    await on.pass(20_000);
    expect(on.body.report().place).toBe('docked');
    await leave(on);
    expect([on.robot.where, on.robot.rejections]).toEqual(['away', 0]);
  });

  test('makes way for a new approach after it slips off the contacts', async () => {
    const on = await open();
    await dock(on);
    on.robot.where = 'half';
    await reach(on, 'away');
    await dock(on);
  });

  test('sends no goal for a robot that was just put on the dock', async () => {
    const on = await open();
    on.robot.placeOnDock();
    await on.pass(1000);
    await dock(on);
    expect(actions(on)).toEqual([]);
  });

  test.each(['docking', 'undocking'])(
    'recovers from a restart of the base while %s',
    async (phase) => {
      const on = await open();
      if (phase === 'undocking') await dock(on);
      on.body.command(phase === 'docking' ? { do: 'approach', pad: 0 } : { do: 'leave' });
      await on.until('it is half in', () => on.robot.where === 'half');
      on.robot.stopBase();
      await on.pass(120_000);
      expect(on.body.report()).toMatchObject({ place: 'leaving', alarm: expect.any(String) });
      on.robot.startBase();
      await (phase === 'docking' ? reach(on, 'away') : leave(on));
      expect(on.robot.where).toBe('away');
      await dock(on);
    },
  );

  test('detects a base that starts after Roost', async () => {
    const prepare = (robot: Nav2Robot): void => {
      (robot as TurtleBot4).placeOnDock();
      (robot as TurtleBot4).stopBase();
    };
    const on = await open({ remembered: null, prepare });
    await drive(on, 'leave', 60_000);
    expect(on.body.report().place).toBe('leaving');
    on.robot.startBase();
    await reach(on, 'away');
    expect(actions(on)).toEqual(['/undock']);
  });
});
