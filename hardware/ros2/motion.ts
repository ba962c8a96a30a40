/**
 * Translates the role's commands into Nav2 goals, one at a time, and tracks where the robot is.
 *
 * A new command cancels a goal that contradicts it, and takes effect when that goal has ended. A
 * failed departure is an alarm; the role decides when to try again. Nav2 forgets a docking when it
 * restarts, so Roost remembers that the robot may be in a dock, and backs it out if Nav2 refuses.
 *
 * The class is pure. Its inputs are commands, Nav2's answers and the time; its outputs are
 * requests, `place`, `fault` and `alarm`.
 */

import type { AlarmCode } from '../../src/protocol/index.ts';
import type { BodyCommand, DockState } from '../../src/roles/index.ts';
import { CLEARANCE_METERS, type Ros2Board } from './board.ts';
import {
  type DockingStage,
  type Drive,
  type Failure,
  isCollision,
  MAX_STAGING_MS,
  metersBetween,
  type Outcome,
  type Point,
  undockingTimeoutMs,
} from './nav2.ts';

/**
 * Where the robot is relative to the docks. `staging`: outside, but in the next robot's way.
 * `perhaps`: it may be partly in a dock. `unknown`: nothing was ever saved.
 */
export type Zone = 'unknown' | 'clear' | 'staging' | 'perhaps' | 'inside';

export type Request =
  | { readonly do: 'drive'; readonly drive: Drive }
  /** Cancels the current goal. */
  | { readonly do: 'cancel' }
  /** Stops waiting for the result of the current goal. */
  | { readonly do: 'abandon' }
  /** Cancels the goals of every client, including those of an earlier process. */
  | { readonly do: 'cancel-all'; readonly scope: 'docking' | 'driving' }
  | { readonly do: 'remember'; readonly zone: Exclude<Zone, 'unknown'> };

/** The state of the rosbridge connection. */
interface LinkState {
  /** A new goal can be sent: no cancellation that could hit it is in flight. */
  readonly isReady: boolean;
  /** Nav2 has confirmed that it is not running the cancelled goal. */
  readonly isGoalGone: boolean;
}

interface ActiveGoal {
  readonly drive: Drive;
  isCancelled: boolean;
  /** rosbridge waits forever for a result, so Roost has to notice that Nav2 has died. */
  answerByMs: number;
  /** The docking has passed the staging pose. */
  hasEntered?: boolean;
  /** Where the drive to the waiting pose began. */
  from?: Point;
}

const ANSWER_TIMEOUT_MS = 10_000;
const SILENT =
  'Nav2 is not responding: check that its servers are running, and that rosbridge_suite is 2.0 or later';

export class Nav2Motion {
  private readonly board: Ros2Board;
  private wish: 'stay' | 'dock' | 'clear' = 'stay';
  private goal: ActiveGoal | null = null;
  private where: DockState;
  private zone: Zone;
  private savedZone: Zone;
  private savesInFlight = 0;
  /** The next way to get out of the dock. */
  private exit: 'undock' | 'back-out' | 'nudge' = 'undock';
  /** Roost has moved the robot, so it should end up at the waiting pose. */
  private hasMoved: boolean;
  private cancelScope: 'docking' | 'driving' | null = null;
  /** An undocking would wait behind any client's docking, and that docking would take the pad. */
  private mustCancelDockings = false;
  private linkFault: string | null = 'rosbridge has not responded yet';
  private dockingAlarm: string | null = null;
  private leavingAlarm: string | null = null;

  constructor(board: Ros2Board, zone: Zone) {
    this.board = board;
    this.zone = zone;
    this.savedZone = zone;
    this.where = zone === 'clear' ? 'away' : zone === 'staging' ? 'leaving' : 'docked';
    this.hasMoved = zone === 'staging';
    // Goals of the previous process may still be running. Otherwise, a work program keeps its goal.
    if (zone !== 'clear' && zone !== 'unknown') this.cancelScope = 'driving';
  }

  get place(): DockState {
    return this.where;
  }

  get fault(): string | null {
    return this.linkFault;
  }

  get alarm(): string | null {
    return this.leavingAlarm ?? this.dockingAlarm;
  }

  /** The code of `alarm`. */
  get alarmCode(): AlarmCode {
    return this.leavingAlarm === null ? 'docking-failed' : 'undocking-failed';
  }

  up(): void {
    this.linkFault = null;
    this.cancelScope ??= 'docking';
  }

  /** Nav2 continues with its goal, and the result is lost. */
  down(reason: string): void {
    this.linkFault = reason;
    this.wish = 'stay';
    if (this.goal !== null) this.loseGoal(false);
  }

  command(command: BodyCommand['do']): void {
    if (this.linkFault !== null) return;
    switch (command) {
      case 'approach':
        if (this.where === 'docked' || this.where === 'leaving') return;
        this.where = 'approaching';
        this.wish = 'dock';
        break;
      case 'leave':
        if (this.where !== 'away' && this.wish !== 'clear') this.leave();
        break;
      case 'stop':
        this.wish = 'stay';
        this.cancelScope = 'driving';
        break;
      case 'work':
      case 'wait':
        // Both mean "away from the pads", so the robot must not stay half in a dock.
        if (this.where === 'approaching') this.leave();
        break;
    }
  }

  /** A `remember` request is on the disk. */
  saved(): void {
    this.savesInFlight -= 1;
  }

  /** The battery is charging. `isSteady`: for long enough to rule out a single bad reading. */
  charging(isSteady: boolean): void {
    if (this.zone === 'unknown') this.zone = 'inside';
    const isOutside = this.zone === 'clear' || this.zone === 'staging';
    if (isSteady && this.wish !== 'dock' && (isOutside || this.where === 'approaching'))
      this.arriveDocked();
  }

  dockingFeedback(stage: DockingStage, nowMs: number): void {
    if (this.goal === null) return;
    this.hasMoved = true;
    this.goal.hasEntered ||= stage === 'entering';
    if (stage === 'entering') this.zone = 'inside';
    else if (stage === 'staging' && this.zone === 'clear') this.zone = 'staging';
    // Nav2 sends one message for each earlier stage, and a steady stream once it enters the dock.
    this.expectAnswer(nowMs + (this.goal.hasEntered ? 0 : MAX_STAGING_MS));
  }

  navigationFeedback(position: Point | null, nowMs: number): void {
    this.expectAnswer(nowMs);
    if (this.goal === null || position === null || this.wish !== 'clear') return;
    this.goal.from ??= position;
    if (this.zone === 'staging' && metersBetween(this.goal.from, position) >= CLEARANCE_METERS)
      this.arriveAway();
  }

  ended(outcome: Outcome): void {
    const { goal } = this;
    this.goal = null;
    if (goal === null) return;
    if (outcome === 'done') this.succeed(goal.drive);
    else if (outcome === 'idle') this.notInDock();
    else {
      if (goal.drive === 'undock' && outcome.code !== null) this.suspectDock();
      if (!goal.isCancelled) this.fail(goal.drive, outcome);
    }
  }

  /** The next request, or null. The caller repeats this until it gets null. */
  next(nowMs: number, link: LinkState): Request | null {
    if (this.linkFault !== null) return null;
    const scope = this.cancelScope;
    this.cancelScope = null;
    if (scope !== null) return { do: 'cancel-all', scope };
    const request = this.goal === null ? null : this.supervise(this.goal, nowMs, link);
    if (request !== null) return request;
    if (this.goal !== null || !link.isReady) return this.remember();
    if (this.wish === 'clear' && this.mustCancelDockings) {
      this.mustCancelDockings = false;
      return { do: 'cancel-all', scope: 'docking' };
    }
    if (this.wish === 'clear' && !this.isInTheWay) this.arriveAway();
    return this.remember() ?? this.startGoal(nowMs);
  }

  /** When `next` is due without new input; null for never. */
  nextMs(): number | null {
    return this.goal?.answerByMs ?? null;
  }

  private get isInTheWay(): boolean {
    return this.zone === 'staging' ? this.board.waitingPose !== undefined : this.zone !== 'clear';
  }

  private supervise(goal: ActiveGoal, nowMs: number, link: LinkState): Request | null {
    const isLate = nowMs >= goal.answerByMs;
    if (goal.isCancelled) {
      if (!isLate) return null;
      if (goal.drive === 'dock') this.dockingAlarm = SILENT;
      this.loseGoal(link.isGoalGone);
      return { do: 'abandon' };
    }
    if (isLate) this.fail(goal.drive, { message: SILENT, code: null });
    if (!isLate && this.wish === (goal.drive === 'dock' ? 'dock' : 'clear')) return null;
    goal.isCancelled = true;
    goal.answerByMs = nowMs + ANSWER_TIMEOUT_MS;
    return { do: 'cancel' };
  }

  private remember(): Request | null {
    // Nav2 completes a docking even if this process dies.
    const isDocking = this.wish === 'dock' || this.goal?.drive === 'dock';
    const zone = isDocking && this.zone !== 'inside' ? 'perhaps' : this.zone;
    if (zone === this.savedZone || zone === 'unknown') return null;
    this.savedZone = zone;
    this.savesInFlight += 1;
    return { do: 'remember', zone };
  }

  private startGoal(nowMs: number): Request | null {
    const drive = this.nextDrive();
    if (drive === null) return null;
    const hasFeedback = drive === 'dock' || drive === 'to-waiting-pose';
    const allowedMs = hasFeedback ? 0 : undockingTimeoutMs(this.board);
    this.goal = { drive, isCancelled: false, answerByMs: nowMs + allowedMs + ANSWER_TIMEOUT_MS };
    return { do: 'drive', drive };
  }

  private nextDrive(): Drive | null {
    if (this.wish === 'stay') return null;
    if (this.wish === 'dock') return this.savesInFlight === 0 ? 'dock' : null;
    return this.zone === 'clear' || this.zone === 'staging' ? 'to-waiting-pose' : this.exit;
  }

  private expectAnswer(fromMs: number): void {
    if (this.goal?.isCancelled === false) this.goal.answerByMs = fromMs + ANSWER_TIMEOUT_MS;
  }

  private leave(): void {
    this.where = 'leaving';
    this.wish = 'clear';
    this.exit = 'undock';
    this.mustCancelDockings = true;
  }

  private arriveDocked(): void {
    this.where = 'docked';
    this.zone = 'inside';
    this.wish = 'stay';
    this.dockingAlarm = null;
    this.leavingAlarm = null;
  }

  /** The drive to the waiting pose continues after the pad is free. */
  private arriveAway(): void {
    this.where = 'away';
    this.zone = 'clear';
    this.leavingAlarm = null;
    if (!this.hasMoved || this.board.waitingPose === undefined) this.wish = 'stay';
  }

  private succeed(drive: Drive): void {
    this.hasMoved = drive !== 'to-waiting-pose';
    switch (drive) {
      case 'dock':
        this.zone = 'inside';
        if (this.where === 'approaching') this.arriveDocked();
        break;
      case 'nudge':
        this.exit = 'back-out';
        break;
      case 'to-waiting-pose':
        if (this.zone === 'staging') this.zone = 'clear';
        break;
      default:
        this.zone = 'staging';
    }
  }

  private notInDock(): void {
    if (this.zone === 'unknown') this.zone = 'clear';
    this.exit = 'back-out';
    this.mustCancelDockings = this.zone !== 'clear';
  }

  private fail(drive: Drive, failure: Failure): void {
    if (drive === 'dock') {
      this.dockingAlarm = failure.message;
      this.leave();
      return;
    }
    if (drive === 'to-waiting-pose') {
      // Once the pad is free, a work program may replace this goal with its own.
      if (this.where !== 'away' || failure.code !== 0)
        this.leavingAlarm = `the robot cannot reach its waitingPose: ${failure.message}`;
    } else if (drive !== 'nudge') {
      // After a failed nudge, the collision remains the cause.
      this.leavingAlarm = `the robot cannot leave the pad: ${failure.message}`;
    }
    if (drive === 'back-out' && isCollision(failure) && this.zone === 'inside') {
      // The dock may touch the footprint. Changing the zone allows only one nudge per docking.
      this.zone = 'perhaps';
      this.exit = 'nudge';
    } else if (this.wish === 'clear') this.wish = 'stay';
  }

  /** The current goal will get no result. Unless it `isGone`, Nav2 may still be running it. */
  private loseGoal(isGone: boolean): void {
    const { drive } = this.goal!;
    this.goal = null;
    this.cancelScope = 'driving';
    if (isGone) return;
    if (drive === 'undock') this.suspectDock();
    if (drive === 'dock' && this.zone !== 'inside') this.zone = 'perhaps';
  }

  /** Nav2 began to undock, so the robot was in a dock, and the next undocking may not notice. */
  private suspectDock(): void {
    if (this.zone === 'unknown') this.zone = 'perhaps';
  }
}
