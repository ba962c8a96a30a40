/** Reads `--since` in the forms that journalctl accepts and prints, and in common local ones. */

import { InvalidArgumentError } from 'commander';
import { durationAmbiguity } from '../../src/common/duration.ts';
import { parseWithWeeks } from '../cli/arguments.ts';
import { instantOf, localZone, type TimeZone, timeZoneNamed } from './time-zone.ts';

const DAY_MS = 86_400_000;
/** An average month, as in systemd. */
const MONTH_MS = 30.4375 * DAY_MS;
const MONTHS =
  'january february march april may june july august september october november december'.split(
    ' ',
  );
const WEEKDAYS = 'sunday monday tuesday wednesday thursday friday saturday'.split(' ');
const NEAR_DAYS = ['yesterday', 'today', 'tomorrow'];
const FORMS = 'Use a form such as 2h, "2 hours ago", 1w, 08:00, yesterday or "2026-03-04 08:00".';

/** An abbreviation or an offset must follow a time, or it could be part of a date. */
const ZONE =
  /(?:(?<=\d)z| (?:z|utc|gmt|[a-z]+\/\S+)|(?<=:[\d.,]+|[ap]m)(?: (?!sat)[a-z]{2,3}t| ?(?:utc|gmt)?[+-][\d:]+))(?=$| \d{4}$)/;
const TIME =
  /(?:^| |(?<=\d)t)(\d\d?)(?=:| ?[ap]m)(?::(\d\d)(?::(\d\d(?:[.,]\d+)?))?)?(?: ?([ap])m)?(?= |$)/;

/** Returns milliseconds since 1970, at most `nowMs`. Throws InvalidArgumentError. */
export function parseSince(typed: string, nowMs: number): number {
  const text = typed.trim().replace(/\s+/g, ' ');
  const atMs =
    relative(text, nowMs) ?? absolute(text.toLowerCase().replace(/, | at /g, ' '), nowMs);
  if (atMs > nowMs) reject(`That time is in the future. ${FORMS}`);
  return Math.max(0, atMs);
}

function reject(message: string): never {
  throw new InvalidArgumentError(message);
}

function relative(text: string, nowMs: number): number | null {
  if (/^now$/i.test(text)) return nowMs;
  if (/^@\d+(?:\.\d+)?$/.test(text)) return 1000 * Number(text.slice(1));
  const length = text.replace(/^[-+] ?| ago$/gi, '').replace(/^(?:an?|last) /i, '1 ');
  const [, count, years] = /^(\d+) ?(?:months?|(y|years?))$/i.exec(length) ?? [];
  const ms = count ? Number(count) * (years ? 12 : 1) * MONTH_MS : parseWithWeeks(length);
  if (ms !== null) return text.startsWith('+') ? nowMs + ms : nowMs - ms;
  const ambiguity = text.includes(':') ? null : durationAmbiguity(length);
  return ambiguity === null ? null : reject(`The duration is ambiguous: ${ambiguity}.`);
}

/** A time without a date, a weekday, and a date without a year all mean the most recent one. */
function absolute(text: string, nowMs: number): number {
  const zoneName = ZONE.exec(text)?.[0].trim();
  const zone: TimeZone =
    (zoneName === undefined ? localZone : timeZoneNamed(zoneName, nowMs)) ??
    reject(
      'The time zone is unknown. Use UTC, an offset such as +01:00, or a name such as Europe/Berlin.',
    );
  const local = text.replace(ZONE, '');
  if (local === '') reject(FORMS);
  const timeMs = timeOfDay(local);
  const todayMs = Math.floor((nowMs + zone(nowMs)) / DAY_MS) * DAY_MS;
  const instants = daysOf(local.replace(TIME, '').trim(), todayMs).map((dayMs) =>
    instantOf(dayMs + timeMs, zone),
  );
  return (
    instants.find((atMs) => atMs <= nowMs) ??
    instants[0] ??
    reject('That date does not exist. Use YEAR-MONTH-DAY, for example 2026-03-04.')
  );
}

/** Midnight if the text has no time. */
function timeOfDay(text: string): number {
  const [, hour = '0', minute = '0', second = '0', half] = TIME.exec(text) ?? [];
  const [hours, minutes, seconds] = [
    Number(hour),
    Number(minute),
    Number(second.replace(',', '.')),
  ];
  if (hours > (half ? 12 : 23) || minutes > 59 || seconds >= 60)
    reject('That time does not exist. Use a time from 00:00 to 23:59.');
  const fullHours = half ? (hours % 12) + (half === 'p' ? 12 : 0) : hours;
  return Math.round(((fullHours * 60 + minutes) * 60 + seconds) * 1000);
}

/** The days that the text may mean, latest first, each as its midnight in UTC. */
function daysOf(text: string, todayMs: number): number[] {
  if (text === '') return [todayMs, todayMs - DAY_MS];
  if (NEAR_DAYS.includes(text)) return [todayMs + (NEAR_DAYS.indexOf(text) - 1) * DAY_MS];
  const [first = '', ...others] = text.split(' ');
  const weekday = indexOfName(WEEKDAYS, first);
  if (weekday < 0) return datesOf(text, new Date(todayMs).getUTCFullYear());
  const days =
    others.length > 0
      ? daysOf(others.join(' '), todayMs)
      : Array.from({ length: 8 }, (_, back) => todayMs - back * DAY_MS);
  const matching = days.filter((dayMs) => new Date(dayMs).getUTCDay() === weekday);
  if (days.length > 0 && matching.length === 0)
    reject('The weekday does not match the date. Correct the date, or omit the weekday.');
  return matching;
}

function datesOf(text: string, thisYear: number): number[] {
  const [year, month, day] = namedDate(text) ?? numericDate(text) ?? reject(FORMS);
  return (year === undefined ? [thisYear, thisYear - 1] : [Number(year)])
    .map((one) => new Date(Date.UTC(one, month - 1, day)))
    .filter((date) => date.getUTCMonth() === month - 1 && date.getUTCDate() === day)
    .map((date) => date.getTime());
}

type DateParts = readonly [year: string | undefined, month: number, day: number];

/** `mar 4`, `4 march 2026` */
function namedDate(text: string): DateParts | null {
  const monthFirst = text.replace(/^(\d+)(?:\.|st|nd|rd|th)?[ -]([a-z]+)/, '$2 $1');
  const [, name = '', day, year] =
    /^([a-z]+) (\d\d?)(?:st|nd|rd|th)?(?:[ -](\d{4}))?$/.exec(monthFirst) ?? [];
  const month = indexOfName(MONTHS, name) + 1;
  return month === 0 ? null : [year, month, Number(day)];
}

/** With dots, the day precedes the month. With slashes or dashes, that depends on the country. */
function numericDate(text: string): DateParts | null {
  const iso = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/.exec(text);
  if (iso) return [iso[1], Number(iso[2]), Number(iso[3])];
  const [, first, separator, second, year] = /^(\d\d?)([-/.])(\d\d?)\2(\d{4})$/.exec(text) ?? [];
  if (year === undefined) return null;
  const [a, b] = [Number(first), Number(second)];
  if (separator === '.' || a > 12 || a === b) return [year, b, a];
  if (b > 12) return [year, a, b];
  reject(
    `The date is ambiguous. Use ${year}-${second}-${first} or ${year}-${first}-${second}, in the order year, month, day.`,
  );
}

function indexOfName(names: readonly string[], word: string): number {
  return word.length < 3 ? -1 : names.findIndex((name) => name.startsWith(word));
}
