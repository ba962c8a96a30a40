/** Converts the time that a clock shows in some time zone to an instant. */

/** Returns how many milliseconds the zone is ahead of UTC at an instant. */
export type TimeZone = (atMs: number) => number;

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** A locale knows only the abbreviations of its own region. */
const LOCALES = ['en-US', 'en-GB', 'en-AU', 'en-IN', 'en-ZA', 'en-SG', 'ja-JP'];

export const localZone: TimeZone = (atMs) => -new Date(atMs).getTimezoneOffset() * MINUTE_MS;

/** Takes a lowercase name. An abbreviation must be the local zone's, because many are ambiguous. */
export function timeZoneNamed(name: string, nowMs: number): TimeZone | null {
  if (name.includes('/')) return ianaZone(name);
  const offsetMs = offsetOf(name) ?? localOffsetNamed(name, nowMs);
  return offsetMs === null ? null : () => offsetMs;
}

/** If daylight saving repeats or skips the time, the earlier reading is used, which omits nothing. */
export function instantOf(shownMs: number, zone: TimeZone): number {
  const readings = [-DAY_MS, DAY_MS].map((shiftMs) => shownMs - zone(shownMs + shiftMs));
  const exact = readings.filter((atMs) => atMs + zone(atMs) === shownMs);
  return Math.min(...(exact.length > 0 ? exact : readings));
}

function offsetOf(name: string): number | null {
  const match = /^(?:z|utc|gmt)?(?:([+-])(0?\d|1[0-4])(?::?([0-5]\d))?)?$/.exec(name);
  if (match === null) return null;
  const [, sign, hours = 0, minutes = 0] = match;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
}

function localOffsetNamed(name: string, nowMs: number): number | null {
  const formats = LOCALES.map((one) => new Intl.DateTimeFormat(one, { timeZoneName: 'short' }));
  const seasons = [0, 90, 180, 270].map((days) => nowMs - days * DAY_MS);
  const atMs = seasons.find((one) => formats.some((format) => nameAt(format, one) === name));
  return atMs === undefined ? null : localZone(atMs);
}

function ianaZone(timeZone: string): TimeZone | null {
  try {
    const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
    // Only historical offsets, which have seconds, are unreadable.
    return (atMs) => offsetOf(nameAt(format, atMs)) ?? 0;
  } catch {
    return null;
  }
}

function nameAt(format: Intl.DateTimeFormat, atMs: number): string {
  return format
    .formatToParts(atMs)
    .find(({ type }) => type === 'timeZoneName')!
    .value.toLowerCase();
}
