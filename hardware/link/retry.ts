/** Retries with capped exponential backoff, so a peer that returns is reconnected quickly. */

import type { Alarm, Clock } from '../../src/runtime/ports.ts';

const FIRST_MS = 250;

export interface RetryPace {
  readonly longestMs: number;
  /** A connection that lasted this long resets the backoff. */
  readonly settledMs: number;
}

const BOARD_PACE: RetryPace = { longestMs: 5000, settledMs: 5000 };

export class Retry {
  private readonly clock: Clock;
  private readonly alarm: Alarm;
  private readonly pace: RetryPace;
  private waitMs = FIRST_MS;
  private upSinceMs: number | null = null;

  constructor(
    clock: Clock,
    makeAlarm: (ring: () => void) => Alarm,
    act: () => void,
    pace = BOARD_PACE,
  ) {
    this.clock = clock;
    this.pace = pace;
    this.alarm = makeAlarm(act);
  }

  /** Records a successful attempt. */
  well(): void {
    this.upSinceMs = this.clock.nowMs();
  }

  /** Schedules `act` after the current backoff, following a failure. */
  again(): void {
    const nowMs = this.clock.nowMs();
    if (this.upSinceMs !== null && nowMs - this.upSinceMs >= this.pace.settledMs)
      this.waitMs = FIRST_MS;
    this.upSinceMs = null;
    this.alarm.set(nowMs + this.waitMs);
    this.waitMs = Math.min(this.waitMs * 2, this.pace.longestMs);
  }

  /** Schedules `act` immediately, but asynchronously. */
  now(): void {
    this.alarm.set(this.clock.nowMs());
  }

  stop(): void {
    this.alarm.set(null);
  }
}
