/** The forms of `roost logs --since`, typed in Berlin on the Monday after daylight saving ended. */
import { InvalidArgumentError } from 'commander';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { localTime } from '../../../tools/logs/lines.ts';
import { parseSince } from '../../../tools/logs/since.ts';
import { SEED } from '../../support/seed.ts';

const NOW_MS = Date.parse('2026-10-26T09:00+01:00');

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'));
afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['2026-10-26T09:00+01:00', 'now'],
  ['2026-10-26T07:00+01:00', '2h|2h ago|2 Hours  Ago|-2h|120min|06:00 UTC|7am|7:00 AM'],
  ['2026-10-26T08:00+01:00', '08:00|8:00:00|today 08:00|an hour ago|Oct 26 08:00:00|mon 8am'],
  ['2026-10-26T00:00+01:00', 'today|2026-10-26|12am|Monday'],
  ['2026-10-25T22:00+01:00', '22:00|10pm|yesterday at 22:00|22:00 yesterday|22:00 2026-10-25'],
  ['2026-10-25T00:00+02:00', 'Yesterday|25.10.2026|10/25/2026|25/10/2026|2026/10/25|25 Oct'],
  ['2026-10-19T09:00+01:00', '1w|1 week ago|7d|0,5w 3,5d|last week'],
  ['2026-10-25T02:30+02:00', '2026-10-25 02:30|Sun 2026-10-25 02:30:00 CEST'],
  ['2026-10-25T02:30+01:00', '2026-10-25 02:30 CET|2026-10-25T02:30:00+0100'],
  ['2026-03-29T01:30+01:00', '2026-03-29 02:30'],
  ['2026-03-04T00:00Z', '2026-03-04 UTC|2026-03-04T00:00:00.000Z|@1772582400|4.3.2026 1:00'],
  ['2026-07-01T12:00Z', '2026-07-01 08:00 America/New_York|2026-07-01T08:00-04:00'],
  ['2026-10-01T12:00Z', 'Thu, 01 Oct 2026 17:30:00 +0530|14:00 1 Oct|Thu Oct 1 12:00:00 UTC 2026'],
  ['2025-12-24T00:00+01:00', 'Dec 24|December 24th, 2025'],
  ['1970-01-01T00:00Z', '999999d|100 years ago'],
])('%s can be typed as %s', (instant, forms) => {
  for (const form of forms.split('|'))
    expect(new Date(parseSince(form, NOW_MS)), form).toEqual(new Date(instant));
});

test.each([
  ['in the future', 'tomorrow|today 22:00|2027-01-01|+2h'],
  ['Use 2026-04-03 or 2026-03-04', '03/04/2026|03-04-2026 08:00'],
  ['ambiguous', '5M|1,500s ago'],
  ['does not exist', '2026-02-30|2026-13-01|25:00|08:60|13pm'],
  ['time zone is unknown', '08:00 IST|08:00 Mars/Gale|08:00+25:00'],
  ['weekday does not match', 'Tue 2026-10-25'],
  ['Use a form', '|8|soon|03/04/26'],
])('the error says "%s" for %s', (message, forms) => {
  for (const form of forms.split('|'))
    expect(() => parseSince(form, NOW_MS), form).toThrow(message);
});

test('a time that roost logs has printed selects that entry', async () => {
  const property = fc.property(fc.nat(40_000_000), (seconds) => {
    const atMs = NOW_MS - 1000 * seconds;
    const sinceMs = parseSince(localTime(atMs), NOW_MS);
    return sinceMs <= atMs && localTime(sinceMs) === localTime(atMs);
  });
  await fc.assert(property, { seed: SEED });
});

test('any text gives a past time or a usage error', async () => {
  const unit = fc.constantFrom(...'2026|-|10|3|:|00| |/|.|T|Z|+|w|ago|mon|oct|@|pm'.split('|'));
  const property = fc.property(fc.string({ unit }), (text) => {
    try {
      return parseSince(text, NOW_MS) <= NOW_MS;
    } catch (error) {
      return error instanceof InvalidArgumentError;
    }
  });
  await fc.assert(property, { seed: SEED, numRuns: 2000 });
});
