/**
 * Applies `charging.schedule` from the wall clock. The clock is read again every minute instead of
 * waiting for the next window, so jumps and daylight saving time need no special handling.
 */

import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import {
  type LevelOverrides,
  MINUTES_PER_DAY,
  overridesAt,
  upcoming,
} from '../../src/roles/charging/index.ts';
import type { Calendar } from '../../src/roles/index.ts';
import { isClockSet, localTime, timeText, wallMsOf } from '../platform/local-time.ts';
import type { Log } from '../platform/log.ts';
import type { Timers } from '../platform/timer.ts';
import type { ChargingConfig } from '../settings/swarm-config.ts';

const MINUTE_MS = 60_000;
/** After a boot, the network needs time to reach a time server. */
const MINUTES_TO_SYNCHRONIZE = 5;
/** systemd-timesyncd reports here. The sandbox forbids asking the kernel. */
const TIMESYNC = '/run/systemd/timesync';

export function awaitsTimeServer(): boolean {
  return existsSync(TIMESYNC) && !existsSync(`${TIMESYNC}/synchronized`);
}

interface SchedulePorts {
  awaitsTimeServer(): boolean;
  /** Milliseconds since 1970. */
  wallMs(): number;
  readonly timers: Timers;
  readonly log: Pick<Log, 'info' | 'warn'>;
  /** Called when the overrides change. */
  onLevels(levels: LevelOverrides | null): void;
  /** Called with every reading, also without a schedule, because stored requests need the time. */
  onCalendar(calendar: Calendar): void;
}

/** Returns a function that stops following the schedule. `before` is what another schedule left in effect. */
export function followSchedule(
  { schedule = [], timeZone }: Pick<ChargingConfig, 'schedule' | 'timeZone'>,
  { wallMs, awaitsTimeServer, timers, log, onLevels, onCalendar }: SchedulePorts,
  before: LevelOverrides | null = null,
): () => void {
  const zone = schedule.length > 0 ? knownZone(timeZone, log) : undefined;
  let levels = before;
  let wasClockSet = true;
  let minutes = 0;
  let timer: unknown;
  const update = (): void => {
    const nowMs = wallMs();
    const untilNextMinuteMs = (Math.floor(nowMs / MINUTE_MS) + 1) * MINUTE_MS - nowMs;
    timer = timers.setTimeout(update, untilNextMinuteMs, { unref: true });
    const now = schedule.length > 0 && isClockSet(nowMs) ? localTime(nowMs, zone) : null;
    if (wasClockSet && !now && schedule.length > 0)
      log.warn(
        `schedule: ignored until the system clock is set (it shows the year ${new Date(nowMs).getUTCFullYear()})`,
      );
    wasClockSet = now !== null;
    // A Raspberry Pi resumes from the time at which it was switched off, which looks plausible.
    if (minutes++ === MINUTES_TO_SYNCHRONIZE && now && awaitsTimeServer())
      log.warn(
        `schedule: the clock is not synchronized, and shows ${timeText(now)}; if that is wrong, give this board a time server or a clock battery`,
      );
    const ahead = now && upcoming(schedule, minuteOfWeek(now), (later) => timeIn(now, later));
    onCalendar({ wallMs: nowMs, ...ahead });
    const next = now && overridesAt(schedule, minuteOfWeek(now));
    if (isDeepStrictEqual(next, levels)) return;
    levels = next;
    const texts = Object.entries(next ?? {}).map(([key, value]) =>
      typeof value === 'number' ? `${key} ${value} %` : `${key}: ${value}`,
    );
    const time = now ? ` (${timeText(now)}, ${now.timeZoneId})` : '';
    log.info(`schedule: using ${texts.join(', ') || 'the default levels'}${time}`);
    onLevels(next);
  };
  update();
  return () => timers.clearTimeout(timer);
}

function timeIn(now: Temporal.ZonedDateTime, minutes: number): { name: string; untilMs: number } {
  const start = now.toPlainDateTime().round({ smallestUnit: 'minute', roundingMode: 'floor' });
  const time = start.add({ minutes });
  return { name: timeText(time), untilMs: wallMsOf(time, now.timeZoneId) };
}

function knownZone(timeZone: string | undefined, log: SchedulePorts['log']): string | undefined {
  try {
    return timeZone && localTime(0, timeZone).timeZoneId;
  } catch {
    // A compiled configuration was validated on another computer, which may know newer zones.
    log.warn(
      `schedule: this version of Node.js does not support the time zone ${timeZone}; using the system time zone`,
    );
    return undefined;
  }
}

function minuteOfWeek({ dayOfWeek, hour, minute }: Temporal.ZonedDateTime): number {
  return (dayOfWeek - 1) * MINUTES_PER_DAY + 60 * hour + minute;
}
