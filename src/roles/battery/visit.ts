/** Tracks one visit to a pad: how much charge it has delivered, and when progress last occurred. */
import { JUMP } from './gauge.ts';

/** Only the steps of `updateVisit` write to a visit, and only to their own copy. */
interface Draft {
  sinceMs: number;
  firstPercent: number | null;
  /** The highest level so far, first seen at `gainedAtMs`. */
  maxPercent: number | null;
  gainedAtMs: number;
  /** The highest reading so far. Unlike a timed level, it does not rise by itself. */
  maxReading: number;
  /** The last known level, and when the level was last at `maxPercent`. */
  percent: number | null;
  peakAtMs: number;
  /** The highest level while the gauge was settling, as a voltage does when the motors stop. */
  settledPercent: number | null;
  /** The level has risen beyond `settledPercent`, which proves that the pad works. */
  hasGained: boolean;
  /** The level comes from the time on the pad, so only the reading can prove a gain. */
  isTimed: boolean;
  /** Since when a sensor has reported no current; null while current flows, or without a sensor. */
  noCurrentAtMs: number | null;
  /** Until when a sensor reported current, relative to `sinceMs`: 0 for never, infinite for now. */
  flowedMs: number;
  alarm: BodyAlarm | null;
  /** The highest reading at the time that the body began to report a pause; null without a pause. */
  pausedAtPercent: number | null;
  /** The body reports a cause, a pause or an alarm, that explains a lack of current. */
  isPaused: boolean;
}

/** The body's alarm, and the highest reading at the time it was raised. */
interface BodyAlarm {
  readonly text: string;
  readonly percent: number;
}

export type Visit = Readonly<Draft>;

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
    maxReading: 0,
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
export function updateVisit(before: Visit, atMs: number, report: ChargeReport): Visit {
  const visit: Draft = { ...before };
  noteLevel(visit, before, atMs, report);
  noteGain(visit, report);
  noteCurrent(visit, atMs, report);
  noteCauses(visit, report);
  visit.isPaused = isPauseReported(visit, report) || isPausedByAlarm(visit, before, report);
  if (before.isPaused && !visit.isPaused) resume(visit, before, atMs);
  return visit;
}

function noteLevel(visit: Draft, before: Visit, atMs: number, report: ChargeReport): void {
  const { batteryPercent } = report;
  visit.isTimed = report.reading !== undefined;
  visit.maxReading = Math.max(
    visit.maxReading,
    (visit.isTimed ? report.reading : batteryPercent) ?? 0,
  );
  if (batteryPercent !== null) {
    visit.firstPercent ??= batteryPercent;
    visit.percent = batteryPercent;
    const isNewHigh = batteryPercent > (before.maxPercent ?? -1);
    if (isNewHigh) visit.gainedAtMs = atMs;
    // A timed level is an estimate, which may be corrected downward.
    if (isNewHigh || visit.isTimed || before.isTimed) visit.maxPercent = batteryPercent;
  }
  if (isAtPeak(before) || isAtPeak(visit)) visit.peakAtMs = atMs;
}

function isAtPeak({ percent, maxPercent }: Visit): boolean {
  return percent === maxPercent;
}

/** Example: a voltage recovers from 30 to 34 % when the motors stop, so only 36 % proves a gain. */
function noteGain(visit: Draft, report: ChargeReport): void {
  const { reading = visit.maxPercent, isSettling = false, noise = 0 } = report;
  if (isSettling && reading !== null) visit.settledPercent = reading;
  visit.settledPercent ??= reading;
  const riseFrom = (level: number | null): number => (reading ?? 0) - (level ?? 0);
  if (riseFrom(visit.settledPercent) >= PROOF_PERCENT + noise) visit.hasGained = true;
  // No recovery is this large.
  if (riseFrom(visit.firstPercent) >= 2 * JUMP) visit.hasGained = true;
}

function noteCurrent(visit: Draft, atMs: number, { charging }: ChargeReport): void {
  visit.noCurrentAtMs = charging === false ? (visit.noCurrentAtMs ?? atMs) : null;
  if (charging === true) visit.flowedMs = Number.POSITIVE_INFINITY;
  else if (visit.flowedMs === Number.POSITIVE_INFINITY)
    visit.flowedMs = Math.max(1, atMs - visit.sinceMs);
}

/** Keeps the reading at which the body's alarm or pause began. */
function noteCauses(visit: Draft, { paused = false, alarm: text = null }: ChargeReport): void {
  const percent = visit.maxReading;
  if (text === null) visit.alarm = null;
  else if (visit.alarm?.text !== text) visit.alarm = { text, percent };
  visit.pausedAtPercent = paused ? (visit.pausedAtPercent ?? percent) : null;
}

/**
 * If the battery has gained during an alarm or a pause, that report is not about charging. A rise
 * alone does not show that, because a voltage recovers at rest although no current has flowed.
 */
function hasGainedSince(visit: Visit, percent: number, charging: boolean | null = null): boolean {
  return (visit.hasGained || !!charging) && visit.maxReading - percent >= PROOF_PERCENT;
}

/** Example: a hot battery reports `paused`, and its level stays at 40 %. */
function isPauseReported(visit: Visit, { charging }: ChargeReport): boolean {
  if (visit.pausedAtPercent === null) return false;
  return charging === false || !hasGainedSince(visit, visit.pausedAtPercent, charging);
}

/** Example: the level stops rising when the program raises the alarm "too hot". */
function isPausedByAlarm(visit: Visit, before: Visit, report: ChargeReport): boolean {
  const { batteryPercent, reading, charging } = report;
  if (visit.alarm === null || charging === true) return false;
  const hasNeverFlowed = charging === false && before.flowedMs === 0;
  // Without a reading, only a sensor shows that there was no gain.
  const hasReading = batteryPercent !== null && reading !== null;
  return (hasReading || hasNeverFlowed) && !hasGainedSince(visit, visit.alarm.percent);
}

/** After a pause, the charger gets the full timeout to start again. */
function resume(visit: Draft, before: Visit, atMs: number): void {
  const { percent, firstPercent } = visit;
  visit.gainedAtMs = atMs;
  if (visit.noCurrentAtMs !== null) visit.noCurrentAtMs = atMs;
  // What the battery has lost during a pause is no evidence against the pad.
  if (!before.hasGained && percent !== null && percent < firstPercent!)
    visit.firstPercent = visit.maxPercent = visit.settledPercent = percent;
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

/** A pause began below `goal`, and the reading has only risen as a voltage does when the motors stop. */
export function hasOnlyRecovered(visit: Visit, goal: number): boolean {
  const percent = visit.pausedAtPercent ?? visit.alarm?.percent ?? goal;
  const hasRisen = percent < goal && visit.maxReading - percent >= PROOF_PERCENT;
  return visit.isPaused && !visit.hasGained && hasRisen;
}

export function hasGainedDuringAlarm(visit: Visit): boolean {
  return visit.alarm !== null && hasGainedSince(visit, visit.alarm.percent);
}
