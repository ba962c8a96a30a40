/** What happens when RoostFirmata itself gets stuck: the chip is reset, and all pins let go. */

import { describe, expect, it } from 'vitest';
import { flashOf } from '../../../hardware/board/intel-hex.ts';
import { firmwareHex } from '../../../sim/emulators/board/mcu/firmware.ts';
import { hexOf } from './hex-of.ts';
import { ArduinoRig, LOW, say } from './stage.ts';

/** 250 ms by the data sheet: 32,768 cycles of 128 kHz. */
const BITE_MS = 256;

describe('a program that is stuck with its interrupts off', () => {
  it('releases the relay, reports the reset cause, and must be armed again', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(8, LOW, 16_383), say.grant(1, 16_383), say.level(8, 1));
    expect(rig.arduino.level('D8')).toBe('high');
    const stuckMs = rig.nowMs;
    rig.arduino.hang();
    rig.pass(300);
    expect(rig.arduino.level('D8')).toBeNull();
    expect(rig.lastChangeMs('D8') - stuckMs).toBeLessThanOrEqual(BITE_MS);
    rig.pass(20);
    expect(rig.state()).toMatchObject({ armed: false, granted: false, resetCause: 8 });
    rig.pass(5000);
    // Once is enough.
    expect(rig.state()).toMatchObject({ resetCause: 8 });
    expect(rig.changes.filter(({ pin }) => pin === 'D8')).toHaveLength(3);
  });
});

it('the watchdog resets a main loop that is stuck while interrupts continue', () => {
  const flash = flashOf(firmwareHex('roost'));
  const words = new Uint16Array(flash.buffer);
  const sleep = words.indexOf(0x9588);
  expect(words.indexOf(0x9588, sleep + 1)).toBe(-1);
  // It goes round on the spot where it would rest.
  words[sleep] = 0xcfff;
  const rig = new ArduinoRig(hexOf(flash));
  rig.pass(10 * BITE_MS);
  // Each start begins with the version of the protocol.
  const starts = rig.heard.filter((byte) => byte === 0xf9).length;
  expect(starts).toBeGreaterThan(8);
  expect(starts).toBeLessThan(13);
});

it('the watchdog resets a main loop that continues while the clock is stopped', () => {
  // The guard would never run out.
  const flash = flashOf(firmwareHex('roost'));
  const words = new Uint16Array(flash.buffer);
  // out TCCR0B, r24: starts timer 0.
  const start = words.indexOf(0xbd85);
  expect(words.indexOf(0xbd85, start + 1)).toBe(-1);
  words[start] = 0;
  const rig = new ArduinoRig(hexOf(flash));
  rig.heard.length = 0;
  for (let ms = 0; ms < 10 * BITE_MS; ms += 5) {
    rig.arduino.feed(Uint8Array.of(0));
    rig.pass(5);
  }
  expect(rig.heard.filter((byte) => byte === 0xf9).length).toBeGreaterThan(7);
});

it('the reset cause distinguishes a power-on from the reset button', () => {
  const rig = new ArduinoRig();
  expect(rig.state().resetCause).toBe(1);
  rig.arduino.reset();
  rig.pass(20);
  expect(rig.state().resetCause).toBe(2);
});
