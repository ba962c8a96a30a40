/**
 * The program of a simulated robot that alternates jobs and idle time. A job advances only while the
 * body works, so a trip to a pad pauses it.
 */

import {
  minutesUntilChange,
  overridesAt,
  type ScheduleWindow,
} from '../../src/roles/charging/index.ts';
import type { BodyReport } from '../../src/roles/index.ts';
import type { RandomStream } from './random-stream.ts';
import type { WallClock } from './wall-clock.ts';

/** Durations are in body time. Each job and each pause lasts 0.5 to 1.5 times its mean. */
export interface Jobs {
  /** The mean work time of a job; 0 for a robot that is always idle. */
  readonly jobMs: number;
  /** The mean time from the end of a job until the next is due; 0 for one that is always busy. */
  readonly idleMs: number;
  /** Jobs start only within this window. Default: at any time. */
  readonly shift?: Pick<ScheduleWindow, 'from' | 'to' | 'days'>;
  /** Whether the program reports `activity` and `needPercent`. */
  readonly reports: boolean;
  /** The program starts a job only at or above this level, unless it is always busy. */
  readonly needPercent?: number | undefined;
}

/** The state of the body that the program depends on. */
interface BodyState {
  readonly nowMs: number;
  readonly workedMs: number;
  readonly percent: number;
  /** The robot is at work or docked: it is not waiting, parked or approaching a pad. */
  readonly acceptsJobs: boolean;
  /** The need that the current command confirms. */
  readonly ready?: number | undefined;
}

const NEVER = Number.POSITIVE_INFINITY;
const ROUNDING_MS = 1e-6;

export class JobProgram {
  done = 0;
  /** Jobs that had started when the robot was told to wait, dock or stop. Each counts once. */
  interrupted = 0;
  /** The battery level at each start of the shift. */
  readonly shiftStartLevels: number[] = [];
  private readonly jobs: Jobs;
  private readonly clock: WallClock;
  private readonly random: RandomStream;
  /** The current job, as a range of the body's total work time; null while idle. */
  private job: { readonly fromMs: number; readonly toMs: number; isCounted: boolean } | null = null;
  private dueAtMs: number;
  private isInShift: boolean;
  /** A job is due, and waits for `ready`. */
  private isWaiting = false;
  private readonly awaitsReady: boolean;

  /** With `awaitsReady`, the program cannot see the true level, and states a need for each job. */
  constructor(
    jobs: Jobs,
    clock: WallClock,
    random: RandomStream,
    nowMs: number,
    awaitsReady = false,
  ) {
    this.awaitsReady =
      awaitsReady && jobs.reports && jobs.needPercent !== undefined && jobs.idleMs > 0;
    this.jobs = jobs;
    this.clock = clock;
    this.random = random;
    // Staggers the first jobs of a fleet.
    this.dueAtMs = jobs.jobMs === 0 ? NEVER : nowMs + random.between(0, jobs.idleMs) / clock.speed;
    this.isInShift = this.isShiftAt(nowMs);
  }

  /** The true activity, whether or not the program reports it. */
  get activity(): 'idle' | 'busy' {
    return this.job === null ? 'idle' : 'busy';
  }

  /** Whether the program has reported a job that it can start at this level. */
  couldWorkWith(percent: number): boolean {
    const { reports, needPercent = 0 } = this.jobs;
    return reports && (this.job !== null || (this.isWaiting && percent >= needPercent));
  }

  /** Adds the program's fields to a body report. */
  extend(report: BodyReport): BodyReport {
    const { reports, needPercent } = this.jobs;
    if (!reports) return report;
    if (this.awaitsReady)
      return this.isWaiting ? { ...report, needPercent } : { ...report, activity: this.activity };
    return {
      ...report,
      activity: this.activity,
      ...(needPercent !== undefined && { needPercent }),
    };
  }

  /** Ends the current job if it is complete, and accepts the next one if it is due. */
  update({ nowMs, workedMs, percent, acceptsJobs, ready }: BodyState): void {
    const { jobMs, idleMs, needPercent = 0 } = this.jobs;
    const wasInShift = this.isInShift;
    this.isInShift = this.isShiftAt(nowMs);
    if (this.isInShift && !wasInShift) this.shiftStartLevels.push(percent);
    if (this.job !== null && workedMs >= this.job.toMs - ROUNDING_MS) {
      this.job = null;
      this.done += 1;
      this.dueAtMs = nowMs + this.vary(idleMs);
    }
    if (this.job !== null || !this.isInShift || nowMs < this.dueAtMs) return;
    const isCharged = this.awaitsReady
      ? this.isWaiting && ready === needPercent
      : percent >= needPercent;
    this.isWaiting = this.awaitsReady && !isCharged;
    if (idleMs > 0 && (!acceptsJobs || !isCharged)) return;
    this.job = { fromMs: workedMs, toMs: workedMs + this.vary(jobMs), isCounted: false };
  }

  /** The role has called the robot away from its work. */
  interrupt(workedMs: number): void {
    const { job } = this;
    if (job === null || job.isCounted) return;
    if (workedMs <= job.fromMs + ROUNDING_MS || workedMs >= job.toMs - ROUNDING_MS) return;
    job.isCounted = true;
    this.interrupted += 1;
  }

  /** When `update` is due next, unless the body's state changes first. */
  nextChangeMs(nowMs: number, workedMs: number, isWorking: boolean): number {
    const { job, dueAtMs, clock } = this;
    const { shift } = this.jobs;
    const shiftMs = shift
      ? clock.afterMs(minutesUntilChange([shift], clock.minuteAt(nowMs)))
      : NEVER;
    const jobMs = job === null ? (dueAtMs > nowMs ? dueAtMs - nowMs : NEVER) : job.toMs - workedMs;
    return nowMs + Math.min(shiftMs, job === null || isWorking ? jobMs : NEVER);
  }

  private isShiftAt(nowMs: number): boolean {
    const { shift } = this.jobs;
    return !shift || overridesAt([shift], this.clock.minuteAt(nowMs)) !== null;
  }

  private vary(meanMs: number): number {
    return (meanMs * this.random.between(0.5, 1.5)) / this.clock.speed;
  }
}
