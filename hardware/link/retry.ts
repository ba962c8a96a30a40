/** Retries with capped exponential backoff, so a peer that returns is reconnected quickly. */

import type { Clock, Timer } from '../../src/runtime/ports.ts';

const FIRST_MS = 250;

interface RetryPolicy {
  readonly maxDelayMs: number;
  /** A connection that lasted this long resets the backoff. */
  readonly settledMs: number;
}

const BOARD_RETRY_POLICY: RetryPolicy = { maxDelayMs: 5000, settledMs: 5000 };

export class Retry {
  private readonly clock: Clock;
  private readonly timer: Timer;
  private readonly policy: RetryPolicy;
  private waitMs = FIRST_MS;
  private upSinceMs: number | null = null;

  constructor(
    clock: Clock,
    makeTimer: (fire: () => void) => Timer,
    act: () => void,
    policy = BOARD_RETRY_POLICY,
  ) {
    this.clock = clock;
    this.policy = policy;
    this.timer = makeTimer(act);
  }

  /** Records a successful attempt. */
  succeeded(): void {
    this.upSinceMs = this.clock.nowMs();
  }

  /** Schedules `act` after the current backoff, following a failure. */
  schedule(): void {
    const nowMs = this.clock.nowMs();
    if (this.upSinceMs !== null && nowMs - this.upSinceMs >= this.policy.settledMs)
      this.waitMs = FIRST_MS;
    this.upSinceMs = null;
    this.timer.set(nowMs + this.waitMs);
    this.waitMs = Math.min(this.waitMs * 2, this.policy.maxDelayMs);
  }

  /** Schedules `act` immediately, but asynchronously. */
  scheduleNow(): void {
    this.timer.set(this.clock.nowMs());
  }

  stop(): void {
    this.timer.set(null);
  }
}
