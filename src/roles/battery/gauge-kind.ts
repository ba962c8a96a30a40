/**
 * Tells a gauge that follows the voltage from a fuel gauge. Its sudden rise on a pad looks like a
 * recalibration until the reading falls back, so the first charge ends early.
 */
import type { ChargeTimer } from './charge-timer.ts';
import { type Gauge, JUMP, SAME_LEVEL, SUDDEN } from './gauge.ts';
import type { Settling } from './settling.ts';

/** This many sags show that an unknown gauge follows the voltage. */
const PROVING_SAGS = 3;

interface Fall {
  readonly to: number;
  /** The battery is as slow as a real one, so it cannot move the reading suddenly. */
  readonly isReal: boolean;
  readonly hasLevelled: boolean;
}

export class GaugeKind {
  /** See `Learned`. */
  offset: number | null;
  private readonly gauge: Gauge;
  private readonly settleMs: number;

  constructor(gauge: Gauge, settleMs: number, offset: number | null = null) {
    this.gauge = gauge;
    this.settleMs = settleMs;
    this.offset = offset;
  }

  /** Without a settling time, every reading counts as it is. */
  get followsVoltage(): boolean {
    return !!this.offset && this.settleMs > 0;
  }

  get isSagging(): boolean {
    const count = Math.round(this.gauge.sags.count);
    if (this.offset !== null) return this.offset > 0 && count > 0;
    // A level that only jumps is set by hand.
    return count >= PROVING_SAGS && this.gauge.maxStep < SUDDEN;
  }

  /** The first step of a coarse gauge, up on the pad and down after it, looks like an offset. */
  ruleOutStep(): void {
    if (this.offset && this.offset <= this.gauge.step && !this.isSagging) this.offset = 0;
  }

  /** A charger's pause shows the offset before the robot has left. */
  learnOnPad({ peak, hasSlowed }: ChargeTimer): void {
    const { level, noise, maxStep } = this.gauge;
    const drop = peak - (level ?? peak);
    if (hasSlowed && drop >= SUDDEN + 2 * noise && maxStep < SUDDEN) this.offset ??= drop;
  }

  learnAfterCharge({ charge, mirrorsRise }: Settling, { to, isReal, hasLevelled }: Fall): void {
    const { step, noise, sags } = this.gauge;
    const { from, peak, sudden, hasSlowed, hasClimbed, hasPlateau } = charge;
    const drop = Math.round(peak - to);
    // A full battery takes little current, so its reading drops far less than it rose.
    const minDrop = isReal && sudden >= JUMP ? SAME_LEVEL : SUDDEN + 2 * noise;
    const hasSagged = isReal && step === 1 && sags.count >= PROVING_SAGS;
    const hasDropped = hasSagged || (drop >= minDrop && drop > step);
    const isShaped = hasLevelled || (hasSlowed && (hasClimbed || hasPlateau));
    const mayBeFast = !isReal && (charge.jumps > 2 || !isShaped);
    const wasBelievable = !this.offset || (drop < SAME_LEVEL && sudden < SUDDEN);
    if (hasDropped && mirrorsRise && !mayBeFast) this.offset = Math.max(drop, SUDDEN);
    else if (peak - from >= JUMP && wasBelievable) this.offset = 0;
  }
}
