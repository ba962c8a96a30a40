/**
 * A robot and its program, for one second at a time. The baselines were recorded with this model,
 * so it must not change, and it shares no code with the simulator.
 */

import type { RobotOrder } from '../../../hardware/program/messages.ts';

export const [MINUTE, HOUR] = [60, 3600];

/** Points per hour. A battery lasts for four hours of work, and charges in about 90 minutes. */
const RATES = { working: -25, resting: -5, charging: 66 };
const TRIP_SECONDS = { approach: 20, leave: 5 };

/** How a robot differs from one with an exact gauge and no current sensor. */
export interface Traits {
  readonly startsAt?: number;
  /** How many times faster than a real one the battery is. Its robot drives in a second. */
  readonly speed?: number;
  /** Keys of each report, besides `place` and the true `battery`. */
  readonly reports?: (rover: Rover) => object;
  /** Points per hour from a solar panel, or for an extra load. */
  readonly extra?: (rover: Rover) => number;
  readonly isPlugged?: (rover: Rover) => boolean;
  /** The charger pauses once in each charge, whether or not the robot docks again. */
  readonly pause?: { readonly atPercent: number; readonly seconds: number };
  /** The robot is idle between its jobs, and with `need` it then waits for `ready`. */
  readonly jobs?: { readonly seconds: number; readonly idle: number; readonly need?: number };
}

export class Rover {
  second = 0;
  percent: number;
  place: 'away' | 'approaching' | 'docked' | 'leaving' = 'away';
  isWorking = false;
  isPlugged = false;
  /** Current flows from a pad or a cable. */
  flows = false;
  flowedAt = Number.NEGATIVE_INFINITY;
  dockings = 0;
  private command: RobotOrder = { do: 'stop' };
  private tripLeft = 0;
  private pauseEndsAt: number | null = null;
  private job = { left: 0, dueAt: 0 };
  private readonly traits: Traits;

  constructor(traits: Traits) {
    this.traits = traits;
    this.percent = traits.startsAt ?? 80;
  }

  get isPaused(): boolean {
    return this.second < (this.pauseEndsAt ?? 0);
  }

  get isMoving(): boolean {
    return this.isWorking || this.tripLeft > 0;
  }

  get report(): object {
    const { jobs, reports } = this.traits;
    const activity = this.job.left > 0 ? 'busy' : this.second < this.job.dueAt ? 'idle' : null;
    return {
      place: this.place,
      battery: Math.round(this.percent),
      ...(jobs && { activity, need: activity ? null : (jobs.need ?? null) }),
      ...reports?.(this),
    };
  }

  obey(command: RobotOrder): void {
    if (command.do === 'report') return;
    this.command = command;
    if (command.do === 'stop') this.tripLeft = 0;
    if (command.do !== 'approach' && command.do !== 'leave') return;
    const place = command.do === 'approach' ? 'approaching' : 'leaving';
    if (place !== this.place || this.tripLeft === 0)
      this.tripLeft = this.traits.speed ? 1 : TRIP_SECONDS[command.do];
    this.place = place;
  }

  step(isPadOn: boolean): void {
    this.second += 1;
    this.drive();
    this.work();
    this.charge(isPadOn);
  }

  private drive(): void {
    if (this.tripLeft === 0 || this.percent === 0) return;
    this.tripLeft -= 1;
    if (this.tripLeft > 0) return;
    this.place = this.place === 'approaching' ? 'docked' : 'away';
    if (this.place === 'docked') this.dockings += 1;
  }

  private work(): void {
    const { command, second, job } = this;
    const { jobs } = this.traits;
    this.isWorking = command.do === 'work' && this.place === 'away' && this.percent > 0;
    if (!jobs || !this.isWorking) return;
    const isReady = !jobs.need || 'ready' in command;
    if (job.left === 0 && second > job.dueAt && isReady) job.left = jobs.seconds;
    this.isWorking = job.left > 0;
    if (this.isWorking) this.job = { left: job.left - 1, dueAt: second + jobs.idle };
  }

  private charge(isPadOn: boolean): void {
    const { pause, extra, isPlugged, speed = 1 } = this.traits;
    const { percent, second } = this;
    this.isPlugged = this.place === 'away' && !!isPlugged?.(this);
    const hasPower = this.isPlugged || (this.place === 'docked' && isPadOn);
    if (pause && hasPower && Math.floor(percent) === pause.atPercent)
      this.pauseEndsAt ??= second + pause.seconds;
    if (this.isWorking && second > this.flowedAt + HOUR) this.pauseEndsAt = null;
    this.flows = hasPower && !this.isPaused;
    if (this.flows) this.flowedAt = second;
    const taper = Math.min(1, (105 - percent) / 25);
    const load = this.isMoving ? RATES.working : RATES.resting;
    const rate = (this.flows ? taper * RATES.charging : load) + (extra?.(this) ?? 0);
    this.percent = Math.min(100, Math.max(0, percent + (speed * rate) / HOUR));
  }
}
