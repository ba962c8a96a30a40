/** The times and days of `charging.schedule`. Errors translate other common notations. */

import * as z from 'zod';
import {
  MINUTES_PER_DAY,
  minuteOfDay,
  WEEKDAYS,
  type Weekday,
} from '../../src/roles/charging/index.ts';
import { described } from '../settings/schema-kit.ts';

export function timeOfDay(description: string, example: string) {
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

export const daysSchema = described(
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
