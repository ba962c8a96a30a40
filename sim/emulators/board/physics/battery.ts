/**
 * A lithium battery. Its resting voltage follows a curve of its charge, and current shifts that
 * voltage through the internal resistance.
 *
 * The curve is that of a common Li-ion cell, scaled to the empty and full voltages in the board
 * file. It is steep near empty and flat in the middle, which exposes a gauge that assumes a
 * straight line.
 */

export interface BatterySpec {
  /** The resting voltages when empty and when full. */
  readonly emptyVolts: number;
  readonly fullVolts: number;
  readonly capacityAh: number;
}

/** For each charge, the fraction of the range from empty to full voltage. */
const CURVE: readonly (readonly [charge: number, rise: number])[] = [
  [0, 0],
  [0.05, 0.26],
  [0.1, 0.37],
  [0.2, 0.45],
  [0.3, 0.51],
  [0.4, 0.56],
  [0.5, 0.62],
  [0.6, 0.7],
  [0.7, 0.78],
  [0.8, 0.85],
  [0.9, 0.93],
  [1, 1],
];

/** The internal resistance of a 1 Ah pack. It is inversely proportional to capacity. */
const OHM_AMP_HOURS = 0.18;

const MS_PER_HOUR = 3_600_000;

export class Battery {
  readonly spec: BatterySpec;
  readonly ohms: number;
  /** 0 to 1. */
  charge: number;

  constructor(spec: BatterySpec, charge: number) {
    this.spec = spec;
    this.ohms = OHM_AMP_HOURS / spec.capacityAh;
    this.charge = Math.min(1, Math.max(0, charge));
  }

  /** The voltage at zero current. */
  get restingVolts(): number {
    const { emptyVolts, fullVolts } = this.spec;
    return emptyVolts + (fullVolts - emptyVolts) * rise(this.charge);
  }

  /** The terminal voltage at a current. Positive current charges the battery. */
  volts(amps: number): number {
    return this.restingVolts + amps * this.ohms;
  }

  /** Applies a current for `ms` of battery time. Returns the change in ampere hours. */
  flow(amps: number, ms: number): number {
    const { capacityAh } = this.spec;
    const before = this.charge;
    this.charge = Math.min(1, Math.max(0, before + (amps * ms) / MS_PER_HOUR / capacityAh));
    return (this.charge - before) * capacityAh;
  }
}

function rise(charge: number): number {
  const after = CURVE.findIndex(([from]) => from > charge);
  if (after === -1) return 1;
  const [left, low] = CURVE[after - 1]!;
  const [right, high] = CURVE[after]!;
  return low + ((high - low) * (charge - left)) / (right - left);
}
