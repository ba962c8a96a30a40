import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BatteryReader } from '../../../hardware/ros2/battery-reader.ts';
import { SEED } from '../../support/seed.ts';
import { actions, dock, leave, openDocked, openStage, reach } from './stage.ts';

const [UNKNOWN, CHARGING, DISCHARGING, NOT_CHARGING, FULL] = [0, 1, 2, 3, 4];
const [GOOD, OVERHEAT, COLD] = [1, 2, 6];

describe('the battery level', () => {
  const percent = (message: object) => new BatteryReader().read(message).batteryPercent;

  test.each([
    [0.61, 61],
    [1.02, 100],
    [61.4, 61],
    [101.5, 100],
  ])('of percentage %d is %d', (percentage, expected) => {
    expect(percent({ percentage })).toBe(expected);
  });

  test('stays in percent when the battery is nearly empty', () => {
    const reader = new BatteryReader();
    reader.read({ percentage: 61.4 });
    expect(reader.read({ percentage: 0.8 }).batteryPercent).toBe(1);
  });

  test('keeps its scale after a placeholder value', () => {
    const reader = new BatteryReader();
    expect(reader.read({ percentage: 255 }).batteryPercent).toBeNull();
    expect(reader.read({ percentage: 0.6 }).batteryPercent).toBe(60);
  });

  test.each([null, Number.NaN, undefined, 'full', -1, 65_535])(
    'comes from charge and capacity, or is unknown, when percentage is %s',
    (percentage) => {
      expect(percent({ percentage, charge: 2, capacity: 8 })).toBe(25);
      expect(percent({ percentage, charge: null, capacity: null })).toBeNull();
      expect(percent({ percentage, charge: 2, capacity: -0 })).toBeNull();
    },
  );

  test('becomes unknown when the topic goes silent, with an alarm that names it', async () => {
    const on = await openStage();
    on.robot.batteryFields = null;
    await on.pass(91_000);
    expect(on.body.report()).toMatchObject({
      batteryPercent: null,
      charging: null,
      alarm: expect.stringContaining('/battery_state'),
      alarmCode: 'gauge-silent',
    });
  });

  test('is unknown from the start when the topic is wrong', async () => {
    const on = await openStage({ board: { battery: '/power' } });
    expect(on.body.report()).toMatchObject({
      batteryPercent: null,
      alarm: expect.stringContaining('/power'),
    });
  });
});

test('a bad field hides no good one, and never gives an invalid level', async () => {
  const junk = fc.oneof(fc.jsonValue(), fc.double());
  const fields = ['percentage', 'charge', 'capacity', 'power_supply_status', 'power_supply_health'];
  const messages = fc.record(Object.fromEntries(fields.map((field) => [field, junk])));
  const read = (message: unknown) => new BatteryReader().read(message);
  const property = fc.property(messages, junk, (message, whole) => {
    expect(read({ ...message, percentage: 0.4 }).batteryPercent).toBe(40);
    expect(read({ ...message, power_supply_status: CHARGING }).charging).toBe(true);
    for (const { batteryPercent } of [read(message), read(whole)])
      expect(String(batteryPercent)).toMatch(/^(null|\d\d?|100)$/);
  });
  await fc.assert(property, { seed: SEED });
});

test.each([
  [UNKNOWN, null],
  [CHARGING, true],
  [DISCHARGING, false],
  [NOT_CHARGING, false],
  [FULL, false],
])('power_supply_status %i means charging: %s', (power_supply_status, charging) => {
  expect(new BatteryReader().read({ power_supply_status }).charging).toBe(charging);
});

describe('a paused charge', () => {
  test.each([
    ['an overheated battery', true, DISCHARGING, OVERHEAT, 0.9],
    ['a cold battery', true, UNKNOWN, COLD, 0.5],
    ['a battery that declines power', true, NOT_CHARGING, GOOD, 0.5],
    ['a hot battery that still charges', undefined, CHARGING, OVERHEAT, 0.5],
    ['a hot battery that is full', undefined, FULL, OVERHEAT, 1],
    ['a charge limit', undefined, NOT_CHARGING, GOOD, 0.84],
    ['a pad without power', undefined, DISCHARGING, GOOD, 0.5],
  ])('%s: %s', async (_, paused, power_supply_status, power_supply_health, percentage) => {
    const on = await openDocked();
    on.robot.batteryFields = { power_supply_status, power_supply_health, percentage };
    await on.pass(1000);
    expect(on.reports.at(-1)!.paused).toBe(paused);
    await leave(on);
    expect(on.body.report().paused).toBeUndefined();
  });

  test('is not assumed for a driver that never reports discharging', () => {
    const message = { power_supply_status: NOT_CHARGING, percentage: 0.5 };
    expect(new BatteryReader().read(message).paused).toBeUndefined();
  });
});

describe('a robot that starts charging without a command', () => {
  test.each([
    ['by hand', ['/undock_robot']],
    ['by hand on a weak charger', ['/undock_robot', '/backup']],
    ['by its own program', ['/undock_robot']],
  ])('is docked, and can be sent off: %s', async (how, goals) => {
    const on = await openStage();
    if (how.endsWith('weak charger')) on.robot.chargingAmperes = 0.3;
    if (how.startsWith('by hand')) on.robot.where = 'docked';
    else on.robot.sendGoal('dock_robot', { dock_id: 'p1' });
    await reach(on, 'docked');
    expect([on.body.report().pad, on.saved]).toEqual([undefined, [2]]);
    await leave(on);
    expect([on.robot.where, actions(on)]).toEqual(['away', goals]);
  });

  test.each([
    ['at a dock pose', { x: 8, y: 0.1 }, 1],
    ['at a staging pose', { x: 8, y: 0.7 }, undefined],
  ])('names the pad only if it is sure: %s', async (_, position, pad) => {
    const dockPoses = { p1: { x: 5, y: 0, yaw: 0 }, p2: { x: 8, y: 0, yaw: 0 } };
    const on = await openStage({ board: { dockPoses } });
    on.robot.moveTo(position);
    on.robot.where = 'docked';
    await reach(on, 'docked');
    expect(on.body.report().pad).toBe(pad);
    await leave(on);
    await dock(on, 0);
    expect(on.body.report().pad).toBeUndefined();
  });

  test('is not docked after a spike from braking', async () => {
    const on = await openStage();
    for (let spikes = 0; spikes < 5; spikes += 1) {
      on.robot.batteryFields = { power_supply_status: CHARGING };
      await on.pass(1500);
      on.robot.batteryFields = {};
      await on.pass(1500);
    }
    expect(on.body.report().place).toBe('away');
  });

  test('is not docked again while the status lags behind an undocking', async () => {
    const on = await openDocked();
    on.robot.batteryFields = { power_supply_status: CHARGING };
    await leave(on);
    await on.pass(60_000);
    expect(on.body.report().place).toBe('away');
    on.robot.batteryFields = {};
    await on.pass(1000);
    on.robot.where = 'docked';
    await reach(on, 'docked');
  });

  test('is docked by default at a dock pose', async () => {
    const dockPoses = { p1: { x: 5, y: 0, yaw: 0 } };
    const on = await openStage({ board: { dockPoses, detectDocking: undefined } });
    on.robot.moveTo({ x: 5, y: 0.1 });
    on.robot.where = 'docked';
    await reach(on, 'docked');
    expect(on.body.report().pad).toBe(0);
  });

  test.each([false, undefined])(
    'stays away on a cable with detectDocking: %s',
    async (detectDocking) => {
      const on = await openStage({ board: { detectDocking } });
      on.robot.batteryFields = { power_supply_status: CHARGING };
      await on.pass(10_000);
      expect(on.body.report()).toMatchObject({ place: 'away', charging: true });
    },
  );
});
