/** A board comes up: the right firmware, its dead-man, its pins. */

import { expect, test } from 'vitest';
import { OLD_STANDARD, ROOST, STANDARD } from '../fake-arduino.ts';
import { ARM, GUARDED, openHungLink, openLink, PORT, UNGUARDED, writesOf } from './stage.ts';

test('the link is up only once the dead-man switch is armed', async () => {
  const stage = await openLink();
  expect(stage.link.live).toBeNull();
  const live = await stage.up();
  expect(stage.ups).toEqual([live]);
  expect(live.firmware).toBe('RoostFirmata 1.0');
  expect(live.deadMan.state()).toMatchObject({ armed: true, guardedPins: 1, timeoutMs: 2000 });
  expect(writesOf(stage, ARM)).toHaveLength(1);
  expect(stage.downs).toEqual([]);
  expect(stage.notices).toMatchInlineSnapshot(`
    [
      "connected to the board at /dev/ttyACM0: RoostFirmata 1.0",
    ]
  `);
});

test('outputs that an earlier process left on are off when the link is up', async () => {
  const stage = await openLink(UNGUARDED, STANDARD, (arduino) => arduino.leave(5, 'high'));
  await stage.up();
  expect(stage.arduino.level(5)).toBeNull();
});

test('a board that takes seconds to start is asked until it answers', async () => {
  const stage = await openHungLink();
  await stage.time.pass(3000);
  expect(stage.link.live).toBeNull();
  stage.arduino.hang(false);
  await stage.up();
  expect(stage.downs).toEqual([]);
});

test('an unresponsive board is reported once with a hint, and is retried indefinitely', async () => {
  const stage = await openHungLink();
  await stage.time.pass(60_000);
  expect(stage.downs).toHaveLength(1);
  expect(stage.downs[0]).toMatchInlineSnapshot(
    `"the board at /dev/ttyACM0 is not responding; check the port, or install the firmware with: roost flash --arduino /dev/ttyACM0"`,
  );
  expect(stage.link.downReason).toBe(stage.downs[0]);
  expect(stage.notices).toEqual(stage.downs);
  expect(stage.arduino.openings).toBeGreaterThan(4);
  stage.arduino.hang(false);
  await stage.up();
  expect(stage.link.downReason).toBeNull();
});

test('a device that does not speak Firmata is reported', async () => {
  const stage = await openHungLink();
  await stage.time.pass(100);
  stage.arduino.noise(Buffer.from('boot: ok\r\n'));
  await stage.time.pass(6500);
  expect(stage.downs[0]).toMatchInlineSnapshot(
    `"the device at /dev/ttyACM0 is not running Firmata; if it is an Arduino, install the firmware with: roost flash --arduino /dev/ttyACM0"`,
  );
});

test.each([
  STANDARD,
  { ...ROOST, version: [2, 0] as const },
  { ...ROOST, protocol: [3, 0] as const },
  { ...STANDARD, name: 'A\u0007"evil\n' },
  { ...STANDARD, name: '' },
])('the wrong firmware, case %#: what was found, what is needed, and how', async (options) => {
  const stage = await openLink(GUARDED, options);
  await stage.time.pass(30_000);
  expect(stage.ups).toEqual([]);
  expect(stage.downs).toHaveLength(1);
  expect(stage.downs[0]).toMatchSnapshot();
  expect(stage.downs[0]).toContain(`roost flash --arduino ${PORT}`);
  // The fix helps without a restart.
  stage.arduino.unplug();
  stage.arduino.plug(ROOST);
  await stage.up();
});

test('any Firmata 2 is accepted if no dead-man switch is required', async () => {
  const stage = await openLink(UNGUARDED, OLD_STANDARD);
  const live = await stage.up();
  expect(live.firmware).toBe('StandardFirmata 2.3');
  expect(live.deadMan.kind).toBe('none');
  expect(live.deadMan.state()).toBeNull();
});

test('grants reach the dead-man switch, and a trip is reported', async () => {
  const stage = await openLink();
  const { deadMan, io } = await stage.up();
  deadMan.grant(500);
  io.digitalWrite(8, 1);
  await stage.time.pass(400);
  expect(stage.arduino.level(8)).toBe('high');
  deadMan.grant(500);
  await stage.time.pass(400);
  expect(stage.trips).toEqual([]);
  await stage.time.pass(200);
  expect(stage.arduino.level(8)).toBe('low');
  expect(stage.trips).toHaveLength(1);
  expect(stage.trips[0]).toMatchObject({ tripped: true, trips: 1, granted: false });
  await stage.time.pass(5000);
  expect(stage.trips).toHaveLength(1);
  deadMan.grant(0);
  await stage.time.pass(1000);
  expect(deadMan.state()).toMatchObject({ tripped: false, trips: 1 });
  expect(stage.downs).toEqual([]);
});

test('blinking an LED next to the relay pin never writes the relay', async () => {
  const stage = await openLink();
  const { deadMan, io } = await stage.up();
  deadMan.grant(300);
  io.digitalWrite(8, 1);
  await stage.time.pass(400);
  expect(stage.arduino.level(8)).toBe('low');
  io.pinMode(13, io.MODES.OUTPUT);
  deadMan.grant(300);
  io.digitalWrite(13, 1);
  await stage.time.pass(100);
  expect(stage.arduino.level(13)).toBe('high');
  expect(stage.arduino.level(8)).toBe('low');
});

test('an old firmware keeps the pull-up of a contact that is closed, when its neighbour is written', async () => {
  const stage = await openLink(UNGUARDED, OLD_STANDARD);
  const { io } = await stage.up();
  io.pinMode(9, io.MODES.INPUT);
  io.digitalWrite(9, 1);
  io.pinMode(13, io.MODES.OUTPUT);
  io.digitalRead(9, () => {});
  stage.arduino.drive(9, 'low');
  await stage.time.pass(10);
  io.digitalWrite(13, 1);
  await stage.time.pass(10);
  expect(stage.arduino.level(13)).toBe('high');
  expect(stage.arduino.hasPullUp(9)).toBe(true);
});

test('an input without a pull-up gets none from its neighbour', async () => {
  const stage = await openLink(UNGUARDED, OLD_STANDARD);
  const { io } = await stage.up();
  io.pinMode(9, io.MODES.INPUT);
  io.pinMode(13, io.MODES.OUTPUT);
  io.digitalRead(9, () => {});
  stage.arduino.drive(9, 'high');
  await stage.time.pass(10);
  io.digitalWrite(13, 1);
  await stage.time.pass(10);
  expect(stage.arduino.level(13)).toBe('high');
  expect(stage.arduino.hasPullUp(9)).toBe(false);
});

test('a level that was lost on the line is asked for again', async () => {
  const stage = await openLink();
  const { io } = await stage.up();
  const levels: number[] = [];
  io.pinMode(2, io.MODES.PULLUP);
  io.digitalRead(2, (value) => levels.push(value));
  await stage.time.pass(1500);
  expect(levels.at(-1)).toBe(1);
  stage.arduino.driveUnheard(2, 'low');
  expect(levels.at(-1)).toBe(1);
  await stage.time.pass(1000);
  expect(levels.at(-1)).toBe(0);
});

test('analog pins are sampled 20 times a second, even after the initial reset', async () => {
  const stage = await openLink();
  const { io } = await stage.up();
  const samples: number[] = [];
  io.pinMode(0, io.MODES.ANALOG);
  io.analogRead(0, () => samples.push(stage.time.nowMs()));
  await stage.time.pass(1000);
  expect(samples).toHaveLength(20);
});

test('an analog pin that the firmware does not support causes a clear error', async () => {
  const stage = await openLink();
  const { io } = await stage.up();
  expect(() => io.pinMode(7, io.MODES.ANALOG)).toThrowErrorMatchingInlineSnapshot(
    `[Error: its firmware supports analog pins A0 to A5, but not A7; update it with roost flash --arduino]`,
  );
});

test('A7 of a Nano is measured', async () => {
  const stage = await openLink(GUARDED, { ...ROOST, pins: 22 });
  const { io } = await stage.up();
  const samples: number[] = [];
  stage.arduino.setVolts(7, 5);
  io.pinMode(7, io.MODES.ANALOG);
  io.analogRead(7, (value) => samples.push(value));
  await stage.time.pass(100);
  expect(samples).toContain(1023);
});
