/** StandardFirmata blinks for two seconds at its start, which is slow to emulate. */

import { expect, it } from 'vitest';
import { Arduino } from '../../../../../sim/emulators/board/mcu/arduino.ts';
import { firmwareHex } from '../../../../../sim/emulators/board/mcu/firmware.ts';

it('the serial line loses bytes that arrive before the firmware listens', () => {
  const arduino = new Arduino({ hex: firmwareHex('standard') });
  let said = 0;
  arduino.feed(Uint8Array.of(0xf9));
  arduino.advance(1);
  arduino.onBytes = (bytes) => {
    said += bytes.length;
  };
  arduino.advance(2000);
  // The version at the start, and the name; no second version.
  expect(said).toBe(3 + 5 + 2 * 'StandardFirmata.ino'.length);
});

it('a stuck StandardFirmata keeps its outputs on, because it has no watchdog', () => {
  const arduino = new Arduino({ hex: firmwareHex('standard') });
  arduino.advance(2000);
  arduino.feed(Uint8Array.of(0xf4, 8, 1, 0x91, 1, 0));
  arduino.advance(2010);
  arduino.hang();
  arduino.advance(20_000);
  expect(arduino.level('D8')).toBe('high');
});
