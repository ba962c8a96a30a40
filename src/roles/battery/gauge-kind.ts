/**
 * Tells a gauge that follows the voltage from a fuel gauge. Unless that is stated, its rise on a pad
 * looks like a recalibration until the reading falls back, so the first charge ends early.
 */

import type { GaugeKindName, StatedBattery } from '../charging/levels.ts';
import type { ChargeTimer } from './charge-timer.ts';
import type { BatteryFacts } from './facts.ts';
import { type Gauge, JUMP, SAME_LEVEL, SUDDEN } from './gauge.ts';
import type { Learned } from './learned.ts';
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
  sags: number;
  private fromBody: GaugeKindName | undefined;
  private readonly stated: StatedBattery;
  private readonly gauge: Gauge;
  private readonly settleMs: number;

  constructor(gauge: Gauge, settleMs: number, stated: StatedBattery, learned?: Learned) {
    this.gauge = gauge;
    this.settleMs = settleMs;
    this.stated = stated;
    this.offset = learned?.offset ?? null;
    this.sags = learned?.sags ?? 0;
  }

  /** Null while it is unknown. */
  get name(): GaugeKindName | null {
    const { stated, fromBody, offset } = this;
    const told = stated.gauge ?? (stated.chargeMs || fromBody === 'fuel' ? fromBody : null);
    return told ?? (offset === null ? null : offset > 0 ? 'voltage' : 'fuel');
  }

  get facts(): BatteryFacts {
    const gauge = this.name ?? this.fromBody;
    const gaugeFrom = this.stated.gauge ? 'file' : gauge === this.fromBody ? 'body' : 'learned';
    return gauge ? { gauge, gaugeFrom } : {};
  }

  /** Without a settling time, every reading counts as it is. */
  get followsVoltage(): boolean {
    return this.name === 'voltage' && this.settleMs > 0;
  }

  /** How far a charger lifts the reading. */
  get lift(): number {
    return this.name === 'voltage' ? this.offset || SUDDEN : 0;
  }

  get isSagging(): boolean {
    if (this.name !== null) return this.followsVoltage && this.sags >= 1;
    // A level that only jumps is set by hand.
    return this.sags >= PROVING_SAGS && this.gauge.maxStep < SUDDEN;
  }

  /** A test program may compute a voltage too, and must not wait for the timer of a real battery. */
  noteBody(name: GaugeKindName | undefined, { isReal }: Pick<Fall, 'isReal'>): void {
    // A program that restarts says nothing for a moment.
    this.fromBody = name ?? this.fromBody;
    if (name === 'voltage' && isReal) this.offset ??= SUDDEN;
  }

  noteSag(): void {
    this.sags = Math.min(this.sags + 1, PROVING_SAGS);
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

  learnAfterCharge(
    { charge, mirrorsRise, recovery }: Settling,
    { to, isReal, hasLevelled }: Fall,
  ): void {
    const { step, noise } = this.gauge;
    const { from, peak, sudden, hasSlowed, hasClimbed, hasPlateau } = charge;
    const drop = Math.round(peak - to);
    // A full battery takes little current, so its reading drops far less than it rose.
    const minDrop = isReal && sudden >= JUMP ? SAME_LEVEL : SUDDEN + 2 * noise;
    const hasSagged = isReal && step === 1 && this.sags >= PROVING_SAGS;
    const hasDropped = hasSagged || (drop >= minDrop && drop > step);
    const isShaped = hasLevelled || charge.hasTapered || (hasSlowed && (hasClimbed || hasPlateau));
    // A robot whose sag sends it straight back to the queue never works long enough to seem real.
    const hasRecovered = recovery >= SAME_LEVEL + 2 * noise;
    const mayBeFast = !isReal && !hasRecovered && (charge.jumps > 2 || !isShaped);
    const wasBelievable =
      (!this.offset && this.fromBody !== 'voltage') || (drop < SAME_LEVEL && sudden < SUDDEN);
    if (hasDropped && mirrorsRise && !mayBeFast) this.offset = Math.max(drop, SUDDEN);
    else if (peak - from >= JUMP && wasBelievable) this.offset = 0;
  }
}
