/** The manual has the timing and the levels that the code uses. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { chargingOf } from '../../firmware/settings/defaults.ts';
import { timingOf, withDockedLease } from '../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';

const read = (page: string) => readFileSync(join(import.meta.dirname, '../../docs', page), 'utf8');

/** The rows that begin with a setting and a number. */
function numbersIn(page: string): Record<string, number> {
  const rows = [...read(page).matchAll(/^\| `(\w+)` \| ([\d.]+) \|/gm)];
  return Object.fromEntries(rows.map(([, key, value]) => [key, Number(value)]));
}

test('the table of timing is the profile lan', () => {
  const lan = withDockedLease(timingOf('lan', { robots: 5, passive: false, relayed: false }));
  expect(numbersIn('reference/settings.md')).toEqual(lan);
});

test('the table of levels has those of roost init', () => {
  expect(numbersIn('run/charging.md')).toEqual(RECOMMENDED_CHARGING);
});

test('the reference has the default levels', () => {
  const { criticalBelow, requestBelow, chargeTo } = chargingOf({});
  expect(read('reference/settings.md')).toContain(
    `${criticalBelow}, ${requestBelow}, no top-ups, and ${chargeTo}`,
  );
});
