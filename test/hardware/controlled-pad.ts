/** A pad's body under its real controller, with a scripted robot that asks for leases. */

import type { Attempt, Fence, Message } from '../../src/protocol/index.ts';
import { LAN_TIMING, withDockedLease } from '../../src/radio/timing.ts';
import { PadController } from '../../src/roles/pad/pad.ts';
import type { RoleInput } from '../../src/roles/role.ts';
import type { PadUnderTest } from '../contracts/pad-body.ts';
import { fence, rosterOf, settled } from '../src/protocol/stage.ts';

export const TIMING = withDockedLease(LAN_TIMING);
export const RENEW_EVERY_MS = 10_000;
const STEP_MS = 100;
const FENCE = fence(5, 10);

export class ControlledPad {
  /** `admit`, `refuse contact`, `alarm REASON` and so on. */
  readonly events: string[] = [];
  private readonly pad: PadUnderTest;
  private readonly role: PadController;
  private reportsRead: number;
  private attempt = 0;
  private isDocked = false;

  /** Resolves when the quarantine is over. */
  static async start(pad: PadUnderTest): Promise<ControlledPad> {
    const controlled = new ControlledPad(pad);
    await controlled.pass(TIMING.leaseMs + STEP_MS);
    return controlled;
  }

  private constructor(pad: PadUnderTest) {
    const roster = rosterOf({});
    const config = { roster, timing: TIMING, self: 3, maxOvertakes: 4, undockMs: 0 };
    this.pad = pad;
    this.role = new PadController(config, settled(roster), 42, pad.body.report());
    this.reportsRead = pad.reports.length;
    this.step({ type: 'start', offPad: false, reason: 'start' });
  }

  /** The first robot is admitted, drives onto the contacts and gets the docked lease. */
  async dock(): Promise<void> {
    this.attempt = 1;
    this.enter(0, FENCE, { attempt: 1 });
    this.pad.hands!.setContact(true);
    await this.pass(500);
    this.isDocked = true;
    this.renew();
    await this.pass(500);
  }

  renew(): void {
    this.attempt += 1;
    this.enter(0, FENCE, { attempt: this.attempt, ...(this.isDocked && { isDocked: true }) });
  }

  /** Time passes, and the docked robot renews its lease. */
  async charge(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += RENEW_EVERY_MS) {
      await this.pass(RENEW_EVERY_MS);
      this.renew();
    }
  }

  /** The second robot asks for the pad, in a frame that also ends the lease of the first. */
  handOver(attempt = 1): void {
    this.enter(1, fence(5, 12), { attempt }, FENCE);
  }

  /** An operator has put a flat robot on the pad. */
  async wake(): Promise<void> {
    this.pad.hands!.setContact(true);
    await this.pass(500);
    this.step({ type: 'command', verb: 'charge', ticket: 1 });
    await this.pass(500);
  }

  async pass(ms: number): Promise<void> {
    const { pad, role } = this;
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      await pad.pass(STEP_MS);
      while (this.reportsRead < pad.reports.length)
        this.step({ type: 'pad-body', report: pad.reports[this.reportsRead++]! });
      if (pad.clock.nowMs() >= (role.nextDeadlineMs() ?? Number.POSITIVE_INFINITY))
        this.step({ type: 'tick' });
    }
  }

  private enter(from: number, asked: Fence, attempt: Attempt, released: Fence | null = null): void {
    const message: Message = { kind: 'enter', pad: 0, fence: asked, ...attempt, released };
    this.step({ type: 'message', from, boot: 1, sequence: 1, message, proven: true });
  }

  private step(input: RoleInput): void {
    for (const output of this.role.step(input, this.pad.clock.nowMs())) {
      if (output.do === 'pad-body') this.pad.body.command(output.command);
      if (output.do !== 'event') continue;
      const { event } = output;
      this.events.push('reason' in event ? `${event.event} ${event.reason}` : event.event);
    }
  }
}
