/** Extends a scenario's `battery` with `log`, and with the settings that say how to read a log. */

import { isAbsolute, join } from 'node:path';
import * as z from 'zod';

import { TIME_UNITS } from '../battery-log/log.ts';
import type { Battery } from '../world/battery-kinds.ts';
import { batteryIn, batterySchema } from './battery.ts';
import { readLog } from './read-log.ts';

const setting = <Schema extends z.ZodType>(schema: Schema, description: string, example: unknown) =>
  schema.optional().meta({ description, examples: [example] });
const name = z.union([z.string(), z.number()]);
const column = (what: string) =>
  setting(name, `The name or number of the log's column with ${what}.`, 2);
const volts = (percent: number, example: number) =>
  setting(
    z.number().min(0).max(1000),
    `Makes a voltage gauge linear, with ${percent} % at this voltage: per cell, or with a log, of the whole pack.`,
    example,
  );

const logSettings = {
  time: column('the time'),
  timeUnit: setting(z.enum(TIME_UNITS), "The log's time unit, if its time is a number.", 'ms'),
  percent: column('the percentage, or none'),
  voltage: column('the voltage'),
  current: column('the current, or none'),
  charging: column('the charging flag, or none'),
  robot: setting(name, 'The robot to select from a log of several.', 'r1'),
  cells: setting(z.int().min(1).max(100), 'The number of cells in series in the logged pack.', 3),
  emptyVolts: volts(0, 3.2),
  fullVolts: volts(100, 4.15),
  followsVoltage: setting(
    z.boolean(),
    'Whether the logged percentage is computed from a voltage.',
    true,
  ),
};

const modeled = batterySchema.unwrap().shape;

export const loggedBatterySchema = z
  .strictObject({
    ...modeled,
    log: setting(
      z.string().min(1),
      'A CSV log of a real battery, relative to this file. It provides the recording.',
      'log.csv',
    ),
    ...logSettings,
  })
  .superRefine(({ log, ...file }, context) => {
    if (log !== undefined) return;
    const misplaced = Object.keys(logSettings).filter((key) => key in file && !(key in modeled));
    for (const key of misplaced)
      context.addIssue({ code: 'custom', path: [key], message: 'use it only with a battery log' });
    if (context.issues.length > 0) return;
    for (const issue of batterySchema.safeParse(file).error?.issues ?? [])
      context.addIssue({ ...issue });
  })
  .optional()
  .meta(batterySchema.meta()!);

/** A log's path is relative to `folder`. Throws ConfigError if the log cannot be used. */
export function loggedBatteryIn(
  { log, ...file }: NonNullable<z.output<typeof loggedBatterySchema>>,
  folder: string,
): Battery {
  if (log === undefined) return batteryIn(file);
  const { recording, hasSensor } = readLog(isAbsolute(log) ? log : join(folder, log), file);
  const others = Object.entries(file).filter(([key]) => !(key in logSettings));
  return batteryIn({
    ...(hasSensor && { sensor: true }),
    ...Object.fromEntries(others),
    recording: recording as typeof file.recording,
  });
}
