/** The emulated Arduino by itself: its serial line, its reset, its port, and what it does not have. */

import { describe, expect, it } from 'vitest';
import { Arduino } from '../../../../../sim/emulators/board/mcu/arduino.ts';
import { firmwareHex } from '../../../../../sim/emulators/board/mcu/firmware.ts';
import { emulatedPort } from './port.ts';

const BYTE_MS = 10 / 57.143;

function started(): Arduino {
  const arduino = new Arduino({ hex: firmwareHex('roost') });
  arduino.advance(30);
  return arduino;
}

describe('the serial line', () => {
  it('transfers each byte at its baud rate', () => {
    const arduino = started();
    const timesMs: number[] = [];
    arduino.onBytes = () => timesMs.push(arduino.nowMs);
    const fedMs = arduino.nowMs;
    // Asks for the version, which has three bytes.
    arduino.feed(Uint8Array.of(0xf9));
    arduino.advance(40);
    expect(timesMs).toHaveLength(3);
    expect(timesMs[0]! - fedMs).toBeGreaterThan(2 * BYTE_MS);
    expect(timesMs[0]! - fedMs).toBeLessThan(2 * BYTE_MS + 0.1);
    expect(timesMs[2]! - timesMs[0]!).toBeCloseTo(2 * BYTE_MS, 2);
  });

  it('buffers two unread bytes, and drops the rest', () => {
    const arduino = started();
    arduino.hang();
    arduino.feed(Uint8Array.of(1, 2, 3, 4, 5));
    arduino.advance(40);
    expect(arduino.overruns).toBe(3);
  });
});

describe('a reset', () => {
  it('releases all pins and restarts the firmware, but not the clock', () => {
    const arduino = started();
    const reported: string[] = [];
    arduino.onPin = (pin, level) => reported.push(`${pin} ${level}`);
    arduino.feed(Uint8Array.of(0xf4, 13, 1, 0xf5, 13, 1, 0xf4, 5, 3, 0xe5, 100, 0));
    arduino.advance(60);
    expect(arduino.duty('D5')).toBeCloseTo(100 / 256, 1);
    arduino.reset();
    expect(arduino.nowMs).toBeGreaterThanOrEqual(60);
    expect(arduino.level('D13')).toBeNull();
    expect(arduino.duty('D5')).toBe(0);
    expect(reported).toEqual(['D13 low', 'D13 high', 'D5 low', 'D5 null', 'D13 null']);
    const heard: number[] = [];
    arduino.onBytes = (bytes) => heard.push(...bytes);
    arduino.advance(100);
    expect(heard.slice(0, 3)).toEqual([0xf9, 2, 6]);
  });

  it('leaves the world unchanged', () => {
    const arduino = started();
    arduino.drive('D2', 'high');
    arduino.setVolts('A0', 5);
    arduino.reset();
    const heard: number[] = [];
    arduino.advance(60);
    arduino.onBytes = (bytes) => heard.push(...bytes);
    arduino.feed(Uint8Array.of(0xd0, 1, 0xc0, 1));
    arduino.advance(100);
    expect(heard.slice(0, 6)).toEqual([0x90, 4, 0, 0xe0, 0x7f, 7]);
  });
});

describe('the pins', () => {
  it('report the duty cycle of a motor instead of its edges', () => {
    const arduino = started();
    const levels: string[] = [];
    const duties: string[] = [];
    arduino.onPin = (_pin, level) => levels.push(`${level}`);
    arduino.onDuty = (_pin, duty) => duties.push(duty.toFixed(3));
    const turn = (duty: number) => {
      arduino.feed(Uint8Array.of(0xe6, duty & 0x7f, duty >> 7));
      arduino.advance(arduino.nowMs + 7.3);
    };
    arduino.feed(Uint8Array.of(0xf4, 6, 3));
    // Wherever in its period the pulse is just then.
    for (let times = 0; times < 20; times += 1) for (const duty of [64, 191]) turn(duty);
    expect(levels).toEqual(['low']);
    expect(duties).toEqual(Array(20).fill(['0.254', '0.750']).flat());
    for (const duty of [255, 191, 0]) turn(duty);
    expect(levels).toEqual(['low', 'high', 'low']);
    expect(duties.slice(-3)).toEqual(['1.000', '0.750', '0.000']);
  });

  it('show the instantaneous level during PWM', () => {
    const arduino = started();
    arduino.feed(Uint8Array.of(0xf4, 6, 3, 0xe6, 64, 0));
    arduino.advance(100);
    let high = 0;
    const samples = 4000;
    for (let sample = 0; sample < samples; sample += 1) {
      arduino.advance(100 + sample * 0.0101);
      if (arduino.level('D6') === 'high') high += 1;
    }
    expect(high / samples).toBeCloseTo(0.25, 1);
  });

  it('are those of an Uno', () => {
    const arduino = started();
    expect(() => arduino.level('D14')).toThrowErrorMatchingInlineSnapshot(
      `[Error: an Arduino Uno has no pin D14; use D0 to D13 or A0 to A5]`,
    );
    expect(() => arduino.setVolts('D3', 1)).toThrowErrorMatchingInlineSnapshot(
      `[Error: D3 is not an analog input on an Arduino Uno; use A0 to A5]`,
    );
  });
});

describe('the port', () => {
  const reported = () => new Promise((resolve) => setImmediate(resolve));

  it('opens, passes bytes both ways, and closes', async () => {
    const arduino = started();
    const port = emulatedPort(arduino, '/dev/ttyACM7');
    const seen: string[] = [];
    port.on('open', () => seen.push('open'));
    port.on('data', (bytes: Buffer) => seen.push(bytes.toString('hex')));
    port.on('close', (why: Error | null) => seen.push(`close ${why?.message ?? 'by the host'}`));
    await reported();
    port.write(Buffer.of(0xf9));
    arduino.advance(40);
    await reported();
    expect(port.isOpen).toBe(true);
    expect(port.path).toBe('/dev/ttyACM7');
    expect(seen.join(' ')).toBe('open f9 02 06');
    port.close();
    expect(port.isOpen).toBe(false);
    await reported();
    port.write(Buffer.of(0xf9));
    arduino.advance(60);
    await reported();
    expect(seen.at(-1)).toBe('close by the host');
  });

  it('is lost when the cable is pulled, while the Arduino keeps running', async () => {
    const arduino = started();
    const port = emulatedPort(arduino, '/dev/ttyACM7');
    let why: (Error & { readonly disconnected?: boolean }) | null = null;
    port.on('close', (error: Error | null) => {
      why = error;
    });
    port.write(Buffer.of(0xf4, 13, 1, 0xf5, 13, 1));
    arduino.advance(40);
    port.unplug();
    await reported();
    expect(why).toMatchObject({
      disconnected: true,
      message: expect.stringContaining('/dev/ttyACM7'),
    });
    arduino.advance(100);
    expect(arduino.level('D13')).toBe('high');
    let refused: Error | null | undefined = null;
    port.close((error) => {
      refused = error;
    });
    expect(refused).toMatchInlineSnapshot(`[Error: /dev/ttyACM7 is not open]`);
  });
});
