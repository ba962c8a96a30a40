/** I2C trouble: absent devices, a stuck bus, and requests beyond the limits. */

import { describe, expect, it } from 'vitest';
import { ArduinoRig, LOW, say } from './stage.ts';

const CONFIG = [0xf0, 0x78, 0, 0, 0xf7];
const read = (address: number, count: number, always = false) => [
  ...[0xf0, 0x76, address, always ? 0x10 : 0x08, 2, 0],
  ...[count & 0x7f, count >> 7, 0xf7],
];

/** Strings and replies that it has said since the last call. */
function said(rig: ArduinoRig): string[] {
  const text = rig.heard.splice(0);
  const messages: string[] = [];
  for (let at = 0; at < text.length; at += 1) {
    if (text[at] !== 0xf0) continue;
    const end = text.indexOf(0xf7, at);
    const pairs: number[] = [];
    for (let i = at + 2; i + 1 < end; i += 2) pairs.push(text[i]! | (text[i + 1]! << 7));
    if (text[at + 1] === 0x71) messages.push(String.fromCharCode(...pairs));
    if (text[at + 1] === 0x77) messages.push(`reply ${pairs.join(' ')}`);
  }
  return messages;
}

/** What it says within `ms` after a message. */
function ask(rig: ArduinoRig, message: number[], ms = 20): string[] {
  rig.send(message);
  rig.pass(ms);
  return said(rig);
}

function withBus(): ArduinoRig {
  const rig = new ArduinoRig();
  rig.send(CONFIG);
  rig.heard.length = 0;
  return rig;
}

describe('a device that is absent', () => {
  it('gives an empty reply and a string', () => {
    const rig = withBus();
    expect(ask(rig, read(0x41, 2))).toMatchInlineSnapshot(`
      [
        "I2C: Too few bytes received",
        "reply 65 2",
      ]
    `);
    expect(ask(rig, [0xf0, 0x76, 0x41, 0, 5, 0, 1, 0, 0xf7])).toMatchInlineSnapshot(`
      [
        "I2C: no device answers",
      ]
    `);
    expect(ask(rig, [0xf0, 0x76, 0x41, 8, 1, 0, 0xf7])).toMatchInlineSnapshot(`
      [
        "I2C: Too few bytes received",
        "reply 65 0",
      ]
    `);
  });

  it('is reported when it was present before', () => {
    const rig = withBus();
    rig.arduino.attach(0x40, { write: () => {}, read: () => Uint8Array.of(1, 255) });
    rig.send(read(0x40, 2));
    rig.pass(20);
    rig.arduino.detach(0x40);
    expect(ask(rig, read(0x40, 2))).toMatchInlineSnapshot(`
      [
        "reply 64 2 1 255",
        "I2C: Too few bytes received",
        "reply 64 2",
      ]
    `);
  });
});

describe('a bus with a wire at ground', () => {
  it('is reported as stuck, and works again afterwards', () => {
    const rig = withBus();
    rig.arduino.attach(0x40, { write: () => {}, read: () => Uint8Array.of(7, 8) });
    rig.arduino.drive('A4', 'low');
    expect(ask(rig, read(0x40, 2), 30)).toMatchInlineSnapshot(`
      [
        "I2C: the bus is stuck",
        "reply 64 2",
      ]
    `);
    rig.arduino.drive('A4', null);
    expect(ask(rig, read(0x40, 2), 30)).toEqual(['reply 64 2 7 8']);
  });
});

describe('requests', () => {
  it('of each kind in the protocol are executed', () => {
    const rig = withBus();
    const written: string[] = [];
    rig.arduino.attach(0x40, {
      write: (bytes) => written.push(Buffer.from(bytes).toString('hex')),
      read: (count) => Uint8Array.from({ length: count }, (_, i) => i),
    });
    // Write; read without a register; without a stop between; the most at once.
    rig.send([0xf0, 0x76, 0x40, 0, 5, 0, 0x7f, 1, 0xf7]);
    rig.send([0xf0, 0x76, 0x40, 8, 3, 0, 0xf7]);
    rig.send([0xf0, 0x76, 0x40, 0x48, 9, 0, 1, 0, 0xf7]);
    rig.pass(20);
    expect(written).toEqual(['05ff', '09']);
    expect(said(rig)).toEqual(['reply 64 0 0 1 2', 'reply 64 9 0']);
    expect(ask(rig, read(0x40, 32), 30)[0]!.split(' ')).toHaveLength(3 + 32);
  });

  it('beyond the limits are refused', () => {
    const rig = withBus();
    rig.send(read(0x40, 33), read(0x40, 0), [0xf0, 0x76, 0, 0x28, 2, 0, 1, 0, 0xf7]);
    for (let address = 1; address < 10; address += 1) rig.send(read(address, 1, true));
    rig.send([0xff]);
    rig.pass(50);
    const strings = said(rig).filter((text) => !/^reply|Too few/.test(text));
    expect(strings).toMatchInlineSnapshot(`
      [
        "I2C: 1 to 32 bytes at once",
        "I2C: 1 to 32 bytes at once",
        "I2C: addresses have 7 bits here",
        "I2C: too many readings",
      ]
    `);
  });

  it('are ignored without a bus, and a guarded pin cannot join the bus', () => {
    const rig = new ArduinoRig();
    rig.heard.length = 0;
    expect(ask(rig, read(0x40, 2))).toEqual([]);
    rig.send(say.arm(18, LOW, 2000), CONFIG);
    rig.pass(20);
    expect(said(rig)).toMatchInlineSnapshot(`
      [
        "I2C: A4 or A5 is guarded",
      ]
    `);
    expect(rig.arduino.level('A4')).toBe('low');
  });

  it('are ignored after a bus pin changes its mode', () => {
    const rig = withBus();
    rig.send(say.mode(19, 1), say.level(19, 1));
    expect(rig.arduino.level('A5')).toBe('high');
    expect(ask(rig, read(0x40, 2))).toEqual([]);
  });
});
