/** Notices that a charge has begun, which shows that the robot is on a pad or a cable. */
import type { BodyReport } from '../body.ts';
import { SETTLE_MS } from '../charging/levels.ts';

/** A fraction of `settleMs`. Braking can make a driver report charging for a moment. */
const STEADY_SHARE = 2 / 3;
/** A battery that loses this much is not charging, whatever its driver reports. */
const REFUTING_DROP_PERCENT = 5;

export type Charge = 'no' | 'started' | 'steady';

export class ChargeDetector {
  private start: { readonly atMs: number; readonly percent: number } | null = null;
  private isStale = false;
  private readonly steadyMs: number;

  constructor(settleMs = SETTLE_MS) {
    this.steadyMs = STEADY_SHARE * settleMs;
  }

  /** Infinite without a charge. */
  get steadyAtMs(): number {
    return (this.start?.atMs ?? Number.POSITIVE_INFINITY) + this.steadyMs;
  }

  /** Called on undocking. A lagging or stuck "charging" counts only after a "not charging". */
  reset(): void {
    this.start = null;
    this.isStale = true;
  }

  update(
    { charging, batteryPercent }: Pick<BodyReport, 'charging' | 'batteryPercent'>,
    nowMs: number,
  ): Charge {
    if (this.start && this.start.percent - (batteryPercent ?? 100) >= REFUTING_DROP_PERCENT)
      this.reset();
    if (charging === false) this.isStale = false;
    if (charging !== true || this.isStale) {
      this.start = null;
      return 'no';
    }
    this.start ??= { atMs: nowMs, percent: batteryPercent ?? 0 };
    return nowMs >= this.steadyAtMs ? 'steady' : 'started';
  }
}
