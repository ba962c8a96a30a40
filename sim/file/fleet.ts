/** The settings of a scenario file that describe its robots: `starts`, `leave`, `jobs`, `fleet`. */

import * as z from 'zod';
import { robotChargingSchema, swarmSchema } from '../../firmware/config/index.ts';
import { MINUTES_PER_DAY, minuteOfDay, WEEKDAYS } from '../../src/roles/charging/schedule.ts';
import { parseTime } from '../../src/runtime/duration.ts';
import * as fields from '../scenario/fields.ts';
import type { MemberCounts } from '../scenario/scenario.ts';
import { type ValidationIssue, validateMention } from '../scenario/validation.ts';
import type { FleetOptions, RobotOverrides } from '../world/fleet.ts';
import type { Jobs } from '../world/jobs.ts';
import { schemaOf } from './event-schemas.ts';

const text = (field: fields.AnyField) => schemaOf(field) as z.ZodType<string>;

const windowSchema = swarmSchema.shape.charging.unwrap().shape.schedule.unwrap().element;

const leave = text(
  fields.span('How long a robot takes to clear a pad and its corridors, in body time', '5s'),
).optional();

const jobs = z
  .strictObject({
    work: text(
      fields.moment('The mean work time of a job; 0s for a robot that is always idle', '20m'),
    ),
    idle: text(
      fields.moment('The mean time between jobs; 0s for a robot that is always busy', '10m'),
    ),
    shift: windowSchema
      .pick({ from: true, to: true, days: true })
      .optional()
      .meta({
        description: 'Jobs start only within these hours; at any time without it',
        examples: [{ from: '06:00', to: '22:00' }],
      }),
    need: z
      .number()
      .min(0)
      .max(100)
      .optional()
      .meta({
        description: 'The charge that a job needs at its start, in percent',
        examples: [40],
      }),
    report: z
      .boolean()
      .optional()
      .meta({
        description: 'Whether the program reports its activity and need; true without it',
        examples: [false],
      }),
  })
  .optional()
  .meta({
    description: 'Robots alternate jobs and idle time; without it they work whenever they may',
    examples: [{ work: '20m', idle: '10m' }],
  });

const EXAMPLE_ROBOT = { robot: 'r2', charging: { chargeTo: 80 }, pads: ['p1'] };

const robotEntry = z
  .strictObject({
    robot: text(fields.robot('Which robot')),
    charging: robotChargingSchema,
    pads: z
      .array(text(fields.pad('A pad')))
      .min(1)
      .optional()
      .meta({ description: 'The pads that it fits; all without it', examples: [['p1']] }),
    leave,
    jobs,
  })
  .meta({ examples: [EXAMPLE_ROBOT] });

export const fleetSettings = {
  starts: z
    .string()
    .regex(new RegExp(`^((${WEEKDAYS.join('|')}) )?([01]?\\d|2[0-3]):[0-5]\\d$`), {
      error: 'write a day and a time on the 24-hour clock, such as "fri 18:30"',
    })
    .optional()
    .meta({
      description: 'The local time at the start, for schedules and shifts; mon 00:00 without it',
      examples: ['mon 05:00'],
    }),
  leave,
  jobs,
  fleet: z
    .array(robotEntry)
    .optional()
    .meta({ description: 'Robots that differ from the others', examples: [[EXAMPLE_ROBOT]] }),
};

type FleetFile = z.output<z.ZodObject<typeof fleetSettings>>;
type RobotEntry = z.output<typeof robotEntry>;

export function fleetIn({ starts, leave, jobs, fleet }: FleetFile): FleetOptions {
  const overrides = fleet?.map((entry) => [entry.robot, overridesIn(entry)]);
  return {
    ...(starts !== undefined && { startMinute: minuteIn(starts) }),
    ...(leave !== undefined && { leaveMs: parseTime(leave)! }),
    ...(jobs && { jobs: jobsIn(jobs) }),
    ...(overrides && { fleet: Object.fromEntries(overrides) }),
  };
}

function overridesIn({ charging, pads, leave, jobs }: RobotEntry): RobotOverrides {
  return {
    ...(charging && { charging }),
    ...(pads && { pads: pads.map((id) => Number(id.slice(1)) - 1) }),
    ...fleetIn({ leave, jobs }),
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
export function validateFleet(
  fleet: readonly RobotEntry[],
  members: MemberCounts,
): ValidationIssue[] {
  return fleet.flatMap(({ robot, pads = [] }, index) => {
    const path = ['fleet', index, 'robot'];
    const first = fleet.findIndex((entry) => entry.robot === robot);
    const what = `fleet.${first} already describes ${robot}`;
    return [
      ...(first < index ? [{ path, also: [], what, fix: 'merge the two entries' }] : []),
      ...validateMention({ path, id: robot }, members),
      ...pads.flatMap((id, at) =>
        validateMention({ path: ['fleet', index, 'pads', at], id, anyPad: true }, members),
      ),
    ];
  });
}
