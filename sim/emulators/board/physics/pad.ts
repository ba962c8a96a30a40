/**
 * A pad: a relay that connects the charger to the contacts, the relay's feedback contact, and a
 * sensor that detects a robot on the pad.
 */
import type { Supply } from './charger.ts';
import { Contact } from './contact.ts';
import { Relay } from './relay.ts';

export interface PadOptions {
  readonly id: string;
  /** The charger's current limit. */
  readonly limitAmps: number;
}

export class Pad {
  readonly id: string;
  readonly relay = new Relay();
  readonly feedback = new Contact();
  readonly contact = new Contact();
  /** Overrides the current while power is on: higher for a leak, lower for bad contacts. */
  forcedAmps: number | null = null;
  /** How often the relay has closed, and for how long in total. */
  closures = 0;
  closedMs = 0;
  private readonly limitAmps: number;
  private wasClosed = false;
  private atMs: number;

  constructor(options: PadOptions, nowMs: number) {
    this.id = options.id;
    this.limitAmps = options.limitAmps;
    this.atMs = nowMs;
  }

  /** The supply for a robot whose battery has this full voltage. Null while the relay is open. */
  supplyFor(fullVolts: number): Supply | null {
    if (!this.relay.isClosed) return null;
    return { volts: fullVolts, limitAmps: Math.min(this.limitAmps, this.forcedAmps ?? Infinity) };
  }

  /** The current through the contacts while a robot draws `takenAmps`. */
  amps(takenAmps: number): number {
    return this.relay.isClosed ? Math.max(takenAmps, this.forcedAmps ?? 0) : 0;
  }

  get nextMs(): number {
    const { atMs } = this;
    return Math.min(this.relay.nextMs, this.feedback.nextMs(atMs), this.contact.nextMs(atMs));
  }

  /** Advances to a time no later than `nextMs`. */
  advance(toMs: number): void {
    if (this.wasClosed) this.closedMs += toMs - this.atMs;
    this.relay.advance(toMs);
    this.atMs = toMs;
    this.settle();
  }

  /** Propagates the relay's state, including an injected or cleared fault. */
  settle(): void {
    const { isClosed } = this.relay;
    this.feedback.touch(isClosed, this.atMs);
    if (isClosed && !this.wasClosed) this.closures += 1;
    this.wasClosed = isClosed;
  }
}
