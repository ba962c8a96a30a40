/** Converts between the wall clock and local time. Without a zone, that of the system applies. */
/// <reference lib="esnext.temporal" />

/** A board without a real-time clock starts in 1970 or 2000, until it reaches a time server. */
export function isClockSet(wallMs: number): boolean {
  return wallMs >= Date.UTC(2020, 0);
}

/** Throws RangeError for an unknown zone. */
export function localTime(
  wallMs: number,
  zone = Temporal.Now.timeZoneId(),
): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(Math.floor(wallMs)).toZonedDateTimeISO(zone);
}

/** A deadline in an hour that daylight saving time skips or repeats takes the earlier reading. */
export function wallMsOf(time: Temporal.PlainDateTime, zone: string): number {
  return time.toZonedDateTime(zone, { disambiguation: 'earlier' }).epochMilliseconds;
}

/** `2030-01-07 07:00` */
export function timeText(time: Temporal.PlainDateTime | Temporal.ZonedDateTime): string {
  return time.toString({ smallestUnit: 'minute' }).slice(0, 16).replace('T', ' ');
}
