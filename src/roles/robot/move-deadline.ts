/**
 * Timeouts for a robot's moves: an overdue approach is aborted, and an overdue leave is repeated.
 */
import type { Situation } from '../decisions/situation.ts';

/** Time for the docking maneuver itself, however near the pad is. */
const DOCKING_MS = 10_000;
/** The next trip may start much further from the pad than the last ones did. */
const SHORT_TRIP_FACTOR = 10;
const LONG_TRIP_FACTOR = 3;
const UNKNOWN_TRIP_MS = 10 * 60_000;
/** Timeouts double a derived limit up to this, in case the robot is only slow. */
export const MAX_DOUBLED_MS = 30 * 60_000;
/** After this many timeouts, a robot with a critical battery gets that time once, whoever waits. */
const LAST_CHANCE_AFTER = 3;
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
  private lastChance: 'unused' | 'running' | 'used' = 'unused';
  /** When the current approach began, and its limit without more time for a slow robot. */
  private approach = { sinceMs: 0, limitMs: 0 };
  /** The approach time that had passed when the body docked. */
  private spentMs = 0;
  /** The current `leave` has already been extended by `awaitClear`. */
  private isExtended = false;
  private readonly approachMs: number | undefined;

  /** `approachMs`: the configured limit, which replaces the derived one. */
  constructor(approachMs: number | undefined) {
    this.approachMs = approachMs;
  }

  beginApproach(tripMs: number | null, nowMs: number): void {
    this.repeats = 0;
    this.approach = { sinceMs: nowMs, limitMs: this.approachMs ?? approachLimitMs(tripMs) };
    this.allow(this.approach.limitMs);
  }

  /**
   * A slow robot looks like a jammed one, so more time must not cost the others their charge. The
   * only exception keeps a slow robot from running empty at a pad that always has a queue.
   */
  isApproachOver(
    { isCritical, nowMs }: Pick<Situation, 'isCritical' | 'nowMs'>,
    othersWait: boolean,
  ): boolean {
    if (this.dueMs === null || this.approachMs !== undefined) return this.isOver(nowMs);
    const { limitMs } = this.approach;
    if (isCritical && this.timeouts >= LAST_CHANCE_AFTER && this.lastChance === 'unused')
      this.lastChance = 'running';
    const doubledMs = othersWait ? 0 : Math.min(limitMs * 2 ** this.timeouts, MAX_DOUBLED_MS);
    this.allow(Math.max(limitMs, this.lastChance === 'running' ? MAX_DOUBLED_MS : doubledMs));
    return this.isOver(nowMs);
  }

  private allow(limitMs: number): void {
    this.limitMs = limitMs;
    this.dueMs = this.approach.sinceMs + limitMs;
  }

  arrived(nowMs: number): void {
    this.spentMs = this.dueMs === null ? 0 : nowMs - this.approach.sinceMs;
    this.timeouts = 0;
    this.lastChance = 'unused';
    this.cleared();
  }

  /** The docking did not last. A flickering dock signal must not give a stuck body more time. */
  resumeApproach(nowMs: number): void {
    this.approach = { sinceMs: nowMs - this.spentMs, limitMs: this.limitMs };
    this.allow(this.limitMs);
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
    if (this.lastChance === 'running') this.lastChance = 'used';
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

/** `tripMs` is the reported or slowest recent trip. */
function approachLimitMs(tripMs: number | null): number {
  const allowedMs =
    tripMs === null
      ? UNKNOWN_TRIP_MS
      : Math.min(SHORT_TRIP_FACTOR * tripMs, Math.max(UNKNOWN_TRIP_MS, LONG_TRIP_FACTOR * tripMs));
  return DOCKING_MS + allowedMs;
}

/** The timeout of a `leave` that has been repeated `repeats` times. */
function leaveLimitMs(leaveMs: number, repeats: number): number {
  const limitMs = leaveMs + LEAVE_MARGIN_MS;
  return Math.max(limitMs, Math.min(limitMs * 2 ** Math.max(0, repeats - 1), MAX_REPEAT_MS));
}
