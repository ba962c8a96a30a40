/** A robot's request for a pad: which pad, with what urgency, and what to do while waiting. */
import type { Member, MemberInput, PadIndex, Urgency } from '../protocol/index.ts';
import type { Occupancy } from './occupancy.ts';
import type { StandingOrders } from './orders.ts';
import type { RobotBattery } from './robot-battery.ts';
import type { RobotMotion } from './robot-motion.ts';

export interface RequestParts {
  readonly member: Member;
  readonly battery: RobotBattery;
  readonly motion: RobotMotion;
  readonly occupancy: Occupancy;
  readonly orders: StandingOrders;
  /** Passes an input to the protocol and handles the outputs. */
  readonly submit: (input: MemberInput) => void;
}

export class PadRequest {
  /** The pad that the robot has requested or has been granted. */
  pad: PadIndex | null = null;
  /** A second requested pad. The robot stays in both queues until either grants its turn. */
  private other: PadIndex | null = null;
  private urgency: Urgency = 0;
  private readonly parts: RequestParts;

  constructor(parts: RequestParts) {
    this.parts = parts;
  }

  /**
   * Requests a pad if the battery or an operator calls for it, and returns whether it did. `kept`
   * is a pad at which the robot still has its turn.
   */
  begin(nowMs: number, kept: PadIndex | null = null): boolean {
    const { battery, orders, member, motion } = this.parts;
    if (orders.keepOff || battery.isUnknown) return false;
    if (battery.isFull) orders.resumes = false;
    if (kept !== null) this.pad = kept;
    else if (orders.commanded) this.pad = battery.bestPad(member, () => false);
    else this.pad = battery.padToRequest(member, nowMs, orders.resumes);
    if (this.pad === null) return false;
    motion.enterPhase('requesting');
    battery.noteRequest();
    this.prepare(nowMs);
    this.sendRequests();
    return true;
  }

  /** The pad under the body, if it is known and the robot could charge there. */
  claimablePad(nowMs: number): PadIndex | null {
    const { motion, orders, battery, member, occupancy } = this.parts;
    const { pad } = occupancy;
    if (pad === null || motion.report.place !== 'docked' || orders.stopping !== null) return null;
    if (battery.isUnknown || battery.isFull || member.isTurnedAway(pad)) return null;
    return battery.planner.isBackingOff(pad, nowMs) ? null : pad;
  }

  /** Requests only the pad that the body is already on. */
  claim(pad: PadIndex): void {
    this.dropOther();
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
    if (!orders.commanded && !orders.resumes && battery.shouldWithdraw(member)) return false;
    if (battery.shouldMove(member, this.pad!, nowMs)) return this.move();
    this.prepare(nowMs);
    battery.alarmIfCritical(`waits for ${member.padId(this.pad!)}`);
    if (battery.isMoreUrgentThan(this.urgency)) this.sendRequests();
    if (this.other !== null) return true;
    this.other = battery.betterPad(member, this.pad!, nowMs);
    if (this.other !== null) this.sendRequests(this.urgency);
    return true;
  }

  /** Makes the pad that granted the turn the current one. */
  granted(pad: PadIndex): void {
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

  private sendRequests(urgency = this.parts.battery.urgency): void {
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

  /** A robot that requested early keeps working until its battery is low or it must move closer. */
  private prepare(nowMs: number): void {
    const { battery, member, motion, orders } = this.parts;
    const pad = this.pad!;
    // Between two visits, the queue position is briefly unknown.
    if (motion.waitsFor(pad) && !member.pads[pad]!.view.inside) return;
    if (
      orders.commanded ||
      !battery.isAboveRequestLevel ||
      battery.shouldComeNear(member, pad, nowMs)
    )
      motion.wait(pad, member.lines.before(pad));
  }
}
