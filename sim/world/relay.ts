/**
 * A pad's electrical relay. The hardware keeps it closed until the last commanded deadline on the
 * pad's clock, even if the process dies. It is open while the pad is broken.
 */
import type { PadCommand } from '../../src/roles/index.ts';
import type { DriftingClock } from './clock.ts';
import type { Schedule } from './schedule.ts';

export class PadRelay {
  private readonly schedule: Schedule;
  private readonly clock: DriftingClock;
  private readonly onChange: (closed: boolean) => void;
  private untilMs = Number.NEGATIVE_INFINITY;
  private broken = false;
  private shown = false;
  /** True time of the next scheduled update. */
  private updateAtMs = Number.NEGATIVE_INFINITY;

  constructor(schedule: Schedule, clock: DriftingClock, onChange: (closed: boolean) => void) {
    this.schedule = schedule;
    this.clock = clock;
    this.onChange = onChange;
  }

  get closed(): boolean {
    return !this.broken && this.clock.nowMs() < this.untilMs;
  }

  command(command: PadCommand): void {
    this.untilMs = command.on ? command.untilMs : Number.NEGATIVE_INFINITY;
    this.update();
  }

  setBroken(broken: boolean): void {
    this.broken = broken;
    this.update();
  }

  /** Re-evaluates the state. Call it when the clock has jumped or changed its rate. */
  update(): void {
    const { closed } = this;
    if (closed) this.scheduleUpdate();
    if (closed === this.shown) return;
    this.shown = closed;
    this.onChange(closed);
  }

  /** Schedules an update for the deadline, which may have been extended by then. */
  private scheduleUpdate(): void {
    const { schedule } = this;
    const { nowMs } = schedule;
    const endsAtMs = Math.max(this.clock.trueMs(this.untilMs), nowMs) + EPSILON_MS;
    // An earlier update will schedule the next one.
    if (this.updateAtMs > nowMs && this.updateAtMs <= endsAtMs) return;
    this.updateAtMs = endsAtMs;
    schedule.at(endsAtMs, () => this.update());
  }
}

/** Added to the deadline so that rounding never triggers the update early. */
const EPSILON_MS = 1e-6;
