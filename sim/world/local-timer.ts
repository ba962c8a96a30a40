/** A timer on a drifting local clock, whose rate or offset may change while the timer is set. */
import type { DriftingClock } from './clock.ts';
import type { Schedule } from './schedule.ts';

/** Added to each deadline so that rounding never fires the timer early. */
const ROUNDING_MS = 1e-6;

export class LocalTimer {
  private readonly schedule: Schedule;
  private readonly clock: DriftingClock;
  private readonly fire: () => void;
  /** Deadline in local time; infinite while the timer is not set. */
  private atMs = Number.POSITIVE_INFINITY;
  /** True time of the earliest scheduled wake-up. */
  private scheduledAtMs = Number.POSITIVE_INFINITY;

  constructor(schedule: Schedule, clock: DriftingClock, fire: () => void) {
    this.schedule = schedule;
    this.clock = clock;
    this.fire = fire;
  }

  /** Keeps an earlier wake-up: waking too early is cheaper than rescheduling at every step. */
  set(dueMs: number | null): void {
    const atMs = dueMs ?? Number.POSITIVE_INFINITY;
    if (atMs === this.atMs) return;
    this.atMs = atMs;
    this.scheduleAt(atMs);
  }

  cancel(): void {
    this.atMs = Number.POSITIVE_INFINITY;
    this.scheduledAtMs = Number.POSITIVE_INFINITY;
  }

  /** Reschedules after the clock has jumped or changed its rate. */
  clockChanged(): void {
    this.scheduledAtMs = Number.POSITIVE_INFINITY;
    this.scheduleAt(this.atMs);
  }

  private scheduleAt(atMs: number): void {
    const trueMs = this.clock.trueMs(atMs) + ROUNDING_MS;
    if (trueMs >= this.scheduledAtMs) return;
    this.scheduledAtMs = trueMs;
    this.schedule.at(trueMs, () => {
      if (trueMs !== this.scheduledAtMs) return;
      this.scheduledAtMs = Number.POSITIVE_INFINITY;
      if (this.atMs > this.clock.nowMs()) {
        this.scheduleAt(this.atMs);
        return;
      }
      this.atMs = Number.POSITIVE_INFINITY;
      this.fire();
    });
  }
}
