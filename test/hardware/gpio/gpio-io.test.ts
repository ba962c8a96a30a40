import five from 'johnny-five';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Level } from '../../../hardware/board/board.ts';
import { GpioIo } from '../../../hardware/gpio/gpio-io.ts';
import { FakeClock } from '../../support/clock.ts';
import { openGpioWorld } from './open-world.ts';

const RELAY = 17;
const CONTACT = 22;

async function stage() {
  const gpiox = await openGpioWorld();
  onTestFinished(() => gpiox.dispose());
  const time = new FakeClock();
  const errors: string[] = [];
  const exits: (() => void)[] = [];
  const changes: (readonly [pin: number, level: Level | null])[] = [];
  gpiox.onPin = (pin, level) => changes.push([pin, level]);
  const io = new GpioIo({
    binding: gpiox.binding,
    clock: time,
    makeTimer: time.makeTimer,
    atExit(act) {
      exits.push(act);
      return () => exits.splice(exits.indexOf(act), 1);
    },
  });
  io.on('trouble', (text: string) => errors.push(text));
  return { gpiox, time, io, troubles: errors, exits, changes };
}

/** The contact is an input with a pull-up, whose levels go to `seen`. */
async function reading() {
  const parts = await stage();
  const seen: number[] = [];
  parts.io.pinMode(CONTACT, parts.io.MODES.PULLUP);
  parts.io.digitalRead(CONTACT, (value) => seen.push(value));
  return { ...parts, seen };
}

async function withBoard() {
  const parts = await stage();
  const options = { io: parts.io, repl: false, debug: false, sigint: false };
  const board = new five.Board(options);
  await new Promise<void>((resolve) => board.on('ready', () => resolve()));
  return { ...parts, board };
}

describe('outputs', () => {
  test('a Relay of johnny-five, which sets no mode, switches its pin', async () => {
    const { board, changes } = await withBoard();
    const relay = new five.Relay({ pin: 'GPIO17', board } as never);
    expect(changes).toEqual([]);
    relay.open();
    relay.close();
    relay.open();
    expect(changes).toEqual([
      [RELAY, 'low'],
      [RELAY, 'high'],
      [RELAY, 'low'],
    ]);
  });

  test('an output starts with the level of its first write, whatever its mode was set to before', async () => {
    const { io, changes } = await stage();
    io.pinMode(RELAY, io.MODES.OUTPUT);
    expect(changes).toEqual([]);
    io.digitalWrite(RELAY, 1);
    io.pinMode(RELAY, io.MODES.OUTPUT);
    expect(changes).toEqual([[RELAY, 'high']]);
  });

  test('an output can be read back', async () => {
    const { io, time } = await stage();
    const seen: number[] = [];
    io.digitalWrite(RELAY, 1);
    io.digitalRead(RELAY, (value) => seen.push(value));
    await time.pass(10);
    io.digitalWrite(RELAY, 0);
    await time.pass(10);
    expect(seen).toEqual([1]);
    expect(io.pins[RELAY]!.value).toBe(0);
  });
});

describe('inputs', () => {
  test.each([
    ['driven high', 'high', 1],
    ['driven low', 'low', 0],
  ] as const)('%s reads the same whatever the pull', async (_what, level, value) => {
    for (const mode of ['INPUT', 'PULLUP', 'PULLDOWN'] as const) {
      const { io, gpiox, time } = await stage();
      gpiox.drive(CONTACT, level);
      io.pinMode(CONTACT, io.MODES[mode]);
      const seen: number[] = [];
      io.digitalRead(CONTACT, (value) => seen.push(value));
      await time.pass(20);
      expect(seen, mode).toEqual([value]);
    }
  });

  test('a floating pin reads the level of its pull resistor', async () => {
    const { io, gpiox, time } = await stage();
    const seen: [string, number][] = [];
    for (const [pin, mode] of [
      [22, io.MODES.PULLUP],
      [23, io.MODES.PULLDOWN],
    ] as const) {
      io.pinMode(pin, mode);
      io.digitalRead(pin, (value) => seen.push([`GPIO${pin}`, value]));
    }
    await time.pass(50);
    gpiox.drive(22, 'low');
    gpiox.drive(23, 'high');
    await time.pass(50);
    gpiox.drive(22, null);
    gpiox.drive(23, null);
    await time.pass(50);
    expect(seen).toEqual([
      ['GPIO22', 1],
      ['GPIO23', 0],
      ['GPIO22', 0],
      ['GPIO23', 1],
      ['GPIO22', 1],
      ['GPIO23', 0],
    ]);
  });

  test('a Switch of johnny-five gets its pull-up, and sees the contact', async () => {
    const { board, gpiox, time } = await withBoard();
    const contact = new five.Switch({ pin: 'GPIO22', board } as never);
    await time.pass(50);
    expect(contact.isClosed).toBe(false);
    gpiox.drive(CONTACT, 'low');
    await time.pass(50);
    expect(contact.isClosed).toBe(true);
    gpiox.drive(CONTACT, null);
    await time.pass(50);
    expect(contact.isOpen).toBe(true);
  });

  test('a low level written to an input switches its pull off, as on an Arduino', async () => {
    const { io, time } = await stage();
    const seen: number[] = [];
    io.pinMode(CONTACT, io.MODES.INPUT);
    io.digitalWrite(CONTACT, 1);
    io.digitalRead(CONTACT, (value) => seen.push(value));
    await time.pass(50);
    io.digitalWrite(CONTACT, 0);
    await time.pass(50);
    expect(seen).toEqual([1, 0]);
  });

  test('an input is requested once, with the pull that it has when it is first read', async () => {
    const { io, gpiox, time } = await stage();
    const seen: number[] = [];
    io.pinMode(CONTACT, io.MODES.INPUT);
    io.digitalWrite(CONTACT, 1);
    expect(gpiox.open).toEqual([]);
    io.digitalRead(CONTACT, (value) => seen.push(value));
    expect(gpiox.open).toEqual([CONTACT]);
    await time.pass(1);
    expect(seen).toEqual([1]);
  });

  test('each change is reported once, on its edge, and never synchronously', async () => {
    const { io, gpiox, time } = await stage();
    const seen: [number, number][] = [];
    io.pinMode(CONTACT, io.MODES.PULLUP);
    io.digitalRead(CONTACT, (value) => seen.push([time.nowMs(), value]));
    expect(seen).toEqual([]);
    await time.pass(12);
    gpiox.drive(CONTACT, 'low');
    await gpiox.arrived();
    expect(seen).toHaveLength(1);
    await time.pass(51);
    gpiox.drive(CONTACT, null);
    await gpiox.arrived();
    await time.pass(500);
    expect(seen).toEqual([
      [0, 1],
      [12, 0],
      [63, 1],
    ]);
  });

  test('a change whose edge is lost is found within 50 ms', async () => {
    const { gpiox, time, seen } = await reading();
    await time.pass(12);
    gpiox.loseEdges();
    gpiox.drive(CONTACT, 'low');
    await gpiox.arrived();
    await time.pass(50);
    expect(seen).toEqual([1, 0]);
  });

  test('the last report of a bouncing contact has its final level', async () => {
    const { gpiox, time, seen } = await reading();
    await time.pass(12);
    for (const level of ['low', null, 'low', null, 'low'] as const) gpiox.drive(CONTACT, level);
    await gpiox.arrived();
    await time.pass(10);
    expect(seen).toEqual([1, 0]);
  });

  test('an edge that comes after close() wakes nothing', async () => {
    const { io, gpiox, time, seen } = await reading();
    await time.pass(12);
    gpiox.drive(CONTACT, 'low');
    await io.close();
    await gpiox.arrived();
    expect(time.pending).toBe(0);
    await time.pass(500);
    expect(seen).toEqual([1]);
  });

  test('a listener that is added later also receives the level', async () => {
    const { io, time } = await stage();
    const seen: string[] = [];
    io.pinMode(CONTACT, io.MODES.PULLUP);
    io.digitalRead(CONTACT, (value) => seen.push(`first ${value}`));
    await time.pass(50);
    io.digitalRead(CONTACT, (value) => seen.push(`second ${value}`));
    await time.pass(50);
    expect(seen).toEqual(['first 1', 'first 1', 'second 1']);
  });

  test('a pin switches from output to input and back, and is never held twice', async () => {
    const { io, gpiox } = await stage();
    io.digitalWrite(CONTACT, 1);
    io.pinMode(CONTACT, io.MODES.PULLUP);
    expect(gpiox.level(CONTACT)).toBe(null);
    io.pinMode(CONTACT, io.MODES.OUTPUT);
    expect(gpiox.open).toEqual([]);
    io.digitalWrite(CONTACT, 0);
    expect(gpiox.level(CONTACT)).toBe('low');
    expect(gpiox.open).toEqual([CONTACT]);
  });

  test('no pin is polled while there is no listener', async () => {
    const { io, time } = await stage();
    io.pinMode(CONTACT, io.MODES.PULLUP);
    io.digitalWrite(RELAY, 0);
    expect(time.pending).toBe(0);
  });
});

describe('shutdown', () => {
  const writes = { closesHigh: [0, 1], closesLow: [1, 0] } as const;

  test.each([
    ['high', writes.closesHigh, 'low'],
    ['low', writes.closesLow, 'high'],
  ] as const)(
    'close() opens an active-%s relay, and releases all pins',
    async (_, levels, open) => {
      const { io, gpiox, time, exits } = await stage();
      for (const level of levels) io.digitalWrite(RELAY, level);
      io.digitalRead(CONTACT, () => {});
      await io.close();
      expect(gpiox.level(RELAY)).toBe(open);
      expect(gpiox.open).toEqual([]);
      expect(time.pending).toBe(0);
      expect(exits).toEqual([]);
    },
  );

  test('process exit opens the relay', async () => {
    const { io, gpiox, exits } = await stage();
    io.digitalWrite(RELAY, 0);
    io.digitalWrite(RELAY, 1);
    for (const act of exits) act();
    expect(gpiox.level(RELAY)).toBe('low');
  });

  test('no pin is written, read or acquired after close()', async () => {
    const { io, gpiox, time, changes } = await stage();
    io.digitalWrite(RELAY, 0);
    await io.close();
    io.digitalWrite(RELAY, 1);
    io.digitalWrite(5, 1);
    io.pinMode(6, io.MODES.PULLUP);
    io.digitalRead(6, () => {});
    await io.close();
    expect(changes).toEqual([[RELAY, 'low']]);
    expect(gpiox.open).toEqual([]);
    expect(time.pending).toBe(0);
  });

  test('listens for the exit of the real process by default, until close()', async () => {
    const before = process.listenerCount('exit');
    const { gpiox, time } = await stage();
    const io = new GpioIo({ binding: gpiox.binding, clock: time, makeTimer: time.makeTimer });
    expect(process.listenerCount('exit')).toBe(before + 1);
    await io.close();
    expect(process.listenerCount('exit')).toBe(before);
  });
});

describe('trouble', () => {
  test('a pin held by another process is reported once, and all outputs are switched off', async () => {
    const { io, gpiox, time, troubles: errors } = await stage();
    gpiox.occupy(CONTACT);
    io.digitalWrite(RELAY, 0);
    io.digitalWrite(RELAY, 1);
    io.pinMode(CONTACT, io.MODES.PULLUP);
    io.digitalRead(CONTACT, () => {});
    io.digitalRead(CONTACT, () => {});
    // Not from within the call.
    expect(errors).toEqual([]);
    expect(gpiox.level(RELAY)).toBe('low');
    await time.pass(50);
    expect(errors).toEqual([expect.stringMatching(/GPIO22.*gpioinfo/)]);
    expect(gpiox.level(RELAY)).toBe('low');
    io.digitalWrite(RELAY, 1);
    expect(gpiox.level(RELAY)).toBe('low');
  });

  test('a pin that becomes unreadable is reported', async () => {
    const { gpiox, time, troubles: errors, seen } = await reading();
    await time.pass(20);
    gpiox.breakReads(CONTACT);
    await time.pass(100);
    expect(errors).toHaveLength(1);
    expect(seen).toEqual([1]);
    expect(time.pending).toBe(0);
  });

  test('errors are not reported after close()', async () => {
    const { io, gpiox, time, troubles: errors } = await stage();
    gpiox.occupy(CONTACT);
    io.digitalRead(CONTACT, () => {});
    await io.close();
    await time.pass(50);
    expect(errors).toEqual([]);
    expect(time.pending).toBe(0);
  });

  test('an unsupported operation is an error that names an alternative', async () => {
    const { io } = await stage();
    expect(() => io.pinMode(5, io.MODES.PWM)).toThrowErrorMatchingInlineSnapshot(
      `[Error: cannot use GPIO5 for analog input or PWM on a Raspberry Pi; measure voltage and current with an INA219 (hwmon), and configure the motors without pwm]`,
    );
    expect(() => io.pwmWrite(5)).toThrowErrorMatchingInlineSnapshot(
      `[Error: cannot use GPIO5 for analog input or PWM on a Raspberry Pi; measure voltage and current with an INA219 (hwmon), and configure the motors without pwm]`,
    );
    expect(() => io.analogWrite(5)).toThrow(/GPIO5/);
    expect(() => io.analogRead(0)).toThrow(/^cannot use A0 .*INA219/);
  });

  test.each(['GPIO1', 'GPIO28', 'D5', 1, 28, 2.5, ''])('%j is no pin', async (pin) => {
    const { io } = await stage();
    expect(() => io.normalize(pin)).toThrowErrorMatchingSnapshot();
  });

  test.each(['GPIO2', 'GPIO27', 2, 27])('%s is a pin', async (pin) => {
    const { io } = await stage();
    expect(io.normalize(pin)).toBe(Number(String(pin).replace('GPIO', '')));
  });
});
