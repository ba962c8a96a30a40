/** The `stalls` and `links` settings of a scenario file: schema, conversion and validation. */

import * as z from 'zod';
import { DURATION_PATTERNS, durationAmbiguity, parseTime } from '../../src/common/duration.ts';
import { plural } from '../../src/common/format.ts';
import type { Issue } from '../../src/common/json.ts';
import { MAX_LINKS } from '../../src/radio/duplicate-filter.ts';
import type { StallPattern } from '../../src/radio/profile.ts';
import { WIFI_STALLS } from '../../src/radio/profiles.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import { formatExactDuration } from '../faults/duration.ts';
import type { ScenarioEvent } from '../faults/faults.ts';
import { stallsOf } from '../scenario/defaults.ts';
import type { RadioName } from '../scenario/scenario.ts';
import { isSharedRadio } from '../scenario/scenario.ts';
import { setting } from './setting.ts';

function durationError(fix: string): (issue: { readonly input?: unknown }) => string {
  return ({ input }) => durationAmbiguity(String(input)) ?? fix;
}

const pattern = z.strictObject({
  every: setting(
    z.string().regex(DURATION_PATTERNS.positive, {
      error: durationError('use a duration greater than 0 with a unit, for example 4m'),
    }),
    'The mean time between stalls of each member. Default: 4m.',
    '4m',
  ),
  for: setting(
    z.string().regex(DURATION_PATTERNS.positiveRange, {
      error: durationError(
        'use a duration greater than 0 with a unit, or a range, for example 5s or 1s..8s',
      ),
    }),
    'The duration of a stall, as one value or a range. Default: 1s..8s.',
    '1s..8s',
    '5s',
  ),
});

export const stallsSchema = setting(
  z.union([z.enum(['none']), pattern]),
  'Configures the stalls of the wifi radio. During a stall, all frames to and from a member are delayed, but none are lost.',
  { every: '4m', for: '1s..8s' },
  'none',
);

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

export function validateStalls(given: StallsFile, radio: RadioName): Issue[] {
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

export const linksSchema = setting(
  z.array(z.enum(TIMING_PROFILES)).max(MAX_LINKS - 1),
  'Additional links besides the radio, numbered from 2. Members send every frame on all links.',
  ['lan'],
  ['hc12'],
);

/** `radios` has the radio and the further links. Null in `script` is an unreadable event. */
export function validateFurtherLinks(
  radios: readonly RadioName[],
  script: readonly (ScenarioEvent | null)[],
): Issue[] {
  const findings: Issue[] = [];
  const shared = radios.filter(isSharedRadio);
  if (shared.length > 1) {
    const what = `${shared.join(' and ')} are serial radios, but a member can have only one serial radio`;
    findings.push({ path: ['links'], also: [['radio']], what, fix: 'use lan or wifi instead' });
  }
  for (const [index, event] of script.entries()) {
    if (event === null || !('link' in event) || (event.link ?? 1) <= radios.length) continue;
    const what = `link ${event.link} does not exist: the scenario has ${plural(radios.length, 'link')}`;
    const fix = 'correct the number, or add a link, for example links: [lan]';
    findings.push({ path: ['script', index], also: [['links']], what, fix });
  }
  return findings;
}
