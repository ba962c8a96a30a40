/** Tracks one visit to a pad: how much charge it has delivered, and when progress last occurred. */

export interface Visit {
  readonly sinceMs: number;
  readonly firstPercent: number | null;
  /** The highest level so far, first seen at `gainedAtMs`. */
  readonly maxPercent: number | null;
  readonly gainedAtMs: number;
  /** Since when a sensor has reported no current; null while current flows, or without a sensor. */
  readonly dryAtMs: number | null;
  /** A sensor has reported charging current at some point in this visit. */
  readonly flowed: boolean;
  /** The body's alarm, and the highest level at the time it was raised. */
  readonly alarm: { readonly text: string; readonly percent: number } | null;
  /** The highest level at the time that the body began to report a pause; null without a pause. */
  readonly pausedAtPercent: number | null;
  /** The body reports a cause, a pause or an alarm, that explains a lack of current. */
  readonly isPaused: boolean;
}

/** A gain of this many percent proves that the pad works. */
export const PROOF_PERCENT = 2;

interface ChargeReport {
  readonly batteryPercent: number | null;
  readonly charging: boolean | null;
  readonly paused?: boolean | undefined;
  readonly alarm?: string | null;
}

export function beginVisit(atMs: number, report: ChargeReport): Visit {
  const { batteryPercent } = report;
  const visit: Visit = {
    sinceMs: atMs,
    firstPercent: batteryPercent,
    maxPercent: batteryPercent,
    gainedAtMs: atMs,
    dryAtMs: null,
    flowed: false,
    alarm: null,
    pausedAtPercent: null,
    isPaused: false,
  };
  return updateVisit(visit, atMs, report);
}

/** Updates the visit with one report. */
export function updateVisit(visit: Visit, atMs: number, report: ChargeReport): Visit {
  const { batteryPercent, charging, paused = false, alarm: text = null } = report;
  const gained = batteryPercent !== null && batteryPercent > (visit.maxPercent ?? -1);
  const maxPercent = gained ? batteryPercent : visit.maxPercent;
  const percent = maxPercent ?? 0;
  const began = text === null ? null : { text, percent };
  const alarm = visit.alarm?.text === text ? visit.alarm : began;
  const pausedAtPercent = paused ? (visit.pausedAtPercent ?? percent) : null;
  // If the battery has gained during an alarm or a pause, that report is not about charging.
  const hasNoGainSince = (level: number | null = null): boolean =>
    level !== null && percent - level < PROOF_PERCENT;
  const isPaused =
    (paused && (charging === false || hasNoGainSince(pausedAtPercent))) ||
    (charging !== true && hasNoGainSince(alarm?.percent));
  // After a pause, the charger gets the full timeout to start again.
  const hasResumed = visit.isPaused && !isPaused;
  const dryAtMs = hasResumed ? atMs : (visit.dryAtMs ?? atMs);
  return {
    ...visit,
    firstPercent: visit.firstPercent ?? batteryPercent,
    maxPercent,
    gainedAtMs: gained || hasResumed ? atMs : visit.gainedAtMs,
    dryAtMs: charging === false ? dryAtMs : null,
    flowed: visit.flowed || charging === true,
    alarm,
    pausedAtPercent,
    isPaused,
  };
}

/** Excludes the interval from `fromMs` to `toMs` from the visit's timeouts. */
export function excludeInterval(visit: Visit, fromMs: number, toMs: number): Visit {
  const later = (atMs: number): number => Math.min(toMs, atMs + toMs - fromMs);
  const { gainedAtMs, dryAtMs } = visit;
  return {
    ...visit,
    gainedAtMs: later(gainedAtMs),
    dryAtMs: dryAtMs === null ? null : later(dryAtMs),
  };
}

export function hasGainedDuringAlarm({ alarm, maxPercent }: Visit): boolean {
  return alarm !== null && (maxPercent ?? 0) - alarm.percent >= PROOF_PERCENT;
}

/** The charge gained during the visit, in percent. */
export function gainOf({ firstPercent, maxPercent }: Visit): number {
  return (maxPercent ?? 0) - (firstPercent ?? 0);
}
