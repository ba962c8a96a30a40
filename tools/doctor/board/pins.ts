/** Checks that a board's GPIO pins, I2C buses, sensors and serial ports exist and can be opened. */

import { join } from 'node:path';
import { realPath } from '../../../firmware/index.ts';
import { mayOpen as canOpen, type MayOpen } from '../machine.ts';
import { failed, ok, type Row, warn } from '../row.ts';
import { namesIn, numberOf, textOf } from './files.ts';

/**
 * Checks the GPIO chips. `needed` is true if a member on this machine uses the pins. Returns null
 * if there are no chips and none are needed.
 */
export function gpioRow(root: string, needed: boolean, mayOpen: MayOpen = canOpen): Row | null {
  const chips = namesIn(root, 'dev').filter((name) => /^gpiochip\d+$/.test(name));
  const bad = needed ? failed : warn;
  if (chips.length === 0) {
    if (!needed) return null;
    return failed(
      'gpio',
      'this machine has no GPIO pins',
      'run the member on a Raspberry Pi, or connect an Arduino and set johnny-five: firmata in its board setting',
    );
  }
  if (!chips.some((name) => mayOpen(join(root, 'dev', name)))) {
    const hint = 'run sudo usermod -aG gpio $USER, then log in again';
    return bad('gpio', `permission denied for /dev/${chips[0]}`, hint);
  }
  return ok('gpio', `/dev/${chips.join(', /dev/')}`);
}

/** Lists the I2C buses and the sensors that the kernel reads on them. Null without a bus. */
export function i2cRow(root: string, mayOpen: MayOpen = canOpen): Row | null {
  const buses = namesIn(root, 'dev').filter((name) => /^i2c-\d+$/.test(name));
  if (buses.length === 0) return null;
  const sensors = namesIn(root, 'sys/class/hwmon')
    .map((name) => textOf(root, `sys/class/hwmon/${name}/name`))
    .filter((name) => name !== null && /^ina\d+$/.test(name));
  const seen = sensors.length === 0 ? '' : `; sensors with a kernel driver: ${sensors.join(', ')}`;
  const shown = `/dev/${buses.join(', /dev/')}`;
  // hwmon values are world-readable, so they need no group membership.
  if (seen !== '' || buses.some((name) => mayOpen(join(root, 'dev', name))))
    return ok('i2c', `${shown}${seen}`);
  const hint = 'run sudo usermod -aG i2c $USER, then log in again';
  return warn('i2c', `permission denied for ${shown}`, hint);
}

/** Checks a sensor that the board file names. A member runs without it, so this never fails. */
export function sensorRow(root: string, chip: string): Row {
  const folder = namesIn(root, 'sys/class/hwmon')
    .map((name) => `sys/class/hwmon/${name}`)
    .find((path) => textOf(root, `${path}/name`) === chip);
  const see = 'docs/reference/boards.md#ina219-on-a-raspberry-pi';
  if (folder !== undefined) {
    const millivolts = numberOf(root, `${folder}/in1_input`);
    return millivolts === null
      ? warn('sensor', `${chip} does not respond`, 'check its power and its SDA and SCL wires')
      : ok('sensor', `${chip} reads ${(millivolts / 1000).toFixed(2)} V`);
  }
  // Bus 1 is on the header. The buses of the HDMI ports exist even while it is off.
  if (namesIn(root, 'sys/bus/i2c/devices').includes('i2c-1'))
    return warn(
      'sensor',
      `the board file needs ${chip}, but the kernel has not found it`,
      `check its wiring, enable its driver, and reboot; see ${see}`,
    );
  return warn(
    'sensor',
    `the board file needs ${chip}, but I2C is off`,
    `run sudo raspi-config nonint do_i2c 0, and enable the sensor's driver; see ${see}`,
  );
}

/** USB adapters, USB boards and the Raspberry Pi's UART. */
const PORT = /^(ttyUSB|ttyACM|ttyAMA)\d+$|^serial\d$/;

/** Tests override `devices` and `mayOpen`. */
export function portsRow(devices = '/dev', mayOpen: MayOpen = canOpen): Row {
  const ports = portsIn(devices);
  if (ports.length === 0) return ok('ports', 'no serial ports');
  const shut = ports.filter((path) => !mayOpen(path));
  if (shut.length === 0) return ok('ports', ports.join(', '));
  return warn(
    'ports',
    `permission denied for ${shut.join(', ')}`,
    'run sudo usermod -aG dialout $USER, then log in again',
  );
}

/** Lists each port once, by its stable by-id name if it has one. */
function portsIn(devices: string): string[] {
  const byId = namesIn(devices, 'serial/by-id').map((name) => join(devices, 'serial/by-id', name));
  const plain = namesIn(devices, '.')
    .filter((name) => PORT.test(name))
    .map((name) => join(devices, name));
  return [...Map.groupBy([...byId, ...plain], realPath).values()].map((names) => names[0]!);
}
