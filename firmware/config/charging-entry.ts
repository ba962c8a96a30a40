/** The key `charging` of the swarm file. */

import * as z from 'zod';
import { SETTLE_MS } from '../../src/roles/charging/levels.ts';
import { POLICY_NAMES } from '../../src/roles/charging/policy.ts';

const MAX_APPROACH_MS = 24 * 3_600_000;
/** A robot ignores a sudden drop of its battery for this long. */
const MAX_SETTLE_MS = 600_000;

function percent(description: string, example: number) {
  return z
    .number()
    .min(0)
    .max(100)
    .meta({ description, examples: [example] });
}

export const chargingSchema = z
  .strictObject({
    requestBelow: percent('A robot asks for a pad below this charge', 35).optional(),
    chargeTo: percent('A robot leaves the pad at this charge', 90).optional(),
    criticalBelow: percent('Below this charge a robot goes first', 10).optional(),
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
  })
  .optional()
  .meta({
    description: 'When robots charge, in percent, and whose turn is next; 35, 90 and 10 without it',
    examples: [{ requestBelow: 35, chargeTo: 90, criticalBelow: 10 }],
  });
