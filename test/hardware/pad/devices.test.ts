/** A pad with an INA219 or a hwmon sensor, and one whose board does not match its board file. */

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { PadBoard } from '../../../hardware/board/board.ts';
import { SYSTEM_HWMON } from '../../../hardware/drivers/hwmon.ts';
import { openPadBody } from '../../../hardware/pad-body.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeI2cIo } from '../fake-i2c.ts';
import { PAD_PI, PAD_UNO } from './boards.ts';
import { openArduinoPad, PadWorld } from './stage.ts';

const SHUNT_REGISTER = 0x01;
const SENSORS = {
  ina219: { kind: 'ina219', address: 0x40, shuntOhms: 0.1 },
  hwmon: { kind: 'hwmon', chip: 'ina219' },
} as const;

/** A pad that is charging a robot. The same current shows on the I2C bus and in hwmon's files. */
async function chargingPad(current: PadBoard['current']) {
  const time = new FakeClock();
  const io = new FakeI2cIo(time);
  const world = new PadWorld(time, io, { relay: 17, feedback: 27, contact: 22 });
  let milliamps = 0;
  io.onPin = () => world.look();
  world.onAmps = (amps) => {
    milliamps = Math.round(amps * 1000);
    io.registers.set(SHUNT_REGISTER, milliamps * 10);
  };
  const list = vi.spyOn(SYSTEM_HWMON, 'list').mockResolvedValue(['hwmon0']);
  const read = vi.spyOn(SYSTEM_HWMON, 'read').mockImplementation(async (path) => {
    if (io.absent) throw Object.assign(new Error('EIO'), { code: 'EIO', path });
    return path.endsWith('name') ? 'ina219' : String(milliamps);
  });
  onTestFinished(() => {
    list.mockRestore();
    read.mockRestore();
  });
  const opening = openPadBody(
    { kind: 'gpio' },
    { ...PAD_PI, current },
    {
      clock: time,
      makeTimer: time.makeTimer,
      onReport() {},
      onNotice() {},
      openGpio: async () => io,
    },
  );
  await time.pass(4000);
  const body = await opening;
  onTestFinished(() => body.close());
  world.setContact(true);
  body.command({ do: 'power', on: true, untilMs: time.nowMs() + 60_000 });
  await time.pass(1000);
  expect(world.relayClosed()).toBe(true);
  return { time, io, world, body };
}

describe.each(['ina219', 'hwmon'] as const)('a pad with a current sensor of kind %s', (kind) => {
  test('opens the relay on over-current', async () => {
    const { time, world, body } = await chargingPad(SENSORS[kind]);
    world.loadAmps = 3.2;
    world.settle();
    await time.pass(1000);
    expect(world.relayClosed()).toBe(false);
    expect(body.report().fault).toContain('3.2');
  });

  test('opens the relay when the sensor stops answering', async () => {
    const { time, io, world, body } = await chargingPad(SENSORS[kind]);
    io.absent = 'silent';
    await time.pass(2000);
    expect(world.relayClosed()).toBe(false);
    expect(body.report().fault).toMatch(/ina219/i);
  });
});

test('a pad whose board lacks a pin of its board file has a fault and gives no power', async () => {
  const board: PadBoard = { ...PAD_UNO, led: { pin: 'D40', lit: 'high' } };
  const { body, hands, on, pass } = await openArduinoPad(board);
  onTestFinished(async () => {
    await Promise.all([body.close(), pass(1500)]);
  });
  hands.setContact(true);
  on(60_000);
  await pass(2000);
  // What follows the colon is the text of a library.
  expect(body.report().fault?.split(': ')[0]).toMatchInlineSnapshot(
    `"cannot configure the board as its board file specifies"`,
  );
  expect(hands.relayChanges).toEqual([]);
});
