/** The settings of a scenario file that describe its robots: `starts`, `leave`, `jobs`, `program`, `fleet`. */

import { isAbsolute, join } from 'node:path';
import * as z from 'zod';
import { robotChargingSchema, scheduleSchema } from '../../firmware/config/index.ts';
import { parseTime } from '../../src/common/duration.ts';
import type { Issue } from '../../src/common/json.ts';
import { MINUTES_PER_DAY, minuteOfDay, WEEKDAYS } from '../../src/roles/charging/index.ts';
import { TIME_UNITS } from '../battery-log/log.ts';
import * as fields from '../faults/fields.ts';
import type { MemberCounts } from '../scenario/scenario.ts';
import { validateMention } from '../scenario/validation.ts';
import type { Battery } from '../world/battery-kinds.ts';
import { type FleetOptions, PROGRAM_SENSORS, type RobotOverrides } from '../world/fleet.ts';
import type { Jobs } from '../world/jobs.ts';
import { batteryIn, batterySchema, chargerSettings, withStatedBattery } from './battery.ts';
import { readLog } from './read-log.ts';
import { setting, span, text } from './setting.ts';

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

const loggedBatterySchema = z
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
function loggedBatteryIn(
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

const leave = span(
  'The time that a robot takes to clear a pad and its corridors, before speed is applied.',
  '5s',
);

const jobs = setting(
  z.strictObject({
    work: text(
      fields.moment('The mean duration of a job. Use 0s for a robot that is always idle.', '20m'),
    ),
    idle: text(
      fields.moment('The mean time between jobs. Use 0s for a robot that is always busy.', '10m'),
    ),
    shift: setting(
      scheduleSchema.element
        .pick({ from: true, to: true, days: true })
        .required({ from: true, to: true }),
      'Jobs start only during these hours. By default, they start at any time.',
      { from: '06:00', to: '22:00' },
    ),
    need: setting(
      z.number().min(0).max(100),
      'The battery level, in percent, that a robot needs to start a job.',
      40,
    ),
    report: setting(
      z.boolean(),
      'Whether the robot program reports its activity and the battery level that it needs. Default: true.',
      false,
    ),
  }),
  'Makes robots alternate between jobs and idle time. By default, they work whenever they can.',
  { work: '20m', idle: '10m' },
);

const program = setting(
  z.strictObject({
    sensors: setting(
      z.array(z.enum(PROGRAM_SENSORS).meta({ examples: ['contacts'] })),
      'Whether the program senses closed contacts, the name of its pad, and the lane. Default: none of them.',
      ['contacts', 'lane'],
    ),
    ignoresMoved: setting(
      z.boolean(),
      'Whether the program keeps its remembered place when it is told that the robot was moved. Default: false.',
      true,
    ),
  }),
  'Drives robots with a program that knows its place only through its moves and sensors, like the Python module. It takes precedence over minimalPrograms.',
  { sensors: ['contacts'] },
);

const help = span(
  'The longest time until the operator comes to an alarm, does what it says and presses its button, before speed is applied. By default, the operator releases an empty pad within a heartbeat.',
  '3h',
);

const EXAMPLE_ROBOT = { robot: 'r2', charging: { chargeTo: 80 }, pads: ['p1'] };

const robotEntry = z
  .strictObject({
    robot: text(fields.robot('The robot that these settings apply to.')),
    charging: withStatedBattery(robotChargingSchema),
    pads: setting(
      z.array(text(fields.pad('A pad ID.'))).min(1),
      'The pads that the robot fits. By default, it fits all pads.',
      ['p1'],
    ),
    leave,
    jobs,
    battery: loggedBatterySchema,
    program,
  })
  .meta({ examples: [EXAMPLE_ROBOT] });

export const fleetSettings = {
  starts: setting(
    z.string().regex(new RegExp(`^((${WEEKDAYS.join('|')}) )?([01]?\\d|2[0-3]):[0-5]\\d$`), {
      error: 'use a weekday and a 24-hour time, for example "fri 18:30"',
    }),
    'The simulated local time at the start of the run, used for schedules and shifts. Default: mon 00:00.',
    'mon 05:00',
  ),
  leave,
  jobs,
  battery: loggedBatterySchema,
  ...chargerSettings,
  program,
  help,
  fleet: setting(z.array(robotEntry), 'Settings for individual robots.', [EXAMPLE_ROBOT]),
};

type FleetFile = z.output<z.ZodObject<typeof fleetSettings>>;
type RobotEntry = z.output<typeof robotEntry>;

export function fleetIn(file: FleetFile, folder: string): FleetOptions {
  const { starts, leave, jobs, battery, padRates, rescue, program, help, fleet } = file;
  const overrides = fleet?.map((entry) => [entry.robot, overridesIn(entry, folder)]);
  return {
    ...(starts !== undefined && { startMinute: minuteIn(starts) }),
    ...(leave !== undefined && { leaveMs: parseTime(leave)! }),
    ...(jobs && { jobs: jobsIn(jobs) }),
    ...(battery && { battery: loggedBatteryIn(battery, folder) }),
    ...(padRates && { padRates }),
    ...(rescue !== undefined && { rescueMs: parseTime(rescue)! }),
    ...(program && { program: { ...program, sensors: program.sensors ?? [] } }),
    ...(help !== undefined && { helpMs: parseTime(help)! }),
    ...(overrides && { fleet: Object.fromEntries(overrides) }),
  };
}

function overridesIn(
  { charging, pads, leave, jobs, battery, program }: RobotEntry,
  folder: string,
): RobotOverrides {
  return {
    ...(charging && { charging }),
    ...(pads && { pads: pads.map((id) => Number(id.slice(1)) - 1) }),
    ...fleetIn({ leave, jobs, battery, program }, folder),
  };
}

function jobsIn({ work, idle, shift, need, report }: NonNullable<FleetFile['jobs']>): Jobs {
  return {
    jobMs: parseTime(work)!,
    idleMs: parseTime(idle)!,
    ...(shift && { shift }),
    reports: report ?? true,
    ...(need !== undefined && { needPercent: need }),
  };
}

function minuteIn(starts: string): number {
  const day = WEEKDAYS.findIndex((name) => starts.startsWith(name));
  return Math.max(0, day) * MINUTES_PER_DAY + minuteOfDay(starts.split(' ').at(-1)!)!;
}

/** Reports unknown robots and pads, and robots with two entries. */
export function validateFleet(fleet: readonly RobotEntry[], members: MemberCounts): Issue[] {
  return fleet.flatMap(({ robot, pads = [] }, index) => {
    const path = ['fleet', index, 'robot'];
    const first = fleet.findIndex((entry) => entry.robot === robot);
    const what = `fleet.${first} already describes ${robot}`;
    return [
      ...(first < index ? [{ path, what, fix: 'merge the two entries' }] : []),
      ...validateMention({ path, id: robot }, members),
      ...pads.flatMap((id, at) =>
        validateMention({ path: ['fleet', index, 'pads', at], id, anyPad: true }, members),
      ),
    ];
  });
}
