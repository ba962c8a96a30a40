/**
 * Reads an INA219 through the kernel's ina2xx driver, because a Raspberry Pi has no analog inputs.
 * In each hwmon folder, `name` identifies the chip, `in1_input` is the bus voltage in mV, and
 * `curr1_input` is the current in mA for the shunt configured in the kernel.
 */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { HwmonBoard } from '../board/board.ts';
import type { VoltsReading } from './battery-sensor.ts';
import type { Ina219 } from './ina219.ts';

/** Access to the hwmon files. Tests replace it. */
export interface HwmonFiles {
  readonly folder: string;
  list(folder: string): Promise<string[]>;
  read(path: string): Promise<string>;
}

export const SYSTEM_HWMON: HwmonFiles = {
  folder: '/sys/class/hwmon',
  list: (folder) => readdir(folder),
  read: (path) => readFile(path, 'utf8'),
};

/** Each read makes the kernel query the chip, which takes a fraction of a millisecond. */
const READ_EVERY_MS = 200;
/** A missing chip is polled less often. */
const RETRY_MS = 1000;

/** `onReading` is called after each reading, and when the chip disappears. */
export function openHwmon(
  { chip }: HwmonBoard,
  { clock, makeTimer }: TimePorts,
  onReading: () => void,
  hwmon: HwmonFiles = SYSTEM_HWMON,
): Ina219 {
  let latest: (VoltsReading & { readonly amps: number }) | null = null;
  let fault: string | null = null;
  /** The chip's folder. Its number may change when the device restarts. */
  let chipFolder: string | null = null;
  let isOpen = true;

  const timer = makeTimer(() => void poll());

  async function poll(): Promise<void> {
    const read = await readChip().catch((error: unknown) => describeReadError(error));
    if (!isOpen) return;
    if (typeof read === 'string') {
      chipFolder = null;
      latest = null;
      fault = read;
    } else {
      latest = read;
      fault = null;
    }
    timer.set(clock.nowMs() + (fault === null ? READ_EVERY_MS : RETRY_MS));
    onReading();
  }

  /** Returns a reading, or an error message. */
  async function readChip(): Promise<(VoltsReading & { readonly amps: number }) | string> {
    chipFolder ??= await findChip(hwmon, chip);
    if (chipFolder === null) {
      return `sensor ${chip} not found in ${hwmon.folder}; enable its kernel driver (docs/reference/boards.md)`;
    }
    const millivolts = await readNumber(hwmon, join(chipFolder, 'in1_input'));
    const milliamps = await readNumber(hwmon, join(chipFolder, 'curr1_input'));
    if (millivolts === null || milliamps === null)
      return `${chipFolder} returned an invalid reading`;
    const raw = millivolts * 1e6 + milliamps;
    return { volts: millivolts / 1000, amps: milliamps / 1000, raw, atMs: clock.nowMs() };
  }

  void poll();

  return {
    get fault() {
      return fault;
    },
    volts: () => latest,
    amps: () => latest?.amps ?? null,
    close() {
      isOpen = false;
      timer.set(null);
    },
  };
}

async function findChip(hwmon: HwmonFiles, chip: string): Promise<string | null> {
  for (const entry of (await hwmon.list(hwmon.folder)).sort()) {
    const chipFolder = join(hwmon.folder, entry);
    const name = await hwmon.read(join(chipFolder, 'name')).catch(() => '');
    if (name.trim() === chip) return chipFolder;
  }
  return null;
}

async function readNumber(hwmon: HwmonFiles, path: string): Promise<number | null> {
  const text = (await hwmon.read(path)).trim();
  return /^-?\d+$/.test(text) ? Number(text) : null;
}

function describeReadError(error: unknown): string {
  const { code, path } = error as NodeJS.ErrnoException;
  if (code === undefined) throw error;
  // An absent chip gives EIO or ENXIO.
  return `cannot read ${path ?? 'the sensor'} (${code}); check the wiring of the INA219`;
}
