/** The schedule that each simulated robot derives from its own wall clock. */
import {
  type LevelOverrides,
  minutesUntilChange,
  nextDeadline,
  overridesAt,
  type ScheduleEntry,
  upcoming,
} from '../../src/roles/charging/index.ts';
import type { Calendar } from '../../src/roles/index.ts';
import type { Host } from './host.ts';
import type { Observer } from './observer.ts';
import type { WallClock } from './wall-clock.ts';

const MINUTE_MS = 60_000;
/** A robot with a deadline reads its wall clock this often, which corrects the drift of its own. */
const READ_MINUTES = 30;

/** Passes the schedule's levels to each robot's role, as the firmware does. */
export class ScheduleFeed implements Observer {
  private readonly windows: readonly ScheduleEntry[];
  private readonly clock: WallClock;
  /** How far each robot's wall clock is ahead, in minutes. */
  private readonly errors = new Map<Host, number>();
  /** Identifies each robot's pending timer. */
  private readonly timers = new Map<Host, number>();

  constructor(windows: readonly ScheduleEntry[], clock: WallClock) {
    this.windows = windows;
    this.clock = clock;
  }

  onStart(host: Host): void {
    this.feedAfter(host, 0);
  }

  /** Makes a robot's wall clock jump by `byMs` of body time. The error outlasts restarts. */
  step(host: Host, byMs: number): void {
    this.errors.set(host, (this.errors.get(host) ?? 0) + byMs / MINUTE_MS);
    this.feedAfter(host, 0);
  }

  levelsOf(host: Host): LevelOverrides | null {
    return overridesAt(this.windows, this.minuteOf(host));
  }

  /** The wall clock counts in virtual time, as the role does. Undefined if nothing is upcoming. */
  calendarOf(host: Host): Calendar | undefined {
    const minute = this.minuteOf(host);
    const msOf = (minutes: number): number => (minutes * MINUTE_MS) / this.clock.speed;
    const start = Math.floor(minute);
    const ahead = upcoming(this.windows, start, (later) => ({
      name: `${start + later}`,
      untilMs: msOf(start + later),
    }));
    return Object.keys(ahead).length > 0 ? { wallMs: msOf(minute), ...ahead } : undefined;
  }

  private minuteOf(host: Host): number {
    return this.clock.minuteAt(host.nowMs) + (this.errors.get(host) ?? 0);
  }

  private feedAfter(host: Host, delayMs: number): void {
    if (!host.isRobot || this.windows.length === 0 || !Number.isFinite(delayMs)) return;
    const timer = (this.timers.get(host) ?? 0) + 1;
    this.timers.set(host, timer);
    host.schedule.after(delayMs, () => {
      if (this.timers.get(host) === timer) this.feed(host);
    });
  }

  private feed(host: Host): void {
    const { windows, clock } = this;
    const minute = this.minuteOf(host);
    const levels = this.levelsOf(host);
    host.act(host.incarnation, () => {
      host.driver?.feed({ type: 'levels', levels });
      const calendar = this.calendarOf(host);
      if (calendar) host.driver?.feed({ type: 'calendar', calendar });
    });
    const next = nextDeadline(windows, minute);
    const untilReadMs = clock.afterMs(next ? Math.min(next.inMinutes, READ_MINUTES) : null);
    this.feedAfter(host, Math.min(untilReadMs, clock.afterMs(minutesUntilChange(windows, minute))));
  }
}
