/**
 * Reads a Raspberry Pi's undervoltage flag, which needs no privileges but covers only the last 2 s.
 * Source: drivers/hwmon/raspberrypi-hwmon.c in Linux.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns a function that reads the flag. Both return null if the machine does not report it. */
export function findUndervoltageFlag(root: string): (() => boolean | null) | null {
  const folder = join(root, 'sys/class/hwmon');
  const read = (chip: string, name: string): string | null =>
    orNull(() => readFileSync(join(folder, chip, name), 'utf8').trim());
  const chip = orNull(() => readdirSync(folder))?.find((one) => read(one, 'name') === 'rpi_volt');
  if (chip === undefined) return null;
  return () => {
    const flag = read(chip, 'in0_lcrit_alarm');
    return flag === '0' || flag === '1' ? flag === '1' : null;
  };
}

function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
