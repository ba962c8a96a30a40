/**
 * What a robot does in each state (robot-state.ts). A normal charge runs from top to bottom through
 * `requestPad`, `wait`, `onLeaseGranted`, `approach`, `arrive`, `charge`, `leave` and `release`.
 *
 * The robot never approaches a pad without a lease, and announces its departure only once it is
 * clear. It does not assume that the body obeys its commands.
 */
import {
  dockedLeaseOf,
  isCorridor,
  type KeptCharge,
  type LeaveReason,
  type Member,
  type MemberInput,
  type PadIndex,
} from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import type { BodyReport } from '../body.ts';
import { isCalledOff } from '../decisions/leave.ts';
import { decidePad, likelyPad, mayReplace } from '../decisions/pad.ts';
import { decideRequest, urgencyIn } from '../decisions/request.ts';
import { decideRest } from '../decisions/rest.ts';
import { type Demand, isFull, metNeed, type RequestReason } from '../decisions/situation.ts';
import type { Step, View } from '../member/step.ts';
import { aheadAt, type PadOutlook, works } from '../queue/outlook.ts';
import type { Reasons } from '../role.ts';
import { feelsContacts } from '../whereabouts.ts';
import type { Announcer } from './announcer.ts';
import type { ChargeSession } from './charge-session.ts';
import type { CorridorRoute } from './corridor-route.ts';
import type { CurrentState, Occasion } from './current-state.ts';
import type { DemandRecord } from './demand.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { DockingAlarms } from './docking-alarms.ts';
import type { Facts } from './guards.ts';
import * as guards from './guards.ts';
import type { Hold } from './hold.ts';
import type { Inquiry } from './inquiry.ts';
import type { LiveSituation, SituationView } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import type { Parking } from './parking.ts';
import type { Notice, ProtocolPort } from './protocol-port.ts';
import type { RobotMotion } from './robot-motion.ts';
import {
  type AtPad,
  type Departing,
  type Free,
  isAtPad,
  isFree,
  isQueued,
  leasedTurnOf,
  type Queued,
  type RobotState,
  type Staying,
  type Stranded,
  type Stray,
  shownOf,
  type Turn,
} from './robot-state.ts';
import type { Stranding } from './stranding.ts';
import type { TurnRecord } from './turn-record.ts';

/** The most phase changes that one input can cause, which is the number of phases. */
const MAX_ROUNDS = 8;
/** Missed approaches after which the robot gives up its turn. */
const MAX_APPROACHES = 3;

interface Parts extends Facts {
  readonly step: Step;
  readonly situation: SituationView & Pick<LiveSituation, 'noteNews'>;
  readonly member: Member;
  readonly doubt: Facts['doubt'] & View<DockDoubt, 'withholdsAway' | 'mustUndock'>;
  readonly hold: Facts['hold'] & Pick<Hold, 'disable'>;
  readonly parking: Pick<Parking, 'command'>;
  readonly current: CurrentState;
  readonly port: ProtocolPort;
  readonly motion: RobotMotion;
  readonly stranding: Stranding;
  readonly inquiry: Inquiry;
  readonly route: Pick<CorridorRoute, 'isInUse' | 'note' | 'settle' | 'end'>;
  readonly occupancy: Readonly<Omit<Occupancy, 'update' | 'suspect'>>;
  readonly demand: DemandRecord;
  readonly record: Facts['record'] &
    View<TurnRecord, 'start' | 'use' | 'verdict' | 'isCalled' | 'begin' | 'end'>;
  readonly session: ChargeSession;
  readonly dockingAlarms: DockingAlarms;
  readonly alarms: Pick<ActiveAlarms, 'has' | 'set'>;
  readonly announcer: Pick<Announcer, 'sendWaiting'>;
  /** How long a body may move or dock uncommanded. The robot can claim the turn meanwhile. */
  readonly graceMs: number;
}

export class RobotStateMachine {
  /** When the earliest decision that does not apply yet will. */
  private plannedAtMs: number | null = null;
  private readonly current: CurrentState;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.current = parts.current;
    this.parts = parts;
  }

  /** Steps the protocol, and acts on each notice before its next output, so that events stay in order. */
  receive(input: MemberInput): void {
    const { member, port } = this.parts;
    for (const output of member.step(input, this.nowMs)) {
      const notice = port.forward(output);
      if (notice) this.onNotice(notice);
    }
  }

  /** The same for an input of the robot itself, which always calls for a new decision. */
  submit(input: MemberInput | null): void {
    if (!input) return;
    this.receive(input);
    this.parts.situation.noteNews();
  }

  private submitAll(inputs: Iterable<MemberInput>): void {
    for (const input of inputs) this.submit(input);
  }

  saveNotes(): void {
    this.submit(this.parts.port.unsavedNotes);
  }

  reserveRoute(): void {
    const { route } = this.parts;
    if (route.isInUse) this.submitAll(route.settle());
  }

  private onNotice(notice: Notice): void {
    const { member, route } = this.parts;
    if (notice.do === 'moved') this.onMoved(notice);
    else if (isCorridor(member.facts.roster, notice.pad)) {
      if (route.note(notice)) this.leave('not-renewed');
    } else if (notice.do === 'named') this.onQueued();
    else if (notice.do === 'entered') this.onLeaseGranted(notice.pad);
    else if (notice.do === 'renewed') this.onLeaseRenewed(notice.pad);
    else if (notice.do === 'must-leave')
      this.onLeaseEnding(notice.revoked ? 'released' : 'not-renewed');
    else if (notice.reason !== 'restart') this.onLeaseEnded();
  }

  private change(next: RobotState, occasion?: Occasion): void {
    if (this.state.name === 'stranded' && next.name !== 'stranded')
      this.submitAll(this.parts.stranding.end());
    this.current.change(next, occasion);
  }

  /** Like `change`, but a stray body stays stray. */
  private continueAs(next: Free | Queued, occasion?: Occasion): void {
    const { state } = this;
    this.change(state.name === 'stray' ? { ...state, during: next } : next, occasion);
  }

  private get state(): RobotState {
    return this.current.state;
  }

  /** An operator keeps the robot from requesting a pad automatically. */
  private get isHeld(): boolean {
    return this.parts.hold.isOn;
  }

  private get mustStandStill(): boolean {
    return guards.mustStandStill(this.parts, this.parts.motion.isWorking);
  }

  private get report(): BodyReport {
    return this.parts.sensors.filtered;
  }

  private get nowMs(): number {
    return this.parts.step.nowMs;
  }

  private get demand(): Demand {
    return this.parts.demand.current;
  }

  /** When `decide` must run again without new input; null for never. */
  get dueMs(): number | null {
    const dueMs = Math.min(this.parts.stranding.dueMs, this.parts.inquiry.dueMs);
    return this.current.isFinished ? null : Math.min(dueMs, this.stateDueMs ?? dueMs);
  }

  private get stateDueMs(): number | null {
    const { state, nowMs } = this;
    const { motion, session } = this.parts;
    if (state.name === 'stray') return state.untilMs > nowMs ? state.untilMs : null;
    if (state.name === 'staying') return state.charge ? state.untilMs : motion.clearAtMs(nowMs);
    if (state.name === 'charging') return session.plan?.dueMs ?? null;
    if (isFree(state)) return this.plannedAtMs;
    return motion.clearAtMs(nowMs) ?? (isQueued(state) ? this.plannedAtMs : motion.deadline.dueMs);
  }

  /** Whether only news or `dueMs` can change the state. */
  get isSteady(): boolean {
    const { state } = this;
    if (this.current.stopping !== null) return false;
    if (!isAtPad(state)) return isFree(state) || isQueued(state);
    return state.turn.lease === 'live' && !this.parts.member.isRenewalOverdue(state.turn.pad);
  }

  /** Returns whether a decision applies already, and otherwise plans to decide again when it will. */
  private reach(atMs: number | undefined): boolean {
    if (atMs === undefined) return false;
    if (this.nowMs < atMs) this.plannedAtMs = Math.min(this.plannedAtMs ?? atMs, atMs);
    return this.nowMs >= atMs;
  }

  /** Runs the current state, and any that follow from it, until the phase is stable. */
  decide(): void {
    const { step, current, motion, stranding } = this.parts;
    this.superviseDoubt();
    if (current.isFinished) return;
    stranding.noteReport();
    this.answerStatement();
    // Announce a cleared pad before the next request.
    this.releaseVacated();
    this.announce();
    for (
      let before = null, rounds = 0;
      current.phase !== before && !current.isFinished;
      rounds += 1
    ) {
      step.assert(rounds < MAX_ROUNDS, 'one input leads to a stable phase');
      if (rounds === MAX_ROUNDS) break;
      before = current.phase;
      this.plannedAtMs = null;
      this.act();
    }
    if (current.isFinished) return;
    motion.holdStop();
    stranding.updateAlarm(leasedTurnOf(this.state));
    this.announce();
  }

  /** Releases a pad whose lease has run out, once the body is clear or docked at another pad. */
  private releaseVacated(): void {
    const { member, occupancy, motion } = this.parts;
    const isClear = motion.isClear(this.nowMs);
    for (const { index: pad } of member.pads) {
      // The route releases corridors.
      if (isCorridor(member.facts.roster, pad)) continue;
      const hasLeft = isClear || (this.report.place === 'docked' && (occupancy.pad ?? pad) !== pad);
      if (hasLeft && member.isUnreleased(pad)) this.submit({ type: 'vacated', pad });
    }
  }

  private announce(): void {
    const { occupancy, motion, hold } = this.parts;
    const isOverdue = motion.deadline.repeats > 0 || hold.isDisabled;
    this.submit(occupancy.takeAnnouncement(this.current.turn, isOverdue));
  }

  private act(): void {
    const { motion, alarms } = this.parts;
    if (this.state.name === 'staying' && this.stay(this.state)) return;
    if (this.state.name === 'stranded' && this.stayStranded(this.state)) return;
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
    if (this.current.stopping !== null && !leasedTurnOf(this.state)) this.finish();
  }

  private actInState(state: RobotState): void {
    if (isQueued(state)) this.wait(state);
    else if (isAtPad(state)) this.takeTurn(state);
    else if (state.name === 'leaving' && this.parts.stranding.mustStay)
      this.change({ ...state, name: 'stranded' });
    else if (state.name === 'leaving') this.superviseLeaving(state);
    else if (isFree(state) && this.current.stopping === null && !this.requestPad(null))
      this.carryOn();
  }

  /**
   * Requests a pad if the battery, the program or an operator calls for it, and returns whether it
   * did. `kept` is a pad at which the robot still has its turn.
   */
  private requestPad(kept: PadIndex | null): boolean {
    const { situation, demand } = this.parts;
    const mayRequest = guards.mayRequest(this.parts);
    if (mayRequest && this.demand.isUnfinished && isFull(situation))
      demand.update({ isUnfinished: false });
    const wish = mayRequest ? decideRequest(situation, null) : null;
    demand.noteWish(wish, false, situation);
    if (kept !== null) return this.enqueue(kept, this.demand.command ? 'command' : 'low');
    if (!wish?.wantsPad) return this.reach(wish?.untilMs);
    const next = decidePad(situation, wish.reason, null);
    for (const { backOff } of situation.pads) this.reach(backOff?.untilMs);
    return (
      !!next &&
      this.reach(next.atMs) &&
      this.enqueue(next.pad, wish.reason, { padReason: next.reason })
    );
  }

  private enqueue(pad: PadIndex, reason: RequestReason, reasons?: Reasons): true {
    const { situation, demand } = this.parts;
    demand.update({ reason, askedAtPercent: this.report.batteryPercent ?? 0, topUpSinceMs: null });
    const request = { name: 'requesting', pad, second: null, urgency: this.urgency } as const;
    this.current.rest(null);
    this.change(request, { requestReason: reason, ...reasons });
    this.prepare(situation.outlookOf(pad));
    this.sendRequests({});
    return true;
  }

  private get urgency(): Queued['urgency'] {
    return urgencyIn(this.parts.situation);
  }

  private sendRequests(update: Partial<Queued>): void {
    const request = { ...this.current.request!, ...update };
    this.continueAs(request);
    for (const pad of [request.pad, request.second])
      if (pad !== null) this.submit({ type: 'want', pad, urgency: request.urgency });
  }

  private cancel(...pads: (PadIndex | null | undefined)[]): void {
    for (const pad of pads) if (pad != null) this.submit({ type: 'cancel', pad });
  }

  /** Tells the body to wait, or lets it keep working. */
  private prepare(outlook: PadOutlook): void {
    const { situation, motion } = this.parts;
    const { lastCommand } = motion;
    const ahead = aheadAt(outlook);
    const isStopped = lastCommand.do === 'wait' || lastCommand.do === 'stop';
    // The turn is about to begin.
    const isCalled = ahead === 0 && lastCommand.do === 'wait' && lastCommand.pad === outlook.pad;
    const rest = decideRest(situation, outlook, lastCommand.do === 'wait');
    const restReason = rest && this.reach(rest.atMs) ? rest.reason : null;
    this.current.rest(restReason);
    if (this.mustStandStill) motion.park();
    else if (isCalled && works(outlook)) return;
    else if (restReason) motion.wait(outlook.pad, ahead);
    else if (lastCommand.do === 'work' || (isStopped && this.state.name !== 'stray'))
      motion.work(metNeed(situation), this.isHeld);
  }

  /** Other members have heard the request. */
  private onQueued(): void {
    const { request } = this.current;
    if (request) this.continueAs({ ...request, name: 'waiting' });
  }

  private wait(request: Queued): void {
    const { situation, demand } = this.parts;
    const wish = guards.mustKeepOff(this.parts)
      ? null
      : decideRequest(situation, situation.outlookOf(request.pad));
    demand.noteWish(wish, true, situation);
    const next = wish?.wantsPad ? decidePad(situation, wish.reason, request) : null;
    if (!next) this.giveUp(request);
    else if (next.pad !== request.pad) {
      this.change({ ...request, pad: next.pad, second: null });
      this.cancel(request.pad);
    } else {
      this.stopIfCritical(request.pad);
      this.prepare(likelyPad(situation, request));
      const { second } = next;
      const urgency = urgencyIn(situation, request.urgency);
      if (second !== request.second) this.cancel(request.second);
      if (second !== request.second || urgency !== request.urgency)
        this.sendRequests({ second, urgency });
    }
  }

  private onLeaseGranted(pad: PadIndex): void {
    const { state } = this;
    if (state.name === 'staying' && state.charge) this.continueCharge(state.charge);
    else if (state.name === 'charging') this.announceUse({ ...state.turn, lease: 'live' });
    else if (state.name === 'stranded') {
      this.parts.stranding.noteGrant();
      this.change({ ...state, turn: { pad, lease: 'live', approaches: 0 } });
    } else this.beginTurn(pad);
  }

  private beginTurn(pad: PadIndex): void {
    const { request } = this.current;
    const { record, motion, occupancy, cable } = this.parts;
    const isRequested = request !== null && (pad === request.pad || pad === request.second);
    this.parts.step.assert(isRequested, 'a lease is granted only for a requested pad');
    if (!isRequested) {
      this.submit({ type: 'leave', pad });
      return;
    }
    if (cable.mayBeAttached) {
      this.submit({ type: 'leave', pad });
      this.giveUp(request);
      return;
    }
    const turn: Turn = { pad, lease: 'live', approaches: 0 };
    const isDocked = this.report.place === 'docked';
    record.begin(this.report, motion.lastCommand.do === 'work' ? 'work' : 'rest', this.nowMs);
    if (!isDocked) this.approach(turn);
    else if (occupancy.pad === pad) this.arrive({ ...turn, isPlaced: this.state.name === 'stray' });
    else this.sendOff(turn);
    this.cancel(pad === request.pad ? request.second : request.pad);
  }

  private approach(turn: Turn): void {
    this.parts.step.assert(turn.lease === 'live', 'a robot approaches a pad only under a lease');
    this.change(
      { name: 'approaching', turn: { ...turn, approaches: turn.approaches + 1 } },
      { isRetry: true },
    );
    this.parts.motion.approach(turn.pad);
  }

  private takeTurn(state: AtPad): void {
    const { occupancy } = this.parts;
    if (this.current.stopping !== null) this.leave('shutdown');
    else if (state.turn.lease === 'over' && !guards.mayOutstayLease(this.parts))
      this.leave('not-renewed');
    else if (this.report.place !== 'docked') this.superviseApproach(state);
    else if (occupancy.pad !== state.turn.pad) this.handleWrongPad(state);
    else if (state.name === 'approaching') this.arrive(state.turn);
    else this.charge(state);
  }

  private arrive(turn: Turn): void {
    const { motion, session, situation, record, demand, dockingAlarms } = this.parts;
    this.parts.step.assert(turn.lease === 'live', 'a robot charges only under a lease');
    dockingAlarms.noteArrival(turn);
    this.saveNotes();
    if (turn.approaches > 0 && !turn.hasDocked && record.start)
      situation.trips.add(turn.pad, this.nowMs - record.start.atMs, record.start.isFromWork);
    session.begin(turn.pad);
    motion.deadline.arrived(this.nowMs);
    demand.update({ isUnfinished: false });
    this.announceUse({ ...turn, hasDocked: true });
  }

  private announceUse(turn: Turn): void {
    const { use } = this.parts.record;
    this.change({ name: 'charging', turn, use }, { requestReason: this.demand.reason });
    this.submit({ type: 'docked', pad: turn.pad, use });
  }

  private charge({ turn, use }: AtPad & { name: 'charging' }): void {
    const { session, record, demand } = this.parts;
    const { pad } = turn;
    const isLeased = turn.lease !== 'over';
    const reason = session.review(pad, isLeased, isLeased && guards.mayStandBy(this.parts, pad));
    const { verdict } = record;
    if (reason !== null && verdict !== 'stay') this.leave(reason, { leaveReason: verdict });
    else if (isLeased && record.use !== use) this.announceUse(turn);
    // The battery may be full. If it has enough, the next regular charge will show that.
    if (isLeased && verdict === 'stalled' && session.hasEnough)
      demand.update({ isUnfinished: false });
  }

  /** Leaves the pad, or aborts the approach. Does nothing in other states. */
  leave(reason: LeaveReason, reasons?: Reasons): undefined {
    const { state } = this;
    if (!isAtPad(state)) return;
    if (state.turn.isPlaced && guards.mustStayPlaced(this.parts, reason)) {
      this.endVisit(reason);
      this.stayPlaced(state.turn);
    } else {
      this.endTurn(state, reason, reasons);
      this.parts.motion.leave(this.nowMs);
    }
  }

  private endTurn({ turn }: AtPad, reason: LeaveReason, reasons?: Reasons): void {
    this.endVisit(reason);
    this.parts.demand.update({ command: null });
    this.change({ name: 'leaving', turn, reason }, reasons);
  }

  private endVisit(reason: LeaveReason): void {
    const { demand, record, session } = this.parts;
    demand.update({ isUnfinished: guards.mustReturn(this.parts, reason) });
    if (this.current.turn?.lease === 'over') {
      record.end(this.report, this.nowMs);
      this.cancel(this.current.turn.pad);
    }
    session.end();
  }

  /** The body is clear of the pad. */
  private resumeWork(from: Departing): void {
    const { record } = this.parts;
    // The command to work says whether this visit has met the program's need.
    record.end(this.report, this.nowMs);
    this.workOrPark();
    this.requestPad(this.release(from));
  }

  /** Releases the lease, if any. Returns the pad if the robot keeps its turn to resume a charge. */
  private release(from: Departing): PadIndex | null {
    const { demand, motion } = this.parts;
    const { reason } = from;
    const pad = leasedTurnOf(from)?.pad;
    this.parts.step.assert(
      motion.isClear(this.nowMs),
      'a robot releases a pad only once it is clear',
    );
    motion.cleared();
    if (this.demand.command === 'this-turn') demand.update({ command: null });
    if (pad === undefined) return null;
    const resumes = isFree(this.state) && guards.keepsTurn(this.parts, pad, reason);
    this.submit({ type: 'leave', pad, reason, resumes });
    return resumes ? pad : null;
  }

  private workOrPark(): void {
    const { motion, situation } = this.parts;
    const rest = decideRest(situation, null, this.current.phase === 'parked');
    // A robot on hold would not use a pad anyway.
    const restReason = rest && (!this.isHeld || rest.reason === 'critical') ? rest.reason : null;
    const name = restReason || this.mustStandStill ? 'parked' : 'working';
    // An outage would blame the pads for what a stranded body reports itself.
    const reasons = restReason && !this.report.isStranded ? { restReason } : {};
    if (this.current.phase !== name) this.continueAs({ name }, reasons);
    if (name === 'parked' && (this.isHeld || this.parts.cable.mayBeAttached)) motion.stop();
    else if (name === 'parked') motion.park();
    else motion.work(metNeed(situation), this.isHeld);
  }

  // The methods below handle what can go wrong.

  /** Continues without a request for a pad. */
  private carryOn(): void {
    this.workOrPark();
    this.stopIfCritical(null);
  }

  /** A program may ignore `wait`, and the alarm says that the robot has stopped. */
  private stopIfCritical(awaited: PadIndex | null): void {
    const { situation, alarms, dockingAlarms, cable, motion } = this.parts;
    if (!situation.isCritical || alarms.has('battery') || cable.mayBeAttached) return;
    motion.stop();
    dockingAlarms.noteCritical(awaited, this.isHeld);
  }

  giveUp({ pad, second }: Queued): void {
    this.workOrPark();
    this.cancel(pad, second);
  }

  /** The lease will not be renewed. */
  private onLeaseEnding(reason: LeaveReason): void {
    // A grant that arrived late may end while the robot is declining it.
    const holdsLease = leasedTurnOf(this.state) !== null || this.current.request !== null;
    this.parts.step.assert(holdsLease, 'only a lease that the robot holds can end');
    if (guards.mayOutstayLease(this.parts)) return;
    this.setLease('ending');
    this.leave(reason);
  }

  /** Unless the robot stays and asks for a new lease, its turn is over, wherever the body is. */
  private onLeaseEnded(): void {
    const { record } = this.parts;
    this.setLease('over');
    if (guards.mayOutstayLease(this.parts))
      this.submit({ type: 'want', pad: this.current.turn!.pad, urgency: this.urgency });
    else if (isAtPad(this.state)) this.leave('not-renewed');
    else record.end(this.report, this.nowMs);
  }

  /** A robot that could not leave when its lease was ending can use that lease again. */
  private onLeaseRenewed(pad: PadIndex): void {
    if (this.state.name === 'stranded' && this.current.turn?.pad === pad) this.setLease('live');
  }

  private setLease(lease: Turn['lease']): void {
    const { state } = this;
    if ('turn' in state && state.turn) this.change({ ...state, turn: { ...state.turn, lease } });
  }

  /** Supervises a robot that has its turn but is not docked. */
  private superviseApproach({ name, turn }: AtPad): void {
    const { member, situation, record, session, dockingAlarms, motion, cable } = this.parts;
    if (member.isOccupied(turn.pad)) this.leave('pad-occupied');
    else if (cable.mayBeAttached) this.leave('paused');
    else if (record.isCalled && isCalledOff(situation)) this.leave('done');
    else if (name === 'charging') this.slip(turn);
    else if (guards.isOutOfReach(this.report, turn.pad)) this.leave('fault');
    else if (motion.hasMissed || motion.hasBackedOut) this.retry(turn);
    else if (motion.deadline.isApproachOver(situation, guards.othersWait(this.parts))) {
      dockingAlarms.noteTimeout(turn.pad, motion.deadline.limitMs);
      motion.deadline.noteTimeout();
      session.noteFailedApproach(turn.pad);
      this.leave('timed-out');
    }
  }

  /** The body has lost the contacts during a charge. */
  private slip(turn: Turn): void {
    const { demand, session, motion, member } = this.parts;
    // A robot that claimed the pad was admitted on its own report, so the pad may be occupied.
    if (motion.boundFor === null) {
      this.leave('missed-dock');
      return;
    }
    // A person may have carried the body away, and freed the pad without this robot hearing it.
    if (this.report.place === 'away' && member.isRenewalOverdue(turn.pad)) {
      this.leave('slipped');
      return;
    }
    const { hasGained } = session;
    demand.update({ isUnfinished: hasGained });
    session.end();
    if (this.report.place === 'away' || motion.lastCommand.do !== 'approach') this.retry(turn);
    else {
      this.change({ name: 'approaching', turn });
      motion.slipped(turn.pad, hasGained);
    }
  }

  private retry(turn: Turn): void {
    const { dockingAlarms } = this.parts;
    if (turn.approaches < MAX_APPROACHES) this.approach(turn);
    else {
      dockingAlarms.noteMissedTurn(turn.pad);
      this.giveUpDocking(turn.pad);
    }
  }

  /** The body has docked, but not where it has its turn. It claims that pad instead, if it may. */
  private handleWrongPad({ name, turn }: AtPad): void {
    const { member, situation, session, dockingAlarms, motion, occupancy, graceMs } = this.parts;
    const { pad } = occupancy;
    dockingAlarms.noteWrongPad(turn.pad, pad);
    if (
      pad === null ||
      name === 'charging' ||
      !mayReplace(situation, member.facts.roster, turn.pad, pad)
    ) {
      this.giveUpDocking(turn.pad);
      return;
    }
    session.noteFailedApproach(turn.pad);
    const during = { name: 'requesting', pad, second: null, urgency: this.urgency } as const;
    this.becomeStray(during, graceMs);
    motion.cleared();
    this.submit({ type: 'leave', pad: turn.pad, reason: 'missed-dock' });
    this.sendRequests({});
  }

  private giveUpDocking(pad: PadIndex): void {
    this.parts.session.noteFailedApproach(pad);
    this.leave('missed-dock');
  }

  /** Repeats an overdue `leave`. A body that stays docked without a lease may as well charge. */
  private superviseLeaving(state: Departing | Stranded): void {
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
    const pad = hasRefused && !leasedTurnOf(state) ? guards.claimablePad(this.parts) : null;
    deadline.noteRepeat();
    if (pad === null) motion.vacate();
    else this.claim(pad);
  }

  /** A blind undocking is not repeated on a timer, because the robot may be free, or on a cable. */
  private superviseDoubt(): void {
    const { doubt, motion } = this.parts;
    if (doubt.withholdsAway) motion.deadline.cancel();
    else if (doubt.mustUndock && this.state.name === 'leaving' && motion.deadline.dueMs === null)
      motion.vacate();
  }

  /** Keeps a lease for a body that cannot leave, and docks it again. Returns false once it can. */
  private stayStranded(state: Stranded): boolean {
    const { stranding } = this.parts;
    if (!stranding.mustStay) {
      this.change({ ...state, name: 'leaving' });
      this.parts.motion.vacate();
      return false;
    }
    const turn = leasedTurnOf(state);
    if (!this.report.isStranded) this.superviseLeaving(state);
    if (this.current.stopping !== null) {
      this.parts.motion.stop();
      this.finish();
    } else if (turn?.lease === 'live' && turn.pad === stranding.padToDockOn)
      this.approach(stranding.beginVisit(turn));
    else this.submitAll(stranding.stay(turn));
    return true;
  }

  /** Handles a body that docks or leaves its work without a turn. Returns whether it does. */
  private handleStray(): boolean {
    const { situation, motion, occupancy, dockingAlarms, graceMs } = this.parts;
    const { state, report } = this;
    const during = shownOf(state);
    if (!isFree(during) && !isQueued(during)) return false;
    const isDocked = report.place === 'docked';
    // A waiting robot is allowed to move toward the pad.
    const blocks =
      isDocked || occupancy.blocksLane || (report.place === 'leaving' && occupancy.isOnPad);
    if (!blocks && (during.name !== 'working' || report.place === 'away')) {
      if (state.name !== 'stray') return false;
      this.change(during);
      if (state.isDocked && isQueued(during)) this.giveUp(during);
      return false;
    }
    const isKnown = state.name === 'stray' && state.isDocked === isDocked;
    const pad = guards.claimablePad(this.parts, true);
    const found = isKnown ? state : this.strayFor(during, graceMs);
    // A program may name its pad a moment after it has reported the contacts.
    const untilMs = guards.mayAwaitOldLease(this.parts)
      ? (found.afterOldLeaseMs ?? found.untilMs)
      : Math.min(found.untilMs, this.nowMs + graceMs);
    const stray = { ...found, untilMs };
    this.change(stray);
    if (isDocked) motion.stop();
    const mustPark = !isDocked && (this.mustStandStill || situation.isCritical);
    const isOver = this.nowMs >= stray.untilMs;
    if (isOver && guards.mustStayPlaced(this.parts)) this.stayPlaced(null);
    else if (mustPark || (isOver && !guards.mayStayWithoutTurn(this.parts, stray)))
      this.sendOff(null);
    else {
      if (isOver) dockingAlarms.noteStayWithoutTurn(occupancy.pad);
      if (pad !== null) this.claim(pad);
    }
    return true;
  }

  private strayFor(during: Free | Queued, graceMs: number): Stray {
    const { place, batteryPercent: dockedPercent } = this.report;
    const isDocked = place === 'docked';
    return { name: 'stray', during, isDocked, dockedPercent, untilMs: this.nowMs + graceMs };
  }

  /** The docked body has this long to get a turn where it is. */
  private becomeStray(during: Free | Queued, graceMs: number, oldLeaseMs = 0): void {
    const stray = this.strayFor(during, graceMs);
    this.change({ ...stray, afterOldLeaseMs: stray.untilMs + oldLeaseMs });
    this.parts.motion.stop();
  }

  /** Ends the turn or the request of a robot on hold, whose body stays on its pad. */
  private stayPlaced(turn: Turn | null): void {
    const { request } = this.current;
    this.parts.record.end(this.report, this.nowMs);
    this.change({ name: 'staying', charge: null, untilMs: this.nowMs, hasAsked: false });
    this.parts.motion.stop();
    if (turn) this.submit({ type: 'outstay', pad: turn.pad });
    this.cancel(request?.second, request?.pad);
  }

  /**
   * Takes the robot out of service. Its turn ends without a release, so a pad that the body may be
   * near stays closed until the body is known to be clear.
   */
  disable(byStatement = false): undefined {
    const { state, request } = this.current;
    const { hold, parking, demand, record, session, motion } = this.parts;
    const pad = leasedTurnOf(state)?.pad;
    hold.disable(byStatement);
    // Whatever knows only holds and parking, as after a rollback, must not send the robot to work.
    parking.command(true);
    this.saveNotes();
    if (isAtPad(state)) session.end();
    record.end(this.report, this.nowMs);
    demand.update({ command: null, isUnfinished: false });
    motion.halt(this.nowMs);
    motion.cleared();
    // Only the turn tells which lane the body is in.
    this.setLease('over');
    this.announce();
    if (state.name === 'staying') this.withoutCharge(state);
    const staying = {
      name: 'staying',
      charge: null,
      untilMs: this.nowMs,
      hasAsked: false,
    } as const;
    this.change(state.name === 'fault' ? { ...state, turn: null, resumes: staying } : staying);
    if (pad !== undefined) this.submit({ type: 'outstay', pad });
    // A charge that has outlasted its lease is asking for a new one.
    else if (isAtPad(state)) this.cancel(state.turn.pad);
    this.cancel(request?.second, request?.pad);
  }

  /** Lets a body stay that has been helped onto a pad while it was leaving, or had a fault. */
  private acceptHelp({ turn }: Departing): void {
    const { motion, occupancy, record, alarms, member, graceMs } = this.parts;
    alarms.set('pad', null);
    if (turn?.lease === 'live' && occupancy.pad === turn.pad) {
      if (!record.start) record.begin(this.report, 'rest', this.nowMs);
      motion.stop();
      this.arrive({ ...turn, approaches: 0, isPlaced: true });
      return;
    }
    const isLeased = turn !== null && turn.lease !== 'over';
    record.end(this.report, this.nowMs);
    // The pad admits the robot again only after its old lease.
    this.becomeStray({ name: 'working' }, graceMs, isLeased ? member.facts.timing.leaseMs : 0);
    motion.cleared();
    if (isLeased) this.submit({ type: 'outstay', pad: turn.pad });
  }

  /** A person states that they have carried the body away. Its sensors may still disagree. */
  private onMoved({ id, pad, madeAtMs }: Notice & { do: 'moved' }): void {
    const { inquiry, member, motion, occupancy, hold } = this.parts;
    const { state, report } = this;
    const namesItsPad = feelsContacts(report) && report.pad === occupancy.pad;
    if (namesItsPad && report.pad !== pad) {
      if (leasedTurnOf(state)?.pad === pad) this.submit({ type: 'leave', pad, reason: 'released' });
      this.submit({ type: 'whereabouts', id, answer: 'clear' });
      return;
    }
    // Newer evidence refutes the statement, although no sensor may object to it now.
    const { atMs, place } = occupancy.lastSign;
    // The robot may also have set out while the statement was on its way.
    const transitMs = place === 'lane' ? member.facts.timing.slotMs : 0;
    if (atMs > madeAtMs - transitMs && !inquiry.isBodyAway) {
      this.submit({ type: 'whereabouts', id, answer: place });
      return;
    }
    // The person has put the robot somewhere, perhaps on a workbench.
    if (hold.lasts) this.disable(true);
    if (!inquiry.open(id)) return;
    if (this.state.name === 'approaching') this.endTurn(this.state, 'released');
    else if (inquiry.isBodyAway) return;
    motion.noteMoved(this.nowMs);
  }

  private answerStatement(): void {
    const { inquiry, motion } = this.parts;
    const { answer } = inquiry;
    if (answer === null) return;
    this.submitAll(inquiry.close(answer));
    if (answer === 'clear' && isAtPad(this.state)) this.endTurn(this.state, 'released');
    // The statement has interrupted the departure.
    const { name } = this.state;
    if (name === 'leaving' || (name === 'stranded' && !this.report.isStranded)) motion.vacate();
  }

  /** Requests only the pad that the body is already on. */
  private claim(pad: PadIndex): void {
    const { demand } = this.parts;
    const { request } = this.current;
    if (this.demand.reason !== 'command' || this.demand.command === null)
      demand.update({ reason: 'low' });
    this.cancel(request?.second);
    if (request?.pad === pad) this.continueAs({ ...this.current.request!, second: null });
    else {
      this.cancel(request?.pad);
      this.continueAs(
        { name: 'requesting', pad, second: null, urgency: this.urgency },
        { isRetry: true },
      );
      this.sendRequests({});
    }
  }

  /** Leaves a pad that the robot has no right to be on. `turn` is for another pad. */
  private sendOff(turn: Turn | null): void {
    const { demand, motion, occupancy, alarms } = this.parts;
    const { request } = this.current;
    const { report } = this;
    if (report.place === 'docked' && !report.isStranded && !alarms.has('pad'))
      alarms.set('pad', 'docked-out-of-turn', occupancy.pad ?? motion.boundFor);
    if (turn === null) this.cancel(request?.pad);
    // Docking shows that the robot, or the operator who put it there, wants a charge.
    demand.update({ isUnfinished: !this.isHeld && report.place !== 'leaving' });
    this.change({ name: 'leaving', turn, reason: 'pad-occupied' });
    motion.vacate();
    if (turn === null) this.cancel(request?.second);
  }

  /** `charge` is what the previous incarnation has kept for this one. */
  start(charge: KeptCharge | null): void {
    this.parts.dockingAlarms.noteStart();
    // The clock continues across processes. If it went back, the machine was off for an unknown time.
    const untilMs = charge && this.nowMs >= charge.stoppedAtMs ? charge.leaveAtMs : this.nowMs;
    const staying = { name: 'staying', charge, untilMs, hasAsked: false } as const;
    if (this.report.fault) this.onFault(charge || this.isHeld ? staying : undefined);
    else this.stay(staying);
  }

  /** Keeps the body where it is for as long as there is a reason. Returns whether there is. */
  private stay(given: Staying): boolean {
    const { member, motion, occupancy, alarms } = this.parts;
    const staying = guards.mayContinue(this.parts, given) ? given : this.withoutCharge(given);
    const { charge, hasAsked } = staying;
    if (!charge && !guards.mustStay(this.parts)) {
      alarms.set('pad', null);
      this.leaveAfterStart();
      return false;
    }
    this.change(staying);
    motion.stop();
    this.announce();
    if (this.current.stopping !== null) this.finish();
    else if (!charge) {
      const unreleased = member.pads.find(({ index }) => member.isUnreleased(index));
      const pad = occupancy.pad ?? occupancy.recordedPad ?? unreleased?.index ?? null;
      const isInTheWay = this.report.place !== 'away' && (!occupancy.isUnsure || pad !== null);
      alarms.set('pad', isInTheWay ? 'held-on-pad' : null, pad);
      this.stopIfCritical(null);
    } else if (!hasAsked && this.report.batteryPercent !== null) {
      this.change({ ...staying, hasAsked: true });
      this.submit({ type: 'continue', charge });
    }
    return true;
  }

  /** A pad's record outweighs the `away` of a program that has not moved since its start. */
  private leaveIfRecorded(): void {
    const { motion, occupancy } = this.parts;
    const { state, report } = this;
    if (!report.isPlaceGuessed || report.place !== 'away' || report.isPlugged || this.isHeld)
      return;
    if (!(isFree(state) || isQueued(state)) || occupancy.recordedPad === null) return;
    if (isQueued(state)) this.giveUp(state);
    this.change({ name: 'leaving', turn: null, reason: 'done' });
    motion.undock(this.nowMs);
  }

  private withoutCharge(staying: Staying): Staying {
    const { demand, situation } = this.parts;
    if (staying.charge) demand.update({ pausedUntilMs: this.nowMs + situation.settleMs });
    this.cancel(staying.charge?.pad);
    return { ...staying, charge: null };
  }

  private continueCharge({ pad, isTopUp, isCommanded }: KeptCharge): void {
    const { demand, record } = this.parts;
    const command = isCommanded || this.demand.command ? 'this-turn' : null;
    demand.update({ reason: command ? 'command' : isTopUp ? 'top-up' : 'low', command });
    record.begin(this.report, 'rest', this.nowMs);
    this.arrive({ pad, lease: 'live', approaches: 0 });
  }

  /** A body that is on a pad after a restart has no lease. It leaves, unless it needs the charge. */
  private leaveAfterStart(): void {
    const { place } = this.report;
    const { demand, motion } = this.parts;
    if (guards.mayClaimAfterStart(this.parts)) this.claimAfterStart();
    else if (place !== 'away') {
      demand.update({ isUnfinished: place === 'docked' });
      this.change({ name: 'leaving', turn: null, reason: 'done' });
      motion.vacate();
    } else if (this.state.name === 'staying') this.change({ name: 'parked' });
  }

  /** The lease of the previous incarnation has to expire first. */
  private claimAfterStart(): void {
    const { member, graceMs } = this.parts;
    this.becomeStray({ name: 'working' }, graceMs, 2 * dockedLeaseOf(member.facts.timing));
  }

  /** Follows the body into or out of a fault, and onto a pad that it should have left. */
  followBody(before: BodyReport, isOnPadSinceStart: boolean): void {
    const { report } = this;
    if (report.fault && this.state.name !== 'fault') this.onFault();
    const { state } = this;
    if (state.name !== 'fault' && state.name !== 'leaving') return;
    const hasDocked = report.place === 'docked' && before.place !== 'docked';
    const isStuck = this.parts.motion.deadline.repeats > 0;
    const isHelped = hasDocked && guards.isHelped(this.parts, state, isStuck);
    if (state.name === 'leaving') {
      if (isHelped) this.acceptHelp(state);
    } else if (report.fault) this.change({ ...state, isHelped: state.isHelped || isHelped });
    else this.onRecovery({ ...state, isHelped: state.isHelped || isHelped }, isOnPadSinceStart);
  }

  private onFault(staying = this.state.name === 'staying' ? this.state : undefined): void {
    const { state, request } = this.current;
    const { session, motion, dockingAlarms } = this.parts;
    if (state.name === 'approaching') session.noteFailedApproach(state.turn.pad);
    if (isAtPad(state)) this.endVisit('fault');
    const resumes = staying?.hasAsked ? this.withoutCharge(staying) : staying;
    const reason = state.name === 'leaving' || state.name === 'stranded' ? state.reason : 'fault';
    this.change({ name: 'fault', turn: this.current.turn, reason, resumes });
    motion.halt(this.nowMs);
    this.cancel(request?.second, request?.pad);
    if (state.name === 'approaching') dockingAlarms.noteCrash(this.report);
    this.saveNotes();
  }

  /** The fault has cleared. A charge that it interrupted continues without undocking. */
  private onRecovery(state: Departing, isOnPadSinceStart: boolean): void {
    const { motion, occupancy, record, demand, hold } = this.parts;
    const { turn, reason, resumes, isHelped } = state;
    const isDocked = this.report.place === 'docked';
    const isOnItsPad = isDocked && occupancy.pad === turn?.pad;
    const mayCharge =
      turn?.lease === 'live' && reason === 'fault' && this.current.stopping === null;
    if (resumes && hold.isDisabled) this.stay(resumes);
    else if (isHelped && !resumes && guards.mayAcceptHelp(this.parts)) this.acceptHelp(state);
    else if (isOnItsPad && mayCharge) {
      // A lease that a stranded robot has taken for its power has begun no visit.
      if (!record.start) record.begin(this.report, 'rest', this.nowMs);
      this.arrive(turn);
    } else if (motion.isClear(this.nowMs)) this.resumeWork(state);
    else if (resumes) {
      this.change({ name: 'working' });
      this.stay(resumes);
    } else if (isOnPadSinceStart && !turn && guards.mayClaimAfterStart(this.parts))
      this.claimAfterStart();
    else {
      // The fault has cost the robot its charge, so it comes back.
      if (isDocked && !isOnPadSinceStart && !leasedTurnOf(state))
        demand.update({ isUnfinished: true });
      this.change({ ...state, name: 'leaving' });
      motion.vacate();
    }
  }

  /** Sends off a body that stays on a pad without a turn. Returns whether there is one. */
  endStay(): boolean {
    if (this.state.name !== 'staying') return false;
    this.withoutCharge(this.state);
    this.parts.alarms.set('pad', null);
    this.change({ name: 'leaving', turn: null, reason: 'released' });
    this.parts.motion.vacate();
    return true;
  }

  /** Stops the role once the body is clear. With `now`, a pad under the body is not released. */
  stop(reason: string, now: boolean, keepsCharge = this.parts.situation.isParked): void {
    const { state } = this;
    const { member, demand, situation } = this.parts;
    const { isTopUp } = demand;
    this.current.stop(reason);
    const mayStay = keepsCharge && state.name === 'charging' && member.isReserved(state.turn.pad);
    const keeps =
      mayStay && state.turn.lease === 'live' && !member.isRenewalOverdue(state.turn.pad);
    if (keeps) {
      const isCommanded = this.demand.command !== null;
      const batteryPercent =
        this.report.batteryPercent && Math.max(0, Math.round(this.report.batteryPercent));
      this.submit({
        type: 'keep',
        charge: { pad: state.turn.pad, isTopUp, isCommanded, batteryPercent },
      });
    }
    // A parked robot also stays if the pad's controller was shut down first.
    if (now || keeps || (mayStay && situation.isParked)) this.finish();
  }

  private finish(): void {
    const { step, route, announcer } = this.parts;
    if (this.current.isFinished) return;
    this.current.finish();
    this.submitAll(route.end());
    announcer.sendWaiting(this.nowMs);
    this.submit({ type: 'stop', reason: this.current.stopping! });
    step.emit({ do: 'finished' });
  }
}
