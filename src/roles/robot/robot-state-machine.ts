/**
 * What a robot does in each state (robot-state.ts). A normal charge runs from top to bottom through
 * `requestPad`, `wait`, `onLeaseGranted`, `approach`, `arrive`, `charge`, `leave` and `release`.
 *
 * The robot never approaches a pad without a lease, and announces its departure only once it is
 * clear. It does not assume that the body obeys its commands.
 */
import {
  dockedLeaseOf,
  type KeptCharge,
  type LeaveReason,
  type MemberInput,
  type PadIndex,
} from '../../protocol/index.ts';
import type { BodyReport } from '../body.ts';
import type { ActiveAlarms } from '../member/active-alarms.ts';
import { type AdvisorParts, RequestAdvisor } from '../request-advisor.ts';
import type { RoleOutput } from '../role.ts';
import type { Cable } from './cable.ts';
import type { Hold } from './hold.ts';
import type { Occupancy } from './occupancy.ts';
import type { RobotMotion } from './robot-motion.ts';
import {
  type AtPad,
  type Demand,
  type Departing,
  type Free,
  isAtPad,
  isFree,
  isQueued,
  leasedTurnOf,
  type Phase,
  type Queued,
  type RobotState,
  type Staying,
  shownOf,
  TRANSITIONS,
  type Turn,
} from './robot-state.ts';

/** The most phase changes that one input can cause, which is the number of phases. */
const MAX_ROUNDS = 8;
/** Missed approaches after which the robot gives up its turn. */
const MAX_APPROACHES = 3;
/** Consecutive turns given up in that way after which the robot raises an alarm. */
const MAX_MISSED_TURNS = 3;

/** After leaving for these reasons, the robot returns regardless of its battery level. */
const RESUMED: readonly LeaveReason[] = ['not-renewed', 'pad-occupied', 'paused', 'fault'];
/** After `gauge-lost`, the next reading decides whether the robot returns. */
const PLANNED: readonly LeaveReason[] = ['done', 'released', 'shutdown', 'gauge-lost'];

interface Parts extends AdvisorParts {
  readonly motion: RobotMotion;
  readonly occupancy: Occupancy;
  readonly hold: Hold;
  readonly cable: Cable;
  readonly alarms: ActiveAlarms;
  /** How long a body may move or dock uncommanded. The robot can claim the turn meanwhile. */
  readonly graceMs: number;
  readonly nowMs: () => number;
  /** Passes an input to the protocol, which may call the `on` methods before it returns. */
  readonly submit: (input: MemberInput) => void;
  readonly emit: (output: RoleOutput) => void;
}

export class RobotStateMachine {
  /** The reason for shutting down; null while running. */
  private stopping: string | null = null;
  private state: RobotState = { name: 'working' };
  private demand: Demand = { reason: 'low', command: null, isUnfinished: false };
  private missedTurns = 0;
  /** The pads that the alarm `wrong-pad` names. Reaching either of them as commanded clears it. */
  private confusedPads: readonly PadIndex[] = [];
  isFinished = false;
  private readonly parts: Parts;
  private readonly advisor: RequestAdvisor;

  constructor(parts: Parts) {
    this.parts = parts;
    this.advisor = new RequestAdvisor(parts);
  }

  /** The only way to change the state. `isRetry` reports a phase that begins again. */
  private change(next: RobotState, isRetry = false): void {
    const { state, phase, parts } = this;
    this.state = next;
    if (next.name !== state.name) {
      const transition = `${state.name}>${next.name}`;
      this.assert(
        TRANSITIONS[state.name].includes(next.name),
        `no robot goes from ${state.name} to ${next.name}`,
      );
      parts.emit({ do: 'transition', transition });
    }
    if (this.phase === phase && !isRetry) return;
    const event = { event: 'body', phase: this.phase, battery: parts.battery.percent } as const;
    parts.emit({ do: 'role-event', event });
  }

  /** Like `change`, but a stray body stays stray. */
  private continueAs(next: Free | Queued, isRetry = false): void {
    const { state } = this;
    this.change(state.name === 'stray' ? { ...state, during: next } : next, isRetry);
  }

  /** The only way to change why the robot wants a pad. */
  private want(change: Partial<Demand>): void {
    this.demand = { ...this.demand, ...change };
  }

  private assert(holds: boolean, assumption: string): void {
    if (!holds) this.parts.emit({ do: 'assertion-failed', assumption });
  }

  /** An operator keeps the robot from requesting a pad automatically. */
  get isHeld(): boolean {
    return this.parts.hold.isOn;
  }

  get phase(): Phase {
    return shownOf(this.state).name;
  }

  /** The open request, if any. */
  get request(): Queued | null {
    const shown = shownOf(this.state);
    return isQueued(shown) ? shown : null;
  }

  get turn(): Turn | null {
    return 'turn' in this.state ? this.state.turn : null;
  }

  get isAtPad(): boolean {
    return isAtPad(this.state);
  }

  private get report(): BodyReport {
    return this.parts.sensors.filtered;
  }

  private get nowMs(): number {
    return this.parts.nowMs();
  }

  private get isTopUp(): boolean {
    return this.demand.reason === 'top-up';
  }

  /** The robot must neither request nor wait for a pad. */
  private get mustKeepOff(): boolean {
    const { alarmCode } = this.report;
    if (this.parts.cable.isAttached) return true;
    if (alarmCode === 'charging-off-dock' || alarmCode === 'docking-unavailable') return true;
    return (this.isHeld && this.demand.command !== 'standing') || this.stopping !== null;
  }

  private get mayRequest(): boolean {
    const { battery, cable } = this.parts;
    return !this.mustKeepOff && !battery.isUnknown && !cable.mayBeAttached;
  }

  /** The robot stands still between its turns. */
  private get mustStandStill(): boolean {
    const { battery, parking, cable, motion } = this.parts;
    const isOnCable = motion.isWorking ? cable.isAttached : cable.mayBeAttached;
    return battery.isUnknown || parking.isOn || isOnCable;
  }

  /** When `decide` must run again without new input; null for never. */
  get dueMs(): number | null {
    const { state, nowMs } = this;
    const { motion, battery } = this.parts;
    if (this.isFinished) return null;
    if (state.name === 'stray') return state.untilMs;
    if (state.name === 'staying') return state.charge && state.untilMs;
    if (state.name === 'charging') return battery.planner.verdictDueMs;
    if (isFree(state)) return this.advisor.dueMs(nowMs);
    return motion.clearAtMs(nowMs) ?? (isQueued(state) ? null : motion.deadline.dueMs);
  }

  /** Whether a decision may change with time alone. */
  get dependsOnTime(): boolean {
    const { state } = this;
    const isIdle = (isFree(state) || isQueued(state)) && this.stopping === null;
    if (!isIdle || this.dueMs !== null) return true;
    return this.advisor.dependsOnTime(this.request, this.nowMs);
  }

  /** Runs the current state, and any that follow from it, until the phase is stable. */
  decide(): void {
    this.advisor.choice.observe(this.nowMs);
    // Announce a cleared pad before the next request.
    this.releaseVacatedPads();
    this.announcePresence();
    for (let before = null, rounds = 0; this.phase !== before && !this.isFinished; rounds += 1) {
      this.assert(rounds < MAX_ROUNDS, 'one input leads to a stable phase');
      if (rounds === MAX_ROUNDS) break;
      before = this.phase;
      this.act();
    }
    if (!this.isFinished) this.parts.motion.holdStop();
    this.announcePresence();
  }

  /** Releases a pad whose lease has run out, once the body is clear or docked at another pad. */
  private releaseVacatedPads(): void {
    const { member, motion, occupancy, submit } = this.parts;
    if (this.isFinished) return;
    for (const { index: pad } of member.pads) {
      if (!member.isUnreleased(pad)) continue;
      const isElsewhere = this.report.place === 'docked' && (occupancy.pad ?? pad) !== pad;
      if (isElsewhere || motion.isClear(this.nowMs)) submit({ type: 'vacated', pad });
    }
  }

  private announcePresence(): void {
    if (this.isFinished) return;
    const pads = this.parts.occupancy.takeAnnouncement(leasedTurnOf(this.state)?.pad ?? null);
    if (pads) this.parts.submit({ type: 'present', pads });
  }

  private act(): void {
    const { motion, alarms } = this.parts;
    if (this.state.name === 'staying' && this.stay(this.state)) return;
    this.leaveIfRecorded();
    if (!this.handleStray()) this.actInState(this.state);
    // The state may just have become `leaving`, with a body that is clear already.
    if (!motion.isClear(this.nowMs)) return;
    alarms.set('pad', null);
    const { state } = this;
    if (state.name === 'leaving') this.resumeWork(state);
    if (state.name === 'fault') {
      this.change({ ...state, turn: null, reason: 'done' });
      this.release(state);
    }
    if (this.stopping !== null && !leasedTurnOf(this.state)) this.finish();
  }

  private actInState(state: RobotState): void {
    if (isQueued(state)) this.wait(state);
    else if (isAtPad(state)) this.takeTurn(state);
    else if (state.name === 'leaving') this.superviseLeaving(state);
    else if (isFree(state) && this.stopping === null && !this.requestPad(null)) this.carryOn();
  }

  /**
   * Requests a pad if the battery, the program or an operator calls for it, and returns whether it
   * did. `kept` is a pad at which the robot still has its turn.
   */
  private requestPad(kept: PadIndex | null): boolean {
    const { advisor, mayRequest } = this;
    if (mayRequest && this.demand.isUnfinished && this.parts.battery.isFull)
      this.want({ isUnfinished: false });
    const next = advisor.nextRequest(mayRequest ? this.demand : null, kept, this.nowMs);
    if (next === null) return false;
    this.want({ reason: next.reason });
    this.change({ name: 'requesting', pad: next.pad, second: null, urgency: this.urgency });
    this.prepare(next.pad);
    this.sendRequests({});
    return true;
  }

  private get urgency(): Queued['urgency'] {
    return this.isTopUp ? 0 : this.parts.battery.urgency;
  }

  private sendRequests(update: Partial<Queued>): void {
    const request = { ...this.request!, ...update };
    this.continueAs(request);
    for (const pad of [request.pad, request.second])
      if (pad !== null) this.parts.submit({ type: 'want', pad, urgency: request.urgency });
  }

  private cancel(...pads: (PadIndex | null | undefined)[]): void {
    for (const pad of pads) if (pad != null) this.parts.submit({ type: 'cancel', pad });
  }

  /** Tells the body to wait, or lets it keep working. */
  private prepare(pad: PadIndex): void {
    const { battery, member, motion } = this.parts;
    const { lastCommand } = motion;
    // Between two visits, the queue position is briefly unknown.
    const isWaiting = lastCommand.do === 'wait' && lastCommand.pad === pad;
    const isStopped = lastCommand.do === 'wait' || lastCommand.do === 'stop';
    if (this.mustStandStill) motion.park();
    else if (isWaiting && !member.pads[pad]!.view.inside) return;
    else if (this.advisor.mustWait(this.demand, pad, lastCommand.do === 'wait', this.nowMs))
      motion.wait(pad, member.lines.before(pad));
    else if (lastCommand.do === 'work' || (isStopped && this.state.name !== 'stray'))
      motion.work(battery.ready, this.isHeld);
  }

  /** Other members have heard the request. */
  onQueued(): void {
    const { request } = this;
    if (request) this.continueAs({ ...request, name: 'waiting' });
  }

  private wait(request: Queued): void {
    const { advisor, nowMs, demand } = this;
    const { battery, member } = this.parts;
    const { pad, second } = request;
    const reason = this.mustKeepOff ? null : advisor.reasonToWait(demand, pad, nowMs);
    if (reason !== null && reason !== demand.reason) this.want({ reason });
    if (reason === null || advisor.choice.shouldMove(pad, nowMs)) {
      if (reason === null || second === null) this.giveUp(request);
      else {
        this.change({ ...request, pad: second, second: null });
        this.cancel(pad);
      }
      return;
    }
    this.alarmIfCritical(`is waiting for ${member.padId(pad)}`);
    this.prepare(advisor.likelyPad(request));
    if (this.isTopUp) return;
    if (battery.isMoreUrgentThan(request.urgency)) this.sendRequests({ urgency: this.urgency });
    const better = advisor.secondPad(request, nowMs);
    if (better === null) return;
    this.cancel(second);
    this.sendRequests({ second: better });
  }

  onLeaseGranted(pad: PadIndex): void {
    const { state } = this;
    if (state.name === 'staying' && state.charge) this.continueCharge(state.charge);
    else if (state.name === 'charging') this.announceUse({ ...state.turn, lease: 'live' });
    else this.beginTurn(pad);
  }

  private beginTurn(pad: PadIndex): void {
    const { request } = this;
    const { motion, battery, occupancy, submit } = this.parts;
    const isRequested = request !== null && (pad === request.pad || pad === request.second);
    this.assert(isRequested, 'a lease is granted only for a requested pad');
    if (!isRequested) {
      submit({ type: 'leave', pad });
      return;
    }
    if (this.parts.cable.mayBeAttached) {
      submit({ type: 'leave', pad });
      this.giveUp(request);
      return;
    }
    if (this.state.name !== 'stray' && this.advisor.takePass(this.demand, pad, this.nowMs)) {
      submit({ type: 'leave', pad });
      this.sendRequests({ urgency: this.urgency });
      return;
    }
    const turn: Turn = { pad, lease: 'live', approaches: 0 };
    const isDocked = this.report.place === 'docked';
    this.advisor.noteTurn();
    battery.turn.begin(this.isTopUp, this.report);
    battery.planner.turnBegins(this.nowMs, motion.lastCommand.do === 'work', isDocked);
    if (!isDocked) this.approach(turn);
    else if (occupancy.pad === pad) this.arrive(turn);
    else this.sendOff(turn);
    this.cancel(pad === request.pad ? request.second : request.pad);
  }

  private approach(turn: Turn): void {
    this.assert(turn.lease === 'live', 'a robot approaches a pad only under a lease');
    this.change({ name: 'approaching', turn: { ...turn, approaches: turn.approaches + 1 } }, true);
    this.parts.motion.approach(turn.pad);
  }

  private takeTurn(state: AtPad): void {
    const { occupancy } = this.parts;
    if (this.stopping !== null) this.leave('shutdown');
    else if (state.turn.lease === 'over' && !this.mayOutstayLease) this.leave('not-renewed');
    else if (this.report.place !== 'docked') this.superviseApproach(state);
    else if (occupancy.pad !== state.turn.pad) this.handleWrongPad(state);
    else if (state.name === 'approaching') this.arrive(state.turn);
    else this.charge(state);
  }

  private arrive(turn: Turn): void {
    const { motion, battery, alarms } = this.parts;
    this.assert(turn.lease === 'live', 'a robot charges only under a lease');
    alarms.set('pad', null);
    alarms.set('dock', null);
    if (turn.approaches > 0 && this.confusedPads.includes(turn.pad)) alarms.set('map', null);
    battery.planner.docked(this.report, turn.pad, this.nowMs);
    motion.deadline.arrived(this.nowMs);
    this.missedTurns = 0;
    this.want({ isUnfinished: false });
    this.announceUse(turn);
  }

  private announceUse(turn: Turn): void {
    const use = this.parts.battery.turn.useOf(this.isTopUp);
    this.change({ name: 'charging', turn, use });
    this.parts.submit({ type: 'docked', pad: turn.pad, use });
  }

  private charge({ turn, use }: AtPad & { name: 'charging' }): void {
    const { battery, member, alarms, queue, parking } = this.parts;
    const { pad } = turn;
    const others = {
      hasOtherPad: this.advisor.choice.hasOther(pad, this.nowMs),
      mustGiveWay: queue.timeToGiveWayMs(pad, this.nowMs) === 0,
      isParked: parking.isOn,
    };
    const verdict = battery.verdict(member, pad, this.demand, others, this.nowMs);
    const isLeased = turn.lease !== 'over';
    const mayStandBy =
      isLeased && (parking.isOn || !this.isHeld) && battery.mayStandBy(member, pad);
    battery.turn.noteVerdict(verdict, mayStandBy);
    if (battery.turn.isOnStandby) {
      battery.planner.chargeEnds(this.nowMs);
      this.want({ reason: 'top-up', command: null });
    }
    const isInDoubt = !this.isTopUp && battery.planner.isPauseInDoubt(this.nowMs);
    if (isInDoubt && !alarms.has('charge')) alarms.set('charge', 'charge-paused', pad);
    if (verdict === 'stay' || battery.turn.isOnStandby) {
      if (isLeased && battery.turn.useOf(this.isTopUp) !== use) this.announceUse(turn);
    } else if (!isLeased && (verdict === 'no-charge' || verdict === 'stalled')) {
      // A switched pad has cut the power with the lease, which is no fault.
      this.leave('not-renewed');
    } else if (verdict === 'paused' || verdict === 'stalled') {
      battery.planner.noteStall(verdict, this.nowMs);
      this.leave('paused');
      // The battery may be full. If it has enough, the next regular charge will show that.
      if (verdict === 'stalled' && battery.hasEnough) this.want({ isUnfinished: false });
    } else if (
      verdict === 'no-charge' ||
      verdict === 'gauge-not-rising' ||
      verdict === 'charger-weak'
    ) {
      battery.planner.noteStall(verdict, this.nowMs);
      alarms.set('charge', verdict, pad);
      this.leave('no-charge');
    } else this.leave(verdict === 'timed' ? 'gauge-lost' : 'done');
  }

  /** Leaves the pad, or aborts the approach. Does nothing in other states. */
  leave(reason: LeaveReason): undefined {
    const { state } = this;
    if (!isAtPad(state)) return;
    this.endVisit(reason);
    this.want({ command: null });
    this.change({ name: 'leaving', turn: state.turn, reason });
    this.parts.motion.leave(this.nowMs);
  }

  /** A needed visit resumes if an external or transient cause ended it, or if it had begun. */
  private endVisit(reason: LeaveReason): void {
    const { battery } = this.parts;
    const hadBegun = this.demand.isUnfinished || battery.planner.hasGained;
    const isCutShort = RESUMED.includes(reason) || (!PLANNED.includes(reason) && hadBegun);
    this.want({ isUnfinished: isCutShort && !this.isTopUp });
    if (this.turn?.lease === 'over') {
      this.endTurn();
      this.cancel(this.turn.pad);
    }
    battery.undocked(this.nowMs);
  }

  /** The body is clear of the pad. */
  private resumeWork(from: Departing): void {
    // The command to work says whether this visit has met the program's need.
    this.parts.battery.turn.end(this.report, this.isTopUp, this.nowMs);
    this.workOrPark();
    this.requestPad(this.release(from));
  }

  /** Releases the lease, if any. Returns the pad if the robot keeps its turn to resume a charge. */
  private release(from: Departing): PadIndex | null {
    const { battery, motion, submit } = this.parts;
    const { reason } = from;
    const pad = leasedTurnOf(from)?.pad;
    this.assert(motion.isClear(this.nowMs), 'a robot releases a pad only once it is clear');
    motion.cleared();
    if (this.demand.command === 'this-turn') this.want({ command: null });
    if (pad === undefined) return null;
    const mayAsk = isFree(this.state) && this.mayRequest && !battery.isFull;
    const isInterrupted = reason === 'not-renewed' || reason === 'pad-occupied';
    const resumes = mayAsk && isInterrupted && !this.isTopUp && !battery.isBusy;
    submit({ type: 'leave', pad, reason, resumes });
    return resumes ? pad : null;
  }

  private workOrPark(): void {
    const { motion, battery } = this.parts;
    const isStranded = !this.isHeld && this.advisor.isStranded(this.phase === 'parked', this.nowMs);
    const name = battery.isCritical || this.mustStandStill || isStranded ? 'parked' : 'working';
    if (this.phase !== name) this.continueAs({ name });
    if (name === 'parked' && (this.isHeld || this.parts.cable.mayBeAttached)) motion.stop();
    else if (name === 'parked') motion.park();
    else motion.work(battery.ready, this.isHeld);
  }

  // The methods below handle what can go wrong, and then the operator's commands.

  /** Continues without a request for a pad. */
  private carryOn(): void {
    const retries = !this.isHeld && this.parts.battery.planner.nextTryMs(this.nowMs) !== null;
    this.workOrPark();
    this.alarmIfCritical(retries ? 'will retry charging after a pause' : 'needs help');
  }

  private alarmIfCritical(what: string): void {
    const { battery, alarms, cable, motion } = this.parts;
    if (!battery.isCritical || alarms.has('battery') || cable.mayBeAttached) return;
    // A program may ignore `wait`, and the alarm says that the robot has stopped.
    motion.stop();
    const level = battery.percent === null ? 'is critical' : `at ${Math.floor(battery.percent)} %`;
    const reason = `battery ${level}: ${alarms.id} has parked and ${what}`;
    alarms.set('battery', 'battery-critical', null, reason);
  }

  private giveUp({ pad, second }: Queued): void {
    this.workOrPark();
    this.cancel(pad, second);
  }

  /** The lease will not be renewed. */
  onLeaseEnding(reason: LeaveReason): void {
    // A grant that arrived late may end while the robot is declining it.
    const holdsLease = leasedTurnOf(this.state) !== null || this.request !== null;
    this.assert(holdsLease, 'only a lease that the robot holds can end');
    if (this.mayOutstayLease) return;
    this.setLease('ending');
    this.leave(reason);
  }

  /** Unless the robot stays and asks for a new lease, its turn is over, wherever the body is. */
  onLeaseEnded(): void {
    this.setLease('over');
    if (this.mayOutstayLease)
      this.parts.submit({ type: 'want', pad: this.turn!.pad, urgency: this.urgency });
    else if (this.isAtPad) this.leave('not-renewed');
    else this.endTurn();
  }

  private endTurn(): void {
    const { battery } = this.parts;
    battery.planner.turnEnds(this.nowMs);
    battery.turn.end(this.report, this.isTopUp, this.nowMs);
  }

  /** The pad keeps the others out whether or not this robot leaves, and charge still flows. */
  private get mayOutstayLease(): boolean {
    const { state, report } = this;
    const { member, battery } = this.parts;
    if (state.name !== 'charging' || report.place !== 'docked' || this.stopping !== null)
      return false;
    const { pad } = state.turn;
    if (!member.facts.roster.pads[pad]!.waitUntilClear || !member.isReserved(pad)) return false;
    if (battery.turn.isOnStandby || member.isTurnedAway(pad)) return false;
    return report.charging ?? !battery.planner.isStalling(this.nowMs);
  }

  private setLease(lease: Turn['lease']): void {
    const { state } = this;
    if ('turn' in state && state.turn) this.change({ ...state, turn: { ...state.turn, lease } });
  }

  /** Supervises a robot that has its turn but is not docked. */
  private superviseApproach({ name, turn }: AtPad): void {
    const { motion, member, alarms, battery } = this.parts;
    if (member.isOccupied(turn.pad)) this.leave('pad-occupied');
    else if (this.parts.cable.mayBeAttached) this.leave('paused');
    else if (battery.isCalledOff(this.demand)) this.leave('done');
    else if (name === 'charging') this.slip(turn);
    else if (motion.hasMissed) this.retry(turn);
    else if (motion.deadline.isOver(this.nowMs)) {
      const within = `${member.padId(turn.pad)} within ${Math.round(motion.deadline.limitMs / 1000)} s`;
      const reason = `${alarms.id} did not reach ${within}, so its turn was canceled`;
      alarms.set('dock', 'approach-timeout', turn.pad, reason);
      motion.deadline.noteTimeout();
      battery.planner.noteFailedApproach(turn.pad, this.nowMs);
      this.leave('timed-out');
    }
  }

  /** The body has lost the contacts during a charge. */
  private slip(turn: Turn): void {
    const { motion, battery } = this.parts;
    // A robot that claimed the pad was admitted on its own report, so the pad may be occupied.
    if (motion.boundFor === null) {
      this.leave('missed-dock');
      return;
    }
    const { hasGained } = battery.planner;
    this.want({ isUnfinished: hasGained });
    battery.undocked(this.nowMs);
    if (this.report.place === 'away' || motion.lastCommand.do !== 'approach') this.retry(turn);
    else {
      this.change({ name: 'approaching', turn });
      motion.slipped(this.nowMs);
      if (hasGained) motion.deadline.beginApproach(battery.tripMs(turn.pad), this.nowMs);
    }
  }

  private retry(turn: Turn): void {
    if (turn.approaches < MAX_APPROACHES) this.approach(turn);
    else this.giveUpDocking(turn.pad, ++this.missedTurns >= MAX_MISSED_TURNS);
  }

  /** The body has docked, but not where it has its turn. It claims that pad instead, if it may. */
  private handleWrongPad({ name, turn }: AtPad): void {
    const { occupancy, alarms, member, battery, motion, graceMs, submit } = this.parts;
    const { pad } = occupancy;
    if (pad !== null) {
      const reason = `${alarms.id} was sent to ${member.padId(turn.pad)}, but docked at ${member.padId(pad)}`;
      alarms.set('map', 'wrong-pad', turn.pad, reason);
      this.confusedPads = [turn.pad, pad];
    }
    if (pad === null || name === 'charging' || !this.advisor.choice.mayReplace(turn.pad, pad)) {
      this.giveUpDocking(turn.pad, pad === null);
      return;
    }
    battery.planner.noteFailedApproach(turn.pad, this.nowMs);
    const during = { name: 'requesting', pad, second: null, urgency: this.urgency } as const;
    this.change({ name: 'stray', during, isDocked: true, untilMs: this.nowMs + graceMs });
    motion.stop();
    motion.cleared();
    submit({ type: 'leave', pad: turn.pad, reason: 'missed-dock' });
    this.sendRequests({});
  }

  private giveUpDocking(pad: PadIndex, isAlarming: boolean): void {
    const { alarms, battery } = this.parts;
    if (isAlarming) alarms.set('dock', 'dock-missed', pad);
    battery.planner.noteFailedApproach(pad, this.nowMs);
    this.leave('missed-dock');
  }

  /** Repeats an overdue `leave`. A body that stays docked without a lease may as well charge. */
  private superviseLeaving(state: Departing): void {
    const { motion, alarms, occupancy } = this.parts;
    const { deadline } = motion;
    if (!deadline.isOver(this.nowMs)) return;
    // The body is not yet known to be clear, and may still turn up on a pad.
    if (this.report.place === 'away') {
      deadline.restart(this.nowMs);
      return;
    }
    alarms.set('pad', 'blocking-pad', occupancy.pad ?? motion.boundFor);
    const hasRefused = deadline.repeats % 2 === 1 && state.reason !== 'released';
    const pad = hasRefused && !leasedTurnOf(state) ? this.claimablePad : null;
    deadline.noteRepeat();
    if (pad === null) motion.vacate();
    else this.claim(pad);
  }

  /** Handles a body that docks or leaves its work without a turn. Returns whether it does. */
  private handleStray(): boolean {
    const { motion, battery, occupancy, graceMs } = this.parts;
    const { state, report } = this;
    const during = shownOf(state);
    if (!isFree(during) && !isQueued(during)) return false;
    const isDocked = report.place === 'docked';
    // A waiting robot is allowed to move toward the pad.
    const blocks = isDocked || (report.place === 'leaving' && occupancy.isOnPad);
    if (!blocks && (during.name !== 'working' || report.place === 'away')) {
      if (state.name !== 'stray') return false;
      this.change(during);
      if (state.isDocked && isQueued(during)) this.giveUp(during);
      return false;
    }
    const isKnown = state.name === 'stray' && state.isDocked === isDocked;
    const untilMs = isKnown ? state.untilMs : this.nowMs + graceMs;
    this.change({ name: 'stray', during, isDocked, untilMs });
    const pad = this.claimablePad;
    if (isDocked) motion.stop();
    const mustPark = !isDocked && (this.mustStandStill || battery.isCritical);
    if (mustPark || this.nowMs >= untilMs) this.sendOff(null);
    else if (pad !== null) this.claim(pad);
    return true;
  }

  private get claimablePad(): PadIndex | null {
    const { pad } = this.parts.occupancy;
    const mayClaim = pad !== null && this.stopping === null;
    return mayClaim && this.advisor.mayChargeWhereItIs(pad, this.nowMs) ? pad : null;
  }

  /** Requests only the pad that the body is already on. */
  private claim(pad: PadIndex): void {
    const { request, demand } = this;
    if (demand.reason !== 'command' || demand.command === null) this.want({ reason: 'low' });
    this.cancel(request?.second);
    if (request?.pad === pad) this.continueAs({ ...this.request!, second: null });
    else {
      this.cancel(request?.pad);
      this.continueAs({ name: 'requesting', pad, second: null, urgency: this.urgency }, true);
      this.sendRequests({});
    }
  }

  /** Leaves a pad that the robot has no right to be on. `turn` is for another pad. */
  private sendOff(turn: Turn | null): void {
    const { motion, alarms, occupancy } = this.parts;
    const { request, report } = this;
    if (report.place === 'docked' && !alarms.has('pad'))
      alarms.set('pad', 'docked-out-of-turn', occupancy.pad ?? motion.boundFor);
    if (turn === null) this.cancel(request?.pad);
    // Docking shows that the robot, or the operator who put it there, wants a charge.
    this.want({ isUnfinished: !this.isHeld && report.place !== 'leaving' });
    this.change({ name: 'leaving', turn, reason: 'pad-occupied' });
    motion.vacate();
    if (turn === null) this.cancel(request?.second);
  }

  /** `charge` is what the previous incarnation has kept for this one. */
  onStart(charge: KeptCharge | null): void {
    // The clock continues across processes. If it went back, the machine was off for an unknown time.
    const untilMs = charge && this.nowMs >= charge.stoppedAtMs ? charge.leaveAtMs : this.nowMs;
    const staying = { name: 'staying', charge, untilMs, hasAsked: false } as const;
    if (this.report.fault) this.onFault(charge || this.isHeld ? staying : undefined);
    else this.stay(staying);
  }

  /** Keeps the body where it started for as long as there is a reason. Returns whether there is. */
  private stay(given: Staying): boolean {
    const { motion, battery, alarms, occupancy, submit } = this.parts;
    const staying = this.mayContinue(given) ? given : this.withoutCharge(given);
    const { charge, hasAsked } = staying;
    if (!charge && (this.report.place === 'away' || !this.isHeld || this.demand.command !== null)) {
      alarms.set('pad', null);
      this.leaveAfterStart();
      return false;
    }
    this.change(staying);
    motion.stop();
    this.announcePresence();
    if (this.stopping !== null) this.finish();
    else if (!charge) {
      const pad = occupancy.pad ?? this.recordedPad;
      alarms.set('pad', occupancy.isUnsure && pad === null ? null : 'held-on-pad', pad);
    } else if (!hasAsked && battery.percent !== null) {
      this.change({ ...staying, hasAsked: true });
      submit({ type: 'continue', charge });
    }
    return true;
  }

  /** A pad whose record still names this robot. */
  private get recordedPad(): PadIndex | null {
    const { pads, facts } = this.parts.member;
    return pads.find(({ missing }) => missing.includes(facts.self))?.index ?? null;
  }

  /** A pad's record outweighs the `away` of a program that has not moved since its start. */
  private leaveIfRecorded(): void {
    const { state, report } = this;
    if (!report.isPlaceGuessed || report.place !== 'away' || this.isHeld) return;
    if (!(isFree(state) || isQueued(state)) || this.recordedPad === null) return;
    if (isQueued(state)) this.giveUp(state);
    this.change({ name: 'leaving', turn: null, reason: 'done' });
    this.parts.motion.undock(this.nowMs);
  }

  private mayContinue({ charge, untilMs, hasAsked }: Staying): boolean {
    const { occupancy, member, battery } = this.parts;
    if (this.report.place !== 'docked' || occupancy.pad !== charge?.pad) return false;
    if (this.stopping !== null || battery.isUnknown || this.nowMs >= untilMs) return false;
    return !hasAsked || member.isContinuing(charge.pad);
  }

  private withoutCharge(staying: Staying): Staying {
    this.cancel(staying.charge?.pad);
    return { ...staying, charge: null };
  }

  private continueCharge({ pad, isTopUp, isCommanded }: KeptCharge): void {
    const command = isCommanded || this.demand.command ? 'this-turn' : null;
    this.want({ reason: command ? 'command' : isTopUp ? 'top-up' : 'low', command });
    this.parts.battery.turn.begin(this.isTopUp, this.report);
    this.arrive({ pad, lease: 'live', approaches: 0 });
  }

  /** A body that is on a pad after a restart has no lease. It leaves, unless it would run empty. */
  private leaveAfterStart(): void {
    const { place } = this.report;
    const { battery, member, graceMs } = this.parts;
    if (battery.isCritical && this.claimablePad !== null) {
      // The lease of the previous incarnation has to expire first.
      const untilMs = this.nowMs + graceMs + 2 * dockedLeaseOf(member.facts.timing);
      this.change({ name: 'stray', during: { name: 'working' }, isDocked: true, untilMs });
    } else if (place !== 'away') {
      this.want({ isUnfinished: place === 'docked' });
      this.change({ name: 'leaving', turn: null, reason: 'done' });
      this.parts.motion.vacate();
    } else if (this.state.name === 'staying') this.change({ name: 'parked' });
  }

  /** The robot needs another charge, although nothing interrupted the last one. */
  chargeAgain(): void {
    this.want({ isUnfinished: true });
  }

  onFault(staying = this.state.name === 'staying' ? this.state : undefined): void {
    const { state, request } = this;
    const { motion, battery } = this.parts;
    if (state.name === 'approaching')
      battery.planner.noteFailedApproach(state.turn.pad, this.nowMs);
    if (isAtPad(state)) this.endVisit('fault');
    const resumes = staying?.hasAsked ? this.withoutCharge(staying) : staying;
    const reason = state.name === 'leaving' ? state.reason : 'fault';
    this.change({ name: 'fault', turn: this.turn, reason, resumes });
    motion.fail(this.nowMs);
    this.cancel(request?.second, request?.pad);
  }

  /** The fault has cleared. A charge that it interrupted continues without undocking. */
  onRecovery(): void {
    const { state } = this;
    const { motion, occupancy } = this.parts;
    if (state.name !== 'fault') return;
    const { turn, reason, resumes } = state;
    const isOnItsPad = this.report.place === 'docked' && occupancy.pad === turn?.pad;
    const mayCharge = turn?.lease === 'live' && reason === 'fault' && this.stopping === null;
    if (isOnItsPad && mayCharge) this.arrive(turn);
    else if (motion.isClear(this.nowMs)) this.resumeWork(state);
    else if (resumes) {
      this.change({ name: 'working' });
      this.stay(resumes);
    } else {
      this.change({ ...state, name: 'leaving' });
      motion.vacate();
    }
  }

  /** Returns the reason for a refusal, or null. */
  commandCharge(): string | null {
    const { battery } = this.parts;
    if (this.stopping !== null) return 'the robot is stopping';
    if (this.phase === 'fault') return `the robot has a fault: ${this.report.fault}`;
    const cause = this.report.alarm ?? 'its gauge is silent';
    if (battery.isUnknown) return `the robot cannot charge without a battery level: ${cause}`;
    if (battery.isFull) return 'the battery is full';
    const isUnderWay = this.isAtPad || this.request !== null;
    if (isUnderWay && this.isTopUp) this.want({ reason: 'command' });
    this.want({ command: this.isAtPad ? 'this-turn' : 'standing' });
    return null;
  }

  /** Withdraws a `charge` command. Returns false if the robot needs its turn anyway. */
  withdrawCharge(): boolean {
    const { request, demand, state } = this;
    this.want({ command: null });
    // A robot on hold waits only because of the command.
    const pad = isAtPad(state) ? state.turn.pad : this.isHeld ? undefined : request?.pad;
    if (pad !== undefined && this.advisor.isNeeded(demand, pad, this.nowMs)) {
      if (demand.reason === 'command' || this.isTopUp) this.want({ reason: 'low' });
      return false;
    }
    if (request) this.giveUp(request);
    else this.leave('released');
    return true;
  }

  /** Sends the robot off its pad, or off a supposed cable. Returns false if it is at neither. */
  commandRelease(): boolean {
    const { cable } = this.parts;
    if (this.isAtPad) this.leave('released');
    // A shutdown holds and releases every robot, which says nothing about a cable.
    else if (cable.isAttached && !this.isHeld) cable.dismiss(this.report, this.nowMs);
    else if (this.state.name === 'staying') {
      this.withoutCharge(this.state);
      this.parts.alarms.set('pad', null);
      this.change({ name: 'leaving', turn: null, reason: 'released' });
      this.parts.motion.vacate();
    } else return false;
    return true;
  }

  /** A turn that has begun continues on hold. A hold that `lasts` survives restarts. */
  hold(lasts: boolean): undefined {
    this.parts.hold.begin(lasts, this.nowMs);
    const command = this.isAtPad && this.demand.command ? 'this-turn' : null;
    this.want({ command, isUnfinished: false });
  }

  /** A hold stays in effect, because its robot may be on a workbench. */
  park(): undefined {
    this.parts.parking.command(true);
  }

  resume(): undefined {
    const { hold, parking, motion } = this.parts;
    // A repair during the night must not send the robot to work.
    if (this.phase === 'fault') motion.acknowledgeFault();
    else if (!hold.isOn) parking.endWindow();
    hold.end();
    parking.command(false);
  }

  /** Stops the role once the body is clear. With `now`, a pad under the body is not released. */
  stop(reason: string, now: boolean, keepsCharge = this.parts.parking.isOn): void {
    const { state, isTopUp } = this;
    const { battery, member, parking, submit } = this.parts;
    this.stopping = reason;
    const mayStay = keepsCharge && state.name === 'charging' && member.isReserved(state.turn.pad);
    const keeps =
      mayStay && state.turn.lease === 'live' && !member.isRenewalOverdue(state.turn.pad);
    if (keeps) {
      const isCommanded = this.demand.command !== null;
      const batteryPercent = battery.percent && Math.max(0, Math.round(battery.percent));
      submit({
        type: 'keep',
        charge: { pad: state.turn.pad, isTopUp, isCommanded, batteryPercent },
      });
    }
    // A parked robot also stays if the pad's controller was shut down first.
    if (now || keeps || (mayStay && parking.isOn)) this.finish();
  }

  private finish(): void {
    if (this.isFinished) return;
    this.isFinished = true;
    this.parts.submit({ type: 'stop', reason: this.stopping! });
    this.parts.emit({ do: 'finished' });
  }
}
