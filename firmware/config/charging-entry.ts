/** The keys `charging` and `robots[].charging` of the swarm file. */

import * as z from 'zod';
import { SETTLE_MS } from '../../src/roles/charging/levels.ts';
import { POLICY_NAMES } from '../../src/roles/charging/policy.ts';
import { daysSchema, timeOfDay, timeZoneSchema } from './schedule-entry.ts';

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
  requestBelow: percent('A robot asks for a pad below this charge', 35).optional(),
  topUpBelow: percent(
    'At or below this charge a robot may use a pad that no other robot needs; 0 switches top-ups off',
    60,
  ).optional(),
  chargeTo: percent('A robot leaves the pad at this charge', 90).optional(),
};

const levels = {
  ...windowLevels,
  criticalBelow: percent('Below this charge a robot goes first', 10).optional(),
};

export const robotChargingSchema = z
  .strictObject(levels)
  .optional()
  .meta({
    description: "This robot's own charging levels, in percent; the swarm's without it",
    examples: [{ requestBelow: 45, chargeTo: 80 }],
  });

const EXAMPLE_WINDOW = { from: '04:00', to: '06:00', topUpBelow: 90, chargeTo: 100 };

export const scheduleSchema = z
  .array(
    z
      .strictObject({
        from: timeOfDay('When the window starts, on the 24-hour clock', '04:00'),
        to: timeOfDay('When the window ends; a time before from is on the next day', '06:00'),
        days: daysSchema.optional(),
        ...windowLevels,
      })
      .meta({ examples: [EXAMPLE_WINDOW] }),
  )
  .refine((windows) => windows.length <= MAX_WINDOWS, {
    error: `there are more than ${MAX_WINDOWS} windows; combine equal ones with days`,
  })
  .meta({
    description: 'Other levels for times of the day; where windows overlap, the later one wins',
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
          'Whose turn is next: who has the lowest charge (level), who asked first (fifo), who would run empty first ' +
          '(urgency), or who was kept from its work most (fair); level without it',
        examples: ['urgency'],
      }),
    approachMs: z
      .number()
      .min(1)
      .max(MAX_APPROACH_MS)
      .optional()
      .meta({
        description:
          'How long a robot may take to reach its pad before it is called off; derived from its travel time without it',
        examples: [120_000],
      }),
    settleMs: z
      .number()
      .min(0)
      .max(MAX_SETTLE_MS)
      .optional()
      .meta({
        description: `How long a sudden change of a reading must last before it counts; ${SETTLE_MS} without it`,
        examples: [SETTLE_MS],
      }),
    schedule: scheduleSchema.optional(),
    timeZone: timeZoneSchema.optional(),
  })
  .optional()
  .meta({
    description: 'When robots charge, in percent, and whose turn is next; 35, 90 and 10 without it',
    examples: [{ requestBelow: 35, chargeTo: 90, criticalBelow: 10 }],
  });
