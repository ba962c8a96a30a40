/**
 * Learns the capacity, which wear or an optimistic label sets apart from `capacityAh`.
 *
 * The voltage at the end of a discharge allows a range of capacities. The one nearest to the rating
 * is taken, so that an error of the curve does not spoil a correct rating.
 */

import type { Bounds } from './battery-bounds.ts';
import { approach } from './smoothing.ts';

/** A discharge of this many rated points outweighs the earlier ones. */
const LEARN_POINTS = 25;
/** A shorter discharge, or a smaller disagreement with the voltage, proves nothing. */
const MIN_POINTS = 8;
const MARGIN_POINTS = 6;
/** The learned capacity stays within this factor of the rating. */
const MAX_FACTOR = 3;

export class BatteryCapacity {
  /** The rated capacity divided by the learned one. */
  scale = 1;
  /** The same for charging. A high value would end charges early, so it rises only in `confirm`. */
  chargeScale = 1;
  private from: number | null = null;
  private used = 0;
  private target = 1;

  /** `points` are shares of the rated capacity, positive into the battery. */
  noteFlow(points: number): void {
    this.used -= points;
  }

  noteDischarging({ low, likelyHigh }: Bounds): void {
    const { from, used } = this;
    if (from === null || used < MIN_POINTS) return;
    const scale = Math.max(
      (from - likelyHigh - MARGIN_POINTS) / used,
      Math.min(1, (from - low) / used),
    );
    this.target = Math.min(MAX_FACTOR, Math.max(1 / MAX_FACTOR, scale));
  }

  noteCharging(percent: number): void {
    if (this.from !== null && this.used >= MIN_POINTS) {
      this.scale = approach(this.scale, this.target, this.used / LEARN_POINTS);
      this.chargeScale = Math.min(this.chargeScale, this.scale);
    }
    this.from = percent;
    this.used = 0;
  }

  /** The end of a charge has revealed the level. */
  confirm(): void {
    this.chargeScale = this.scale;
  }
}
