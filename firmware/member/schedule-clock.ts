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
  WEEKDAYS,
  type Weekday,
} from '../../src/roles/charging/index.ts';
import type { Log } from '../platform/log.ts';
import type { Timers } from '../platform/timer.ts';
import type { ChargingConfig } from '../settings/swarm-config.ts';

const MINUTE_MS = 60_000;
/** A board without a real-time clock starts in 1970 or 2000, until it reaches a time server. */
const EARLIEST_PLAUSIBLE_MS = Date.UTC(2020, 0);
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
}

/** Returns a function that stops following the schedule. `before` is what another schedule left in effect. */
export function followSchedule(
  { schedule = [], timeZone }: Pick<ChargingConfig, 'schedule' | 'timeZone'>,
  { wallMs, awaitsTimeServer, timers, log, onLevels }: SchedulePorts,
  before: LevelOverrides | null = null,
): () => void {
  if (schedule.length === 0 && before === null) return () => {};
  const format = localTimeFormat(timeZone, log);
  let levels = before;
  let wasClockSet = true;
  let minutes = 0;
  let timer: unknown;
  const update = (): void => {
    const nowMs = wallMs();
    const untilNextMinuteMs = (Math.floor(nowMs / MINUTE_MS) + 1) * MINUTE_MS - nowMs;
    timer = timers.setTimeout(update, untilNextMinuteMs, { unref: true });
    const isClockSet = nowMs >= EARLIEST_PLAUSIBLE_MS;
    if (wasClockSet && !isClockSet)
      log.warn(
        `schedule: ignored until the system clock is set (it shows the year ${new Date(nowMs).getUTCFullYear()})`,
      );
    wasClockSet = isClockSet;
    // A Raspberry Pi resumes from the time at which it was switched off, which looks plausible.
    if (minutes++ === MINUTES_TO_SYNCHRONIZE && isClockSet && awaitsTimeServer())
      log.warn(
        `schedule: the clock is not synchronized, and shows ${format.format(nowMs)}; if that is wrong, give this board a time server or a clock battery`,
      );
    const next = isClockSet ? overridesAt(schedule, minuteOfWeek(format, nowMs)) : null;
    if (isDeepStrictEqual(next, levels)) return;
    levels = next;
    const texts = Object.entries(next ?? {}).map(([key, value]) =>
      typeof value === 'number' ? `${key} ${value} %` : `${key}: ${value}`,
    );
    const { timeZone: zone } = format.resolvedOptions();
    log.info(
      `schedule: using ${texts.join(', ') || 'the default levels'} (${format.format(nowMs)}, ${zone})`,
    );
    onLevels(next);
  };
  update();
  return () => timers.clearTimeout(timer);
}

function localTimeFormat(
  timeZone: string | undefined,
  log: SchedulePorts['log'],
): Intl.DateTimeFormat {
  const fields = {
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  } as const;
  try {
    return new Intl.DateTimeFormat('en-US', { ...fields, timeZone });
  } catch {
    // A compiled configuration was validated on another computer, which may know newer zones.
    log.warn(
      `schedule: this version of Node.js does not support the time zone ${timeZone}; using the system time zone`,
    );
    return new Intl.DateTimeFormat('en-US', fields);
  }
}

function minuteOfWeek(format: Intl.DateTimeFormat, wallMs: number): number {
  const parts = new Map(format.formatToParts(wallMs).map(({ type, value }) => [type, value]));
  const day = WEEKDAYS.indexOf(parts.get('weekday')!.toLowerCase() as Weekday);
  return day * MINUTES_PER_DAY + Number(parts.get('hour')) * 60 + Number(parts.get('minute'));
}
