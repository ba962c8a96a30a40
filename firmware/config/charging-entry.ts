/** The keys `charging` and `robots[].charging` of the swarm file. */

import * as z from 'zod';
import { POLICY_NAMES, SETTLE_MS } from '../../src/roles/charging/index.ts';
import { daysSchema, timeOfDay } from './schedule-entry.ts';
import { timeZoneSchema } from './time-zone-entry.ts';

const MAX_APPROACH_MS = 24 * 3_600_000;
/** A robot ignores a sudden drop of its battery for this long. */
const MAX_SETTLE_MS = 600_000;
/** Enough for several shifts on each day of the week. */
const MAX_WINDOWS = 50;

function percent(description: string, example: number) {
  return z
    .number()
    .min(0)
    .max(100)
    .meta({ description, examples: [example] });
}

const windowLevels = {
  requestBelow: percent(
    'The battery level, in percent, at or below which a robot requests a pad.',
    35,
  ).optional(),
  topUpBelow: percent(
    'The battery level, in percent, at or below which a robot may top up on a pad that no other robot needs. 0 disables top-ups.',
    60,
  ).optional(),
  chargeTo: percent(
    'The battery level, in percent, at which a robot stops charging and leaves the pad.',
    90,
  ).optional(),
};

const levels = {
  ...windowLevels,
  criticalBelow: percent(
    'The battery level, in percent, at or below which a robot parks until its turn and raises an alarm.',
    10,
  ).optional(),
};

export const robotChargingSchema = z
  .strictObject(levels)
  .optional()
  .meta({
    description: "Charging levels for this robot, in percent. They override the swarm's levels.",
    examples: [{ requestBelow: 45, chargeTo: 80 }],
  });

const EXAMPLE_WINDOW = { from: '04:00', to: '06:00', topUpBelow: 90, chargeTo: 100 };

export const scheduleSchema = z
  .array(
    z
      .strictObject({
        from: timeOfDay('The start time of the window, in 24-hour format.', '04:00'),
        to: timeOfDay(
          'The end time of the window, in 24-hour format. A time earlier than the start time is on the next day.',
          '06:00',
        ),
        days: daysSchema.optional(),
        ...windowLevels,
      })
      .meta({ examples: [EXAMPLE_WINDOW] }),
  )
  .refine((windows) => windows.length <= MAX_WINDOWS, {
    error: `a schedule can have at most ${MAX_WINDOWS} windows; merge windows that differ only in their days`,
  })
  .meta({
    description:
      'Time windows with different charging levels. Where windows overlap, the later entry takes precedence.',
    examples: [[EXAMPLE_WINDOW]],
    maxItems: MAX_WINDOWS,
  });

export const chargingSchema = z
  .strictObject({
    ...levels,
    policy: z
      .enum(POLICY_NAMES)
      .optional()
      .meta({
        description:
          'Which robot charges next: the one with the lowest battery (level), the earliest request (fifo), ' +
          'the least runtime left (urgency), or the most working time lost to waiting (fair). Defaults to level.',
        examples: ['urgency'],
      }),
    approachMs: z
      .number()
      .min(1)
      .max(MAX_APPROACH_MS)
      .optional()
      .meta({
        description:
          'The time limit for a robot to reach its pad, in milliseconds. The default is derived from its travel time.',
        examples: [120_000],
      }),
    settleMs: z
      .number()
      .min(0)
      .max(MAX_SETTLE_MS)
      .optional()
      .meta({
        description: `How long a sudden change in a sensor reading must last before it is accepted, in milliseconds. Defaults to ${SETTLE_MS}.`,
        examples: [SETTLE_MS],
      }),
    schedule: scheduleSchema.optional(),
    timeZone: timeZoneSchema.optional(),
  })
  .optional()
  .meta({
    description:
      'When robots charge, and which robot goes first. By default, a robot requests a pad at 35 %, charges to 90 %, and is critical at 10 %.',
    examples: [{ requestBelow: 35, chargeTo: 90, criticalBelow: 10 }],
  });
