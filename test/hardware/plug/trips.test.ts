/** Plugs that open their relay although power is wanted: heat, overload, the button, power cuts. */

import { describe, expect, test } from 'vitest';
import { ControlledPad } from '../controlled-pad.ts';
import type { PlugDouble, Shelly } from './plug-double.ts';
import { MAKES, openPad } from './stage.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const HAZARDS = ['overtemp', 'overpower'] as const;

/** For how many whole minutes the relay was open before each closing but the first. */
function pausesOf({ changes }: PlugDouble): number[] {
  return changes.flatMap(({ closed, atMs }, index) =>
    closed && index > 0 ? [Math.floor((atMs - changes[index - 1]!.atMs) / MINUTE_MS)] : [],
  );
}

describe.each(MAKES)('a %s plug', (make) => {
  describe.each(HAZARDS)('with %s', (hazard) => {
    test.each([2000, 30_000, 180_000])(
      'is switched on again at most once under a lease of %i ms, and is a fault',
      async (leaseMs) => {
        const { body, plug, renewFor, problems } = await openPad(make);
        await renewFor(20_000, leaseMs);
        plug.setHazard(hazard);
        await renewFor(9 * MINUTE_MS, leaseMs);
        // Only Tasmota's overheating comes without a reason, like a power cut.
        expect(plug.closings).toBe(make === 'tasmota' && hazard === 'overtemp' ? 2 : 1);
        expect(plug.isOn).toBe(false);
        expect(problems()).toEqual([body.report().fault]);
      },
    );

    test('keeps the next robot out, and admits one after the cool-down', async () => {
      const stage = await openPad(make);
      const controller = await ControlledPad.start(stage);
      await controller.dock();
      stage.plug.setHazard(hazard);
      await controller.charge(30_000);
      expect(stage.body.report().faultCode).toBe('plug-tripped');
      expect(stage.body.report().fault).toMatchSnapshot();
      expect(controller.events).toContain(`alarm ${stage.body.report().fault}`);
      stage.plug.setHazard(null);
      await controller.pass(9 * MINUTE_MS);
      controller.handOver(1);
      expect(controller.events.at(-1)).toBe('refuse fault');
      await controller.pass(MINUTE_MS);
      controller.handOver(2);
      await controller.pass(500);
      expect([stage.plug.isOn, stage.body.report().fault]).toEqual([true, null]);
    });

    test.each([100, 250, 400, 700])(
      'is protected when renewals cross its reports, each %i ms under way',
      async (delayMs) => {
        for (const leaseMs of [2000, 3000, 5000]) {
          const { body, plug, delay, renewFor } = await openPad(make);
          delay(delayMs);
          plug.setHazard(hazard);
          await renewFor(2 * MINUTE_MS, leaseMs);
          expect(plug.closings).toBeLessThanOrEqual(6);
          expect(body.report().fault).not.toBeNull();
        }
      },
    );
  });

  test('that keeps tripping is tried after growing pauses, up to six hours', async () => {
    const { body, plug, time, renewFor } = await openPad(make);
    plug.setHazard('overpower');
    const stated: string[] = [];
    for (const minutes of [10, 20, 40, 80, 160, 320, 360, 360]) {
      await renewFor(30_000);
      stated.push(/\d+ min/.exec(body.report().fault!)![0]);
      await time.freeze((minutes - 1) * MINUTE_MS);
      await renewFor(MINUTE_MS);
    }
    expect(pausesOf(plug)).toEqual([10, 20, 40, 80, 160, 320, 360, 360]);
    expect(stated).toEqual(pausesOf(plug).map((minutes) => `${minutes} min`));
  });

  test.each([300, 4000, 60_000, 600_000])(
    'charges again after a power cut of %i ms',
    async (cutMs) => {
      const { body, plug, renewFor } = await openPad(make);
      await renewFor(20_000);
      plug.cutPower(cutMs);
      await renewFor(cutMs + 10_000);
      expect([plug.closings, plug.isOn, body.report().fault]).toEqual([2, true, null]);
    },
  );

  test('is switched on again after one press of its button, and not after two', async () => {
    const { body, plug, pass, renewFor, problems } = await openPad(make);
    await renewFor(20_000);
    plug.press();
    await pass(10_000);
    expect([plug.isOn, problems()]).toEqual([true, []]);
    plug.press();
    await pass(100);
    await renewFor(9 * MINUTE_MS);
    expect(plug.isOn).toBe(false);
    expect(body.report().fault).not.toBeNull();
  });

  test('that switches off once for each robot is a fault, though it is idle for an hour in between', async () => {
    const { body, plug, pass, renewFor } = await openPad(make);
    for (const _robot of ['r1', 'r2']) {
      await pass(HOUR_MS + MINUTE_MS);
      await renewFor(5000);
      expect(body.report().fault).toBeNull();
      plug.press();
      await pass(100);
      body.command({ do: 'power', on: false });
      await pass(10_000);
    }
    expect(body.report().fault).not.toBeNull();
  });

  test('that reboots whenever its relay closes is a fault', async () => {
    const { body, plug, renewFor } = await openPad(make);
    const take = plug.take.bind(plug);
    plug.take = (topic, text, say) => {
      take(topic, text, (...answer) => plug.isOn || say(...answer));
      if (plug.isOn) plug.cutPower(8000);
    };
    await renewFor(9 * MINUTE_MS);
    expect(plug.closings).toBe(2);
    expect(body.report().fault).not.toBeNull();
  });

  test('has a clean record after an hour of charging', async () => {
    const { plug, renewFor } = await openPad(make);
    await renewFor(10_000);
    plug.setHazard('overpower');
    await renewFor(MINUTE_MS);
    plug.setHazard(null);
    await renewFor(HOUR_MS + 10 * MINUTE_MS);
    plug.cutPower(1000);
    await renewFor(MINUTE_MS);
    expect(pausesOf(plug)).toEqual([10, 0]);
  });

  test('is not blamed for late answers when robots follow each other closely', async () => {
    const { body, plug, delay, pass, renewFor, problems } = await openPad(make);
    delay(900);
    for (let turn = 0; turn < 10; turn += 1) {
      await renewFor(turn % 2 === 0 ? 500 : 12_000, 30_000);
      body.command({ do: 'power', on: false });
      await pass(100 + 150 * turn);
    }
    await renewFor(20_000, 30_000);
    expect([plug.isOn, problems()]).toEqual([true, []]);
  });

  test('is not blamed when its timer ends during stalls', async () => {
    const { plug, stall, renewFor, problems } = await openPad(make);
    for (let round = 0; round < 10; round += 1) {
      await renewFor(10_100, 2000);
      stall(true);
      await renewFor(2400, 2000);
      stall(false);
    }
    await renewFor(1000, 2000);
    expect([plug.closings, plug.isOn, problems()]).toEqual([11, true, []]);
  });
});

describe('a Shelly', () => {
  test('stays off beyond the cool-down while it reports overheating', async () => {
    const { body, plug, said, renewFor } = await openPad('shelly');
    await renewFor(10_000);
    plug.setHazard('overtemp');
    await renewFor(2000);
    const before = said.length;
    await renewFor(15 * MINUTE_MS);
    expect(body.report().fault).toMatchSnapshot();
    expect(said.slice(before).filter((message) => message.includes('"on":true'))).toEqual([]);
    plug.setHazard(null);
    await renewFor(2000);
    expect([plug.isOn, body.report().fault]).toEqual([true, null]);
  });

  test('that refuses to switch on because of a protection starts a cool-down', async () => {
    const { body, plug, pass, allowPower } = await openPad('shelly');
    const error = { code: -109, message: 'Overtemp condition present' };
    plug.take = (_topic, text, say) => {
      if (JSON.parse(text).id === 'on')
        say('plug-barn/roost/rpc', JSON.stringify({ id: 'on', error }));
    };
    allowPower(30_000);
    await pass(100);
    expect(body.report().fault).toContain(error.message);
  });

  test('whose overload error clears by itself still waits for the cool-down', async () => {
    const { plug, renewFor } = await openPad('shelly');
    (plug as Shelly).keepsOverpower = false;
    plug.setHazard('overpower');
    await renewFor(15 * MINUTE_MS);
    expect(pausesOf(plug)).toEqual([10]);
  });
});
