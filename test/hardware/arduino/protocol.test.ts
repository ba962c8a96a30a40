/** Firmata as RoostFirmata speaks it, in the raw bytes of the protocol: what firmata-io does not use is here too. */

import { describe, expect, it } from 'vitest';
import { ArduinoRig, say } from './stage.ts';

/** What it says to a message, as hexadecimal. */
function answer(rig: ArduinoRig, ...message: readonly number[]): string {
  rig.heard.length = 0;
  rig.send(message);
  rig.pass(60);
  return Buffer.from(rig.heard).toString('hex');
}

describe('queries', () => {
  it('return the protocol version and the firmware', () => {
    const rig = new ArduinoRig();
    expect(answer(rig, 0xf9)).toBe('f90206');
    const name = Buffer.from('RoostFirmata', 'utf16le').toString('hex');
    expect(answer(rig, 0xf0, 0x79, 0xf7)).toBe(`f0790102${name}f7`);
  });

  it('return the pin capabilities', () => {
    const digital = (more: string, bus = '') => `00010b010101${more}040e${bus}7501`;
    const [plain, pulse, analog] = [digital(''), digital('0308'), digital('020a')];
    const pins = [
      ...['', '', plain, pulse, plain, pulse, pulse, plain],
      ...[plain, pulse, pulse, pulse, plain, plain],
      ...[analog, analog, analog, analog, digital('020a', '0601'), digital('020a', '0601')],
      // A6 and A7 of a Nano only measure.
      ...['020a', '020a'],
    ];
    const rig = new ArduinoRig();
    expect(answer(rig, 0xf0, 0x6b, 0xf7)).toBe(`f06c${pins.map((pin) => `${pin}7f`).join('')}f7`);
    expect(answer(rig, 0xf0, 0x69, 0xf7)).toBe(`f06a${'7f'.repeat(14)}0001020304050607f7`);
  });

  it('return the state of a pin', () => {
    const rig = new ArduinoRig();
    const state = (pin: number) => answer(rig, 0xf0, 0x6d, pin, 0xf7);
    expect(state(2)).toBe('f06e020000f7');
    expect(state(14)).toBe('f06e0e0200f7');
    expect(state(0)).toBe('f06e007f00f7');
    rig.send(say.mode(2, 11), say.mode(5, 3), say.duty(5, 200), say.mode(13, 1), say.level(13, 1));
    expect(state(2)).toBe('f06e020b01f7');
    expect(state(5)).toBe('f06e05034801f7');
    expect(state(13)).toBe('f06e0d0101f7');
    expect(state(21)).toBe('f06e150200f7');
    expect(state(22)).toBe('');
  });
});

describe('pins', () => {
  it('are all inputs after the start', () => {
    const rig = new ArduinoRig();
    rig.pass(1000);
    expect(rig.changes).toEqual([]);
  });

  it('are inputs again after a system reset', () => {
    const rig = new ArduinoRig();
    rig.send(say.mode(13, 1), say.level(13, 1), [0xc0, 1], [0xd0, 1]);
    expect(rig.arduino.level('D13')).toBe('high');
    rig.send(say.reset());
    expect(rig.arduino.level('D13')).toBeNull();
    expect(answer(rig)).toBe('');
  });

  it('do not accept unsupported operations', () => {
    const rig = new ArduinoRig();
    rig.send(say.mode(13, 3), say.duty(13, 100), say.mode(2, 2), say.mode(1, 1), say.mode(4, 6));
    rig.send(say.level(13, 1), say.level(19, 1), say.level(100, 1), say.mode(100, 1));
    expect(rig.changes).toEqual([]);
  });

  it('clamp a duty value of more than 14 bits to the maximum', () => {
    const rig = new ArduinoRig();
    rig.send(say.mode(5, 3), [0xf0, 0x6f, 5, 100, 0, 0xf7]);
    expect(rig.arduino.duty('D5')).toBeCloseTo(100 / 256, 1);
    rig.send([0xf0, 0x6f, 5, 1, 0, 1, 0xf7]);
    expect(rig.arduino.duty('D5')).toBe(1);
  });

  it('enable the pull-up when 1 is written to an input, and keep it on adjacent writes', () => {
    const rig = new ArduinoRig();
    rig.send(say.mode(3, 1), say.port(0, 0b0100), say.port(0, 0b1000));
    // Pin 2 is pulled up, pin 3 an output, which counts as low.
    expect(answer(rig, 0xd0, 1)).toBe('900400');
    rig.arduino.drive('D2', 'low');
    expect(answer(rig)).toBe('900000');
  });
});

describe('reports', () => {
  it('send digital levels immediately, and then each change within 2 ms', () => {
    const rig = new ArduinoRig();
    rig.send(say.mode(2, 11), say.mode(9, 11));
    expect(answer(rig, 0xd0, 1, 0xd1, 1)).toBe('900400910200');
    const times: number[] = [];
    const { onBytes } = rig.arduino;
    rig.arduino.onBytes = (bytes) => {
      times.push(rig.nowMs);
      onBytes(bytes);
    };
    rig.heard.length = 0;
    const changedMs = rig.nowMs;
    rig.arduino.drive('D9', 'low');
    rig.pass(10);
    expect(Buffer.from(rig.heard).toString('hex')).toBe('910000');
    expect(times.at(-1)! - changedMs).toBeLessThan(2);
    rig.send([0xd1, 0]);
    rig.arduino.drive('D9', 'high');
    expect(answer(rig)).toBe('');
  });

  it('send analog values at the sampling interval', () => {
    const rig = new ArduinoRig();
    rig.arduino.setVolts('A2', 2.5);
    const count = (ms: number) => {
      rig.heard.length = 0;
      rig.pass(ms);
      return rig.heard.filter((byte) => byte === 0xe2).length;
    };
    rig.send([0xc2, 1]);
    expect(count(1900)).toBeGreaterThanOrEqual(99);
    rig.send([0xf0, 0x7a, 100, 0, 0xf7]);
    expect(Math.abs(count(2000) - 20)).toBeLessThanOrEqual(1);
    rig.send([0xf0, 0x7a, 0x68, 7, 0xf7]);
    expect(count(10_000)).toBe(10);
    rig.send([0xf0, 0x7a, 10, 0, 0xf7]);
    expect(Math.abs(count(5000) - 500)).toBeLessThanOrEqual(1);
    // A pin that became an output is none to read from.
    rig.send([0xf0, 0x7a, 10, 0, 0xf7], say.mode(16, 1));
    expect(count(1000)).toBe(0);
  });
});
