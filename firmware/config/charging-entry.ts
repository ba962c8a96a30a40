/**
 * The keys `charging` and `robots[].charging` of the swarm file. Errors about the times and days of a
 * schedule translate other common notations.
 */

import * as z from 'zod';
import {
  CHARGING_NUMBERS,
  MINUTES_PER_DAY,
  minuteOfDay,
  type NameIn,
  OFF_DOCK_SOURCES,
  POLICY_NAMES,
  type ScheduleEntry,
  type Scope,
  WEEKDAYS,
  type Weekday,
} from '../../src/roles/charging/index.ts';
import { described, optional } from '../settings/schema-kit.ts';
import { timeZoneSchema } from './time-zone-entry.ts';

/** Enough for several shifts on each day of the week. */
const MAX_WINDOWS = 50;

/** A level between 0 and 1 was meant as a fraction, and would let a battery run empty. */
export function levelSchema(max: number): z.ZodNumber {
  const error = ({ input }: { readonly input: unknown }): string => {
    const percent = Number((Number(input) * 100).toPrecision(6));
    return `levels are percentages, so ${input} is less than 1 %; for ${percent} %, use ${percent}`;
  };
  return z
    .number()
    .min(0)
    .max(max)
    .refine((level) => level <= 0 || level >= 1, { error });
}

function numbersIn<S extends Scope>(scope: S) {
  const schemas = Object.entries(CHARGING_NUMBERS)
    .filter(([, setting]) => setting.scope === scope)
    .map(([name, { min, max, text, example }]) => {
      const meta = { description: text, examples: [example] };
      const schema = name.endsWith('Ms') ? z.number().min(min).max(max) : levelSchema(max);
      return [name, schema.meta(meta).optional()];
    });
  return Object.fromEntries(schemas) as Record<NameIn<S>, z.ZodOptional<z.ZodNumber>>;
}

const windowLevels = numbersIn('window');
const levels = { ...windowLevels, ...numbersIn('robot') };
const offDock = optional(
  z.enum(OFF_DOCK_SOURCES),
  'Where a charging current away from the pads comes from: a cable, for which the robot stops, ' +
    'or an onboard source such as a solar panel, with which it keeps working. Defaults to cable.',
  'cable',
);

export const robotChargingSchema = optional(
  z.strictObject({ ...levels, offDock }),
  "Charging levels for this robot, in percent. They override the swarm's levels.",
  { requestBelow: 45, chargeTo: 80 },
);

function timeOfDay(description: string, example: string) {
  return z
    .string()
    .refine((text) => minuteOfDay(text) !== null, { error: ({ input }) => timeHint(String(input)) })
    .meta({ description, examples: [example], pattern: '^(([01]?\\d|2[0-3]):[0-5]\\d|24:00)$' });
}

const NAMED_TIMES = new Map([
  ['noon', '12:00'],
  ['midnight', '00:00'],
]);

export function timeHint(text: string): string {
  const lower = text.trim().toLowerCase();
  const meant = NAMED_TIMES.get(lower) ?? twentyFourHourTime(lower);
  if (meant !== null) return `use 24-hour format: "${meant}"`;
  return 'use a time from "00:00" to "24:00", such as "18:30"';
}

/** Converts `6pm`, `6:30 p.m.`, `18.30`, `18,30`, `18h`, `1830` and `18:30:00`. */
function twentyFourHourTime(text: string): string | null {
  const match = /^(\d{1,2})[:.,h]?([0-5]\d)?(?::\d\d)? ?(?:([ap])\.?m\.?)?$/.exec(text);
  if (match === null) return null;
  const [, hours, minutes = '00', half] = match;
  if (half !== undefined && Number(hours) > 12) return null;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'p' ? 12 : 0);
  if (hour * 60 + Number(minutes) > MINUTES_PER_DAY) return null;
  return `${String(hour).padStart(2, '0')}:${minutes}`;
}

const DAY_NAMES = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const DAY_RANGES = new Map([
  ['weekday', 'mon-fri'],
  ['workday', 'mon-fri'],
  ['weekend', 'sat-sun'],
]);

const daysSchema = described(
  z
    .array(
      z
        .string()
        .refine((day): day is Weekday => (WEEKDAYS as readonly string[]).includes(day), {
          error: ({ input }) => dayHint(String(input)),
        })
        .meta({ enum: [...WEEKDAYS], examples: ['mon'] }),
    )
    .min(1),
  'The days of the week on which the window starts. Defaults to every day.',
  ['mon', 'tue', 'wed', 'thu', 'fri'],
);

function dayHint(text: string): string {
  const meant = daysMeantBy(text);
  return meant === null ? `use one of: ${WEEKDAYS.join(', ')}` : `use ${meant.join(', ')}`;
}

/** The days that `Monday`, `mon-fri` or `weekends` stand for; null if the text is not understood. */
function daysMeantBy(text: string): string[] | null {
  const lower = text.trim().toLowerCase();
  const range = DAY_RANGES.get(lower.replace(/s$/, '')) ?? lower;
  const ends = range
    .split(/ ?(?:-|\.\.| to ) ?/)
    .map((end) => DAY_NAMES.findIndex((name) => end.length > 1 && name.startsWith(end)));
  const [first = -1, last = first] = ends;
  if (ends.length > 2 || ends.includes(-1)) return null;
  const count = ((last - first + WEEKDAYS.length) % WEEKDAYS.length) + 1;
  return Array.from({ length: count }, (_, day) => WEEKDAYS[(first + day) % WEEKDAYS.length]!);
}

const EXAMPLE_WINDOW = { from: '04:00', to: '06:00', topUpBelow: 90, chargeTo: 100 };

export const scheduleSchema = z
  .array(
    z
      .strictObject({
        from: timeOfDay('The start time of the window, in 24-hour format.', '04:00').optional(),
        to: timeOfDay(
          'The end time of the window, in 24-hour format. A time earlier than the start time is on the next day.',
          '06:00',
        ).optional(),
        by: timeOfDay(
          'Instead of from and to: the time at which every robot should have the level chargeTo.',
          '07:00',
        ).optional(),
        days: daysSchema.optional(),
        ...windowLevels,
        park: optional(
          z.boolean(),
          'Parks the robots during the window: they stop working, and are kept charged.',
          true,
        ),
      })
      .meta({ examples: [EXAMPLE_WINDOW] }),
  )
  .refine((windows) => windows.length <= MAX_WINDOWS, {
    error: `a schedule can have at most ${MAX_WINDOWS} windows; merge windows that differ only in their days`,
  })
  .meta({
    description:
      'Deadlines for a level, and time windows that change the charging levels or park the robots. Where windows overlap, the later entry takes precedence.',
    examples: [[EXAMPLE_WINDOW]],
    maxItems: MAX_WINDOWS,
  });

export const chargingSchema = optional(
  z.strictObject({
    ...levels,
    policy: optional(
      z.enum(POLICY_NAMES),
      'Which robot charges next: the one with the lowest battery (level), the earliest request (fifo), ' +
        'the least runtime left (urgency), or the most working time lost to waiting (fair). Defaults to level.',
      'urgency',
    ),
    standbyPower: optional(
      z.boolean(),
      'Whether a pad stays on under an idle robot that is charged. With false, the battery does not rise above chargeTo. Defaults to true.',
      false,
    ),
    offDock,
    ...numbersIn('swarm'),
    // validate-charging.ts ensures that each entry is a complete window or deadline.
    schedule: (scheduleSchema as unknown as z.ZodType<ScheduleEntry[]>).optional(),
    timeZone: timeZoneSchema.optional(),
  }),
  'When robots charge, and which robot goes first. By default, a robot requests a pad at 35 %, charges to 90 %, and is critical at 10 %.',
  { requestBelow: 35, chargeTo: 90, criticalBelow: 10 },
);
