/**
 * A battery voltage sensor and its faults.
 *
 * `stuck` repeats one reading exactly. `jumping` makes steps that no battery could. `off` has a
 * detached wire and reads almost zero.
 */

export type GaugeFault = 'stuck' | 'jumping' | 'off';

const JUMP_MS = 300;
/** Factors applied to the true voltage, in turn. */
const JUMPS: readonly number[] = [0.8, 1.15, 1, 0.7, 1.25];
const STRAY_VOLTS = 0.02;

export class Gauge {
  private broken: GaugeFault | null = null;
  private heldVolts = 0;

  /** A stuck sensor shows no noise either. */
  get isStuck(): boolean {
    return this.broken === 'stuck';
  }

  break(fault: GaugeFault | null, volts: number): void {
    this.broken = fault;
    this.heldVolts = volts;
  }

  shown(volts: number, nowMs: number): number {
    switch (this.broken) {
      case null:
        return volts;
      case 'stuck':
        return this.heldVolts;
      case 'off':
        return STRAY_VOLTS;
      case 'jumping':
        return volts * JUMPS[Math.floor(nowMs / JUMP_MS) % JUMPS.length]!;
    }
  }
}
