/** A board is lost in every way there is, comes back, and nothing is left at the end. */

import { expect, test } from 'vitest';
import { countTimers } from '../../support/timers.ts';
import { ROOST } from '../fake-arduino.ts';
import { ARM, GUARDED, openHungLink, openLink, openStage, writesOf } from './stage.ts';

const HUNG = 'the board at /dev/ttyACM0 has stopped responding';
const RESET = 'the board at /dev/ttyACM0 was reset';

test('a hung board is down within 2 s, is reported once, and is up when it responds', async () => {
  const stage = await openLink();
  await stage.up();
  await stage.time.pass(10_000);
  stage.arduino.hang();
  await stage.time.pass(2000);
  expect(stage.downs).toEqual([HUNG]);
  expect(stage.link.live).toBeNull();
  await stage.time.pass(60_000);
  expect(stage.downs).toHaveLength(2);
  stage.arduino.hang(false);
  await stage.up();
  expect(stage.ups).toHaveLength(2);
});

test('an unplugged board is down immediately, drops writes, and is up when it returns', async () => {
  const stage = await openLink();
  const { io, board, deadMan } = await stage.up();
  stage.arduino.unplug();
  expect(stage.downs).toMatchInlineSnapshot(`
    [
      "serial port /dev/ttyACM0 was disconnected; check the cable",
    ]
  `);
  io.digitalWrite(8, 1);
  board.digitalWrite(13, 1);
  deadMan.grant(1000);
  await stage.time.pass(20_000);
  expect(stage.downs).toHaveLength(2);
  expect(stage.downs[1]).toMatchInlineSnapshot(`"there is no port /dev/ttyACM0"`);
  stage.arduino.plug();
  const before = stage.arduino.heard.length;
  const live = await stage.up();
  expect(live.io).not.toBe(io);
  io.digitalWrite(8, 1);
  await stage.time.pass(100);
  expect(stage.arduino.heard.slice(before).join(' ')).not.toMatch(/f50801/);
  expect(writesOf(stage, ARM)).toHaveLength(2);
});

test('a port failure is reported with the system’s error message', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.breakPort('some odd trouble');
  await stage.time.pass(10);
  expect(stage.downs).toMatchInlineSnapshot(`
    [
      "serial port /dev/ttyACM0 failed: some odd trouble",
    ]
  `);
  await stage.up();
});

test('a board that resets is immediately set up and armed again on the same port', async () => {
  const stage = await openLink();
  await stage.up();
  await stage.time.pass(5000);
  stage.arduino.reset();
  await stage.time.pass(200);
  expect(stage.downs).toEqual([RESET]);
  expect(stage.ups).toHaveLength(2);
  expect(stage.arduino.openings).toBe(1);
  expect(writesOf(stage, ARM)).toHaveLength(2);
});

test('a reset with a lost startup message is detected from the disarmed dead-man switch', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.resetUnheard();
  await stage.time.pass(1000);
  expect(stage.downs).toEqual([RESET]);
  expect(stage.link.live?.deadMan.state()?.armed).toBe(true);
});

test('a late reply to a handshake query does not count as a reset', async () => {
  const stage = await openHungLink();
  await stage.time.pass(1200);
  stage.arduino.hang(false);
  // Three questions wait in the board's buffer, and all are answered.
  for (let i = 0; i < 3; i++) stage.arduino.sayHello();
  await stage.up();
  await stage.time.pass(5000);
  expect(stage.downs).toEqual([]);
});

test('a late firmware report from the handshake does not count as a reset', async () => {
  const stage = await openHungLink();
  await stage.time.pass(1200);
  stage.arduino.hang(false);
  await stage.up();
  stage.arduino.sayHello();
  await stage.time.pass(500);
  expect(stage.downs).toEqual([]);
  expect(stage.ups).toHaveLength(1);
});

test('an unsolicited firmware report counts as a reset, even just after the handshake', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.reset();
  await stage.time.pass(500);
  expect(stage.downs).toEqual([RESET]);
});

test('boot loader output before the first reply does not count as line noise', async () => {
  const stage = await openHungLink();
  await stage.time.pass(600);
  stage.arduino.noise(new Uint8Array(200).fill(0xaa));
  stage.arduino.hang(false);
  await stage.up();
  await stage.time.pass(1000);
  expect(stage.downs).toEqual([]);
});

test('a port that closes slowly is not reopened until it has closed', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.closesWithinMs = 700;
  stage.arduino.hang();
  await stage.time.pass(3000);
  stage.arduino.hang(false);
  await stage.up();
  expect(stage.downs).toEqual([HUNG]);
});

test('a port that never closes is given up after a second', async () => {
  const stage = await openStage();
  await stage.up();
  stage.arduino.closesWithinMs = 1_000_000;
  let isClosed = false;
  const closed = stage.link.close().then(() => {
    isClosed = true;
  });
  await stage.time.pass(999);
  expect(isClosed).toBe(false);
  await stage.time.pass(1);
  await closed;
});

test('closing during the retry delay leaves no timer', async () => {
  const stage = await openStage(GUARDED, ROOST, (arduino) => arduino.unplug());
  await stage.time.pass(10_000);
  await stage.link.close();
  expect(stage.time.pending).toBe(0);
});

test.each([false, true])('no system timer is left behind (board hung: %s)', async (hangs) => {
  const timers = countTimers();
  const stage = await openStage(GUARDED, ROOST, (arduino) => arduino.hang(hangs));
  await stage.time.pass(1000);
  expect(stage.arduino.openings).toBe(1);
  expect(timers()).toBe(0);
  await stage.link.close();
  expect(timers()).toBe(0);
});

test('closing releases a port that is still being opened', async () => {
  const stage = await openStage(GUARDED, ROOST, (arduino) => {
    arduino.opensWithinMs = 500;
  });
  await stage.time.pass(100);
  const closed = stage.link.close();
  await stage.time.pass(1000);
  await closed;
  expect(stage.arduino.openings).toBe(1);
  expect(stage.arduino.isOpen).toBe(false);
  expect(stage.time.pending).toBe(0);
});

test('a long-absent board is retried every 5 s, and a newly lost one immediately', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.unplug();
  await stage.time.pass(60_000);
  stage.arduino.plug();
  await stage.up();
  await stage.time.pass(5000);
  stage.arduino.unplug();
  await stage.time.pass(100);
  stage.arduino.plug();
  await stage.time.pass(300);
  expect(stage.link.live).not.toBeNull();
  // Just up again, and gone: no hurry.
  stage.arduino.unplug();
  await stage.time.pass(100);
  stage.arduino.plug();
  await stage.time.pass(300);
  expect(stage.link.live).toBeNull();
  await stage.up();
});

test('a few bytes of garbage are ignored', async () => {
  const stage = await openLink();
  await stage.up();
  stage.arduino.noise(Uint8Array.of(0, 0x7f, 0xf0, 0x79, 0xf7, 0xc3, 0xf0, 0x6e, 0x40, 0, 0xf7));
  await stage.time.pass(3000);
  expect(stage.downs).toEqual([]);
});

test('heavy line noise takes the link down until the line is quiet again', async () => {
  const stage = await openLink();
  await stage.up();
  let state = 7;
  for (let i = 0; i < 200; i++) {
    const bytes = Uint8Array.from({ length: 20 }, () => {
      state = (state * 1_103_515_245 + 12_345) >>> 0;
      return state >>> 16;
    });
    stage.arduino.noise(bytes);
    await stage.time.pass(5);
  }
  expect(stage.downs[0]).toMatchInlineSnapshot(
    `"the connection to the board at /dev/ttyACM0 is corrupting data; check the cable"`,
  );
  await stage.up();
  await stage.time.pass(3000);
  expect(stage.link.live).not.toBeNull();
});

test('a process that was frozen does not treat the board as lost', async () => {
  const stage = await openLink();
  await stage.up();
  for (let i = 0; i < 4; i++) await stage.time.freeze(20_000);
  await stage.time.pass(1000);
  expect(stage.downs).toEqual([]);
});

test('a process that was frozen does not treat a starting board as unresponsive', async () => {
  const stage = await openLink();
  stage.arduino.hang();
  await stage.time.pass(1000);
  await stage.time.freeze(20_000);
  stage.arduino.hang(false);
  await stage.up();
  expect(stage.downs).toEqual([]);
});

test('a board with fewer pins than its model is reported', async () => {
  const stage = await openLink(GUARDED, { ...ROOST, pins: 8 });
  await stage.time.pass(1000);
  expect(stage.downs[0]).toMatchInlineSnapshot(
    `"the board at /dev/ttyACM0 has only 8 pins, too few for model uno"`,
  );
});

test('closing before the port is open leaks nothing', async () => {
  const stage = await openStage();
  await stage.link.close();
  await stage.time.pass(10_000);
  expect(stage.ups).toEqual([]);
  stage.arduino.off();
  expect(stage.time.pending).toBe(0);
});

test('closing revokes the grant, and releases the port', async () => {
  const stage = await openStage();
  const { deadMan, io } = await stage.up();
  deadMan.grant(2000);
  io.digitalWrite(8, 1);
  expect(stage.arduino.level(8)).toBe('high');
  await stage.link.close();
  expect(stage.arduino.level(8)).toBe('low');
  expect(stage.arduino.isOpen).toBe(false);
});

test('the link adds no signal listeners, and does not read from the terminal', async () => {
  const stage = await openLink();
  const before = process.listenerCount('SIGINT') + process.listenerCount('exit');
  await stage.up();
  expect(process.listenerCount('SIGINT') + process.listenerCount('exit')).toBe(before);
});
