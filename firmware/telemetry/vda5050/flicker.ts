/**
 * Detects a reading that keeps changing direction, such as a noisy battery gauge or a loose charge
 * contact. The feed publishes such a reading only with its other changes and its periodic state.
 */

/** A charge cycle reverses the battery level twice. */
const MAX_REVERSALS = 3;

export class FlickerDetector {
  private last: number | null = null;
  private direction = 0;
  private reversals = 0;
  private previousReversals = 0;

  /** Judged over this period and the previous one. */
  get isFlickering(): boolean {
    return this.reversals + this.previousReversals > MAX_REVERSALS;
  }

  observe(value: number): void {
    const direction = Math.sign(value - (this.last ?? value));
    this.last = value;
    if (direction === 0) return;
    if (direction === -this.direction) this.reversals += 1;
    this.direction = direction;
  }

  endPeriod(): void {
    this.previousReversals = this.reversals;
    this.reversals = 0;
  }
}
