/**
 * What a point that flows into the battery adds to its level.
 *
 * Between two known levels, what went in must match what came out, which measures charging losses
 * and the sensor's offset together. The result is discounted as the last known level ages. The
 * count thus drifts low rather than high, until a charge runs far enough to reveal the level again.
 */

/** The discount until the yield is measured, and the largest afterwards. */
const MAX_DISCOUNT = 0.3;
/**
 * Without losses, the discount covers only the sensor's offset. Until a level is known, the top of
 * a charge is stretched instead, so that the charge reaches its end.
 */
const LOSSLESS = { discount: 0.08, topPercent: 75, topDiscount: 0.55 };
/** The discount per point charged since the last known level: 10 points in 8 half charges. */
const DISCOUNT_PER_POINT = 1 / 7000;
/** A measurement needs a discharge of this many points, and fades over this many charged points. */
const MIN_POINTS = 15;
const FADE_POINTS = 300;
/** The error of two known levels, which matters less as measurements add up. */
const ERROR_POINTS = 4;
/** A result beyond this factor from 1 comes from a charge that the sensor did not see. */
const MAX_FACTOR = 3;

export class ChargeYield {
  /** The last known level, and the points that have flowed since. */
  private since: { readonly percent: number; charged: number; used: number } | null = null;
  private charged = 0;
  private gained = 0;

  /** The best estimate, without the discount. */
  get measured(): number {
    return this.charged > 0 ? this.gained / this.charged : 1;
  }

  /**
   * Records a flow, positive into the battery, and returns the change of the level. Pass the
   * `losslessLevel` of a battery that stores nearly all of its charge.
   */
  count(points: number, isFromCharger: boolean, losslessLevel: number | null): number {
    const { since } = this;
    if (!isFromCharger) {
      if (since !== null) since.used -= points;
      return points;
    }
    if (since !== null) since.charged += points;
    return points * this.measured * (1 - this.discount(losslessLevel));
  }

  private discount(losslessLevel: number | null): number {
    const { since } = this;
    if (since === null) {
      if (losslessLevel === null) return MAX_DISCOUNT;
      return losslessLevel < LOSSLESS.topPercent ? 0 : LOSSLESS.topDiscount;
    }
    const unmeasured = losslessLevel === null ? MAX_DISCOUNT : LOSSLESS.discount;
    const error = this.charged === 0 ? unmeasured : ERROR_POINTS / this.gained;
    return Math.min(MAX_DISCOUNT, error + since.charged * DISCOUNT_PER_POINT);
  }

  noteLevel(percent: number, scale: number): void {
    const { since } = this;
    this.since = { percent, charged: 0, used: 0 };
    if (since === null || since.used < MIN_POINTS) return;
    const gained = (percent - since.percent) / scale + since.used;
    if (gained >= MAX_FACTOR * since.charged || gained <= since.charged / MAX_FACTOR) return;
    const kept = Math.exp(-since.charged / FADE_POINTS);
    this.charged = kept * this.charged + since.charged;
    this.gained = kept * this.gained + gained;
  }

  /** The count was interrupted, or the battery was swapped. */
  forgetLevel(): void {
    this.since = null;
  }
}
