/** What a controller's contact sensor says about the robots in its occupancy record. */
import type { Context } from './context.ts';
import type { Docking } from './durable.ts';
import { dockingIntervalMs } from './occupancy-record.ts';
import type { PadIndex } from './roster.ts';

export class PadSensor {
  /** Something is on the contacts; null if the pad cannot tell. */
  contact: boolean | null = null;
  /** `contact` comes from a sensor that also detects a switched-off robot. */
  isFitted = false;
  /** When a robot that has left the contacts should be clear of the lane, or have reported again. */
  private clearAtMs = 0;
  private openedAtMs = 0;
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex) {
    this.context = context;
    this.pad = pad;
  }

  get isOpen(): boolean {
    return this.isFitted && this.contact === false;
  }

  get isClosed(): boolean {
    return this.isFitted && this.contact === true;
  }

  update(contact: boolean | null, isFitted: boolean): void {
    const { context, pad, isOpen: wasOpen } = this;
    this.contact = contact;
    this.isFitted = isFitted;
    if (wasOpen || !this.isOpen || !context.roster.pads[pad]!.waitUntilClear) return;
    this.openedAtMs = context.now;
    this.clearAtMs = context.now + dockingIntervalMs(context, pad);
    context.setTimer('sensor', context.now, pad);
  }

  /** Schedules the next question to a robot that has left the contacts; false once its time is up. */
  awaitAnswer(): boolean {
    const { context, pad, clearAtMs } = this;
    const { now, roundMs } = context;
    if (now >= clearAtMs) return false;
    const gapMs = Math.max(roundMs, (now - this.openedAtMs) / 2);
    context.setTimer('sensor', Math.min(clearAtMs, now + gapMs), pad);
    return true;
  }

  /** The sensor has felt this occupant, and no longer does. */
  hasLost({ isUnfelt }: Docking): boolean {
    return this.isOpen && !isUnfelt;
  }

  showsDeparture(occupant: Docking): boolean {
    return this.hasLost(occupant) && this.context.now >= this.clearAtMs;
  }
}
