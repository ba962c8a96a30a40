/**
 * The robot's phases: request a pad, wait, approach, charge and leave. The robot never approaches a
 * pad without a lease, and announces its departure only once it is clear. It does not assume that
 * the body obeys its commands.
 */
import type { LeaveReason, PadIndex, PadUse } from '../protocol/index.ts';
import { PadRequest, type RequestParts } from './pad-request.ts';
import type { RobotAlarms } from './robot-alarms.ts';
import type { RoleOutput } from './role.ts';

/** The most phase changes that one input can cause, which is the number of phases. */
const MAX_ROUNDS = 8;

/** After leaving for these reasons, the robot returns regardless of its battery level. */
const RESUMED: ReadonlySet<LeaveReason> = new Set([
  'not-renewed',
  'pad-occupied',
  'paused',
  'fault',
]);
const PLANNED: ReadonlySet<LeaveReason> = new Set(['done', 'released', 'shutdown']);

interface Parts extends RequestParts {
  readonly alarms: RobotAlarms;
  /**
   * How long a body may move or dock uncommanded. The robot can claim the turn during this time.
   */
  readonly graceMs: number;
  readonly emit: (output: RoleOutput) => void;
}

export class RobotStateMachine {
  /** The time of the current or most recent step. */
  nowMs = Number.NEGATIVE_INFINITY;
  private readonly parts: Parts;
  private readonly request: PadRequest;
  private finished = false;
  /** The protocol allows this robot on the pad. */
  private inside = false;
  /** The lease is no longer being renewed. */
  private mustLeave = false;
  /** The reason for the departure in progress. */
  private reason: LeaveReason = 'done';
  private announcedUse: PadUse = 'charge';
  /** The body is moving or docked without a command, and will be told to leave at `untilMs`. */
  private stray: { readonly isDocked: boolean; readonly untilMs: number } | null = null;

  constructor(parts: Parts) {
    this.parts = parts;
    this.request = new PadRequest(parts);
  }

  /** The pad that the robot has requested or has been granted. */
  get pad(): PadIndex | null {
    return this.request.pad;
  }

  /** The pad that the robot is waiting for, or null. */
  get awaitedPad(): PadIndex | null {
    return this.isWaiting ? this.pad : null;
  }

  get isLeaseEnding(): boolean {
    return this.inside && this.mustLeave;
  }

  private get isWaiting(): boolean {
    const { phase } = this.parts.motion;
    return phase === 'requesting' || phase === 'waiting';
  }

  /** The protocol reports that other members have heard the request. */
  named(): void {
    const { motion } = this.parts;
    if (motion.phase === 'requesting') motion.enterPhase('waiting');
  }

  /** The protocol has granted the turn. */
  entered(pad: PadIndex): void {
    const { motion, battery, occupancy } = this.parts;
    const isDocked = motion.report.place === 'docked';
    this.request.granted(pad);
    this.inside = true;
    this.mustLeave = false;
    this.reason = 'done';
    motion.turnBegins();
    battery.turn.begin(this.request.purpose, motion.report);
    battery.planner.turnBegins(this.nowMs, motion.driven.do === 'work', isDocked);
    if (!this.isWaiting) return;
    if (!isDocked) motion.approach(this.pad!);
    else if (occupancy.pad === pad) this.arrive();
    else this.sendOff();
  }

  /** The lease will not be renewed. */
  leaseEnds(reason: LeaveReason): void {
    this.mustLeave = true;
    this.leave(reason);
  }

  /** The turn is over, whether or not the body is off the pad. */
  exited(): void {
    const { motion, battery } = this.parts;
    this.inside = false;
    battery.planner.turnEnds(this.nowMs);
    battery.turn.end(motion.report);
    this.leave('not-renewed');
  }

  /** When `decide` must run again without new input; null for never. */
  get dueMs(): number | null {
    const { motion, battery } = this.parts;
    if (this.stray) return this.stray.untilMs;
    if (motion.phase === 'charging') return battery.planner.verdictDueMs;
    if (motion.isFree) return this.request.dueMs(this.nowMs);
    const moveMs = this.isWaiting ? null : motion.deadline.dueMs;
    return motion.clearAtMs(this.nowMs) ?? moveMs;
  }

  /** Whether a decision may change with time alone. */
  get dependsOnTime(): boolean {
    const { motion, orders, battery, member } = this.parts;
    const isIdle = (motion.isFree || this.isWaiting) && orders.stopping === null;
    if (!isIdle || this.dueMs !== null || this.request.watchesPads) return true;
    return battery.dependsOnTime(member, this.pad, this.nowMs);
  }

  /** Runs the current phase, and any that follow from it, until the phase is stable. */
  decide(): void {
    const { member, motion, battery } = this.parts;
    battery.overhear(member, this.nowMs);
    // Announce a cleared pad before the next request.
    this.announce();
    for (let rounds = 0; rounds < MAX_ROUNDS && !this.finished; rounds += 1) {
      const before = motion.phase;
      this.act();
      if (motion.phase === before) break;
    }
    if (!this.finished) motion.holdStop();
    this.announce();
  }

  private announce(): void {
    const { occupancy, submit } = this.parts;
    const pads = this.finished ? null : occupancy.takeAnnouncement(this.inside ? this.pad : null);
    if (pads) submit({ type: 'present', pads });
  }

  private act(): void {
    const { motion, orders, alarms } = this.parts;
    if (!this.isWaiting) this.request.dropOther();
    if (!this.handleStray()) this.actInPhase();
    // The phase may just have become `leaving`, with a body that is clear already.
    if (!motion.isClear(this.nowMs)) return;
    alarms.blocksNothing();
    if (motion.phase === 'leaving') this.left();
    if (motion.phase === 'fault') this.release();
    if (orders.stopping !== null && !this.inside) this.finish();
  }

  private actInPhase(): void {
    const { motion, orders } = this.parts;
    switch (motion.phase) {
      case 'working':
      case 'parked':
        if (orders.stopping === null && !this.request.begin(this.nowMs)) this.continueWithoutPad();
        break;
      case 'requesting':
      case 'waiting':
        if (!this.request.wait(this.nowMs)) this.giveUp();
        break;
      case 'approaching':
      case 'charging':
        this.takeTurn();
        break;
      case 'leaving':
        if (motion.deadline.isOver(this.nowMs)) this.handleOverdueLeave();
        break;
      case 'fault':
        if (!this.inside) this.request.cancel();
        break;
    }
  }

  private takeTurn(): void {
    const { motion, battery, orders, member, occupancy } = this.parts;
    const { place } = motion.report;
    const pad = this.pad!;
    if (orders.stopping !== null) this.leave('shutdown');
    else if (battery.isUnknown) this.leave('gauge-lost');
    else if (place !== 'docked') this.approach();
    else if (occupancy.pad !== pad) this.giveUpDocking(true);
    else if (motion.phase === 'approaching') this.arrive();
    else {
      const reason = battery.reasonToLeave(member, pad, orders.held, this.nowMs);
      if (reason !== null) this.leave(reason);
      else if (battery.turn.use !== this.announcedUse) this.announceUse();
    }
  }

  /** Supervises a robot that has its turn but is not docked. */
  private approach(): void {
    const { motion, member, alarms, battery } = this.parts;
    const pad = this.pad!;
    if (member.isOccupied(pad)) this.leave('pad-occupied');
    else if (battery.isCalledOff) this.leave('done');
    else if (motion.phase === 'charging') this.slip();
    else if (motion.hasMissed) this.missed();
    else if (motion.deadline.isOver(this.nowMs)) {
      alarms.timedOut(pad, motion.deadline.limitMs);
      motion.deadline.timeouts += 1;
      battery.planner.noteFailedApproach(pad, this.nowMs);
      this.leave('timed-out');
    }
  }

  private slip(): void {
    const { motion, battery, orders } = this.parts;
    // A robot that claimed the pad was admitted on its own report, so the pad may be occupied.
    if (motion.boundFor === null) {
      this.leave('missed-dock');
      return;
    }
    orders.resumes = battery.planner.hasGained;
    battery.planner.undocked();
    if (motion.report.place === 'away' || motion.driven.do !== 'approach') this.missed();
    else {
      motion.slipped(this.nowMs);
      if (orders.resumes) this.beginApproach();
    }
  }

  /** Starts the approach timeout. Called when the body receives the command. */
  beginApproach(): void {
    const { motion, battery } = this.parts;
    const tripMs = battery.planner.tripMs(motion.report.reachMs?.[this.pad!]);
    motion.deadline.beginApproach(tripMs, this.nowMs);
  }

  private missed(): void {
    const { motion } = this.parts;
    const next = motion.missed();
    if (next === 'again') motion.approach(this.pad!);
    else this.giveUpDocking(next === 'give-up-and-tell');
  }

  private giveUpDocking(isAlarming: boolean): void {
    const { alarms, battery } = this.parts;
    if (isAlarming) alarms.cannotDock(this.pad!);
    battery.planner.noteFailedApproach(this.pad!, this.nowMs);
    this.leave('missed-dock');
  }

  /**
   * Handles a body that docks or leaves its work without a turn. Returns whether that is the case.
   */
  private handleStray(): boolean {
    const { motion, battery, occupancy, graceMs } = this.parts;
    const { place } = motion.report;
    const isDocked = place === 'docked';
    const before = this.stray;
    // A waiting robot is allowed to move toward the pad.
    const blocks = isDocked || (place === 'leaving' && occupancy.isOnPad);
    const strays = blocks
      ? motion.isFree || this.isWaiting
      : motion.phase === 'working' && place !== 'away';
    if (!strays) {
      this.stray = null;
      if (before?.isDocked && this.isWaiting) this.giveUp();
      return false;
    }
    if (before?.isDocked !== isDocked) this.stray = { isDocked, untilMs: this.nowMs + graceMs };
    const pad = this.request.claimablePad(this.nowMs);
    if (isDocked) motion.stop();
    const mustPark = !isDocked && (battery.isUnknown || battery.isCritical);
    if (mustPark || this.nowMs >= this.stray!.untilMs) this.sendOff();
    else if (pad !== null) this.request.claim(pad);
    return true;
  }

  private sendOff(): void {
    const { motion, alarms, orders } = this.parts;
    this.stray = null;
    if (motion.report.place === 'docked') alarms.hasNoTurn(this.blockedPad);
    if (this.inside) this.reason = 'pad-occupied';
    else this.request.cancel();
    // Docking shows that the robot, or the operator who put it there, wants a charge.
    orders.resumes = !orders.held && motion.report.place !== 'leaving';
    motion.vacate();
  }

  /** Handles an overdue `leave`. A body that stays docked without a lease may as well charge. */
  private handleOverdueLeave(): void {
    const { motion, alarms } = this.parts;
    // The body is not yet known to be clear, and may still turn up on a pad.
    if (motion.report.place === 'away') {
      motion.deadline.dueMs = this.nowMs + motion.deadline.limitMs;
      return;
    }
    alarms.doesNotLeave(this.blockedPad);
    const hasRefused = motion.deadline.repeats % 2 === 1 && this.reason !== 'released';
    const pad = hasRefused && !this.inside ? this.request.claimablePad(this.nowMs) : null;
    if (pad === null) motion.repeatLeave();
    else {
      motion.deadline.repeats += 1;
      this.request.cancel();
      this.request.claim(pad);
    }
  }

  private get blockedPad(): PadIndex | null {
    const { occupancy, motion } = this.parts;
    return occupancy.pad ?? motion.boundFor;
  }

  private giveUp(): void {
    this.workOrPark();
    this.request.cancel();
  }

  private arrive(): void {
    const { motion, battery, alarms, orders } = this.parts;
    alarms.docked();
    alarms.blocksNothing();
    battery.planner.docked(motion.report, this.pad!, this.nowMs);
    motion.docked(this.nowMs);
    orders.resumes = false;
    this.announceUse();
  }

  private announceUse(): void {
    const { use } = this.parts.battery.turn;
    this.announcedUse = use;
    this.parts.submit({ type: 'docked', pad: this.pad!, use });
  }

  /** Leaves the pad, or aborts the approach. */
  leave(reason: LeaveReason): void {
    const { motion, orders } = this.parts;
    if (!motion.isAtPad) return;
    this.endVisit(reason);
    orders.commanded = false;
    motion.leave(this.nowMs);
  }

  /** Withdraws a `charge` command. Returns false if the robot needs its turn anyway. */
  withdraw(): boolean {
    const { motion, orders, battery } = this.parts;
    orders.commanded = false;
    // A robot on hold waits only because of the command.
    const mayContinue = motion.isAtPad || (this.isWaiting && !orders.held);
    if (mayContinue && this.request.isNeeded) {
      battery.turn.purpose = 'needed';
      return false;
    }
    if (this.isWaiting) this.giveUp();
    else this.leave('released');
    return true;
  }

  /** A needed visit resumes if an external or transient cause ended it, or if it had begun. */
  private endVisit(reason: LeaveReason): void {
    const { orders, battery } = this.parts;
    const hadBegun = orders.resumes || battery.planner.hasGained;
    this.reason = reason;
    const isCutShort = RESUMED.has(reason) || (!PLANNED.has(reason) && hadBegun);
    orders.resumes = isCutShort && !battery.turn.isTopUp;
    battery.planner.undocked();
  }

  private left(): void {
    // The command to work says whether this visit has met the program's need.
    this.parts.battery.turn.end(this.parts.motion.report);
    this.workOrPark();
    this.release();
  }

  private release(): void {
    const { orders, battery, motion, submit } = this.parts;
    const { pad, inside, reason, request } = this;
    request.pad = null;
    this.inside = false;
    this.reason = 'done';
    motion.cleared();
    const mayAsk = motion.isFree && !orders.keepOff && !battery.isUnknown && !battery.isFull;
    const isInterrupted = reason === 'not-renewed' || reason === 'pad-occupied';
    const resumes = inside && mayAsk && isInterrupted && !battery.turn.isTopUp && !battery.isBusy;
    if (inside && pad !== null) submit({ type: 'leave', pad, reason, resumes });
    if (motion.isFree) request.begin(this.nowMs, resumes ? pad : null);
  }

  /** Works, or parks if the battery is critical or its level is unknown. */
  private workOrPark(): void {
    const { motion, battery } = this.parts;
    const phase = battery.isCritical || battery.isUnknown ? 'parked' : 'working';
    if (motion.phase !== phase) motion.enterPhase(phase);
    if (phase === 'parked') motion.park();
    else motion.work(battery.ready);
  }

  /** Continues without a request for a pad. */
  private continueWithoutPad(): void {
    const { battery, orders } = this.parts;
    const retries = !orders.held && battery.planner.nextTryMs(this.nowMs) !== null;
    this.workOrPark();
    battery.alarmIfCritical(retries ? 'will retry charging after a pause' : 'needs help');
  }

  /** The body has reported a fault. */
  fail(): void {
    const { motion, battery } = this.parts;
    if (motion.phase === 'approaching') battery.planner.noteFailedApproach(this.pad!, this.nowMs);
    if (motion.isAtPad) this.endVisit('fault');
    motion.fail(this.nowMs);
  }

  /** The fault has cleared. A charge that it interrupted continues without undocking. */
  recover(): void {
    const { motion, occupancy, orders } = this.parts;
    const isDocked = motion.report.place === 'docked';
    const hasTurn = this.inside && !this.mustLeave && occupancy.pad === this.pad;
    if (isDocked && hasTurn && this.reason === 'fault' && orders.stopping === null) this.arrive();
    else if (!motion.isClear(this.nowMs)) motion.vacate();
    else this.left();
  }

  /** Stops the role. A pad that the body is still on is not released. */
  finish(): void {
    const { submit, emit, orders } = this.parts;
    if (this.finished) return;
    this.finished = true;
    submit({ type: 'stop', reason: orders.stopping ?? 'stopped' });
    emit({ do: 'finished' });
  }
}
