/** The `stalls` setting of a scenario file: schema, conversion and validation. */

import * as z from 'zod';
import type { Finding } from '../../firmware/config/index.ts';
import { DURATION_PATTERNS, durationAmbiguity, parseTime } from '../../src/common/duration.ts';
import type { StallPattern } from '../../src/radio/profile.ts';
import { WIFI_STALLS } from '../../src/radio/profiles.ts';
import { formatExactDuration } from '../faults/duration.ts';
import { stallsOf } from '../scenario/defaults.ts';
import type { RadioName } from '../scenario/scenario.ts';

function durationError(fix: string): (issue: { readonly input?: unknown }) => string {
  return ({ input }) => durationAmbiguity(String(input)) ?? fix;
}

const pattern = z.strictObject({
  every: z
    .string()
    .regex(DURATION_PATTERNS.positive, {
      error: durationError('use a duration greater than 0 with a unit, for example 4m'),
    })
    .optional()
    .meta({
      description: 'The mean time between stalls of each member. Default: 4m.',
      examples: ['4m'],
    }),
  for: z
    .string()
    .regex(DURATION_PATTERNS.positiveRange, {
      error: durationError(
        'use a duration greater than 0 with a unit, or a range, for example 5s or 1s..8s',
      ),
    })
    .optional()
    .meta({
      description: 'The duration of a stall, as one value or a range. Default: 1s..8s.',
      examples: ['1s..8s', '5s'],
    }),
});

export const stallsSchema = z
  .union([z.enum(['none']), pattern])
  .optional()
  .meta({
    description:
      'Configures the stalls of the wifi radio. During a stall, all frames to and from a member are delayed, but none are lost.',
    examples: [{ every: '4m', for: '1s..8s' }, 'none'],
  });

type StallsFile = NonNullable<z.output<typeof stallsSchema>>;

/** Missing values default to those of the `wifi` radio. Null for no stalls. */
export function stallsIn(given: StallsFile): StallPattern | null {
  if (given === 'none') return null;
  const { every, for: range } = given;
  const [minMs, maxMs = minMs] = range?.split('..').map((text) => parseTime(text)!) ?? [];
  return {
    everyMs: every === undefined ? WIFI_STALLS.everyMs : parseTime(every)!,
    minMs: minMs ?? WIFI_STALLS.minMs,
    maxMs: maxMs ?? WIFI_STALLS.maxMs,
  };
}

export function validateStalls(given: StallsFile, radio: RadioName): Finding[] {
  const stalls = stallsIn(given);
  if (stalls === null) return [];
  const { everyMs, minMs, maxMs } = stalls;
  const every = ['stalls', 'every'];
  const range = ['stalls', 'for'];
  if (stallsOf(radio) === null) {
    const what = `stalls apply only to the wifi radio, but the radio is ${radio}`;
    const fix = 'use the wifi radio, or disable stalls with stalls: none or --no-stalls';
    return [{ path: ['stalls'], also: [every, range, ['radio']], what, fix }];
  }
  if (minMs > maxMs) {
    const what = `the shortest stall (${formatExactDuration(minMs)}) is longer than the longest (${formatExactDuration(maxMs)})`;
    return [
      {
        path: range,
        what,
        fix: `use ${formatExactDuration(maxMs)}..${formatExactDuration(minMs)}`,
      },
    ];
  }
  if (maxMs < everyMs) return [];
  const what = `a stall of ${formatExactDuration(maxMs)} every ${formatExactDuration(everyMs)} would never end`;
  return [{ path: every, also: [range], what, fix: 'make stalls shorter or less frequent' }];
}
