/** The firmware under the heaviest I2C load. test/hardware/arduino/i2c.test.ts has the quick cases. */

import { expect, it } from 'vitest';
import { ArduinoRig, LOW, say } from '../../../hardware/arduino/stage.ts';

it('a stuck I2C bus delays neither the dead-man switch nor the watchdog, even with the maximum of readings', () => {
  const rig = new ArduinoRig();
  rig.send([0xf0, 0x78, 0, 0, 0xf7]);
  rig.arduino.drive('A5', 'low');
  // Eight continuous readings of 32 bytes, each with the longest delay, at the shortest interval.
  rig.send([0xf0, 0x78, 0x7f, 0x7f, 0xf7], [0xf0, 0x7a, 1, 0, 0xf7]);
  for (let address = 8; address < 16; address += 1)
    rig.send([0xf0, 0x76, address, 0x10, 2, 0, 32, 0, 0xf7]);
  rig.send(say.arm(8, LOW, 2000), say.grant(1, 2000), say.level(8, 1));
  rig.pass(500);
  expect(rig.arduino.level('D8')).toBe('high');
  rig.send(say.grant(2, 300));
  // A grant is heard between two readings.
  rig.pass(350);
  expect(rig.arduino.level('D8')).toBe('low');
  rig.pass(3000);
  rig.send(say.reset());
  rig.pass(300);
  expect(rig.state()).toMatchObject({ armed: true, resetCause: 1, trips: 1 });
});
