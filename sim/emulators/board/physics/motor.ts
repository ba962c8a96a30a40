/**
 * The current of a DC motor: low while it turns freely, and high while it starts or is stalled. A
 * current limit must therefore tolerate the inrush but trip on a stall.
 *
 * The speed is assumed to follow the voltage instantly.
 */

/** At full voltage. */
export const FREE_AMPS = 0.12;
export const STALL_AMPS = 2.2;
/** The time constant of the inrush current. */
export const START_MS = 40;
/** The inrush is considered over after this many time constants. */
const STARTS = 6;

export class Motor {
  /** From -1 (full reverse) to 1 (full forward). */
  power = 0;
  private sinceMs = Number.NEGATIVE_INFINITY;
  private isHeld = false;

  drive(power: number, nowMs: number): void {
    // Only a change of direction causes a new inrush.
    if (Math.sign(power) !== Math.sign(this.power)) this.sinceMs = nowMs;
    this.power = power;
  }

  /** Stalls or releases the motor. A release causes a new inrush. */
  hold(held: boolean, nowMs: number): void {
    if (held === this.isHeld) return;
    this.isHeld = held;
    if (!held) this.sinceMs = nowMs;
  }

  /** The current drawn, regardless of direction. */
  amps(nowMs: number): number {
    if (this.isHeld) return STALL_AMPS * Math.abs(this.power);
    const started = Math.exp(-(nowMs - this.sinceMs) / START_MS);
    return (FREE_AMPS + (STALL_AMPS - FREE_AMPS) * started) * Math.abs(this.power);
  }

  /** Whether the inrush current is still decaying. */
  isStarting(nowMs: number): boolean {
    return this.power !== 0 && !this.isHeld && nowMs - this.sinceMs < STARTS * START_MS;
  }
}
