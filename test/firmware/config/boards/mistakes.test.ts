// Each change of a board file with all that is said of it: transcripts, to be read as a user would.

import { describe, expect, test } from 'vitest';
import { complaint, complaints, SHIPPED, shippedText } from './complaints.ts';

test('the shipped board files have no errors', () => {
  expect(SHIPPED.map((name) => complaint(shippedText(name), 'robot'))).toEqual(
    SHIPPED.map(() => 'nothing'),
  );
});

describe('pins', () => {
  test('invalid Arduino pins are rejected', () => {
    expect(
      complaints('robot-uno', [
        'dock: { pin: D2 -> dock: { pin: D22',
        'dock: { pin: D2 -> dock: { pin: d2',
        'dock: { pin: D2 -> dock: { pin: 2',
        'dock: { pin: D2 -> dock: { pin: ""',
        'dock: { pin: D2 -> dock: { pin: D0',
        'dock: { pin: D2 -> dock: { pin: GPIO17',
        'dock: { pin: D2 -> dock: { pin: A6',
        'pin: A0 -> pin: D3',
        'pwm: D5 -> pwm: D8',
        'pwm: D5 -> pwm: A1',
      ]),
    ).toMatchInlineSnapshot(`
      "
      dock: { pin: D2 -> dock: { pin: D22
        b.yaml:20:14: dock.pin is D22, but an Arduino Uno has no such pin; did you mean 'D2'?
      dock: { pin: D2 -> dock: { pin: d2
        b.yaml:20:14: dock.pin is d2, but an Arduino Uno has no such pin; did you mean 'D2'?
      dock: { pin: D2 -> dock: { pin: 2
        b.yaml:20:14: dock.pin must be a string, but is the number 2; for example, use pin: D2
      dock: { pin: D2 -> dock: { pin: ""
        b.yaml:20:14: dock.pin must not be empty; for example, use pin: D2
      dock: { pin: D2 -> dock: { pin: D0
        b.yaml:20:14: dock.pin is D0, the serial connection to the computer; use one of D2, D3, D8, D9, D10, D11, D12, A1, A2, A3, A4, A5
      dock: { pin: D2 -> dock: { pin: GPIO17
        b.yaml:20:14: dock.pin is GPIO17, but an Arduino Uno has no such pin; available pins: D2 to D13 and A0 to A5
      dock: { pin: D2 -> dock: { pin: A6
        b.yaml:20:14: dock.pin is A6, but an Arduino Uno has no such pin; did you mean 'D6'?
      pin: A0 -> pin: D3
        b.yaml:14:28: battery.volts.divider.pin is D3, which is not an analog input; use one of A0, A1, A2, A3, A4, A5
      pwm: D5 -> pwm: D8
        b.yaml:24:16: drive.left.pwm is D8, which does not support PWM; use one of D3, D5, D9, D10, D11
      pwm: D5 -> pwm: A1
        b.yaml:24:16: drive.left.pwm is A1, which does not support PWM; use one of D3, D5, D9, D10, D11
      "
    `);
  });

  test('invalid Nano pins are rejected', () => {
    const nano = shippedText('robot-uno').replace('model: uno', 'model: nano');
    expect(complaint(nano.replace('pin: A0', 'pin: A7'), 'robot')).toBe('nothing');
    expect(complaint(nano.replace('pin: D2', 'pin: A7'), 'robot')).toMatchInlineSnapshot(
      `"b.yaml:20:14: dock.pin is A7, which is only an analog input; use one of D2, D3, D8, D9, D10, D11, D12, A1, A2, A3, A4, A5"`,
    );
  });

  test('invalid Raspberry Pi pins are rejected', () => {
    expect(
      complaints('robot-pi', [
        'pin: GPIO22 -> pin: GPIO28',
        'pin: GPIO22 -> pin: D2',
        'left: { direction -> left: { pwm: GPIO12, direction',
        'volts: { hwmon: { chip: ina219 } } -> volts: { divider: { pin: GPIO4, ratio: 3 } }',
        'current: { hwmon: { chip: ina219 } } -> current: { analog: { pin: GPIO4, voltsPerAmp: 1 } }',
      ]),
    ).toMatchInlineSnapshot(`
      "
      pin: GPIO22 -> pin: GPIO28
        b.yaml:21:14: dock.pin is GPIO28, but a Raspberry Pi has no such pin; did you mean 'GPIO2'?
      pin: GPIO22 -> pin: D2
        b.yaml:21:14: dock.pin is D2, but a Raspberry Pi has no such pin; available pins: GPIO2 to GPIO27
      left: { direction -> left: { pwm: GPIO12, direction
        b.yaml has 2 problems
        b.yaml:26:11: PWM is not supported on the GPIO pins of a Raspberry Pi; remove pwm, and set brake to the pin for the motor driver's second direction input
        b.yaml:27:10: the right motor has no pwm pin but the other motor has one, so the robot would not drive straight; set pwm for both motors or for neither
      volts: { hwmon: { chip: ina219 } } -> volts: { divider: { pin: GPIO4, ratio: 3 } }
        b.yaml:14:12: a Raspberry Pi has no analog inputs; use an INA219, and set battery.volts to { hwmon: {} }
      current: { hwmon: { chip: ina219 } } -> current: { analog: { pin: GPIO4, voltsPerAmp: 1 } }
        b.yaml:15:14: a Raspberry Pi has no analog inputs; use an INA219, and set battery.current to { hwmon: {} }
      "
    `);
    expect(
      complaints('robot-pi', [
        'clearMs: 200 -> current: { analog: { pin: GPIO4, voltsPerAmp: 1 } }',
      ]),
    ).toMatchInlineSnapshot(`
      "
      clearMs: 200 -> current: { analog: { pin: GPIO4, voltsPerAmp: 1 } }
        b.yaml:30:14: a Raspberry Pi has no analog inputs; remove drive.current
      "
    `);
  });

  test('a pin that is used twice is rejected', () => {
    expect(
      complaints('robot-uno', [
        'direction: D7 -> direction: D4',
        'led: { pin: D13 -> led: { pin: D2',
        'left: { pwm: D5, direction: D4 } -> left: { pwm: D5, direction: D5 }',
      ]),
    ).toMatchInlineSnapshot(`
      "
      direction: D7 -> direction: D4
        b.yaml:25:32: drive.right.direction is D4, which drive.left.direction already uses; use a different pin for each
      led: { pin: D13 -> led: { pin: D2
        b.yaml:32:13: led.pin is D2, which dock.pin already uses; use a different pin for each
      left: { pwm: D5, direction: D4 } -> left: { pwm: D5, direction: D5 }
        b.yaml:24:31: drive.left.direction is D5, which drive.left.pwm already uses; use a different pin for each
      "
    `);
    expect(
      complaints('robot-uno-ina219', ['pin: A2 -> pin: A4', 'dock: { pin: D2 -> dock: { pin: A5']),
    ).toMatchInlineSnapshot(`
      "
      pin: A2 -> pin: A4
        b.yaml:32:29: drive.current.analog.pin is A4, which battery.volts.ina219 already uses for I2C; use a different pin for each
      dock: { pin: D2 -> dock: { pin: A5
        b.yaml:21:14: dock.pin is A5, which battery.volts.ina219 already uses for I2C; use a different pin for each
      "
    `);
    expect(
      complaints('robot-pi', ['dock: { pin: GPIO22 -> dock: { pin: GPIO3']),
    ).toMatchInlineSnapshot(`
      "
      dock: { pin: GPIO22 -> dock: { pin: GPIO3
        b.yaml:21:14: dock.pin is GPIO3, which battery.volts.hwmon already uses for I2C; use a different pin for each
      "
    `);
    expect(
      complaints('pad-uno', ['pin: A0 -> pin: A4', 'contact: { pin: D2 -> contact: { pin: D9']),
    ).toMatchInlineSnapshot(`
      "
      pin: A0 -> pin: A4
        nothing
      contact: { pin: D2 -> contact: { pin: D9
        b.yaml:19:17: contact.pin is D9, which relay.feedback.pin already uses; use a different pin for each
      "
    `);
    // Without a model nobody knows what a pin can do, but two are two.
    expect(
      complaint('board: pad\nrelay: { pin: X }\nled: { pin: X }\ndeadMan: firmware', 'pad'),
    ).toMatchInlineSnapshot(`
      "b.yaml has 2 problems
        b.yaml:1:1: model is required (the board model: an Arduino Uno, an Arduino Nano or a compatible board, or the GPIO pins of a Raspberry Pi); for example, add model: uno
        b.yaml:3:13: led.pin is X, which relay.pin already uses; use a different pin for each"
    `);
  });

  test('a pin that would switch an output on during boot is rejected', () => {
    expect(
      complaints('pad-uno', ['led: { pin: D13, lit: high } -> ', 'pin: D8 -> pin: D13']),
    ).toMatchInlineSnapshot(`
      "
      led: { pin: D13, lit: high } -> 
        nothing
      pin: D8 -> pin: D13
        b.yaml has 2 problems
        b.yaml:13:8: relay.pin is D13, which toggles while an Arduino Uno boots and would close the relay; use one of D3, D4, D5, D6, D7, D8, D10, D11, D12, A1, A2, A3, A4, A5
        b.yaml:27:13: led.pin is D13, which relay.pin already uses; use a different pin for each
      "
    `);
    expect(
      complaints('pad-pi', [
        'pin: GPIO17 -> pin: GPIO4',
        'pin: GPIO17 -> pin: GPIO14',
        'closed: high -> closed: low',
      ]),
    ).toMatchInlineSnapshot(`
      "
      pin: GPIO17 -> pin: GPIO4
        b.yaml:13:8: relay.pin is GPIO4, which is pulled high while a Raspberry Pi boots and would close the relay; use one of GPIO9, GPIO10, GPIO11, GPIO12, GPIO13, GPIO15, GPIO16, GPIO17, GPIO18, GPIO19, GPIO20, GPIO21, GPIO25, GPIO26
      pin: GPIO17 -> pin: GPIO14
        b.yaml:13:8: relay.pin is GPIO14, which toggles while a Raspberry Pi boots and would close the relay; use one of GPIO9, GPIO10, GPIO11, GPIO12, GPIO13, GPIO15, GPIO16, GPIO17, GPIO18, GPIO19, GPIO20, GPIO21, GPIO25, GPIO26
      closed: high -> closed: low
        b.yaml:13:8: relay.pin is GPIO17, which is pulled low while a Raspberry Pi boots and would close the relay; use one of GPIO2, GPIO3, GPIO4, GPIO5, GPIO6, GPIO7, GPIO8
      "
    `);
    expect(
      complaints('robot-pi', ['brake: GPIO6 -> brake: GPIO16', 'brake: GPIO19 -> brake: GPIO7']),
    ).toMatchInlineSnapshot(`
      "
      brake: GPIO6 -> brake: GPIO16
        b.yaml:26:36: GPIO5 and GPIO16 have different levels while a Raspberry Pi boots, so the left motor would run; use one of GPIO4, GPIO6, GPIO7, GPIO8
      brake: GPIO19 -> brake: GPIO7
        b.yaml:27:38: GPIO13 and GPIO7 have different levels while a Raspberry Pi boots, so the right motor would run; use one of GPIO9, GPIO10, GPIO11, GPIO12, GPIO15, GPIO16, GPIO17, GPIO18, GPIO19, GPIO20, GPIO21, GPIO25, GPIO26, GPIO27
      "
    `);
  });
});

describe('numbers that contradict each other', () => {
  test('are rejected in the battery settings', () => {
    expect(
      complaints('robot-uno', [
        'emptyVolts: 6.4 -> emptyVolts: 8.3',
        'capacityAh: 2.2 -> capacityAh: 2.2\n  lowestVolts: 6.4\n  highestVolts: 8.3',
        'capacityAh: 2.2 -> capacityAh: 2.2\n  workingVolts: 3.9',
        'ratio: 3.0 -> ratio: 1.5',
        'ratio: 3.0 -> ratio: 1.7, referenceVolts: 4.8',
        'ratio: 3.0 -> ratio: 0.5',
        'emptyVolts: 6.4 -> emptyVolts: -1',
      ]),
    ).toMatchInlineSnapshot(`
      "
      emptyVolts: 6.4 -> emptyVolts: 8.3
        b.yaml:15:15: emptyVolts (8.3) must be less than fullVolts (8.3); swap the values, or check the battery's datasheet
      capacityAh: 2.2 -> capacityAh: 2.2
        lowestVolts: 6.4
        highestVolts: 8.3
        b.yaml has 2 problems
        b.yaml:18:16: lowestVolts (6.4) must be less than emptyVolts (6.4); lower lowestVolts, or an empty battery will be reported as a sensor fault
        b.yaml:19:17: highestVolts (8.3) must be greater than fullVolts (8.3); raise highestVolts, or a full battery will be reported as a sensor fault
      capacityAh: 2.2 -> capacityAh: 2.2
        workingVolts: 3.9
        b.yaml:18:17: workingVolts (3.9) must be greater than emptyVolts (6.4); use the voltage of the whole battery, which the bench command calibrate work measures
      ratio: 3.0 -> ratio: 1.5
        b.yaml:14:39: a full battery would put 5.54 V on the pin, which is rated for at most 5 V; use a voltage divider with a ratio of at least 1.66
      ratio: 3.0 -> ratio: 1.7, referenceVolts: 4.8
        b.yaml:14:39: a full battery would put 4.89 V on the pin, which is rated for at most 4.8 V; use a voltage divider with a ratio of at least 1.73
      ratio: 3.0 -> ratio: 0.5
        b.yaml:14:39: battery.volts.divider.ratio must be at least 1, but is 0.5; use a higher value
      emptyVolts: 6.4 -> emptyVolts: -1
        b.yaml:15:15: battery.emptyVolts must be greater than 0, but is -1; use a higher value
      "
    `);
    expect(
      complaints('robot-uno-ina219', [
        'fullVolts: 8.3 -> fullVolts: 28',
        'current: { ina219: { address: 0x40, shuntOhms: 0.1 } -> current: { ina219: { shuntOhms: 0.01 }',
        'current: { ina219: { address: 0x40, shuntOhms: 0.1 } -> current: { ina219: { address: 0x41, shuntOhms: 0.01 }',
        'address: 0x40 -> address: 40',
      ]),
    ).toMatchInlineSnapshot(`
      "
      fullVolts: 8.3 -> fullVolts: 28
        b.yaml:14:20: an INA219 is rated for at most 26 V, but fullVolts is 28; measure this battery with a voltage divider
      current: { ina219: { address: 0x40, shuntOhms: 0.1 } -> current: { ina219: { shuntOhms: 0.01 }
        b.yaml:15:35: shuntOhms is 0.01 here but 0.1 in battery.volts, although both refer to the same INA219; use the same value for both, or give each INA219 its own address
      current: { ina219: { address: 0x40, shuntOhms: 0.1 } -> current: { ina219: { address: 0x41, shuntOhms: 0.01 }
        nothing
      address: 0x40 -> address: 40
        b.yaml:14:31: battery.volts.ina219.address must be at least 64, but is 40; use a higher value
      "
    `);
  });

  test('are rejected in the drive settings', () => {
    expect(
      complaints('robot-uno', [
        'clearMs: 200 -> clearMs: 800',
        'speedPercent: 60 -> speedPercent: 0',
        'approachMs: 15000 -> approachMs: 15',
        'clearMs: 200 -> limitAmps: 2',
        'left: { pwm: D5, direction: D4 } -> left: { direction: D4 }',
        'left: { pwm: D5, direction: D4 } -> left: { direction: D4, brake: D5 }',
      ]),
    ).toMatchInlineSnapshot(`
      "
      clearMs: 200 -> clearMs: 800
        b.yaml:29:12: clearMs (800) must be less than leaveMs (800); lower clearMs or raise leaveMs, which includes clearMs
      speedPercent: 60 -> speedPercent: 0
        b.yaml:26:17: drive.speedPercent must be at least 1, but is 0; use a higher value
      approachMs: 15000 -> approachMs: 15
        b.yaml:27:15: drive.approachMs must be at least 200, but is 15; use a higher value
      clearMs: 200 -> limitAmps: 2
        b.yaml:29:3: drive.limitAmps requires a current sensor; remove it, or add drive.current
      left: { pwm: D5, direction: D4 } -> left: { direction: D4 }
        b.yaml has 2 problems
        b.yaml:24:9: the left motor has neither a pwm pin nor a brake pin, so it could not be stopped; set brake to the pin for the motor driver's second direction input
        b.yaml:24:9: the left motor has no pwm pin but the other motor has one, so the robot would not drive straight; set pwm for both motors or for neither
      left: { pwm: D5, direction: D4 } -> left: { direction: D4, brake: D5 }
        b.yaml:24:9: the left motor has no pwm pin but the other motor has one, so the robot would not drive straight; set pwm for both motors or for neither
      "
    `);
    expect(
      complaints('robot-uno-ina219', [
        'limitAmps: 2 -> limitAmps: 14',
        'limitAmps: 2 -> limitAmps: 0',
        'voltsPerAmp: 0.185 -> voltsPerAmp: 0',
        'zeroVolts: 2.5 -> zeroVolts: 4.9',
      ]),
    ).toMatchInlineSnapshot(`
      "
      limitAmps: 2 -> limitAmps: 14
        b.yaml:33:14: limitAmps (14) must be within the sensor's range, which ends at 13.51 A; lower limitAmps, or use a sensor with a larger range
      limitAmps: 2 -> limitAmps: 0
        b.yaml:33:14: drive.limitAmps must be greater than 0, but is 0; use a higher value
      voltsPerAmp: 0.185 -> voltsPerAmp: 0
        b.yaml:32:62: drive.current.analog.voltsPerAmp: must not be 0; use the sensitivity from the datasheet, for example 0.185
      zeroVolts: 2.5 -> zeroVolts: 4.9
        b.yaml:33:14: limitAmps (2) must be within the sensor's range, which ends at 0.54 A; lower limitAmps, or use a sensor with a larger range
      "
    `);
    expect(
      complaints('robot-pi', ['clearMs: 200 -> speedPercent: 50', ', brake: GPIO6 -> ']),
    ).toMatchInlineSnapshot(`
      "
      clearMs: 200 -> speedPercent: 50
        b.yaml:30:17: motors without a pwm pin cannot run at 50 % speed; remove speedPercent
      , brake: GPIO6 -> 
        b.yaml:26:9: the left motor has neither a pwm pin nor a brake pin, so it could not be stopped; set brake to the pin for the motor driver's second direction input
      "
    `);
  });

  test('are rejected in the pad settings', () => {
    expect(
      complaints('pad-uno', [
        'minAmps: 0.05 -> minAmps: 3',
        'maxAmps: 3 -> maxAmps: 14',
        'settleMs: 50 -> settleMs: 20',
        'settleMs: 50 -> settleMs: 5000',
        'current: { analog: { pin: A0, zeroVolts: 2.5, voltsPerAmp: 0.185 } } -> ',
        'current: { analog: { pin: A0, zeroVolts: 2.5, voltsPerAmp: 0.185 } } -> current: { ina219: { shuntOhms: 0.2 } }',
      ]),
    ).toMatchInlineSnapshot(`
      "
      minAmps: 0.05 -> minAmps: 3
        b.yaml:23:10: minAmps (3) must be less than maxAmps (3); lower minAmps or raise maxAmps
      maxAmps: 3 -> maxAmps: 14
        b.yaml:24:10: maxAmps (14) must be within the sensor's range, which ends at 13.51 A; lower maxAmps, or use a sensor with a larger range
      settleMs: 50 -> settleMs: 20
        b.yaml:16:13: settleMs (20) must be greater than the feedback's debounceMs (20); raise settleMs, or the feedback will always arrive too late
      settleMs: 50 -> settleMs: 5000
        b.yaml:16:13: relay.settleMs must be at most 1000, but is 5000; use a lower value
      current: { analog: { pin: A0, zeroVolts: 2.5, voltsPerAmp: 0.185 } } -> 
        b.yaml has 2 problems
        b.yaml:23:1: minAmps requires a current sensor; remove it, or add current
        b.yaml:24:1: maxAmps requires a current sensor; remove it, or add current
      current: { analog: { pin: A0, zeroVolts: 2.5, voltsPerAmp: 0.185 } } -> current: { ina219: { shuntOhms: 0.2 } }
        b.yaml:24:10: maxAmps (3) must be within the sensor's range, which ends at 1.6 A; lower maxAmps, or use a sensor with a larger range
      "
    `);
  });
});

describe('incompatible sensors and boards', () => {
  test('an invalid or unsupported sensor is rejected', () => {
    expect(
      complaints('robot-uno', [
        'volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: { hwmon: {} }',
        'volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: {}',
        'volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: { ina219: {}, hwmon: {} }',
        'emptyVolts: 6.4 -> current: 3',
      ]),
    ).toMatchInlineSnapshot(`
      "
      volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: { hwmon: {} }
        b.yaml:14:12: hwmon is available only on a Raspberry Pi, not on an Arduino; set battery.volts to { ina219: {} }
      volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: {}
        b.yaml:14:10: invalid value for battery.volts: {}; specify exactly one of { divider: { pin: A0, ratio: 3 } }, { ina219: {} } or { hwmon: {} }
      volts: { divider: { pin: A0, ratio: 3.0 } } -> volts: { ina219: {}, hwmon: {} }
        b.yaml has 2 problems
        b.yaml:14:10: invalid value for battery.volts: { ina219: {}, hwmon: {} }; specify exactly one of { divider: { pin: A0, ratio: 3 } }, { ina219: {} } or { hwmon: {} }
        b.yaml:14:24: hwmon is available only on a Raspberry Pi, not on an Arduino; set battery.volts to { ina219: {} }
      emptyVolts: 6.4 -> current: 3
        b.yaml has 2 problems
        b.yaml:14:3: battery.emptyVolts is required (the resting voltage of the battery when it is empty); for example, add emptyVolts: 6.4
        b.yaml:15:12: battery.current must be a mapping, but is the number 3; for example, use current: { ina219: { address: 64 } }
      "
    `);
    expect(
      complaints('robot-pi', ['current: { hwmon: { chip -> current: { ina219: { chip']),
    ).toMatchInlineSnapshot(`
      "
      current: { hwmon: { chip -> current: { ina219: { chip
        b.yaml has 2 problems
        b.yaml:15:14: a Raspberry Pi reads an INA219 through the kernel's hwmon driver; set battery.current to { hwmon: {} }
        b.yaml:15:24: unknown setting 'chip' in battery.current.ina219; use one of: address, shuntOhms
      "
    `);
    expect(complaints('pad-pi', ['current: { ina219: {} }'])).toMatchInlineSnapshot(`
      "
      current: { ina219: {} }
        b.yaml:25:12: a Raspberry Pi reads an INA219 through the kernel's hwmon driver; set current to { hwmon: {} }
      "
    `);
  });

  test('a robot on a Raspberry Pi must state its dead-man switch', () => {
    expect(
      complaints('robot-pi', ['deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> ']),
    ).toMatchInlineSnapshot(`
      "
      deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> 
        b.yaml:8:1: a robot on a Raspberry Pi requires deadMan, because its motors keep running if Roost crashes; wire a dead-man timer and add deadMan: { pulse: { pin: GPIO23 } }, or accept the risk with deadMan: none
      "
    `);
  });

  test('a dead-man switch that the board does not support is rejected', () => {
    expect(
      complaints('pad-pi', [
        'deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> deadMan: firmware',
        'deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> deadMan: { firmware: {} }',
        'everyMs: 100 -> everyMs: 5',
      ]),
    ).toMatchInlineSnapshot(`
      "
      deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> deadMan: firmware
        b.yaml:24:10: a Raspberry Pi cannot run Roost's Arduino firmware; use { pulse: { pin: GPIO23 } }, and wire that pin to a dead-man timer
      deadMan: { pulse: { pin: GPIO23, everyMs: 100 } } -> deadMan: { firmware: {} }
        b.yaml:24:22: a Raspberry Pi cannot run Roost's Arduino firmware; use { pulse: { pin: GPIO23 } }, and wire that pin to a dead-man timer
      everyMs: 100 -> everyMs: 5
        b.yaml:24:43: deadMan.pulse.everyMs must be at least 20, but is 5; use a higher value
      "
    `);
  });

  test('a pad without a dead-man switch is rejected', () => {
    const dead = 'deadMan: { firmware: { timeoutMs: 2000 } }';
    expect(
      complaints('pad-uno', [
        `${dead} -> deadMan: none`,
        `${dead} -> `,
        `${dead} -> deadMan:`,
        `${dead} -> deadMan: firmwar`,
        `${dead} -> deadMan: 3`,
        `${dead} -> deadMan: {}`,
        `${dead} -> deadMan: { firmware: { timeoutMs: 9000 } }`,
        `${dead} -> deadMan: { pulse: {} }`,
      ]),
    ).toMatchInlineSnapshot(`
      "
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: none
        b.yaml:30:10: deadMan: a pad requires a dead-man switch, which opens the relay if Roost crashes; use firmware on an Arduino, or { pulse: { pin: GPIO23 } } on a Raspberry Pi
      deadMan: { firmware: { timeoutMs: 2000 } } -> 
        b.yaml:8:1: deadMan is required (the dead-man switch that opens the relay if Roost crashes or freezes); for example, add deadMan: firmware
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan:
        b.yaml:30:1: deadMan must be a string or a mapping, but is empty; for example, use deadMan: firmware
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: firmwar
        b.yaml:30:10: deadMan: unknown value 'firmwar'; use firmware on an Arduino, or { pulse: { pin: GPIO23 } } on a Raspberry Pi
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: 3
        b.yaml:30:10: deadMan must be a string or a mapping, but is the number 3; for example, use deadMan: firmware
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: {}
        b.yaml:30:10: invalid value for deadMan: {}; specify either { firmware: { timeoutMs: 2000 } } or { pulse: { pin: GPIO23, everyMs: 100 } }
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: { firmware: { timeoutMs: 9000 } }
        b.yaml:30:35: deadMan.firmware.timeoutMs must be at most 2000, but is 9000; use a lower value
      deadMan: { firmware: { timeoutMs: 2000 } } -> deadMan: { pulse: {} }
        b.yaml:30:19: deadMan.pulse.pin is required (the pin that retriggers the timer); for example, add pin: GPIO23
      "
    `);
  });
});

describe('structural errors', () => {
  test('in a robot file are all reported together', () => {
    expect(
      complaint(
        `board: robto
model: mega
batery: {}
dock: D2
drive: { left: { pwm: 5 }, speed: 60, leaveMs: fast }
led: { pin: D13, lit: on }
deadMan: maybe
`,
        'robot',
      ),
    ).toMatchInlineSnapshot(`
      "b.yaml has 11 problems
        b.yaml:1:8: invalid value for board: 'robto'; did you mean 'robot'?
        b.yaml:2:8: invalid value for model: 'mega'; use one of: uno, nano, pi
        b.yaml:3:1: unknown setting 'batery'; did you mean 'battery'?
        b.yaml:4:7: dock must be a mapping, but is the string 'D2'; for example, use dock: { pin: D2, closed: low, pullUp: true }
        b.yaml:5:8: drive.right is required (the right motor); for example, add right: { pwm: D5, direction: D4 }
        b.yaml:5:16: drive.left.direction is required (the pin that is high when the motor runs forward); for example, add direction: D4
        b.yaml:5:23: drive.left.pwm must be a string, but is the number 5; for example, use pwm: D5
        b.yaml:5:28: unknown setting 'speed' in drive; use one of: left, right, speedPercent, approachMs, leaveMs, clearMs, current, limitAmps
        b.yaml:5:48: drive.leaveMs must be a number, but is the string 'fast'; for example, use leaveMs: 800
        b.yaml:6:23: invalid value for led.lit: 'on'; use one of: low, high
        b.yaml:7:10: invalid value for deadMan: 'maybe'; use one of: none, firmware"
    `);
  });

  test('in a pad file are all reported together', () => {
    expect(
      complaint(
        `board: pad
relay: { pni: D8, closed: yes, feedback: { pin: D9, pullUp: up } }
contact: 2
current: { analog: { pin: A0 } }
maxAmps: -1
`,
        'pad',
      ),
    ).toMatchInlineSnapshot(`
      "b.yaml has 8 problems
        b.yaml:1:1: model is required (the board model: an Arduino Uno, an Arduino Nano or a compatible board, or the GPIO pins of a Raspberry Pi); for example, add model: uno
        b.yaml:1:1: deadMan is required (the dead-man switch that opens the relay if Roost crashes or freezes); for example, add deadMan: firmware
        b.yaml:2:10: unknown setting 'pni' in relay; did you mean 'pin'?
        b.yaml:2:27: invalid value for relay.closed: 'yes'; use one of: low, high
        b.yaml:2:61: relay.feedback.pullUp must be true or false, but is the string 'up'; for example, use pullUp: true
        b.yaml:3:10: contact must be a mapping, but is the number 2; for example, use contact: { pin: D2, closed: low, pullUp: true }
        b.yaml:4:20: current.analog.voltsPerAmp is required (the sensitivity in volts per amp); for example, add voltsPerAmp: 0.185
        b.yaml:5:10: maxAmps must be at least 0, but is -1; use a higher value"
    `);
  });

  test('are reported for a file that is empty or not a mapping', () => {
    expect(
      ['', 'robot', '- board: robot', 'board: [robot', '\t'].map((text) =>
        complaint(text, 'robot'),
      ),
    ).toMatchInlineSnapshot(`
      [
        "b.yaml:1:1: the file is empty; start the file with board: robot or board: pad, or copy an example from hardware/boards",
        "b.yaml:1:1: the file must contain a YAML mapping of settings; start the file with board: robot or board: pad, or copy an example from hardware/boards",
        "b.yaml:1:1: the file must contain a YAML mapping of settings; start the file with board: robot or board: pad, or copy an example from hardware/boards",
        "b.yaml:1:14: invalid YAML: Flow sequence in block collection must be sufficiently indented and end with a ]; indent all entries of a mapping or list by the same amount",
        "b.yaml:1:1: the file is empty; start the file with board: robot or board: pad, or copy an example from hardware/boards",
      ]
    `);
  });
});
