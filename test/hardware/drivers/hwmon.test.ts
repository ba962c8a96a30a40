/** The files are real and so are their reads: the driver runs on the system's clock here. */

import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { openHwmon, SYSTEM_HWMON } from '../../../hardware/drivers/hwmon.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const clock = { nowMs: () => performance.now() };
const scratch = scratchFolder();
async function chip(
  folder: string,
  entry: string,
  name: string,
  millivolts: string,
  milliamps: string,
) {
  const files = join(folder, entry);
  await mkdir(files, { recursive: true });
  await writeFile(join(files, 'name'), `${name}\n`);
  await writeFile(join(files, 'in1_input'), `${millivolts}\n`);
  await writeFile(join(files, 'curr1_input'), `${milliamps}\n`);
}

function openAt(folder: string) {
  let readings = 0;
  const ports = { clock, makeTimer: (fire: () => void) => clockTimer(clock, fire) };
  const board = { kind: 'hwmon', chip: 'ina219' } as const;
  const sensor = openHwmon(
    board,
    ports,
    () => {
      readings += 1;
    },
    { ...SYSTEM_HWMON, folder },
  );
  onTestFinished(() => sensor.close());
  return { sensor, readings: () => readings };
}

describe('an INA219 through the kernel’s hwmon driver', () => {
  it('is found by name, and is polled repeatedly', async () => {
    const folder = await mkdtemp(join(scratch, 'hwmon-'));
    await chip(folder, 'hwmon0', 'cpu_thermal', '1', '1');
    await chip(folder, 'hwmon1', 'ina219', '7412', '-1250');
    const { sensor } = openAt(folder);
    expect(sensor.volts()).toBeNull();
    await until('a reading', () => sensor.volts() !== null);
    expect(sensor.volts()).toMatchObject({ volts: 7.412, raw: 7_411_998_750 });
    expect(sensor.amps()).toBe(-1.25);
    const firstMs = sensor.volts()!.atMs;
    // Renamed into place, so that the driver never reads an empty file.
    await writeFile(join(folder, 'next'), '800\n');
    await rename(join(folder, 'next'), join(folder, 'hwmon1', 'curr1_input'));
    await until('the next reading', () => sensor.amps() === 0.8);
    expect(sensor.volts()!.atMs).toBeGreaterThan(firstMs);
    expect(sensor.fault).toBeNull();
  });

  it('is reported as missing, and is found when it appears, even in another folder', async () => {
    const folder = await mkdtemp(join(scratch, 'hwmon-'));
    await chip(folder, 'hwmon0', 'cpu_thermal', '1', '1');
    const { sensor } = openAt(folder);
    await until('a fault', () => sensor.fault !== null);
    expect(sensor.fault?.replace(folder, '<folder>')).toMatchInlineSnapshot(
      `"sensor ina219 not found in <folder>; enable its kernel driver (docs/reference/boards.md)"`,
    );
    await chip(folder, 'hwmon3', 'ina219', '7412', '0');
    await until('a reading', () => sensor.volts()?.volts === 7.412);
    expect(sensor.fault).toBeNull();
    await rm(join(folder, 'hwmon3'), { recursive: true });
    await until('a fault', () => sensor.fault !== null);
    expect(sensor.volts()).toBeNull();
    expect(sensor.amps()).toBeNull();
    await chip(folder, 'hwmon1', 'ina219', '7300', '0');
    await until('a reading', () => sensor.volts()?.volts === 7.3);
  });

  it('reports a non-numeric value and a missing folder', async () => {
    const folder = await mkdtemp(join(scratch, 'hwmon-'));
    await chip(folder, 'hwmon0', 'ina219', 'garbage', '0');
    const first = openAt(folder).sensor;
    await until('a fault', () => first.fault !== null);
    expect(first.fault?.replace(folder, '<folder>')).toMatchInlineSnapshot(
      `"<folder>/hwmon0 returned an invalid reading"`,
    );
    const second = openAt(join(folder, 'nowhere')).sensor;
    await until('a fault', () => second.fault !== null);
    expect(second.fault?.replace(folder, '<folder>')).toMatchInlineSnapshot(
      `"cannot read <folder>/nowhere (ENOENT); check the wiring of the INA219"`,
    );
  });

  it('is no longer polled once it is closed', async () => {
    const folder = await mkdtemp(join(scratch, 'hwmon-'));
    await chip(folder, 'hwmon0', 'ina219', '7412', '0');
    const { sensor, readings } = openAt(folder);
    await until('a reading', () => readings() > 0);
    sensor.close();
    const before = readings();
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(readings()).toBe(before);

    const unread = openAt(folder);
    unread.sensor.close();
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(unread.readings()).toBe(0);
  });
});
