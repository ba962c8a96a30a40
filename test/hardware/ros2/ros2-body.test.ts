import { describe, expect, test } from 'vitest';
import { TO_DOCK_MS } from './nav2-robot.ts';
import { actions, dock, drive, openDocked, openStage, reach } from './stage.ts';

describe('docks', () => {
  test('are named after their pads, unless the file overrides that', async () => {
    const on = await openStage({
      docks: ['p1', 'north_wall'],
      board: { docks: { p2: 'north_wall' } },
    });
    await dock(on, 0);
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    await dock(on, 1);
    const ids = on.robot.goals.map(({ args }) => args.dock_id).filter((id) => id !== undefined);
    expect(ids).toEqual(['p1', 'north_wall']);
  });

  test('actions and topics of a robot in a fleet are prefixed with its namespace', async () => {
    const on = await openDocked({ namespace: '/r3', board: { namespace: '/r3' } });
    expect(actions(on)).toEqual(['/r3/dock_robot']);
    expect(on.body.report().batteryPercent).toBeGreaterThan(40);
    expect(on.robot.heard.get('/r3/roost')).toEqual(['{"do":"approach","pad":"p1"}']);
    expect(on.spots).toEqual([[3.25, -1]]);
  });
});

describe('a docking that fails is an alarm, and the robot gets clear of the pad', () => {
  test.each([
    [901, []],
    [903, []],
    [904, []],
    [905, ['/undock_robot', '/backup']],
    [906, ['/undock_robot']],
    [999, ['/undock_robot', '/backup']],
  ])('error code %i', async (code, after) => {
    const on = await openStage({ docks: code === 901 ? ['p9'] : ['p1'] });
    if (code === 906) on.robot.hasPower = false;
    else on.robot.failure = code;
    await drive(on, 'approach', 1);
    await reach(on, 'away');
    expect(on.body.report().fault).toBeNull();
    expect(on.body.report().alarm).toMatchSnapshot();
    expect(actions(on)).toEqual(['/dock_robot', ...after]);
    expect(on.robot.where).toBe('away');
    // The next one that goes well is the end of it.
    if (code === 901) return;
    on.robot.hasPower = true;
    await dock(on);
    expect(on.body.report().alarm).toBeNull();
  });
});

describe('a robot that may be in a dock backs out, regardless of what Nav2 reports', () => {
  test('when its docking was cancelled halfway', async () => {
    const on = await openStage();
    await drive(on, 'approach', TO_DOCK_MS + 500);
    expect(on.robot.where).toBe('half');
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(on.robot.where).toBe('away');
    expect(actions(on)).toEqual(['/dock_robot', '/undock_robot', '/backup']);
  });

  test('when Nav2 has restarted, and the robot is not charging', async () => {
    const on = await openDocked();
    on.robot.hasPower = false;
    on.robot.restartNav2();
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(on.robot.where).toBe('away');
  });

  test('when Roost has restarted', async () => {
    const on = await openStage({
      remembered: Uint8Array.of(1),
      prepare: (robot) => {
        robot.where = 'docked';
        robot.hasPower = false;
      },
    });
    expect(on.body.report().place).toBe('docked');
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(on.robot.where).toBe('away');
    expect(on.saved).toEqual([0]);
  });

  test('unless it has no saved state and Nav2 reports that it is clear', async () => {
    const on = await openStage({ remembered: null });
    expect(on.body.report().place).toBe('docked');
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(actions(on)).toEqual(['/undock_robot']);
    expect(on.robot.motors).toBe('off');
  });

  test('a docking is saved to disk before the robot moves', async () => {
    const on = await openDocked();
    expect(on.saved).toEqual([1, 2]);
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(on.saved).toEqual([1, 2, 0]);
  });
});

describe('rosbridge', () => {
  test('that exits is a fault, and the goal in progress is cancelled when it returns', async () => {
    const on = await openStage();
    await drive(on, 'approach', 500);
    on.robot.cut();
    await on.pass(1);
    expect(on.body.report()).toMatchObject({
      place: 'approaching',
      fault: 'no rosbridge: cut',
      faultCode: 'rosbridge-unavailable',
      batteryPercent: null,
    });
    // Nobody is there to hear it; it is not done later.
    on.body.command({ do: 'approach', pad: 0 });
    await on.until('it is back', () => on.body.report().fault === null);
    await on.pass(10);
    expect(on.robot.motors).toBe('off');
    on.body.command({ do: 'leave' });
    await reach(on, 'away');
    expect(actions(on).filter((action) => action === '/dock_robot')).toHaveLength(1);
  });
});
