/** The true level of a battery that by default lasts 90 minutes at work and takes 30 minutes to charge. */

import { USUAL_PACE } from '../../../../src/roles/virtual-body.ts';
import type { Clock } from '../../../../src/runtime/ports.ts';

/** From the default `requestBelow` to the default `chargeTo`. */
const SPAN_PERCENT = 55;

export class Battery {
  private readonly clock: Clock;
  private readonly pace: typeof USUAL_PACE;
  private startPercent: number;
  private startMs: number;
  private percentPerMs = 0;

  constructor(clock: Clock, percent: number, pace = USUAL_PACE) {
    this.pace = pace;
    this.clock = clock;
    this.startPercent = percent;
    this.startMs = clock.nowMs();
  }

  get percent(): number {
    const flowed = this.percentPerMs * (this.clock.nowMs() - this.startMs);
    return Math.min(100, Math.max(0, this.startPercent + flowed));
  }

  use(isCharging: boolean, isActive: boolean): void {
    const { chargeMs, workMs, restShare } = this.pace;
    this.startPercent = this.percent;
    this.startMs = this.clock.nowMs();
    const drain = (isActive ? 1 : restShare) / workMs;
    this.percentPerMs = SPAN_PERCENT * (isCharging ? 1 / chargeMs : -drain);
  }
}
