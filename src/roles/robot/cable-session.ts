/** Follows one charge away from the pads, and decides from the battery level when it is over. */

import type { Estimator, Mark } from '../battery/estimator.ts';
import { JUMP, LOAD_SETTLES, SUDDEN } from '../battery/gauge.ts';
import type { BodyReport } from '../body.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** A cable adds this many points beyond the gauge's uncertainty, at a rate that fills a battery in 12 hours. */
const RISE = { points: 2, pointMs: 7 * 60_000 } as const;
/** The loss that refutes a cable. A charger lets a battery that it has filled sink a little. */
const LOSS_POINTS = 10;
/** Within this many points of the battery's limit, a charger slows down, and then switches off. */
const FULL_POINTS = 5;
/** A current that ends within this time came from braking, and has filled no battery. */
const BRIEF_SETTLES = 5;

export class CableSession {
  readonly sinceMs: number;
  /** The sensor shows that the current has ended soon after it began. */
  wasBrief = false;
  /** The level once the battery has recovered from its load; null while the gauge is silent. */
  private from: Mark | null = null;
  private peak = 0;
  private percent = 0;
  /** The level before the last fall began, and until when that fall may still turn out to be quick. */
  private drop = { from: 0, untilMs: Number.NEGATIVE_INFINITY };
  private offSinceMs = NEVER;
  /** The level has risen, has no room to, or has followed a charger's voltage. */
  private isConfirmed = false;
  private readonly estimator: Estimator;
  private readonly settleMs: number;

  constructor(estimator: Estimator, settleMs: number, nowMs: number) {
    this.estimator = estimator;
    this.settleMs = settleMs;
    this.sinceMs = nowMs;
  }

  private get loadMs(): number {
    return LOAD_SETTLES * this.settleMs;
  }

  private get isFull(): boolean {
    return this.peak >= (this.estimator.limit ?? 100) - FULL_POINTS;
  }

  update({ charging, paused, batteryPercent: percent }: BodyReport, nowMs: number): void {
    this.offSinceMs = charging || paused ? NEVER : Math.min(this.offSinceMs, nowMs);
    this.wasBrief =
      charging === false && this.offSinceMs < this.sinceMs + BRIEF_SETTLES * this.settleMs;
    if (percent === null) return;
    const { gauge, uncertainty } = this.estimator;
    const fall = this.percent - percent;
    this.percent = percent;
    if (!this.from || nowMs <= this.sinceMs + this.loadMs) {
      // Only a real charger lifts a voltage this far, and the reading may sink from there.
      this.isConfirmed ||= this.from !== null && -fall >= 2 * JUMP && -fall > gauge.step;
      this.from = { percent, atMs: nowMs };
      this.peak = percent;
    } else if (fall > 0) this.noteFall(fall, nowMs);
    this.peak = Math.max(this.peak, percent);
    this.isConfirmed ||= this.isFull || this.peak - this.from.percent >= RISE.points + uncertainty;
  }

  /** A gauge that follows the voltage falls quickly when the charger slows down, which is no loss. */
  private noteFall(fall: number, nowMs: number): void {
    const { gauge } = this.estimator;
    const suddenPoints = Math.max(SUDDEN, gauge.seenStep);
    const continues = nowMs < this.drop.untilMs;
    if (!continues || this.isConfirmed)
      this.drop = { from: this.percent + fall, untilMs: nowMs + this.loadMs };
    const dropped = this.drop.from - this.percent;
    const isQuick = this.isConfirmed
      ? continues || dropped > suddenPoints
      : dropped > suddenPoints + 2 * gauge.noise;
    if (!isQuick || this.offSinceMs !== NEVER) return;
    this.isConfirmed = true;
    this.peak -= dropped;
    this.drop = { from: this.percent, untilMs: nowMs + this.loadMs };
  }

  /** When the robot counts as unplugged, unless its report changes. */
  endMs({ charging, paused }: BodyReport): number {
    const { sinceMs, from, offSinceMs, settleMs } = this;
    const { uncertainty, gauge } = this.estimator;
    const lost = this.peak - this.percent - 2 * gauge.noise;
    if (offSinceMs !== NEVER) {
      // Without current or a reading, only a falling level shows that the cable is gone.
      const isUnclear = charging === null || (this.isFull && !this.wasBrief);
      return isUnclear && lost < 1 ? NEVER : offSinceMs + settleMs;
    }
    if (lost >= LOSS_POINTS) return sinceMs;
    if (this.isConfirmed || !from) return NEVER;
    return paused ? NEVER : from.atMs + (RISE.points + 2 * uncertainty - 1) * RISE.pointMs;
  }
}
