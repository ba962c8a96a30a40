/**
 * Formats times and computes axis ticks, as seconds since the start of a run or as local time of
 * day.
 *
 * The offset from UTC is an argument, so that tests give the same output in any time zone. A null
 * offset means virtual time.
 */
import { formatSeconds } from '../../src/common/format.ts';
import { lengthOf, type Span } from './span.ts';

type Precision = 'day' | 'minute' | 'second' | 'millisecond';

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** The local time zone's offset from UTC at `atMs`. */
export function localOffsetMs(atMs: number): number {
  return -new Date(atMs).getTimezoneOffset() * MINUTE_MS;
}

/** `14:03`, `14:03:09`, `14:03:09.250`, or `21 Nov`. */
export function clockTime(atMs: number, precision: Precision, offsetMs: number): string {
  const local = new Date(atMs + offsetMs);
  if (Number.isNaN(local.getTime())) return 'unknown';
  if (precision === 'day') return `${local.getUTCDate()} ${MONTHS[local.getUTCMonth()]}`;
  const text = local.toISOString();
  const end = { minute: 16, second: 19, millisecond: 23 }[precision];
  return text.slice(11, end);
}

/** With the day: `21 Nov 14:03:09`. */
export function dayAndTime(atMs: number, precision: Precision, offsetMs: number): string {
  return `${clockTime(atMs, 'day', offsetMs)} ${clockTime(atMs, precision, offsetMs)}`;
}

/** Formats with just enough precision to resolve `stepMs`: `12.35 s`, or `14:03:09`. */
export function timeText(atMs: number, offsetMs: number | null, stepMs = 1): string {
  if (offsetMs !== null) return clockTime(atMs, precisionOf(stepMs), offsetMs);
  const digits = stepMs >= SECOND_MS ? 0 : Math.min(6, Math.ceil(3 - Math.log10(stepMs)));
  return formatSeconds(atMs, digits);
}

/** `12.3 s to 14.5 s (2.2 s)`. Wall-clock times include the date. */
export function spanText(span: Span, offsetMs: number | null): string {
  const lengthMs = lengthOf(span);
  const text = (atMs: number) => {
    if (offsetMs === null) return timeText(atMs, null, lengthMs / 100);
    return dayAndTime(atMs, lengthMs < 20 * SECOND_MS ? 'millisecond' : 'second', offsetMs);
  };
  return `${text(span.fromMs)} to ${text(span.toMs)} (${duration(lengthMs)})`;
}

/**
 * `0.25 ms`, `8.2 s`, `3 min 20 s`, `2 h 5 min`, `3 d 4 h`. The monitor's usual `3:20` would be
 * mistaken for a time of day here.
 */
export function duration(lengthMs: number): string {
  if (lengthMs > 0 && lengthMs < 999.5) return `${Number(lengthMs.toPrecision(3))} ms`;
  if (lengthMs < 10_000) return `${Number((lengthMs / SECOND_MS).toFixed(1))} s`;
  const seconds = Math.round(lengthMs / SECOND_MS);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return pair(seconds, 60, 'min', 's');
  const minutes = Math.round(seconds / 60);
  if (minutes < 24 * 60) return pair(minutes, 60, 'h', 'min');
  return pair(Math.round(minutes / 60), 24, 'd', 'h');
}

function pair(amount: number, of: number, large: string, small: string): string {
  const rest = amount % of;
  const whole = `${Math.floor(amount / of)} ${large}`;
  return rest === 0 ? whole : `${whole} ${rest} ${small}`;
}

interface Tick {
  readonly atMs: number;
  readonly label: string;
}

/** Axis ticks at round times, at least `spacingPx` apart. Midnights are labelled with the date. */
export function ticksOf(
  view: Span,
  widthPx: number,
  spacingPx: number,
  offsetMs: number | null,
): Tick[] {
  const minMs = (lengthOf(view) * spacingPx) / Math.max(1, widthPx);
  const stepMs = stepOf(minMs, offsetMs !== null);
  const ahead = offsetMs ?? 0;
  const first = Math.ceil((view.fromMs + ahead) / stepMs);
  const last = Math.floor((view.toMs + ahead) / stepMs);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, n) => {
    const localMs = (first + n) * stepMs;
    const midnight = offsetMs !== null && localMs % DAY_MS === 0;
    const atMs = localMs - ahead;
    return { atMs, label: timeText(atMs, offsetMs, midnight ? DAY_MS : stepMs) };
  });
}

const CALENDAR_MS: readonly number[] = [
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((hours) => hours * HOUR_MS),
  ...[1, 2, 7].map((days) => days * DAY_MS),
];

function stepOf(minMs: number, hasDays: boolean): number {
  if (hasDays && minMs > SECOND_MS / 2)
    return CALENDAR_MS.find((stepMs) => stepMs >= minMs) ?? 7 * DAY_MS;
  const power = 10 ** Math.floor(Math.log10(minMs));
  return power * ([1, 2, 5].find((times) => power * times >= minMs) ?? 10);
}

function precisionOf(stepMs: number): Precision {
  if (stepMs < SECOND_MS) return 'millisecond';
  if (stepMs < MINUTE_MS) return 'second';
  return stepMs < DAY_MS ? 'minute' : 'day';
}

const MONTHS = [
  ...['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun'],
  ...['Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'],
] as const;
