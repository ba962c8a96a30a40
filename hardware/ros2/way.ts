/**
 * Decides when a resting robot drives to its waiting pose.
 *
 * A work program may drive during `work` and `wait`, and a new goal would replace its own. Roost
 * therefore moves only a robot that stands still, and leaves it to any other client that drives it.
 */

import type { BodyCommand, BodyReport, WayState } from '../../src/roles/index.ts';
import { metersBetween, type Point } from './nav2.ts';

interface Observation {
  readonly position: Point | null;
  /** Roost has a goal in progress. */
  readonly hasGoal: boolean;
  readonly activity: BodyReport['activity'];
}

/** Time for the robot to brake, and for its last pose and goal status to arrive. */
const SETTLE_MS = 2000;
/** Time for another client to show that it drives the robot. */
const WATCH_MS = 3000;
/** By default, AMCL publishes a pose every 0.25 m, and Nav2 stops that far from its goal. */
const MOVED_METERS = 0.2;
const ARRIVED_METERS = 0.3;
/** A localization jumps once or twice. More steps without a navigation goal are a drive. */
const DIRECT_STEPS = 3;
const RETRY_MS = { first: 10_000, max: 300_000 } as const;
/** A goal that another client has replaced ends like a failed one. */
const FAILURES_PER_VERDICT = 2;
const STALL_MS = 60_000;
const STALLED = 'it has made no progress for a minute';

export class Way {
  /** `wanted`: the robot is to drive once it may. `open`: where it rests is not up to Roost. */
  private aim: 'open' | 'wanted' | 'reached' = 'open';
  private verb: BodyCommand['do'] | null = null;
  private isPermitted = false;
  private failures = 0;
  private isFailed = false;
  /** The ids of every client's navigation goals, now and when the command began. */
  private goals: readonly string[] = [];
  private earlierGoals: readonly string[] = [];
  /** Until this time, a new goal may be one that Roost has sent or is cancelling. */
  private ownGoalsUntilMs = 0;
  private wasOccupied = false;
  private settledAtMs = 0;
  private restingAt: Point | null = null;
  /** The steps that the robot has made without a navigation goal since it last drove to a pad. */
  private direct: { readonly at: Point | null; readonly steps: number } = { at: null, steps: 0 };
  /** Null once the drive is due. */
  dueAtMs: number | null = null;
  private progress: { readonly at: Point; readonly atMs: number } | null = null;
  private readonly pose: Point;
  private readonly onNotice: (text: string) => void;

  constructor(pose: Point, onNotice: (text: string) => void = () => {}) {
    this.pose = pose;
    this.onNotice = onNotice;
  }

  get state(): WayState {
    if (this.aim === 'reached') return 'made';
    return this.aim === 'wanted' && this.isPermitted && this.isFailed ? 'failed' : 'unmade';
  }

  get wantsDrive(): boolean {
    return this.aim === 'wanted' && this.isPermitted && this.dueAtMs === null;
  }

  /** `isUnderway`: Roost is already driving the robot to its waiting pose. */
  command(command: BodyCommand, isUnderway: boolean, nowMs: number): void {
    this.isPermitted = 'makeWay' in command;
    if (command.do === this.verb) return;
    const before = this.verb;
    this.verb = command.do;
    this.earlierGoals = this.goals;
    if (command.do === 'approach') this.direct = { at: null, steps: 0 };
    this.settledAtMs = nowMs + SETTLE_MS;
    if (command.do === 'stop') this.ownGoalsUntilMs = this.settledAtMs;
    this.dueAtMs = isUnderway ? null : this.settledAtMs + WATCH_MS;
    if (this.aim !== 'wanted') {
      this.failures = 0;
      this.isFailed = false;
    }
    const rests = command.do === 'wait' || command.do === 'stop';
    const endsDeparture = command.do === 'work' && (before === 'leave' || before === 'approach');
    if (!rests && !endsDeparture) this.aim = 'open';
    // A program may have moved the robot unnoticed while it worked.
    else if (this.aim !== 'reached' || before === 'work')
      this.aim = rests || isUnderway ? 'wanted' : 'open';
  }

  /** The role repeats its command on the next connection. */
  disconnect(): void {
    this.verb = null;
    this.isPermitted = false;
    this.goals = [];
  }

  noteGoals(ids: readonly string[]): void {
    this.goals = ids;
  }

  observe({ position, hasGoal, activity }: Observation, nowMs: number): void {
    this.noteDirectStep(hasGoal || this.goals.length > 0 ? null : position);
    const isBusy = activity === 'busy';
    // Such a program cannot replace Roost's goal, and may only have paused.
    const mayDriveDirectly = this.direct.steps >= DIRECT_STEPS && activity !== 'idle';
    const isWorking = this.verb !== 'stop' && (isBusy || mayDriveDirectly || this.goals.length > 0);
    const hasNewGoal = this.goals.some((id) => !this.earlierGoals.includes(id));
    const isOccupied = hasGoal || (isWorking && !hasNewGoal);
    if (isOccupied || this.wasOccupied) this.settledAtMs = nowMs + SETTLE_MS;
    this.wasOccupied = isOccupied;
    if (nowMs < this.settledAtMs || this.restingAt === null) this.restingAt = position;
    if (nowMs >= (this.dueAtMs ?? 0)) this.dueAtMs = null;
    if (hasGoal) {
      this.ownGoalsUntilMs = this.settledAtMs;
      return;
    }
    this.progress = null;
    const hasMoved = position !== null && metersBetween(this.restingAt!, position) > MOVED_METERS;
    const isTakenOver = hasMoved || (hasNewGoal && nowMs >= this.ownGoalsUntilMs);
    if (isTakenOver || (isBusy && this.verb === 'work')) this.aim = 'open';
    if (isWorking) this.dueAtMs = Math.max(this.dueAtMs ?? 0, nowMs + SETTLE_MS + WATCH_MS);
    if (this.wantsDrive && position !== null && metersBetween(position, this.pose) < ARRIVED_METERS)
      this.noteArrival();
  }

  private noteDirectStep(position: Point | null): void {
    const { at, steps } = this.direct;
    if (position === null || at === null)
      this.direct = { at: position, steps: steps < DIRECT_STEPS ? 0 : steps };
    else if (metersBetween(at, position) > MOVED_METERS)
      this.direct = { at: position, steps: steps + 1 };
  }

  /** Nav2 may keep looking for a path without ever failing. */
  noteProgress(at: Point, nowMs: number): void {
    if (this.progress === null || metersBetween(this.progress.at, at) > MOVED_METERS)
      this.progress = { at, atMs: nowMs };
    else if (nowMs >= this.progress.atMs + STALL_MS) this.reportFailure(STALLED);
  }

  /** Another client has cancelled the drive. On `stop`, a program only means its own goals. */
  noteCancellation(): void {
    if (this.verb !== 'stop') this.aim = 'open';
  }

  noteArrival(): void {
    this.aim = 'reached';
  }

  noteFailure(cause: string, nowMs: number): void {
    this.dueAtMs = nowMs + Math.min(RETRY_MS.max, RETRY_MS.first * 2 ** this.failures);
    this.failures += 1;
    if (this.failures >= FAILURES_PER_VERDICT) this.reportFailure(cause);
  }

  private reportFailure(cause: string): void {
    if (this.isFailed || this.aim !== 'wanted') return;
    this.isFailed = true;
    this.onNotice(`the robot cannot reach its waitingPose: ${cause}`);
  }
}
