/** A robot's request for a pad: which pad, with what urgency, and what to do while waiting. */
import type { Member, MemberInput, PadIndex, Urgency } from '../protocol/index.ts';
import { SETTLE_MS } from './charging/levels.ts';
import type { RequestReason } from './charging/request-timing.ts';
import type { Purpose } from './charging/turn-record.ts';
import type { Occupancy } from './occupancy.ts';
import type { StandingOrders } from './orders.ts';
import { PadChoice } from './pad-choice.ts';
import type { RobotBattery } from './robot-battery.ts';
import type { RobotMotion } from './robot-motion.ts';
import { TopUpTimer } from './top-up-timer.ts';

export interface RequestParts {
  readonly member: Member;
  readonly battery: RobotBattery;
  readonly motion: RobotMotion;
  readonly occupancy: Occupancy;
  readonly orders: StandingOrders;
  /** Passes an input to the protocol and handles the outputs. */
  readonly submit: (input: MemberInput) => void;
}

/** A program may change its mind about a needed charge this often before its requests are paced. */
const FREE_WITHDRAWALS = 3;
/** The pause after each further withdrawal, in multiples of `settleMs`. */
const PAUSE_SETTLES = 10;

export class PadRequest {
  /** The pad that the robot has requested or has been granted. */
  pad: PadIndex | null = null;
  /** A second requested pad. The robot stays in both queues until either grants its turn. */
  private other: PadIndex | null = null;
  private urgency: Urgency = 0;
  private reason: RequestReason = 'low';
  /** A command began the request, so `reason` does not describe the battery. */
  private isOrdered = false;
  /** Requests that the program's reports have withdrawn since the last turn. */
  private withdrawals = 0;
  private pausedUntilMs = Number.NEGATIVE_INFINITY;
  private readonly parts: RequestParts;
  private readonly choice: PadChoice;
  private readonly topUp: TopUpTimer;

  constructor(parts: RequestParts) {
    const { member, battery, motion } = parts;
    this.parts = parts;
    this.choice = new PadChoice(member, battery.planner, battery.levels, () => motion.report);
    this.topUp = new TopUpTimer(member, battery, this.choice);
  }

  get purpose(): Purpose {
    if (this.parts.orders.commanded) return 'ordered';
    return this.reason === 'top-up' ? 'top-up' : 'needed';
  }

  /** The battery or the next job needs the requested pad, with or without a command. */
  get isNeeded(): boolean {
    const { battery, orders } = this.parts;
    if (orders.resumes || (!this.isOrdered && this.reason !== 'top-up')) return true;
    const reason = battery.reasonToRequest(this.choice.ahead(this.pad!), true);
    return reason !== null && reason !== 'top-up';
  }

  /** The robot is looking for a spare pad, and a lease may expire without any frame. */
  get watchesPads(): boolean {
    return this.topUp.isRunning;
  }

  /** When `begin` may request a pad without new input; null for never. */
  dueMs(nowMs: number): number | null {
    const times = [
      this.parts.battery.planner.nextTryMs(nowMs),
      this.topUp.dueMs,
      this.pausedUntilMs,
    ];
    const later = times.filter((atMs): atMs is number => atMs !== null && atMs > nowMs);
    return later.length === 0 ? null : Math.min(...later);
  }

  /**
   * Requests a pad if the battery, the program or an operator calls for it, and returns whether it
   * did. `kept` is a pad at which the robot still has its turn.
   */
  begin(nowMs: number, kept: PadIndex | null = null): boolean {
    const { battery, orders, motion } = this.parts;
    if (orders.keepOff || battery.isUnknown) {
      this.topUp.reset();
      return false;
    }
    if (battery.isFull) orders.resumes = false;
    this.reason = 'low';
    this.isOrdered = orders.commanded;
    if (kept !== null) this.pad = kept;
    else if (orders.commanded) this.pad = this.choice.best(() => false);
    else this.pad = this.padToRequest(nowMs);
    if (this.pad === null) return false;
    this.topUp.reset();
    motion.enterPhase('requesting');
    battery.noteRequest();
    this.prepare(nowMs);
    this.sendRequests();
    return true;
  }

  /** The pad that the robot should request by itself, if any. Sets `reason`. */
  private padToRequest(nowMs: number): PadIndex | null {
    const { battery, orders, member } = this.parts;
    if (nowMs < this.pausedUntilMs && !battery.isCritical) return null;
    if (orders.resumes && !battery.isBusy) return this.choice.bestNow(nowMs);
    // If there is time even for the longest queue, skip the search for the shortest.
    let reason = battery.reasonToRequest(member.lines.maxAhead);
    const pad = reason === null || reason === 'top-up' ? null : this.choice.bestNow(nowMs);
    if (pad !== null) reason = battery.reasonToRequest(this.choice.ahead(pad));
    if (reason !== 'top-up') this.topUp.reset();
    if (reason === null) return null;
    this.reason = reason;
    return reason === 'top-up' ? this.topUp.pad(nowMs) : pad;
  }

  /** The pad under the body, if it is known and the robot could charge there. */
  claimablePad(nowMs: number): PadIndex | null {
    const { motion, orders, battery, member, occupancy } = this.parts;
    const { pad } = occupancy;
    if (pad === null || motion.report.place !== 'docked' || orders.stopping !== null) return null;
    // Many robots return to their dock when they are idle, and may then stand by there.
    const wantsPad = !battery.isFull || motion.report.activity === 'idle';
    if (battery.isUnknown || !wantsPad || member.isTurnedAway(pad)) return null;
    if (!this.choice.fits(pad)) return null;
    return battery.planner.isBackingOff(pad, nowMs) ? null : pad;
  }

  /** Requests only the pad that the body is already on. */
  claim(pad: PadIndex): void {
    this.dropOther();
    this.reason = 'low';
    if (this.pad === pad) return;
    this.cancel();
    this.pad = pad;
    this.parts.motion.enterPhase('requesting');
    this.sendRequests();
  }

  /** Updates the pending request. Returns false if it should be withdrawn. */
  wait(nowMs: number): boolean {
    const { battery, orders, member } = this.parts;
    if (orders.keepOff || battery.isUnknown) return false;
    if (!orders.commanded && !this.isStillWanted(nowMs)) return false;
    if (this.choice.shouldMove(this.pad!, nowMs)) return this.move();
    this.prepare(nowMs);
    battery.alarmIfCritical(`is waiting for ${member.padId(this.pad!)}`);
    if (this.purpose === 'top-up') return true;
    if (battery.isMoreUrgentThan(this.urgency)) this.sendRequests();
    if (this.other !== null) return true;
    this.other = this.choice.better(this.pad!, nowMs);
    if (this.other !== null) this.sendRequests(this.urgency);
    return true;
  }

  /** Updates the reason for the request. An early request stays even if the forecast improves. */
  private isStillWanted(nowMs: number): boolean {
    const { battery, orders, member } = this.parts;
    const { reason: before, choice, pad } = this;
    const now = battery.reasonToRequest(choice.ahead(pad!), true);
    const isNeeded = now === 'low' || now === 'job' || (now === 'early' && before !== 'job');
    if (isNeeded) this.reason = now;
    if (before === 'top-up' && !isNeeded) {
      if (now === null) battery.turn.noteShortTopUp();
      return now !== null && !choice.holdsUpOthers(pad!);
    }
    if (!isNeeded && (battery.isBusy || before === 'job')) {
      this.withdrawals += 1;
      const pauseMs = PAUSE_SETTLES * (battery.levels.settleMs ?? SETTLE_MS);
      if (this.withdrawals > FREE_WITHDRAWALS) this.pausedUntilMs = nowMs + pauseMs;
      return false;
    }
    return orders.resumes || !battery.shouldWithdraw(member);
  }

  /** Makes the pad that granted the turn the current one. */
  granted(pad: PadIndex): void {
    this.withdrawals = 0;
    if (pad === this.other) this.swap();
  }

  cancel(): void {
    const { pad } = this;
    this.pad = null;
    if (pad !== null) this.parts.submit({ type: 'cancel', pad });
  }

  dropOther(): void {
    const pad = this.other;
    this.other = null;
    if (pad !== null) this.parts.submit({ type: 'cancel', pad });
  }

  private sendRequests(wanted = this.parts.battery.urgency): void {
    const urgency = this.purpose === 'top-up' ? 0 : wanted;
    this.urgency = urgency;
    for (const pad of [this.pad, this.other])
      if (pad !== null) this.parts.submit({ type: 'want', pad, urgency });
  }

  /** Drops an unusable pad in favor of the second request. Returns false if there is none. */
  private move(): boolean {
    if (this.other === null) return false;
    this.swap();
    this.dropOther();
    return true;
  }

  private swap(): void {
    [this.pad, this.other] = [this.other, this.pad];
  }

  /** Tells the body to wait, or lets it keep working. */
  private prepare(nowMs: number): void {
    const { battery, member, motion } = this.parts;
    const pad = this.pad!;
    // Between two visits, the queue position is briefly unknown.
    if (motion.waitsFor(pad) && !member.pads[pad]!.view.inside) return;
    if (this.mustWait(pad, nowMs)) motion.wait(pad, member.lines.before(pad));
    else if (motion.driven.do === 'work') motion.work(battery.ready);
  }

  /** A robot that requested early keeps working until its battery is low or it must move closer. */
  private mustWait(pad: PadIndex, nowMs: number): boolean {
    const { battery, member, orders } = this.parts;
    if (orders.commanded || this.reason === 'job') return true;
    if (this.reason === 'top-up') return false;
    if (battery.isBusy) return this.reason === 'low';
    return !battery.isAboveRequestLevel || battery.shouldComeNear(member, pad, nowMs);
  }
}
