/** A pad on the bench: manually switched power always ends, even if the operator forgets it. */

import { expect, test } from 'vitest';
import type { DeadManResult } from '../../../../tools/bench/boards/pad-bench.ts';
import { PAD_PI, PAD_UNO } from '../../../hardware/pad/boards.ts';
import { gpioPadOnBench, padOnBench } from './stage.ts';

test('the relay closes for the given time, without tripping the dead-man switch', async () => {
  const { bench, time, world } = await padOnBench();
  expect(bench.closeRelay(5000)).toBeNull();
  await time.pass(300);
  expect(world.contactsClosed()).toBe(true);
  expect(bench.readings()).toMatchObject({
    relay: { closed: true, remainingMs: expect.closeTo(4700, -2), trouble: null },
    feedback: { pin: 'D9', level: 'low', closed: true },
    current: { amps: expect.closeTo(1, 1) },
  });
  await time.pass(4400);
  expect(world.contactsClosed()).toBe(true);
  await time.pass(300);
  expect(world.contactsClosed()).toBe(false);
  const { board, relay } = bench.readings();
  expect(board.deadMan.state).toMatchObject({ trips: 0, granted: false });
  expect(relay).toMatchObject({ closed: false, remainingMs: 0 });
  await bench.close();
});

test('the relay opens after the given time even if the process is frozen', async () => {
  const { bench, time, arduino, world } = await padOnBench();
  bench.closeRelay(1000);
  await time.pass(10);
  const grants = arduino.heard.filter((hex) => hex.startsWith('f00b02'));
  const last = grants.at(-1)!;
  const forMs =
    Number.parseInt(last.slice(8, 10), 16) | (Number.parseInt(last.slice(10, 12), 16) << 7);
  expect(forMs).toBe(1000);
  await time.pass(990);
  expect(world.relayClosed()).toBe(false);
  await bench.close();
});

test('the relay opens on command, on exit, and when the board is lost', async () => {
  for (const end of ['open', 'close', 'unplug'] as const) {
    const { bench, time, arduino, world } = await padOnBench();
    bench.closeRelay(10_000);
    await time.pass(100);
    expect(world.contactsClosed()).toBe(true);
    if (end === 'open') bench.openRelay();
    else if (end === 'close') void bench.close();
    else arduino.unplug();
    await time.pass(50);
    expect(bench.readings().relay.closed).toBe(false);
    if (end !== 'unplug') expect(world.contactsClosed()).toBe(false);
    else expect(() => bench.closeRelay(1000)).toThrow(/\/dev\/ttyACM0/);
    await bench.close();
  }
});

test('an overcurrent opens the relay', async () => {
  const { bench, time, world, notices } = await padOnBench();
  world.loadAmps = 4;
  bench.closeRelay(10_000);
  await time.pass(400);
  expect(world.contactsClosed()).toBe(false);
  expect(notices.at(-1)).toMatchInlineSnapshot(
    `"relay opened because the current (4.00 A) exceeded maxAmps"`,
  );
  await bench.close();
});

test('a relay that is welded is not closed', async () => {
  const { bench, time, world } = await padOnBench();
  world.isWelded = true;
  world.settle();
  await time.pass(200);
  expect(bench.closeRelay(1000)).toMatchInlineSnapshot(
    `"the feedback contact reports that it is already closed, so it may be welded"`,
  );
  expect(bench.readings().relay).toMatchObject({ closed: false, trouble: 'welded' });
  expect(world.relayClosed()).toBe(false);
  await bench.close();
});

async function silence(
  hasFeedback: boolean,
): Promise<{ found: DeadManResult; closedAfter: boolean }> {
  const feedback = hasFeedback ? PAD_UNO.relay.feedback : null;
  const stage = await padOnBench({ ...PAD_UNO, relay: { ...PAD_UNO.relay, feedback } });
  const { bench, time, world } = stage;
  bench.closeRelay(10_000);
  await time.pass(300);
  let found: DeadManResult | null = null;
  void bench.testDeadMan().then((result) => {
    found = result;
  });
  await time.pass(1900);
  expect(world.contactsClosed()).toBe(true);
  expect(found).toBeNull();
  await time.pass(300);
  const closedAfter = world.contactsClosed();
  await bench.close();
  return { found: found!, closedAfter };
}

test('the dead-man test measures when the feedback and the firmware report the open relay', async () => {
  const { found, closedAfter } = await silence(true);
  expect(found).toEqual({
    openedMs: expect.closeTo(2030, -2),
    reportedMs: expect.closeTo(2000, -2),
  } satisfies DeadManResult);
  expect(closedAfter).toBe(false);
});

test("without feedback, the dead-man test relies on the firmware's report", async () => {
  const { found } = await silence(false);
  // Nobody has seen anything.
  expect(found).toEqual({
    openedMs: null,
    reportedMs: expect.closeTo(2000, -2),
  } satisfies DeadManResult);
});

test('the dead-man test detects a relay that stays closed', async () => {
  const { bench, time, world } = await padOnBench();
  bench.closeRelay(10_000);
  await time.pass(300);
  world.isWelded = true;
  let found: DeadManResult | null = null;
  void bench.testDeadMan().then((result) => {
    found = result;
  });
  await time.pass(5500);
  expect(found).toBeNull();
  await time.pass(1000);
  expect(found).toEqual({
    openedMs: null,
    reportedMs: expect.closeTo(2000, -2),
  } satisfies DeadManResult);
  await bench.close();
});

test('the dead-man test can be canceled', async () => {
  const { bench, time } = await padOnBench();
  bench.closeRelay(10_000);
  await time.pass(300);
  let found: DeadManResult | null = null;
  void bench.testDeadMan().then((result) => {
    found = result;
  });
  await time.pass(100);
  bench.openRelay();
  await time.pass(1);
  expect(found).toEqual({ openedMs: null, reportedMs: null } satisfies DeadManResult);
  await bench.close();
});

const PULSE = 23;

test('a Raspberry Pi sends pulses while the relay is closed, but not during the dead-man test', async () => {
  const { bench, time, io, world } = await gpioPadOnBench();
  const pulses = (): number => io.writes.filter(({ pin }) => pin === PULSE).length;
  expect(bench.closeRelay(3000)).toBeNull();
  await time.pass(1000);
  expect(world.contactsClosed()).toBe(true);
  expect(pulses()).toBeGreaterThan(8);
  let found: DeadManResult | null = null;
  void bench.testDeadMan().then((result) => {
    found = result;
  });
  await time.pass(700);
  const silent = pulses();
  await time.pass(1000);
  expect(pulses()).toBe(silent);
  // Nobody opens it here: there is no timer in the test.
  expect(found).toBeNull();
  await time.pass(2000);
  expect(found).toEqual({ openedMs: null, reportedMs: null } satisfies DeadManResult);
  expect(world.contactsClosed()).toBe(false);
  await bench.close();
});

test('a Raspberry Pi without feedback waits long enough for the user to hear the relay open', async () => {
  const { bench, time, world } = await gpioPadOnBench({
    ...PAD_PI,
    relay: { ...PAD_PI.relay, feedback: null },
  });
  bench.closeRelay(5000);
  await time.pass(300);
  void bench.testDeadMan();
  world.setContact(true);
  await time.pass(2500);
  expect(world.contactsClosed()).toBe(true);
  await time.pass(1000);
  expect(world.contactsClosed()).toBe(false);
  await bench.close();
});
