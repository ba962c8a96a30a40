/** The time of the week in a run. */

const MINUTE_MS = 60_000;
/** Timers fire this much late, so that rounding never puts them before the edge of a window. */
const EPSILON_MS = 1e-3;

/** The true wall clock. It runs in body time, so a day has as many charges at any speed. */
export class WallClock {
  readonly speed: number;
  private readonly startMinute: number;

  constructor(startMinute: number, speed: number) {
    this.startMinute = startMinute;
    this.speed = speed;
  }

  /** Minutes since Monday 00:00 of the first week. */
  minuteAt(nowMs: number): number {
    return this.startMinute + (nowMs * this.speed) / MINUTE_MS;
  }

  /** The virtual time after which `minutes` have passed; infinite for null. */
  afterMs(minutes: number | null): number {
    if (minutes === null) return Number.POSITIVE_INFINITY;
    return (minutes * MINUTE_MS) / this.speed + EPSILON_MS;
  }
}
