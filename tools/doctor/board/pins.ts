/** Checks that a Raspberry Pi's GPIO pins and I2C buses exist and that this user may open them. */

import { join } from 'node:path';
import { mayOpen as canOpen, type MayOpen } from '../may-open.ts';
import { failed, ok, type Row, warn } from '../row.ts';
import { namesIn, textOf } from './files.ts';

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
