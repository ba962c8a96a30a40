/** Tracks one visit to a pad: how much charge it has delivered, and when progress last occurred. */
import { JUMP } from './gauge.ts';

export interface Visit {
  readonly sinceMs: number;
  readonly firstPercent: number | null;
  /** The highest level so far, first seen at `gainedAtMs`. */
  readonly maxPercent: number | null;
  readonly gainedAtMs: number;
  /** The last known level, and when the level was last at `maxPercent`. */
  readonly percent: number | null;
  readonly peakAtMs: number;
  /** The highest level while the gauge was settling, as a voltage does when the motors stop. */
  readonly settledPercent: number | null;
  /** The level has risen beyond `settledPercent`, which proves that the pad works. */
  readonly hasGained: boolean;
  /** The level comes from the time on the pad, so only the reading can prove a gain. */
  readonly isTimed: boolean;
  /** Since when a sensor has reported no current; null while current flows, or without a sensor. */
  readonly noCurrentAtMs: number | null;
  /** Until when a sensor reported current, relative to `sinceMs`: 0 for never, infinite for now. */
  readonly flowedMs: number;
  /** The body's alarm, and the highest level at the time it was raised. */
  readonly alarm: { readonly text: string; readonly percent: number } | null;
  /** The highest level at the time that the body began to report a pause; null without a pause. */
  readonly pausedAtPercent: number | null;
  /** The body reports a cause, a pause or an alarm, that explains a lack of current. */
  readonly isPaused: boolean;
}

/** A gain of this many percent proves that the pad works. */
const PROOF_PERCENT = 2;

export interface ChargeReport {
  readonly batteryPercent: number | null;
  readonly charging: boolean | null;
  readonly paused?: boolean | undefined;
  readonly alarm?: string | null;
  /** Only in a timed charge: what the gauge shows instead. */
  readonly reading?: number | null | undefined;
  readonly isSettling?: boolean;
  readonly noise?: number;
}

export function beginVisit(atMs: number, report: ChargeReport): Visit {
  const { batteryPercent } = report;
  const visit: Visit = {
    sinceMs: atMs,
    firstPercent: batteryPercent,
    maxPercent: batteryPercent,
    gainedAtMs: atMs,
    noCurrentAtMs: null,
    percent: batteryPercent,
    peakAtMs: atMs,
    settledPercent: report.reading ?? batteryPercent,
    hasGained: false,
    isTimed: false,
    flowedMs: 0,
    alarm: null,
    pausedAtPercent: null,
    isPaused: false,
  };
  return updateVisit(visit, atMs, report);
}

/** Updates the visit with one report. */
export function updateVisit(visit: Visit, atMs: number, report: ChargeReport): Visit {
  const { batteryPercent, charging, paused = false, alarm: text = null } = report;
  const isTimed = report.reading !== undefined;
  const gained =
    batteryPercent !== null &&
    (isTimed || visit.isTimed || batteryPercent > (visit.maxPercent ?? -1));
  const maxPercent = gained ? batteryPercent : visit.maxPercent;
  const percent = maxPercent ?? 0;
  const began = text === null ? null : { text, percent };
  const alarm = visit.alarm?.text === text ? visit.alarm : began;
  const pausedAtPercent = paused ? (visit.pausedAtPercent ?? percent) : null;
  const firstPercent = visit.firstPercent ?? batteryPercent;
  const { reading = maxPercent, isSettling = false, noise = 0 } = report;
  const settledPercent = (isSettling ? reading : null) ?? visit.settledPercent ?? reading;
  const hasRisen = (reading ?? 0) - (settledPercent ?? 0) >= PROOF_PERCENT + noise;
  const hasGained = visit.hasGained || hasRisen || (reading ?? 0) - (firstPercent ?? 0) >= 2 * JUMP;
  // If the battery has gained during an alarm or a pause, that report is not about charging.
  const hasNoGainSince = (level: number | null = null): boolean =>
    level !== null && percent - level < PROOF_PERCENT;
  const hasNeverFlowed = charging === false && visit.flowedMs === 0;
  // Without a reading, only a sensor shows that there was no gain.
  const isSeen = (batteryPercent !== null && report.reading !== null) || hasNeverFlowed;
  const isPaused =
    (paused && (charging === false || hasNoGainSince(pausedAtPercent))) ||
    // A voltage that recovers at rest rises too, although no current has flowed.
    (paused && charging === null && !hasGained) ||
    (alarm !== null && hasNeverFlowed && !visit.hasGained) ||
    (charging !== true && isSeen && hasNoGainSince(alarm?.percent));
  // After a pause, the charger gets the full timeout to start again.
  const hasResumed = visit.isPaused && !isPaused;
  const noCurrentAtMs = hasResumed ? atMs : (visit.noCurrentAtMs ?? atMs);
  const known = batteryPercent ?? visit.percent;
  const hasLost = !visit.hasGained && known !== null && known < firstPercent!;
  return {
    ...visit,
    firstPercent,
    percent: known,
    peakAtMs: visit.percent === visit.maxPercent || known === maxPercent ? atMs : visit.peakAtMs,
    settledPercent,
    hasGained,
    isTimed,
    maxPercent,
    gainedAtMs:
      (maxPercent ?? -1) > (visit.maxPercent ?? -1) || hasResumed ? atMs : visit.gainedAtMs,
    noCurrentAtMs: charging === false ? noCurrentAtMs : null,
    flowedMs:
      charging === true
        ? Number.POSITIVE_INFINITY
        : visit.flowedMs === Number.POSITIVE_INFINITY
          ? Math.max(1, atMs - visit.sinceMs)
          : visit.flowedMs,
    alarm,
    pausedAtPercent,
    isPaused,
    // What the battery has lost during a pause is no evidence against the pad.
    ...(hasResumed && hasLost && { firstPercent: known, maxPercent: known, settledPercent: known }),
  };
}

/** Excludes the interval from `fromMs` to `toMs` from the visit's timeouts. */
export function excludeInterval(visit: Visit, fromMs: number, toMs: number): Visit {
  const later = (atMs: number): number => Math.min(toMs, atMs + toMs - fromMs);
  const { gainedAtMs, noCurrentAtMs } = visit;
  return {
    ...visit,
    gainedAtMs: later(gainedAtMs),
    noCurrentAtMs: noCurrentAtMs === null ? null : later(noCurrentAtMs),
  };
}

/** The reading has risen during a reported pause, but only as a voltage does when the motors stop. */
export function hasOnlyRecovered(visit: Visit): boolean {
  const { isPaused, hasGained, pausedAtPercent, maxPercent } = visit;
  if (!isPaused || hasGained || pausedAtPercent === null) return false;
  return (maxPercent ?? 0) - pausedAtPercent >= PROOF_PERCENT;
}

export function hasGainedDuringAlarm({ alarm, maxPercent }: Visit): boolean {
  return alarm !== null && (maxPercent ?? 0) - alarm.percent >= PROOF_PERCENT;
}
