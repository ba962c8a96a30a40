/** A smart plug under its real controller, while the network between them fails. */

import { describe, expect, test } from 'vitest';
import { WAKE_MS } from '../../../src/roles/pad/pad.ts';
import { ControlledPad, TIMING } from '../controlled-pad.ts';
import type { Tasmota } from './plug-double.ts';
import { MAKES, openPad, type PlugStage, plugOnStage } from './stage.ts';

const { dockedLeaseMs } = TIMING;
const ALWAYS_ON = [{ closed: true }];

async function charging(make: 'shelly' | 'tasmota') {
  const stage = await plugOnStage(make);
  const controller = await ControlledPad.start(stage);
  await controller.dock();
  await controller.charge(30_000);
  controller.events.length = 0;
  return { stage, controller };
}

async function stall(stage: PlugStage, controller: ControlledPad, ms: number): Promise<void> {
  stage.stall(true);
  await controller.pass(ms);
  stage.stall(false);
}

describe.each(MAKES)('a %s plug', (make) => {
  test('stays on while the broker is down for nearly the whole docked lease', async () => {
    const { stage, controller } = await charging(make);
    stage.broker(false);
    await controller.pass(dockedLeaseMs - 15_000);
    stage.broker(true);
    await controller.pass(1000);
    controller.renew();
    await controller.charge(2 * dockedLeaseMs);
    expect(stage.plug.changes).toMatchObject(ALWAYS_ON);
    expect(controller.events).toEqual(['alarm the broker has gone']);
  });

  test('stays on through Wi-Fi stalls, without an alarm', async () => {
    const { stage, controller } = await charging(make);
    for (let stallMs = 1000; stallMs <= 8000; stallMs += 1000) {
      await stall(stage, controller, stallMs);
      await controller.charge(20_000);
    }
    expect(stage.plug.changes).toMatchObject(ALWAYS_ON);
    expect(controller.events).toEqual([]);
  });

  test('is no fault during a Wi-Fi stall while the pad is free', async () => {
    const { stall, pass, problems } = await openPad(make);
    for (const stallMs of [4200, 6000, 8500]) {
      stall(true);
      await pass(stallMs);
      stall(false);
      await pass(3300);
    }
    expect(problems()).toEqual([]);
  });

  test('that stalls at admission is switched on only when it answers again', async () => {
    const { plug, said, stall, pass, allowPower, problems } = await openPad(make);
    stall(true);
    await pass(5000);
    allowPower(30_000);
    await pass(3000);
    expect(said.filter((message) => / ON$|"on":true/.test(message))).toEqual([]);
    stall(false);
    await pass(100);
    expect(plug.isOn).toBe(true);
    expect(problems()).toEqual([]);
  });

  test.each([25_000, 30_000])(
    'stays on through Wi-Fi stalls during an approach with a lease of %i ms',
    async (leaseMs) => {
      const { plug, stall, renewFor, problems } = await openPad(make);
      for (let stallMs = 4200; stallMs < 9000; stallMs += 700) {
        await renewFor(2 * leaseMs - stallMs, leaseMs);
        stall(true);
        await renewFor(stallMs, leaseMs);
        stall(false);
      }
      expect(plug.changes).toMatchObject(ALWAYS_ON);
      expect(problems()).toEqual([]);
    },
  );

  test('is off by the end of the lease, though the last renewal was delayed and the controller died', async () => {
    const { stage, controller } = await charging(make);
    await controller.pass(10_000);
    stage.stall(true);
    controller.renew();
    const leaseEndMs = stage.clock.nowMs() + dockedLeaseMs;
    await stage.pass(8000);
    stage.stall(false);
    stage.cut(true);
    await stage.pass(dockedLeaseMs);
    expect(stage.plug.changes).toMatchObject([{ closed: true }, { closed: false }]);
    expect(stage.plug.changes[1]!.atMs).toBeLessThanOrEqual(leaseEndMs);
  });

  test('that is unreachable admits no other robot, even in the frame that ends the lease', async () => {
    const { stage, controller } = await charging(make);
    // Nothing else shows that the pad is occupied.
    stage.plug.robotWatts = 0;
    await controller.pass(2000);
    stage.cut(true);
    await controller.pass(5000);
    controller.handOver();
    await controller.pass(100);
    controller.handOver(2);
    const answers = controller.events.filter((event) => /^(admit|refuse)/.test(event));
    expect(answers).toEqual(['refuse contact', 'refuse fault']);
    stage.cut(false);
    await controller.pass(2000);
    expect(stage.plug.isOn).toBe(false);
    controller.handOver(3);
    expect(controller.events.at(-1)).toBe('admit');
  });

  test('is a fault once its timer has run out, and charges again when it is back', async () => {
    const { stage, controller } = await charging(make);
    stage.broker(false);
    await controller.charge(dockedLeaseMs);
    expect([stage.plug.isOn, stage.body.report().fault]).toEqual([false, 'the broker has gone']);
    stage.broker(true);
    await controller.pass(1000);
    expect([stage.plug.isOn, stage.body.report().fault]).toEqual([true, null]);
  });

  test.each([0, 40])('powers a flat robot that draws %i W until waking is over', async (watts) => {
    const stage = await plugOnStage(make);
    const controller = await ControlledPad.start(stage);
    const endMs = stage.clock.nowMs() + 500 + WAKE_MS;
    stage.hands!.setContact = () => {
      stage.plug.robotWatts = watts;
    };
    await controller.wake();
    await controller.pass(WAKE_MS / 2);
    await stall(stage, controller, 8000);
    await controller.pass(WAKE_MS / 2);
    expect(stage.plug.changes).toMatchObject([{ closed: true }, { closed: false }]);
    expect(stage.plug.changes[1]!.atMs).toBeGreaterThan(endMs - 1000);
    expect(stage.plug.changes[1]!.atMs).toBeLessThanOrEqual(endMs);
  });

  test('that wakes a robot is off within a docked lease when its controller dies', async () => {
    const stage = await plugOnStage(make);
    await (await ControlledPad.start(stage)).wake();
    stage.cut(true);
    await stage.pass(dockedLeaseMs);
    expect(stage.plug.changes).toMatchObject([{ closed: true }, { closed: false }]);
  });
});

test('Tasmota writes no new PulseTime during a charge, whatever the Wi-Fi does', async () => {
  const { stage, controller } = await charging('tasmota');
  const { written } = stage.plug as Tasmota;
  for (let round = 0; round < 10; round += 1) {
    await controller.pass(5000);
    stage.stall(true);
    await controller.pass(5000);
    controller.renew();
    await controller.pass(3000);
    stage.stall(false);
    await controller.charge(30_000);
  }
  expect((stage.plug as Tasmota).written).toBe(written);
});

test.each([10_000, 11_000, 16_000, 21_500, 30_000, 32_000, 48_000, 64_000, 180_000])(
  'Tasmota is off within a lease of %i ms, though a hung broker blocks it as its timer ends',
  async (leaseMs) => {
    const { plug, time, cut, pass, allowPower } = await openPad('tasmota');
    const endMs = time.nowMs() + leaseMs;
    allowPower(leaseMs);
    cut(true);
    const pulse = (plug as Tasmota).settings.PulseTime1;
    await pass((pulse > 111 ? 1000 * (pulse - 100) : 100 * pulse) - 1);
    // MqttTimeout and MqttWifiTimeout.
    plug.block(4200);
    await pass(leaseMs);
    expect(plug.changes).toMatchObject([{ closed: true }, { closed: false }]);
    expect(plug.changes[1]!.atMs).toBeLessThanOrEqual(endMs);
  },
);
