/** Decides when `makeWay` runs: once after each drive, because it may move by a distance. */

import type { Spot } from '../../hardware/program/messages.ts';
import type { WayPermit, WayState } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';

/** A robot that queues for a free pad is called within this time, and need not move aside first. */
export const CALLED_WITHIN_MS = 500;
const TIMEOUT_MS = 120_000;
const CARRIED_METERS = 0.3;
const RETRY_MS = { first: 5000, max: 60_000 } as const;

interface WayPorts extends TimePorts {
  /** Resolves to whether the move ran to its end, and rejects if it has failed. */
  move(pad: string, isNext: () => boolean): Promise<boolean>;
  halt(): void;
  onState(state: WayState): void;
  logError(error: unknown): void;
}

export class Way {
  private readonly ports: WayPorts;
  /** Starts the next call, or ends an overdue one. */
  private readonly timer: Timer;
  private state: WayState = 'unmade';
  private permit: WayPermit<string> = {};
  private call: symbol | null = null;
  /** The program has asked whether it is next, so its resting place may depend on that. */
  private linesUp = false;
  /** The pad at which the robot was next when the last call began. */
  private calledFor: string | undefined;
  private madeAt: Spot | null = null;
  private failures = 0;
  private retryAtMs = Number.NEGATIVE_INFINITY;

  constructor(ports: WayPorts) {
    this.ports = ports;
    this.timer = ports.makeTimer(() => (this.call ? this.timeOut() : void this.run()));
  }

  get isMoving(): boolean {
    return this.call !== null;
  }

  /** The first attempt is due or running. A robot that has failed may work between its retries. */
  get isBusy(): boolean {
    return this.isMoving || (this.permit.makeWay !== undefined && this.state === 'unmade');
  }

  private get nextAt(): string | undefined {
    return this.permit.next && this.permit.makeWay;
  }

  /** Makes way after `delayMs`, if the permit allows it and that is still necessary. */
  follow(permit: WayPermit<string>, delayMs = 0): void {
    this.permit = permit;
    const isAllowed = permit.makeWay !== undefined;
    const isOutdated = this.linesUp && this.calledFor !== this.nextAt;
    if (this.call && isAllowed && !isOutdated) return;
    this.interrupt();
    const atMs = this.ports.clock.nowMs() + delayMs;
    if (isAllowed && isOutdated) this.timer.set(atMs);
    else if (isAllowed && this.state !== 'made') this.timer.set(Math.max(atMs, this.retryAtMs));
  }

  /** The robot works, or drives to a pad or off one. */
  noteDrive(): void {
    this.follow({});
    this.settle('unmade');
  }

  /** A resting robot that has been carried or pushed may be in the way again. */
  notePosition(at: Spot): void {
    if (this.state !== 'made' || this.madeAt === null) this.madeAt = at;
    if (Math.hypot(at[0] - this.madeAt[0], at[1] - this.madeAt[1]) <= CARRIED_METERS) return;
    this.madeAt = at;
    this.setState('unmade');
    this.follow(this.permit);
  }

  private interrupt(): void {
    if (this.call) this.ports.halt();
    this.call = null;
    this.timer.set(null);
  }

  private async run(): Promise<void> {
    const call = Symbol();
    this.call = call;
    this.calledFor = this.nextAt;
    if (this.state === 'made') this.setState('unmade');
    this.timer.set(this.ports.clock.nowMs() + TIMEOUT_MS);
    try {
      const hasEnded = await this.ports.move(this.permit.makeWay!, () => this.askWhetherNext());
      if (this.call !== call) return;
      this.interrupt();
      if (hasEnded) this.settle('made');
    } catch (error) {
      if (this.call === call) this.fail(error);
    }
  }

  private askWhetherNext(): boolean {
    this.linesUp = true;
    this.calledFor = this.nextAt;
    return this.nextAt !== undefined;
  }

  private timeOut(): void {
    this.fail(`it has not returned after ${TIMEOUT_MS / 1000} s`);
  }

  private fail(error: unknown): void {
    this.interrupt();
    this.ports.logError(error);
    const pauseMs = Math.min(RETRY_MS.first * 2 ** this.failures++, RETRY_MS.max);
    this.retryAtMs = this.ports.clock.nowMs() + pauseMs;
    this.timer.set(this.retryAtMs);
    this.setState('failed');
  }

  private settle(state: WayState): void {
    this.failures = 0;
    this.retryAtMs = Number.NEGATIVE_INFINITY;
    this.setState(state);
  }

  private setState(state: WayState): void {
    if (state !== this.state) this.ports.onState(state);
    this.state = state;
  }
}
