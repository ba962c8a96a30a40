/**
 * Learns the battery's internal resistance, which grows with age, from steps in the current.
 *
 * The terminal voltage differs from the resting voltage by current times resistance. In a fast
 * step, such as a motor start, the charge stays the same, so the voltage change gives the
 * resistance.
 */

export interface LoadPoint {
  readonly volts: number;
  /** Positive into the battery. */
  readonly amps: number;
  readonly atMs: number;
}

/** The maximum duration of a step. In a slower change, the charge may have changed too. */
const STEP_MS = 600;
/** The smallest usable step, as a C-rate: 0.44 A for 2.2 Ah. */
const MIN_STEP_PER_AH = 0.2;
/** The weight of one step in the moving average. */
const WEIGHT = 0.2;
/** Typical ohms times Ah per volt: two 2.2 Ah cells in series have about 0.1 ohm. */
const TYPICAL = 0.025;
/** Plausible multiples of the typical value, for a pack that may have half its rated capacity. */
const LOWEST = 0.2;
const HIGHEST = 12;
/** Until a step is measured, the resistance may exceed the typical value by this multiple of it. */
const UNMEASURED = 2;

export class BatteryResistance {
  private readonly typicalOhms: number;
  private readonly minStepAmps: number;
  ohms: number;
  private steps = 0;
  private before: LoadPoint | null = null;

  constructor(battery: { readonly fullVolts: number; readonly capacityAh: number }) {
    this.typicalOhms = (TYPICAL * battery.fullVolts) / battery.capacityAh;
    this.minStepAmps = MIN_STEP_PER_AH * battery.capacityAh;
    this.ohms = this.typicalOhms;
  }

  /** How much more a lasting current may shift the voltage per amp, mainly through diffusion. */
  get unexplainedOhms(): number {
    return this.typicalOhms * (this.steps === 0 ? UNMEASURED : 1);
  }

  /** The voltage that the battery would have without its load. */
  restingVolts(point: LoadPoint): number {
    return point.volts - point.amps * this.ohms;
  }

  note(point: LoadPoint): void {
    const { before } = this;
    this.before = point;
    if (before === null || point.atMs - before.atMs > STEP_MS) return;
    const stepAmps = point.amps - before.amps;
    if (Math.abs(stepAmps) < this.minStepAmps) return;
    const ohms = (point.volts - before.volts) / stepAmps;
    // Voltage and current are not sampled together, so discard a step that only one of them saw.
    if (ohms < this.typicalOhms * LOWEST || ohms > this.typicalOhms * HIGHEST) return;
    this.steps += 1;
    this.ohms += Math.max(WEIGHT, 1 / this.steps) * (ohms - this.ohms);
  }
}
