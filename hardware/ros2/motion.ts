/**
 * Translates the role's commands into Nav2 goals, one at a time, and tracks where the robot is.
 *
 * A new command cancels a goal that contradicts it, and takes effect when that goal has ended. A
 * failed departure is an alarm. Nav2 forgets a docking when it restarts, so Roost remembers that the
 * robot may be in a dock, and backs it out if Nav2 refuses. It never leaves a dock to which it could
 * not return.
 *
 * The class is pure. Its inputs are commands, Nav2's answers, the robot's state and the time; its
 * outputs are requests, `place`, `fault` and `alarm`.
 */

import type { Alarm } from '../../src/protocol/index.ts';
import { type BodyCommand, type DockState, placeFrom, withCode } from '../../src/roles/index.ts';
import { ActiveGoal } from './active-goal.ts';
import { CLEARANCE_METERS, type Ros2Board } from './board.ts';
import { DockSearch } from './dock-search.ts';
import { CREATE3 } from './docking-interfaces.ts';
import type { Evidence } from './locator.ts';
import {
  BASE_SEES_NO_DOCK,
  type DockingStage,
  type Drive,
  type Failure,
  isApproach,
  isCollision,
  type Outcome,
  type Point,
} from './nav2.ts';
import type { Servers } from './servers.ts';
import type { Way } from './way.ts';

/**
 * Where the robot is relative to the docks. `staging`: outside, but in the next robot's way.
 * `perhaps`: it may be partly in a dock. `unknown`: nothing was ever saved. `unlocated`: it has
 * charged since then without a pose, in a dock or on a cable. A full battery ends the charge on both.
 */
export type Zone = 'unknown' | 'clear' | 'staging' | 'perhaps' | 'inside' | 'unlocated';

export type Request =
  | { readonly do: 'drive'; readonly drive: Drive }
  /** Cancels the current goal. */
  | { readonly do: 'cancel' }
  /** Stops waiting for the result of the current goal. */
  | { readonly do: 'abandon' }
  /** Cancels the goals of every client, including those of an earlier process. */
  | { readonly do: 'cancel-all'; readonly scope: 'docking' | 'driving' }
  /** Checks that rosbridge still finds the docking server, without disturbing a docking. */
  | { readonly do: 'probe' }
  | { readonly do: 'check-navigation' }
  | { readonly do: 'remember'; readonly zone: Exclude<Zone, 'unknown'> };

/** What is currently known about the robot and the connection to it. */
export interface RobotState {
  readonly servers: Pick<
    Servers,
    'docking' | 'canDock' | 'canNavigate' | 'needsNavigation' | 'outage' | 'isChecking'
  >;
  /** How often in a row rosbridge has not found the docking server; null if it has not answered. */
  readonly serverMisses: number | null;
  /** The pad to approach. */
  readonly target: string;
  /** The zone's pad, if it has only one. */
  readonly onlyPad: string | null;
  /** The pad next to the robot's last pose. */
  readonly padInFront: string | null;
  readonly seesDock: boolean;
  readonly evidence: Evidence;
  readonly isChargeSteady: boolean;
  /** The robot may be a base that is still starting: it has reported nothing yet. */
  readonly mayBeBooting: boolean;
  /** The latest reading of the dock sensor; null without one. */
  readonly contact: boolean | null;
  /** The topic that would show contacts, the dock status or else the battery, is still arriving. */
  readonly isSensing: boolean;
  readonly isPoseOutdated: boolean;
  /** A new goal can be sent: no cancellation that could hit it is in flight. */
  readonly isReady: boolean;
  /** Nav2 has confirmed that it is not running the cancelled goal. */
  readonly isGoalGone: boolean;
}

const RETRY_MS = 10_000;
/** The role pauses for as long as a failed turn took, so an instant failure would flood the swarm. */
const FAILURE_PAUSE_MS = 2000;
const ON_CABLE =
  'the robot is charging away from every dock, so Roost does not drive it: unplug its cable, or correct its localization or dockPoses';
const UNLOCATED =
  'the robot has charged without an amcl_pose, so it may be docked or on a cable: set its initial pose, or move it away from the docks and state that with roost release PAD --moved ROBOT';

/** Where a robot without saved state is. Otherwise, an undocking has to show it. */
const FIRST_ZONES: Partial<Record<Evidence, Zone>> = {
  docked: 'inside',
  charging: 'inside',
  unlocated: 'unlocated',
  'at-dock': 'perhaps',
  slipped: 'clear',
  outside: 'clear',
  far: 'clear',
  cable: 'clear',
};

const CHARGES: readonly Evidence[] = ['docked', 'charging', 'unlocated'];
const OPEN_CONTACTS: readonly Evidence[] = ['slipped', 'at-dock', 'outside', 'discharging'];

export class Nav2Motion {
  private readonly board: Ros2Board;
  /** `clear` leaves a pad, and `aside` makes way from anywhere else. */
  private wish: 'stay' | 'dock' | 'clear' | 'aside' = 'stay';
  /** Null without a waiting pose. */
  private readonly way: Way | null;
  private readonly robot: () => RobotState;
  private lastCommand: BodyCommand['do'] | null = null;
  /** Set once the current approach has brought a base in front of the dock. */
  private search: DockSearch | null = null;
  /** No goal has moved the robot since it docked. */
  private isAtDockedPose: boolean;
  /** This departure has got off the contacts, so they close again only with a person's help. */
  private hasLeftContacts = false;
  /** A person has carried the robot away, and it has neither set out nor docked since. */
  private isCarried = false;
  private mustCheckNavigation = false;
  /** When to leave after a failed docking or departure. */
  private leaveAtMs: number | null = null;
  private goal: ActiveGoal | null = null;
  private where: DockState;
  private zone: Zone;
  private savedZone: Zone;
  private savesInFlight = 0;
  /** The next way to get out of the dock. */
  private exit: 'undock' | 'back-out' | 'nudge' = 'undock';
  /** Roost has moved the robot, so it should end up at the waiting pose. */
  private wasDrivenByRoost: boolean;
  private cancelScope: 'docking' | 'driving' | null = null;
  /** An undocking would wait behind any client's docking, and that docking would take the pad. */
  private mustCancelDockings = false;
  private linkFault: string | null = 'rosbridge has not responded yet';
  private dockingAlarm: string | null = null;
  private leavingAlarm: string | null = null;

  constructor(board: Ros2Board, zone: Zone, way: Way | null, robot: () => RobotState) {
    this.way = way;
    this.robot = robot;
    this.board = board;
    this.zone = zone;
    this.savedZone = zone;
    this.where = zone === 'clear' ? 'away' : zone === 'staging' ? 'leaving' : 'docked';
    this.wasDrivenByRoost = zone === 'staging';
    this.isAtDockedPose = zone === 'inside';
    // Goals of the previous process may still be running. Otherwise, a work program keeps its goal.
    if (zone !== 'clear' && zone !== 'unknown') this.cancelScope = 'driving';
  }

  get fault(): string | null {
    return this.linkFault;
  }

  get place(): DockState {
    return this.where === 'leaving' && this.staysDocked ? 'docked' : this.where;
  }

  /** The pad that a base which cannot get anywhere else can still dock on. */
  get reachablePad(): string | null {
    const isBlocked = this.where === 'leaving' && this.leavingAlarm !== null;
    return isBlocked || this.robot().servers.outage ? this.padInReach : null;
  }

  get isMakingWay(): boolean {
    return this.wish === 'aside';
  }

  get isBoundForWaitingPose(): boolean {
    return this.isMakingWay || (this.wish === 'clear' && this.wasDrivenByRoost);
  }

  /** Nothing shows that the robot is on a pad, so it must not block one. */
  get isPlaceGuessed(): boolean {
    return this.zone === 'unknown' && !this.mayBeOnCable;
  }

  /** The robot counts as docked, but no sensor shows that now. */
  get isPlaceRemembered(): boolean {
    return this.place === 'docked' && !this.isPlaceGuessed && !this.hasContact;
  }

  get alarm(): Alarm | null {
    const { isChargeSteady, servers } = this.robot();
    if (this.zone === 'unlocated')
      return servers.outage ?? withCode('charging-off-dock', UNLOCATED);
    if (this.mayBeOnCable && isChargeSteady) return withCode('charging-off-dock', ON_CABLE);
    return (
      servers.outage ??
      withCode('undocking-failed', this.leavingAlarm) ??
      withCode('docking-failed', this.dockingAlarm)
    );
  }

  up(): void {
    this.linkFault = null;
    this.cancelScope ??= 'docking';
  }

  /** Nav2 continues with its goal, and the result is lost. */
  down(reason: string): void {
    this.linkFault = reason;
    this.wish = 'stay';
    this.leaveAtMs = null;
    if (this.goal !== null) this.loseGoal(false);
  }

  command(command: BodyCommand['do']): void {
    if (this.linkFault !== null) return;
    this.lastCommand = command;
    // These commands call off a departure that has not begun.
    if (
      (command === 'stop' || command === 'approach') &&
      this.where === 'leaving' &&
      this.staysDocked
    )
      this.arriveDocked();
    switch (command) {
      case 'approach':
        this.approach();
        break;
      case 'leave':
        if (this.where !== 'away' && this.wish !== 'clear') this.leave();
        break;
      case 'stop':
        this.wish = 'stay';
        this.leaveAtMs = null;
        this.cancelScope = 'driving';
        break;
      case 'work':
      case 'wait':
        // Both mean "away from the pads", so the robot must not stay half in a dock.
        if (this.where === 'approaching') this.leave();
        break;
    }
  }

  /**
   * Follows a `stop` whose operator has carried the robot away, also without a connection. The pose
   * does not notice that, so it has no say. Returns false if the contacts contradict the operator.
   */
  carried(): boolean {
    const { hasContact, where: remembered } = this;
    if (placeFrom({ hasContact, isInLane: null, isMoved: true, remembered }) === 'docked')
      this.arriveDocked();
    else {
      this.isCarried = true;
      this.wasDrivenByRoost = false;
      this.arriveAway();
    }
    return this.isCarried;
  }

  /** A `remember` request is on the disk. */
  saved(): void {
    this.savesInFlight -= 1;
  }

  /** The robot's pose has changed. */
  moved(nowMs: number): void {
    this.goal?.noteMotion(nowMs);
  }

  dockingFeedback(stage: DockingStage, nowMs: number): void {
    if (this.goal === null) return;
    this.wasDrivenByRoost = true;
    this.goal.noteStage(stage, nowMs);
    if (stage === 'entering') this.zone = 'inside';
    else if (stage === 'staging' && this.zone === 'clear') this.zone = 'staging';
  }

  navigationFeedback(position: Point | null, nowMs: number): void {
    const { goal } = this;
    goal?.noteNavigation(position, nowMs);
    if (goal?.drive === 'to-staging-pose') this.wasDrivenByRoost = true;
    if (goal?.drive !== 'to-waiting-pose') return;
    if (position !== null) this.way?.noteProgress(position, nowMs);
    if (this.wish !== 'clear') return;
    if (this.zone === 'staging' && goal.drivenMeters >= CLEARANCE_METERS) this.arriveAway();
  }

  /** An earlier cancellation of Roost's has hit the goal, so its end is no failure. */
  interrupted(): void {
    // Away from the pads, a work program may have cancelled it instead.
    if (this.goal !== null && this.where !== 'away') this.goal.isCancelled = true;
  }

  /** With `resend`, the goal never reached the robot, and another interface may take it. */
  ended(outcome: Outcome | 'resend', nowMs: number): void {
    const { goal } = this;
    this.goal = null;
    if (goal === null || outcome === 'resend') return;
    if (outcome === 'done' || (outcome !== 'idle' && outcome.code !== null))
      this.isAtDockedPose = false;
    if (outcome === 'done') this.succeed(goal.drive);
    else if (outcome === 'idle') this.notInDock();
    else {
      if (goal.drive === 'undock' && outcome.code !== null) this.suspectDock();
      if (!goal.isCancelled) this.fail(goal.drive, outcome, nowMs);
    }
  }

  /** The next request, or null. The caller repeats this until it gets null. */
  next(nowMs: number): Request | null {
    // The end of an earlier goal says nothing about a robot that was carried away.
    if (this.isCarried) this.zone = 'clear';
    if (this.linkFault !== null) return this.isCarried ? this.remember() : null;
    const scope = this.cancelScope;
    this.cancelScope = null;
    if (scope !== null) return { do: 'cancel-all', scope };
    const robot = this.robot();
    this.locate(robot);
    const { docking, canDock, canNavigate, outage } = robot.servers;
    if (outage) {
      // The outage explains these failures, which must not outlast it.
      this.dockingAlarm = null;
      this.leavingAlarm = null;
    }
    if (nowMs >= (this.leaveAtMs ?? Number.POSITIVE_INFINITY)) this.leave();
    this.planWay(robot);
    const request = this.goal && this.supervise(this.goal, nowMs, robot);
    if (request !== null) return request;
    if (this.goal !== null || !robot.isReady || robot.evidence === 'cable') return this.remember();
    if (this.wish === 'clear' && this.mustCancelDockings) {
      this.mustCancelDockings = false;
      return { do: 'cancel-all', scope: 'docking' };
    }
    if (!canDock || (this.wish === 'clear' && !docking.declinesUndocking)) this.assumeClear();
    if (this.wish === 'clear' && !this.isInTheWay) this.arriveAway();
    if (this.where === 'away' && !canNavigate) this.wish = 'stay';
    return this.remember() ?? this.startGoal(nowMs, robot);
  }

  /** When `next` is due without new input. */
  get dueTimesMs(): (number | null)[] {
    const { isReady, servers } = this.robot();
    const isFree = this.goal === null && isReady && !servers.isChecking;
    const isLooking = this.wish === 'dock' && isFree && this.mayApproach;
    const lookAtMs = isLooking ? (this.search?.dueAtMs ?? null) : null;
    return [this.goal?.answerByMs ?? null, this.goal?.probeAtMs ?? null, this.leaveAtMs, lookAtMs];
  }

  /** Without a dock sensor, a charge counts if the pose or the last docking puts it on a dock. */
  private get hasContact(): boolean {
    const { isSensing, contact, evidence } = this.robot();
    if (!isSensing) return false;
    return contact ?? (this.zone === 'inside' ? CHARGES.includes(evidence) : evidence === 'docked');
  }

  /** The robot is on the contacts, and could not return to them. */
  private get staysDocked(): boolean {
    const { servers, contact, evidence } = this.robot();
    if (!servers.outage || this.goal !== null || this.zone === 'clear' || this.zone === 'staging')
      return false;
    // The last dock status of a base that has stopped may be outdated.
    if (contact !== null) return contact && (servers.canDock || this.isAtDockedPose);
    return this.isAtDockedPose || CHARGES.includes(evidence);
  }

  /** The pad on which a base could dock without Nav2, perhaps after turning around. */
  private get padInReach(): string | null {
    const { servers, contact, seesDock, onlyPad, padInFront } = this.robot();
    if (servers.docking !== CREATE3 || !servers.canDock || contact !== false) return null;
    const isNear = this.zone === 'clear' ? padInFront !== null : this.zone !== 'unknown';
    // A base that is still on a dock without power must stay aligned with it.
    if (!seesDock && (!isNear || this.isAtDockedPose)) return null;
    // Docks look alike, and the robot may have been carried unless Roost has just driven it.
    return onlyPad ?? (this.where !== 'away' && this.wasDrivenByRoost ? padInFront : null);
  }

  private get isTargetInReach(): boolean {
    return this.padInReach === this.robot().target;
  }

  private get mayApproach(): boolean {
    return this.savesInFlight === 0 && !this.robot().contact && !this.mayBeOnCable;
  }

  private get mayBeOnCable(): boolean {
    const { evidence } = this.robot();
    // A docking may reach the contacts before the pose shows it.
    if (this.goal?.drive === 'dock' && this.zone !== 'clear') return false;
    return evidence === 'cable' || this.zone === 'unlocated';
  }

  /** Corrects the remembered position with what the robot reports. */
  private locate({ evidence, isChargeSteady, contact, seesDock, isReady }: RobotState): void {
    if ((this.zone === 'unknown' || this.zone === 'unlocated') && this.goal === null) {
      this.zone = FIRST_ZONES[evidence] ?? this.zone;
      this.isAtDockedPose = this.zone === 'inside' || this.zone === 'perhaps';
    }
    const isOutside = this.zone === 'clear' || this.zone === 'staging';
    const isAtRest = this.goal === null && this.wish !== 'dock' && isReady;
    // A robot that was carried to a dock still has the pose from before.
    const isFar = evidence === 'far' && !contact && !seesDock;
    if (this.where !== 'leaving') this.hasLeftContacts = false;
    else if (!this.isAtDockedPose && !contact && OPEN_CONTACTS.includes(evidence))
      this.hasLeftContacts = true;
    if (evidence === 'docked') {
      // A docking server reports its own result. A base would reject the goal.
      const isDocking =
        this.wish === 'dock' || (this.where === 'approaching' && this.leaveAtMs !== null);
      const awaitsResult = contact ? this.goal?.drive === 'dock' : isDocking;
      const isNews = isOutside || this.where === 'approaching' || this.hasLeftContacts;
      if (!awaitsResult && isNews) this.arriveDocked();
    } else if (evidence === 'cable' && this.mayBeOnCable) {
      if (isChargeSteady) this.wish = 'stay';
      if (this.goal === null && this.wish !== 'dock' && isReady) this.arriveAway();
    } else if (isAtRest && (isFar || this.zone === 'clear')) {
      this.zone = 'clear';
      // Only the pose ends a stopped approach, and a departure first cancels other dockings.
      const isOver =
        this.where === 'approaching' ? isFar && this.leaveAtMs === null : this.where !== 'away';
      if (this.wish === 'stay' && isOver) this.arriveAway();
    } else if (evidence === 'slipped' && this.where === 'docked') {
      if (this.lastCommand === 'approach') this.leave();
      else this.where = 'leaving';
    }
  }

  private planWay({ servers, evidence, contact, isPoseOutdated }: RobotState): void {
    const isWanted = this.way?.wantsDrive && this.where === 'away' && !servers.outage;
    // Only an undocking may move a robot that has been put into a dock.
    const mayBeInDock = contact || evidence === 'at-dock';
    const mayStart = this.goal === null && !mayBeInDock && !isPoseOutdated && !this.mayBeOnCable;
    if (this.wish === 'aside' && !isWanted) this.wish = 'stay';
    else if (this.wish === 'stay' && isWanted && mayStart) this.wish = 'aside';
  }

  private get isInTheWay(): boolean {
    return this.zone === 'staging' ? this.board.waitingPose !== undefined : this.zone !== 'clear';
  }

  private supervise(goal: ActiveGoal, nowMs: number, robot: RobotState): Request | null {
    if (nowMs >= (goal.probeAtMs ?? Number.POSITIVE_INFINITY)) {
      goal.noteProbe(nowMs);
      return { do: 'probe' };
    }
    goal.noteServer(robot, nowMs);
    const isLate = nowMs >= goal.answerByMs;
    if (goal.isCancelled) {
      if (!isLate) return null;
      if (goal.drive === 'dock' && this.where !== 'docked') this.dockingAlarm = goal.silence;
      this.loseGoal(robot.isGoalGone);
      return { do: 'abandon' };
    }
    if (isLate) this.fail(goal.drive, { message: goal.silence, code: null }, nowMs);
    const isWanted = isApproach(goal.drive)
      ? this.wish === 'dock'
      : this.wish === 'clear' || this.isMakingWay;
    if (!isLate && isWanted && goal.docking === robot.servers.docking) return null;
    goal.cancel(nowMs);
    return { do: 'cancel' };
  }

  private remember(): Request | null {
    // Nav2 completes a docking even if this process dies.
    const isDocking = this.wish === 'dock' || (this.goal?.drive === 'dock' && !this.isCarried);
    const zone = isDocking && this.zone !== 'inside' ? 'perhaps' : this.zone;
    if (zone === this.savedZone || zone === 'unknown') return null;
    this.savedZone = zone;
    this.savesInFlight += 1;
    return { do: 'remember', zone };
  }

  private startGoal(nowMs: number, robot: RobotState): Request | null {
    if (this.wish === 'stay' || robot.servers.isChecking) return null;
    const drive = this.wish === 'dock' ? this.advanceApproach(nowMs, robot) : this.nextExit(robot);
    if (drive === null) return null;
    const { docking, needsNavigation } = robot.servers;
    if (
      drive === 'undock' &&
      this.mustCheckNavigation &&
      needsNavigation &&
      this.zone !== 'unknown'
    ) {
      this.mustCheckNavigation = false;
      return { do: 'check-navigation' };
    }
    // Checked last, because a Nav2 that is down explains the missing pose.
    if (this.zone === 'unlocated') return null;
    // A base does not report how far it has come.
    if (drive === 'dock' && docking === CREATE3) this.zone = 'perhaps';
    this.goal = new ActiveGoal(drive, this.board, robot, nowMs);
    return { do: 'drive', drive };
  }

  /** Returns the next drive toward the dock, if one is due. */
  private advanceApproach(nowMs: number, { servers, seesDock }: RobotState): Drive | null {
    if (!this.mayApproach) return null;
    const search = servers.docking === CREATE3 && servers.canDock ? this.search : null;
    if (!search && !servers.outage) return servers.docking === CREATE3 ? 'to-staging-pose' : 'dock';
    const step = search?.advance(seesDock, nowMs) ?? 'give-up';
    if (step !== 'give-up') return step === 'look' ? null : step;
    if (search) this.dockingAlarm = BASE_SEES_NO_DOCK;
    this.giveUpDocking(nowMs);
    return null;
  }

  private nextExit({ servers, contact, evidence, mayBeBooting }: RobotState): Drive | null {
    const { docking, canDock, canNavigate, outage } = servers;
    const isBase = docking === CREATE3;
    if (this.staysDocked || (outage && (isBase || !canNavigate || this.zone === 'unknown')))
      return null;
    if (this.zone === 'clear' || this.zone === 'staging') return 'to-waiting-pose';
    const awaitsEvidence = evidence === 'none' && this.board.dockPoses !== undefined;
    if (this.zone === 'unknown' && (awaitsEvidence || !docking.declinesUndocking)) return null;
    // A base boots more slowly than Nav2, and only its topics show how it leaves a dock.
    if (mayBeBooting) return null;
    if (isBase) return contact === null ? null : contact ? 'undock' : 'back-out';
    return this.exit === 'undock' && !canDock ? 'back-out' : this.exit;
  }

  private approach(): void {
    const isInReach = this.reachablePad === this.robot().target;
    if (this.where === 'docked' || (this.where === 'leaving' && !isInReach)) return;
    if (this.wish !== 'dock') {
      this.search = null;
      if (isInReach) this.beginSearch();
      this.leaveAtMs = null;
      // A base rejects a second docking, and the answer shows whether a server can be probed.
      this.cancelScope ??= 'docking';
    }
    this.where = 'approaching';
    this.wish = 'dock';
    this.isCarried = false;
  }

  private beginSearch(): void {
    if (this.zone === 'clear') this.zone = 'staging';
    this.search = new DockSearch();
  }

  private leave(): void {
    this.where = 'leaving';
    this.wish = 'clear';
    this.exit = 'undock';
    this.leaveAtMs = null;
    this.mustCancelDockings = true;
    this.mustCheckNavigation = true;
  }

  private arriveDocked(): void {
    this.where = 'docked';
    this.isCarried = false;
    this.leaveAtMs = null;
    this.zone = 'inside';
    this.isAtDockedPose = true;
    this.wish = 'stay';
    this.dockingAlarm = null;
    this.leavingAlarm = null;
  }

  /** The drive to the waiting pose continues after the pad is free. */
  private arriveAway(): void {
    this.where = 'away';
    this.leaveAtMs = null;
    this.zone = 'clear';
    this.isAtDockedPose = false;
    this.leavingAlarm = null;
    if (!this.wasDrivenByRoost || this.board.waitingPose === undefined) this.wish = 'stay';
  }

  private succeed(drive: Drive): void {
    this.wasDrivenByRoost = drive !== 'to-waiting-pose';
    switch (drive) {
      case 'dock':
        this.zone = 'inside';
        if (this.where === 'approaching' || this.isCarried) this.arriveDocked();
        break;
      case 'to-staging-pose':
        this.beginSearch();
        break;
      case 'turn':
        break;
      case 'nudge':
        this.exit = 'back-out';
        break;
      case 'to-waiting-pose':
        if (this.zone === 'staging') this.zone = 'clear';
        if (this.isMakingWay) this.leavingAlarm = null;
        if (this.wish === 'clear' || this.isMakingWay) this.way?.noteArrival();
        break;
      default:
        this.zone = 'staging';
    }
  }

  private notInDock(): void {
    if (this.zone === 'unknown') this.zone = FIRST_ZONES[this.robot().evidence] ?? 'clear';
    this.exit = 'back-out';
    this.mustCancelDockings = this.zone !== 'clear';
  }

  /** No server can tell where the robot is, and its battery shows no charger. */
  private assumeClear(): void {
    if (this.zone === 'unknown' && this.robot().evidence === 'discharging') this.zone = 'clear';
  }

  private fail(drive: Drive, failure: Failure, nowMs: number): void {
    if (drive === 'to-waiting-pose') this.way?.noteFailure(failure.message, nowMs);
    if (this.isMakingWay) {
      // From here on, the role raises the alarm.
      this.leavingAlarm = null;
      this.wish = 'stay';
    } else if (!isApproach(drive)) this.failToLeave(drive, failure, nowMs);
    else if (this.robot().contact) this.succeed('dock');
    else if (drive === 'to-staging-pose' && failure.code === null && this.isTargetInReach)
      this.beginSearch();
    else {
      this.dockingAlarm = failure.message;
      this.giveUpDocking(nowMs);
    }
  }

  private giveUpDocking(nowMs: number): void {
    if (this.wish !== 'dock') return;
    this.wish = 'stay';
    this.leaveAtMs = nowMs + FAILURE_PAUSE_MS;
  }

  private failToLeave(drive: Drive, failure: Failure, nowMs: number): void {
    if (drive === 'undock' && failure.code === null) this.assumeClear();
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
    } else if (this.wish === 'clear') {
      this.wish = 'stay';
      // The role repeats only its own `leave`, and cannot know when a server is back.
      const mustRetry = this.lastCommand !== 'leave' || failure.code === null;
      if (mustRetry && this.where === 'leaving') this.leaveAtMs = nowMs + RETRY_MS;
    }
  }

  /** The current goal will get no result. Unless it `isGone`, Nav2 may still be running it. */
  private loseGoal(isGone: boolean): void {
    const { drive } = this.goal!;
    this.goal = null;
    this.cancelScope = 'driving';
    this.isAtDockedPose = false;
    if (isGone) return;
    if (drive === 'undock') this.suspectDock();
    if (drive === 'dock' && this.zone !== 'inside') this.zone = 'perhaps';
  }

  /** Nav2 began to undock, so the robot was in a dock, and the next undocking may not notice. */
  private suspectDock(): void {
    if (this.zone === 'unknown') this.zone = 'perhaps';
  }
}
