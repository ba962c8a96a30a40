/** `charging.timeZone`: its schema, the hint for an unknown name, and a misleading valid name. */

import * as z from 'zod';
import { attempt } from '../platform/errors.ts';
import type { Finding } from '../settings/finding.ts';
import { distance } from '../settings/nearest.ts';
import { valueAt } from '../settings/path.ts';
import { described } from '../settings/schema-kit.ts';

export const timeZoneSchema = described(
  z.string().refine(isTimeZone, { error: ({ input }) => timeZoneHint(String(input)) }),
  'The IANA time zone of the schedule. Defaults to the system time zone of each robot.',
  'Europe/Berlin',
);

/** Abbreviations are refused: `EST` has no daylight saving time, and `BST` is in Bangladesh. */
function isTimeZone(name: string): boolean {
  if (!/\/|^(?:UTC|GMT)$/i.test(name)) return false;
  return attempt(() => new Intl.DateTimeFormat('en-US', { timeZone: name })) !== null;
}

/** Intl accepts these names, but lists the zones under their former ones. */
const RENAMED_ZONES = [
  'Africa/Asmara',
  'America/Atikokan',
  'America/Nuuk',
  'Asia/Ho_Chi_Minh',
  'Asia/Kathmandu',
  'Asia/Kolkata',
  'Asia/Yangon',
  'Atlantic/Faroe',
  'Europe/Kyiv',
  'Pacific/Chuuk',
  'Pacific/Kanton',
  'Pacific/Pohnpei',
];

const ANY_ZONE =
  'use the IANA time zone that has your local time, such as Europe/Berlin, America/New_York or UTC (see timedatectl list-timezones)';

/** Most cities are not zones, and the nearest spelling is usually a city with another time. */
function timeZoneHint(text: string): string {
  const typed = placeOf(text.slice(0, 64));
  const zones = [...RENAMED_ZONES, ...Intl.supportedValuesOf('timeZone')].map(placeOf);
  const same = zones.find(({ region, city }) => region === typed.region && city === typed.city);
  if (same !== undefined) return `did you mean '${same.name}'?`;
  // A city in another region can have the same name, and a typo can be a city too.
  const similar =
    zones.find(({ city }) => city === typed.city) ??
    zones.find(({ region, city }) => region === typed.region && isTypo(typed.city, city));
  if (similar === undefined) return ANY_ZONE;
  return `use '${similar.name}' if you mean that place. Otherwise, ${ANY_ZONE}`;
}

/** `region` and `city` have only lowercase letters, without accents. */
function placeOf(name: string): { name: string; region: string; city: string } {
  const parts = name
    .toLowerCase()
    .normalize('NFD')
    .split(/[/\\]/)
    .map((part) => part.replace(/[^a-z]/g, ''));
  return { name, region: parts.slice(0, -1).join('/'), city: parts.at(-1)! };
}

/**
 * One letter is missing, extra or out of order, or a vowel is wrong. A different consonant often
 * gives another city, as with Ajman and Amman, and so does any change to a short name.
 */
function isTypo(typed: string, city: string): boolean {
  if (city.length < 5 || typed[0] !== city[0] || distance(typed, city) > 1) return false;
  if (typed.length !== city.length) return true;
  const consonants = (word: string): string => word.replace(/[aeiouy]/g, '');
  const sorted = (word: string): string => [...word].sort().join('');
  return consonants(typed) === consonants(city) || sorted(typed) === sorted(city);
}

/** The `Etc/GMT` zones have the sign of POSIX, which is the opposite of the usual one. */
export function invertedOffset(value: unknown): Finding[] {
  const path = ['charging', 'timeZone'];
  const name = String(valueAt(value, path));
  const [, sign, hours] = /^etc\/gmt([+-])([1-9]\d?)$/i.exec(name) ?? [];
  if (sign === undefined) return [];
  const opposite = sign === '+' ? '-' : '+';
  const what = `${name} means UTC${opposite}${hours} and not UTC${sign}${hours}, and has no daylight saving time`;
  return [{ path, what, fix: ANY_ZONE }];
}
