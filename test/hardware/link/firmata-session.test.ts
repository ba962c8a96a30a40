/** A board is not used until its dead-man is armed exactly as planned. */

import { expect, test } from 'vitest';
import { type FakeArduino, ROOST } from '../fake-arduino.ts';
import { ARM, GUARDED, openLink } from './stage.ts';

const QUERY_CAPABILITIES = 'f06bf7';
/** As `ARM`, with a timeout of 4048 ms instead of 2000 ms. */
const ARM_LONGER = 'f00b010800501ff7';

/** Rewrites each message to the board, as hexadecimal digits. An empty text is a lost message. */
function disturb(rewrite: (message: string) => string) {
  return (arduino: FakeArduino): void => {
    const { openPort } = arduino;
    Object.assign(arduino, {
      async openPort(path: string) {
        const port = await openPort(path);
        const write = port.write.bind(port);
        port.write = (bytes, done) =>
          write(Buffer.from(rewrite(Buffer.from(bytes).toString('hex')), 'hex'), done);
        return port;
      },
    });
  };
}

test('a lost command to arm the dead-man is repeated on the same connection', async () => {
  let arms = 0;
  const { up, arduino, downs } = await openLink(
    GUARDED,
    ROOST,
    disturb((message) => (message === ARM && ++arms === 1 ? '' : message)),
  );
  const { deadMan } = await up();
  expect(deadMan.state()).toMatchObject({ armed: true, guardedPins: 1 });
  expect({ arms, openings: arduino.openings, downs }).toEqual({
    arms: 2,
    openings: 1,
    downs: [],
  });
});

test.each([
  ['never arms its dead-man', ARM, ''],
  ['arms its dead-man with another timeout', ARM, ARM_LONGER],
  ['never lists its pins', QUERY_CAPABILITIES, ''],
])('a board that %s is down until it behaves', async (_, original, replacement) => {
  let isDisturbed = true;
  const { time, up, ups, downs } = await openLink(
    GUARDED,
    ROOST,
    disturb((message) => (isDisturbed && message === original ? replacement : message)),
  );
  await time.pass(10_000);
  expect(ups).toEqual([]);
  expect(downs).toMatchSnapshot();
  isDisturbed = false;
  expect((await up()).deadMan.state()).toMatchObject({ armed: true, timeoutMs: 2000 });
});

test('a board that guards only one of two pins is not used', async () => {
  const { time, ups, downs } = await openLink(
    { ...GUARDED, guarded: [...GUARDED.guarded, { pin: 'D9', safe: 'low' }] },
    ROOST,
    disturb((message) => (message === ARM ? '' : message)),
  );
  await time.pass(10_000);
  expect(ups).toEqual([]);
  expect(downs).toHaveLength(1);
});

test('an error while a message is handled takes the board down and its outputs off', async () => {
  const { time, up, arduino, downs, link } = await openLink();
  const { io, deadMan } = await up();
  deadMan.grant(2000);
  io.digitalWrite(8, 1);
  io.pinMode(2, io.MODES.INPUT);
  io.digitalRead(2, (level) => {
    if (level === 1) throw new Error('unexpected level');
  });
  await time.pass(10);
  expect(arduino.level(8)).toBe('high');
  arduino.drive(2, 'high');
  await time.pass(1);
  expect(link.live).toBeNull();
  expect(downs).toMatchInlineSnapshot(`
    [
      "the board at /dev/ttyACM0 sent invalid data (unexpected level)",
    ]
  `);
  await time.pass(2000);
  expect(arduino.level(8)).toBe('low');
});

test('a pulse dead-man on an Arduino pulses while granted, and stops when the link closes', async () => {
  const { time, up, arduino, link } = await openLink({
    model: 'uno',
    deadMan: { kind: 'pulse', pin: 'D7', everyMs: 100 },
    guarded: [],
  });
  const { deadMan } = await up();
  let edges = 0;
  arduino.onPin = (pin) => {
    if (pin === 7) edges += 1;
  };
  await time.pass(1000);
  expect(edges).toBe(0);
  deadMan.grant(2000);
  await time.pass(1000);
  expect(edges).toBeGreaterThanOrEqual(10);
  await Promise.all([link.close(), time.pass(1)]);
  expect(arduino.level(7)).toBe('low');
  expect(time.pending).toBe(0);
});
