/**
 * Charging levels by time of day. The core has no wall clock: the caller converts its local time to
 * a minute of the week, and passes the active overrides to the role as the `levels` input.
 */
import type { LevelOverrides } from './levels.ts';
import type { Calendar } from './requests.ts';

/** Minute 0 of the week is Monday, 00:00. */
export const WEEKDAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const;
export type Weekday = (typeof WEEKDAYS)[number];

export const MINUTES_PER_DAY = 24 * 60;
export const MINUTES_PER_WEEK = WEEKDAYS.length * MINUTES_PER_DAY;

export interface ScheduleWindow extends LevelOverrides {
  /** The start as `HH:MM`, included. */
  readonly from: string;
  /** The end as `HH:MM`, excluded. An end at or before `from` lies on the next day. */
  readonly to: string;
  /** The days on which the window starts. Defaults to every day. */
  readonly days?: readonly Weekday[] | undefined;
}

/** A request to have `chargeTo` at the time `by`, on each of these days. */
export interface ScheduleDeadline extends Pick<ScheduleWindow, 'days'> {
  readonly by: string;
  readonly chargeTo: number;
}

/** One entry of `charging.schedule`. */
export type ScheduleEntry = ScheduleWindow | ScheduleDeadline;

export function windowsOf(schedule: readonly ScheduleEntry[]): ScheduleWindow[] {
  return schedule.filter((entry) => 'from' in entry);
}

/** The first deadline after a minute of the week. Of two at one time, the later entry wins. */
export function nextDeadline(
  schedule: readonly ScheduleEntry[],
  minuteOfWeek: number,
): { readonly inMinutes: number; readonly to: number } | undefined {
  const deadlines = schedule.filter((entry) => 'by' in entry).reverse();
  const all = deadlines.flatMap(({ by, days, chargeTo }) =>
    spansOf({ from: by, to: by, days }).map(({ start }) => ({
      inMinutes: modulo(start - minuteOfWeek, MINUTES_PER_WEEK) || MINUTES_PER_WEEK,
      to: chargeTo,
    })),
  );
  return all.sort((a, b) => a.inMinutes - b.inMinutes)[0];
}

/** Minutes until the schedule stops parking the robots; undefined if it does not, or never stops. */
function parkedMinutes(
  schedule: readonly ScheduleEntry[],
  minuteOfWeek: number,
): number | undefined {
  let minutes = 0;
  while (minutes < MINUTES_PER_WEEK && overridesAt(schedule, minuteOfWeek + minutes)?.park)
    minutes += minutesUntilChange(schedule, minuteOfWeek + minutes)!;
  return minutes > 0 && minutes < MINUTES_PER_WEEK ? minutes : undefined;
}

/** Parses `H:MM` or `HH:MM`, from 00:00 to 24:00. Returns null for any other text. */
export function minuteOfDay(time: string): number | null {
  const match = /^(\d{1,2}):([0-5]\d)$/.exec(time);
  const minute = match && Number(match[1]) * 60 + Number(match[2]);
  return minute !== null && minute <= MINUTES_PER_DAY ? minute : null;
}

/**
 * The overrides at a minute of the week, or null outside all windows. Where windows overlap, the
 * later entry wins for each level that it sets. The minute may be fractional or beyond one week.
 */
export function overridesAt(
  schedule: readonly ScheduleEntry[],
  minuteOfWeek: number,
): LevelOverrides | null {
  let overrides: LevelOverrides | null = null;
  for (const window of windowsOf(schedule)) {
    const isActive = spansOf(window).some(
      ({ start, minutes }) => modulo(minuteOfWeek - start, MINUTES_PER_WEEK) < minutes,
    );
    if (!isActive) continue;
    const { from: _from, to: _to, days: _days, ...levels } = window;
    const given = Object.entries(levels).filter(([, level]) => level !== undefined);
    overrides = { ...(overrides as LevelOverrides | null), ...Object.fromEntries(given) };
  }
  return overrides;
}

/** Minutes until a window next starts or ends, always above 0; null without windows. */
export function minutesUntilChange(
  schedule: readonly ScheduleEntry[],
  minuteOfWeek: number,
): number | null {
  const waits = windowsOf(schedule)
    .flatMap(spansOf)
    .flatMap(({ start, minutes }) => [start, start + minutes])
    .map((edge) => modulo(edge - minuteOfWeek, MINUTES_PER_WEEK) || MINUTES_PER_WEEK);
  return waits.length === 0 ? null : Math.min(...waits);
}

/** What the schedule has next. `timeIn` converts minutes from now to the caller's wall clock. */
export function upcoming(
  schedule: readonly ScheduleEntry[],
  minuteOfWeek: number,
  timeIn: (minutes: number) => { readonly name: string; readonly untilMs: number },
): Omit<Calendar, 'wallMs'> {
  const next = nextDeadline(schedule, minuteOfWeek);
  const parked = parkedMinutes(schedule, minuteOfWeek);
  return {
    ...(next && { deadline: { ...timeIn(next.inMinutes), to: next.to } }),
    ...(parked && { parkedUntilMs: timeIn(parked).untilMs }),
  };
}

/** The occurrences of a window within one week. A window with an invalid time has none. */
function spansOf({ from, to, days }: ScheduleWindow): { start: number; minutes: number }[] {
  const first = minuteOfDay(from);
  const last = minuteOfDay(to);
  if (first === null || last === null) return [];
  const minutes = modulo(last - first, MINUTES_PER_DAY) || MINUTES_PER_DAY;
  return (days ?? WEEKDAYS).map((day) => ({
    start: WEEKDAYS.indexOf(day) * MINUTES_PER_DAY + first,
    minutes,
  }));
}

function modulo(value: number, period: number): number {
  return ((value % period) + period) % period;
}
