/**
 * Reads the level and the deadline of `charge`. Whoever first receives a time turns it into a
 * duration, so that the clock of a robot without a time server does not matter.
 */

import { parseTime } from '../../src/common/duration.ts';
import { type ChargeOrder, MAX_DEADLINE_MS, minuteOfDay } from '../../src/roles/charging/index.ts';
import { commandName } from '../../src/wire/command-signature.ts';
import { isClockSet, localTime, timeText, wallMsOf } from '../platform/local-time.ts';

export interface LocalClock {
  readonly wallMs: number;
  readonly timeZone?: string | undefined;
}

interface ChargeFields {
  readonly transaction?: string | null | undefined;
  readonly to?: string | number | undefined;
  readonly until?: string | undefined;
}

/** A name must fit one frame of any radio, and must not pass for one of the schedule. */
const NAME = /^[\x21-\x7e]{1,40}$/;

/** Returns undefined for a charge without a name, a level and a deadline, or else what is wrong. */
export function chargeOrderOf(
  { transaction, to, until }: ChargeFields,
  clock: LocalClock,
): ChargeOrder | string | undefined {
  const name = transaction ? commandName(transaction) : null;
  const isNamed = name !== null && NAME.test(name);
  if ((to ?? until) === undefined)
    return isNamed ? { transaction: name, to: null, inMs: null } : undefined;
  if (name !== null && !isNamed)
    return 'the transaction names the request; use at most 40 ASCII characters, without spaces';
  const level = to === undefined ? null : Number(String(to).replace(/\s*%$/, ''));
  if (level !== null && !(Number.isInteger(level) && level > 1 && level <= 100))
    return `the level ${to} is invalid; use a whole percentage from 2 to 100`;
  const inMs = until === undefined ? null : msUntil(until.trim(), clock);
  return typeof inMs === 'string' ? inMs : { transaction: name, to: level, inMs };
}

/** Like `chargeOrderOf`, for a sender: the keys of the payload. */
export function chargePayloadOf(
  fields: ChargeFields,
  clock: LocalClock,
): { readonly to?: string; readonly until?: string } | string {
  const order = chargeOrderOf(fields, clock);
  if (typeof order !== 'object') return order ?? {};
  const { to, inMs } = order;
  return { ...(to !== null && { to: `${to}` }), ...(inMs !== null && { until: `${inMs}ms` }) };
}

function msUntil(text: string, { wallMs, timeZone }: LocalClock): number | string {
  const durationMs = parseTime(text);
  if (durationMs === null && !isClockSet(wallMs))
    return 'the clock is not set, so state the deadline as a duration, such as 8h';
  const now = localTime(wallMs, timeZone);
  const inMs = durationMs ?? instantOf(text, now) - wallMs;
  if (Number.isNaN(inMs))
    return `the deadline ${text} is invalid; use a time such as 07:00 or 2030-01-07T07:00+01:00, or a duration such as 8h`;
  if (inMs >= 1000 && inMs <= MAX_DEADLINE_MS) return Math.round(inMs);
  const problem = inMs < 1000 ? 'has passed' : 'is more than 7 days away';
  return `the deadline ${text} ${problem}; the clock shows ${timeText(now)} in ${now.timeZoneId}`;
}

/** A time of day is its next occurrence. NaN if the text is no time. */
function instantOf(text: string, now: Temporal.ZonedDateTime): number {
  const minutes = minuteOfDay(text);
  const onDay = (days: number): number =>
    wallMsOf(now.toPlainDate().toPlainDateTime().add({ days, minutes: minutes! }), now.timeZoneId);
  if (minutes !== null) return onDay(0) > now.epochMilliseconds ? onDay(0) : onDay(1);
  const [, offset] = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d[:.\d]*(.*)$/i.exec(text) ?? [];
  try {
    if (offset === '') return wallMsOf(Temporal.PlainDateTime.from(text), now.timeZoneId);
    return Temporal.Instant.from(text).epochMilliseconds;
  } catch {
    return Number.NaN;
  }
}
