import { describe, expect, test } from 'vitest';
import { type Nav2Robot, OUT_OF_DOCK_MS } from './nav2-robot.ts';
import {
  actions,
  drive,
  leave,
  openDocked,
  openStage,
  reach,
  type Stage,
  type StageOptions,
} from './stage.ts';

const TWO_TYPES = { dockTypes: ['floor', 'wall'] };

function inDock(robot: Nav2Robot): void {
  robot.where = 'docked';
}

/** Nav2 has restarted and no charge flows, so its docking server refuses to undock. */
async function forgottenInDock(options: StageOptions = {}): Promise<Stage> {
  const on = await openDocked(options);
  on.robot.hasPower = false;
  on.robot.restartNav2();
  return on;
}

async function failToLeave(on: Stage): Promise<string | null> {
  await drive(on, 'leave', 45_000);
  expect(on.body.report()).toMatchObject({ place: 'leaving', fault: null });
  return on.body.report().alarm;
}

describe('with several dock plugins', () => {
  test('a robot that first starts off the dock is away without moving', async () => {
    const on = await openStage({ ...TWO_TYPES, remembered: null });
    await leave(on);
    expect(actions(on)).toEqual(['/undock_robot']);
    expect(on.body.report()).toMatchObject({ fault: null, alarm: null });
  });

  test('a robot that first starts on a charging dock backs out', async () => {
    const on = await openStage({ ...TWO_TYPES, remembered: null, prepare: inDock });
    await leave(on);
    expect(actions(on)).toEqual(['/undock_robot', '/backup']);
    expect(on.robot.where).toBe('away');
  });

  test('dockType lets the docking server undock', async () => {
    const board = { dockType: 'wall' };
    const on = await openStage({ ...TWO_TYPES, board, remembered: null, prepare: inDock });
    await leave(on);
    expect(actions(on)).toEqual(['/undock_robot']);
    expect(on.robot.where).toBe('away');
  });
});

test('an undocking that takes longer than leaveMs is completed', async () => {
  const on = await openDocked({ board: { leaveMs: OUT_OF_DOCK_MS / 2 } });
  await leave(on);
  expect(actions(on)).toEqual(['/dock_robot', '/undock_robot']);
});

test('an undocking that times out is an alarm, and only a repeated leave retries it', async () => {
  const on = await openDocked();
  on.robot.isStuck = true;
  expect(await failToLeave(on)).toContain('905');
  on.robot.isStuck = false;
  await on.pass(60_000);
  expect(on.robot.where).toBe('docked');
  await leave(on);
  expect(on.robot.where).toBe('away');
  expect(on.body.report().alarm).toBeNull();
});

test('a first undocking that was stopped halfway is completed', async () => {
  const on = await openStage({
    remembered: null,
    prepare(robot) {
      inDock(robot);
      robot.batteryFields = { power_supply_status: 0 };
    },
  });
  await drive(on, 'leave', 1000);
  await drive(on, 'stop', 1000);
  await leave(on);
  expect(on.robot.where).toBe('away');
});

test('a first start before Nav2 is running does not move the robot', async () => {
  const on = await openStage({ remembered: null, prepare: (robot) => robot.breakNav2('crashed') });
  await leave(on);
  on.robot.restartNav2();
  await on.pass(30_000);
  expect(actions(on)).toEqual([]);
});

describe.each([false, true])('backing out, backwards: %s', (backwards) => {
  const board = { backwards };

  test('Kilted leaves a dock that touches the footprint', async () => {
    const on = await forgottenInDock({ board, distro: 'kilted' });
    on.robot.obstacle = 'dock';
    await leave(on);
    expect([on.robot.where, on.robot.uncheckedMeters]).toEqual(['away', 0.1]);
  });

  test('Jazzy cannot, and the alarm explains the collision', async () => {
    const on = await forgottenInDock({ board, distro: 'jazzy' });
    on.robot.obstacle = 'dock';
    expect(await failToLeave(on)).toMatchSnapshot();
  });

  test('a timeout is explained', async () => {
    const on = await forgottenInDock({ board });
    on.robot.isStuck = true;
    expect(await failToLeave(on)).toMatchSnapshot();
  });
});

describe('collision checks', () => {
  test('stay on while nothing is in the way', async () => {
    const on = await forgottenInDock({ distro: 'kilted' });
    await leave(on);
    expect(on.robot.uncheckedMeters).toBe(0);
  });

  test('are skipped once per docking, so retries do not push into an obstacle', async () => {
    const on = await forgottenInDock({ distro: 'kilted' });
    on.robot.obstacle = 'behind';
    for (let tries = 0; tries < 3; tries += 1) expect(await failToLeave(on)).toContain('714');
    expect(on.robot.uncheckedMeters).toBe(0.1);
  });

  test('are not skipped again after a restart of Roost', async () => {
    const before = await forgottenInDock({ distro: 'kilted' });
    before.robot.obstacle = 'behind';
    await failToLeave(before);
    await before.kill();
    const on = await openStage({ after: before, remembered: Uint8Array.of(before.saved.at(-1)!) });
    await failToLeave(on);
    expect(on.robot.uncheckedMeters).toBe(0.1);
  });

  test('stay on for a robot that may never have reached the dock', async () => {
    const on = await openStage({ distro: 'kilted', remembered: Uint8Array.of(1) });
    on.robot.obstacle = 'behind';
    await failToLeave(on);
    expect(on.robot.uncheckedMeters).toBe(0);
  });
});

test("a weak charger fails after Nav2's retries, and the alarm names Nav2's settings", async () => {
  const on = await openStage({ prepare: (robot) => (robot.chargingAmperes = 0.3) });
  on.body.command({ do: 'approach', pad: 0 });
  await reach(on, 'away');
  expect(on.body.report().alarm).toMatch(/charging_threshold.*wait_charge_timeout/);
  expect(on.reports.map(({ place }) => place)).not.toContain('docked');
  expect(on.robot.where).toBe('away');
});
