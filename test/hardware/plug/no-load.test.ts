/** The alarm for a charger that is on while no robot draws power. */

import { describe, expect, test } from 'vitest';
import { ControlledPad, TIMING } from '../controlled-pad.ts';
import { MAKES, openPad } from './stage.ts';

const MINUTE_MS = 60_000;

describe.each(MAKES)('a %s plug without load', (make) => {
  test('is no alarm during a long approach, and is one a minute after docking', async () => {
    const stage = await openPad(make);
    stage.hands!.setContact = () => {};
    const controller = await ControlledPad.start(stage);
    for (let passedMs = 0; passedMs < 5 * MINUTE_MS; passedMs += TIMING.leaseMs / 4) {
      controller.renew();
      await controller.pass(TIMING.leaseMs / 4);
    }
    expect([stage.plug.isOn, stage.problems()]).toEqual([true, []]);
    await controller.dock();
    await controller.charge(50_000);
    expect(stage.problems()).toEqual([]);
    await controller.charge(20_000);
    expect(stage.body.report().alarmCode).toBe('low-current');
    expect(stage.body.report().alarm).toMatchSnapshot();
  });

  test('is an alarm a minute after the load ends, but not for the next robot', async () => {
    const { body, plug, renewFor } = await openPad(make);
    plug.robotWatts = 40;
    await renewFor(10_000, 30_000);
    plug.robotWatts = 0;
    await renewFor(65_000, 30_000);
    expect(body.report().alarm).not.toBeNull();
    body.command({ do: 'power', on: false });
    await renewFor(5 * MINUTE_MS, 30_000);
    expect(body.report().alarm).toBeNull();
  });

  test('is an alarm after half an hour if no docked lease shows the arrival', async () => {
    const { body, renewFor } = await openPad(make);
    await renewFor(29 * MINUTE_MS, 30_000);
    expect(body.report().alarm).toBeNull();
    await renewFor(2 * MINUTE_MS, 30_000);
    expect(body.report().alarm).not.toBeNull();
  });
});
