/** What the doctor says of the pins and the I2C bus of a Raspberry Pi: whether they are there, and this user may use them. */

import { join } from 'node:path';
import { mayOpen as canOpen, type MayOpen } from '../may-open.ts';
import { failed, ok, type Row, warn } from '../row.ts';
import { namesIn, textOf } from './files.ts';

/**
 * The chip of the header. `needed`: a member of this machine has its board on the pins. Null where there are none and
 * nobody needs them.
 */
export function gpioRow(root: string, needed: boolean, mayOpen: MayOpen = canOpen): Row | null {
  const chips = namesIn(root, 'dev').filter((name) => /^gpiochip\d+$/.test(name));
  const bad = needed ? failed : warn;
  if (chips.length === 0) {
    if (!needed) return null;
    return failed('gpio', 'this machine has no GPIO pins', 'use an Arduino: johnny-five: firmata');
  }
  if (!chips.some((name) => mayOpen(join(root, 'dev', name)))) {
    const mend = 'type: sudo usermod -aG gpio $USER, and log in again';
    return bad('gpio', `this user may not open /dev/${chips[0]}`, mend);
  }
  return ok('gpio', `/dev/${chips.join(', /dev/')}`);
}

/** The buses, and what the kernel measures on them. Null where there is none. */
export function i2cRow(root: string, mayOpen: MayOpen = canOpen): Row | null {
  const buses = namesIn(root, 'dev').filter((name) => /^i2c-\d+$/.test(name));
  if (buses.length === 0) return null;
  const sensors = namesIn(root, 'sys/class/hwmon')
    .map((name) => textOf(root, `sys/class/hwmon/${name}/name`))
    .filter((name) => name !== null && /^ina\d+$/.test(name));
  const seen = sensors.length === 0 ? '' : `; the kernel reads ${sensors.join(', ')}`;
  const shown = `/dev/${buses.join(', /dev/')}`;
  // What the kernel reads, everybody may read: no group is needed for that.
  if (seen !== '' || buses.some((name) => mayOpen(join(root, 'dev', name))))
    return ok('i2c', `${shown}${seen}`);
  const mend = 'type: sudo usermod -aG i2c $USER, and log in again';
  return warn('i2c', `this user may not open ${shown}`, mend);
}
