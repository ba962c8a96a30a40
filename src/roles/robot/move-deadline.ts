/**
 * Timeouts for a robot's moves: an overdue approach is aborted, and an overdue leave is repeated.
 */

/** Time for the docking maneuver itself, however near the pad is. */
const DOCKING_MS = 10_000;
/** The next trip may start much further from the pad than the last ones did. */
const SHORT_TRIP_FACTOR = 10;
const LONG_TRIP_FACTOR = 3;
const UNKNOWN_TRIP_MS = 10 * 60_000;
/** Timeouts double a derived limit up to this, in case the robot is only slow. */
export const MAX_DOUBLED_MS = 30 * 60_000;
/** Lets a body with its own timeout report the cause first. */
const LEAVE_MARGIN_MS = 500;
const MAX_REPEAT_MS = 60_000;

export class MoveDeadline {
  /** The deadline of the current move; null without one, and while waiting for a corridor. */
  dueMs: number | null = null;
  /** The time allowed for the current move. */
  limitMs = 0;
  /** How often the current `leave` has been repeated. */
  repeats = 0;
  /** Consecutive approaches that timed out. */
  private timeouts = 0;
  /** The approach time that remained when the body docked. */
  private restMs = 0;
  /** The current `leave` has already been extended by `awaitClear`. */
  private isExtended = false;
  private readonly approachMs: number | undefined;

  /** `approachMs`: the configured limit, which replaces the derived one. */
  constructor(approachMs: number | undefined) {
    this.approachMs = approachMs;
  }

  beginApproach(tripMs: number | null, nowMs: number): void {
    this.limitMs = this.approachMs ?? approachLimitMs(tripMs, this.timeouts);
    this.dueMs = nowMs + this.limitMs;
  }

  arrived(nowMs: number): void {
    this.restMs = this.dueMs === null ? this.limitMs : this.dueMs - nowMs;
    this.timeouts = 0;
    this.cleared();
  }

  /** The docking did not last. A flickering dock signal must not give a stuck body more time. */
  resumeApproach(nowMs: number): void {
    this.dueMs = nowMs + Math.max(0, this.restMs);
  }

  beginLeave(leaveMs: number, nowMs: number): void {
    this.limitMs = leaveLimitMs(leaveMs, this.repeats);
    this.dueMs = nowMs + this.limitMs;
    this.isExtended = false;
  }

  /**
   * The body has reported `away` in time, but debouncing accepts that only at `acceptedAtMs`. The
   * deadline moves once per `leave`, so that a flickering signal cannot postpone it forever.
   */
  awaitClear(acceptedAtMs: number): void {
    if (this.dueMs === null || this.isExtended || acceptedAtMs <= this.dueMs) return;
    this.dueMs = acceptedAtMs;
    this.isExtended = true;
  }

  restart(nowMs: number): void {
    this.dueMs = nowMs + this.limitMs;
  }

  cancel(): void {
    this.dueMs = null;
  }

  noteTimeout(): void {
    this.timeouts += 1;
  }

  noteRepeat(): void {
    this.repeats += 1;
  }

  /** The body is clear of the pads. */
  cleared(): void {
    this.dueMs = null;
    this.repeats = 0;
  }

  isOver(nowMs: number): boolean {
    return this.dueMs !== null && nowMs >= this.dueMs;
  }
}

/** `tripMs` is the reported or slowest recent trip. `timeouts` counts consecutive timeouts. */
function approachLimitMs(tripMs: number | null, timeouts: number): number {
  const allowedMs =
    tripMs === null
      ? UNKNOWN_TRIP_MS
      : Math.min(SHORT_TRIP_FACTOR * tripMs, Math.max(UNKNOWN_TRIP_MS, LONG_TRIP_FACTOR * tripMs));
  const limitMs = DOCKING_MS + allowedMs;
  return Math.max(limitMs, Math.min(limitMs * 2 ** timeouts, MAX_DOUBLED_MS));
}

/** The timeout of a `leave` that has been repeated `repeats` times. */
function leaveLimitMs(leaveMs: number, repeats: number): number {
  const limitMs = leaveMs + LEAVE_MARGIN_MS;
  return Math.max(limitMs, Math.min(limitMs * 2 ** Math.max(0, repeats - 1), MAX_REPEAT_MS));
}
