import { describe, expect, test } from 'vitest';
import { padBodyContract } from '../../contracts/pad-body.ts';
import type { Shelly, Tasmota } from './plug-double.ts';
import { MAKES, type PlugStage, plugOnStage } from './stage.ts';

for (const make of MAKES) {
  padBodyContract(`a pad on a ${make} plug`, () => plugOnStage(make), {
    relay: true,
    contact: false,
    endsEarlyMs: 500,
  });
}

const on = ({ body, clock }: PlugStage, forMs: number) =>
  body.command({ do: 'power', on: true, untilMs: clock.nowMs() + forMs });

describe.each(MAKES)('a %s plug', (make) => {
  test('is off before the lease expires, even if it is unreachable', async () => {
    const stage = await plugOnStage(make);
    for (const leaseMs of [800, 2000, 5000, 25_000, 60_000]) {
      on(stage, leaseMs);
      await stage.pass(leaseMs / 2);
      on(stage, leaseMs);
      const endMs = stage.clock.nowMs() + leaseMs;
      await stage.pass(10);
      expect(stage.plug.isOn).toBe(true);
      stage.cut(true);
      await stage.pass(leaseMs);
      const { closed, atMs } = stage.plug.changes.at(-1)!;
      expect(closed).toBe(false);
      expect(atMs).toBeLessThanOrEqual(endMs);
      stage.cut(false);
      await stage.pass(10_000);
    }
    await stage.body.close();
  });

  test('stays on without interruption while the lease is renewed', async () => {
    const stage = await plugOnStage(make);
    for (let i = 0; i < 50; i++) {
      on(stage, 25_000);
      await stage.pass(8000 + 37 * (i % 5));
    }
    expect(stage.plug.changes).toHaveLength(1);
    await stage.body.close();
  });

  test('detects a robot from its power draw while it is on', async () => {
    const stage = await plugOnStage(make);
    on(stage, 100_000);
    await stage.pass(1500);
    expect(stage.body.report().contact).toBeNull();
    stage.plug.robotWatts = 40;
    await stage.pass(1500);
    expect(stage.body.report().contact).toBe(true);
    stage.body.command({ do: 'power', on: false });
    expect(stage.body.report().contact).toBeNull();
    await stage.body.close();
  });

  test('switches off on command, even if its replies are lost', async () => {
    const stage = await plugOnStage(make);
    stage.mute();
    on(stage, 100_000);
    await stage.pass(10);
    expect(stage.plug.isOn).toBe(true);
    stage.body.command({ do: 'power', on: false });
    await stage.pass(10);
    expect(stage.plug.isOn).toBe(false);
    await stage.body.close();
  });

  test('that was switched on manually is switched off', async () => {
    const stage = await plugOnStage(make);
    stage.plug.press();
    expect(stage.plug.isOn).toBe(true);
    await stage.pass(1100);
    expect(stage.plug.isOn).toBe(false);
    expect(stage.body.report()).toEqual({ contact: null, fault: null, alarm: null });
    await stage.body.close();
  });

  test('that does not answer is a fault, and is set up anew when it does', async () => {
    const stage = await plugOnStage(make);
    stage.cut(true);
    await stage.pass(11_000);
    expect(stage.reports.at(-1)!.fault).toMatchSnapshot();
    stage.cut(false);
    await stage.pass(1100);
    expect(stage.reports.at(-1)!.fault).toBeNull();
    await stage.body.close();
  });

  test('has no fault when the controller process itself has stalled', async () => {
    const stage = await plugOnStage(make);
    const before = stage.reports.length;
    await stage.time.freeze(20_000);
    expect(stage.reports).toHaveLength(before);
    await stage.body.close();
  });

  test('without a broker is a fault that gives the reason', async () => {
    const stage = await plugOnStage(make);
    stage.broker(false);
    await stage.pass(10);
    expect(stage.reports.at(-1)!.faultCode).toBe('plug-unavailable');
    expect(stage.reports.at(-1)!.fault).toBe('the broker has gone');
    stage.broker(true);
    await stage.pass(10);
    expect(stage.reports.at(-1)!.fault).toBeNull();
    await stage.body.close();
  });
});

test('a Shelly is configured to start off, with a one-minute auto-off timer', async () => {
  const stage = await plugOnStage('shelly');
  expect((stage.plug as Shelly).config).toEqual({
    initial_state: 'off',
    auto_on: false,
    auto_off: true,
    auto_off_delay: 60,
  });
  await stage.body.close();
});

test('a Shelly without its timer is not trusted with a robot', async () => {
  const stage = await plugOnStage('shelly', (plug) => {
    plug.hasTimer = false;
  });
  on(stage, 100_000);
  await stage.pass(100);
  expect(stage.plug.isOn).toBe(false);
  expect(stage.body.report().fault).toMatchSnapshot();
  await stage.body.close();
});

test('Tasmota is off after a power cut, and rarely writes to its flash memory', async () => {
  const stage = await plugOnStage('tasmota');
  const { settings } = stage.plug as Tasmota;
  expect(settings).toMatchObject({ PowerOnState: 0, SetOption0: 0 });
  for (let i = 0; i < 200; i++) {
    on(stage, 25_000 + 100 * (i % 7));
    await stage.pass(8000);
  }
  expect((stage.plug as Tasmota).written).toBe(3);
  // It would stop the timer.
  expect(stage.said.filter((line) => /Power1? ?$/.test(line))).toEqual([]);
  await stage.body.close();
});
