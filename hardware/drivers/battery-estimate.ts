/**
 * Estimates the state of charge from voltage and current.
 *
 * Voltage is accurate at rest, but sags under load and rises while charging. Coulomb counting is
 * accurate over minutes, but drifts. So the count drives the estimate, and the voltage corrects it:
 * very slowly under load, faster at rest, and quickly at both ends or when the two are far apart.
 *
 * Without a current sensor only the voltage is used, and it is ignored while Roost runs the motors.
 * Other loads then make the estimate too low, and the charger too high.
 */

import type { BatteryBoard } from '../board/board.ts';
import { percentOfVolts } from './battery-curve.ts';
import { BatteryResistance } from './battery-resistance.ts';
import { CoulombCounter, MAX_GAP_MS } from './coulomb.ts';

interface BatterySample {
  readonly volts: number;
  /** Positive into the battery; null without a sensor. */
  readonly amps: number | null;
  readonly atMs: number;
}

type Battery = Pick<BatteryBoard, 'emptyVolts' | 'fullVolts' | 'capacityAh'>;

/** A current below this C-rate counts as rest: 0.11 A for 2.2 Ah. */
const REST_PER_AH = 0.05;
/** The time for the voltage to settle after a load. */
const SETTLE_MS = 30_000;
/** Time constants of the voltage correction. */
const PULL_MS = {
  /** At rest. The voltage still creeps for minutes. */
  rest: 120_000,
  /** Under load, compensated by an internal resistance that may be tens of percent off. */
  load: 1_800_000,
  /** Near empty, where the curve is steep and hard to misread. */
  empty: 10_000,
  /** The voltage disagrees so much that the count must be wrong. */
  lost: 30_000,
  /** Without a current sensor. Only smooths the ADC steps. */
  voltsOnly: 3_000,
} as const;
/** The errors of curve, resistance and sensor rarely add up to more than this. */
const LOST_PERCENT = 20;
/**
 * A larger change is not smoothed: the role recognizes a sag or a charger by its step, and would
 * accept a ramp as real.
 */
const STEP_PERCENT = 8;
/** Charging has ended after this long at full voltage with almost no current. */
const CHARGE_END_MS = 10_000;
/** The voltage keeps sagging for this long after the motors stop. */
const SAG_MS = 2000;

export class BatteryEstimate {
  private readonly battery: Battery;
  private readonly resistance: BatteryResistance;
  private readonly counter: CoulombCounter;
  private charge: number | null = null;
  private lastMs = Number.NEGATIVE_INFINITY;
  private restSinceMs: number | null = null;
  private endSinceMs: number | null = null;
  private sagUntilMs = Number.NEGATIVE_INFINITY;

  constructor(battery: Battery) {
    this.battery = battery;
    this.resistance = new BatteryResistance(battery);
    this.counter = new CoulombCounter(battery.capacityAh);
  }

  /** 0..100 with fractions, or null before the first sample. */
  get percent(): number | null {
    return this.charge;
  }

  /** `driving` means that the motors ran since the previous sample. Stale samples are ignored. */
  note(sample: BatterySample, driving: boolean): void {
    const { volts, amps, atMs } = sample;
    if (atMs <= this.lastMs) return;
    const sinceMs = atMs - this.lastMs;
    this.lastMs = atMs;
    if (driving) this.sagUntilMs = atMs + SAG_MS;
    if (amps === null) this.noteVolts(volts, sinceMs, atMs);
    else this.noteBoth(volts, amps, sinceMs, atMs);
  }

  private noteVolts(volts: number, sinceMs: number, atMs: number): void {
    const shown = percentOfVolts(volts, this.battery);
    if (this.charge === null) this.charge = shown;
    else if (sinceMs > MAX_GAP_MS && atMs >= this.sagUntilMs) this.charge = shown;
    else if (atMs < this.sagUntilMs) return;
    else if (Math.abs(shown - this.charge) >= STEP_PERCENT) this.charge = shown;
    else this.pull(shown, PULL_MS.voltsOnly, sinceMs);
  }

  private noteBoth(volts: number, amps: number, sinceMs: number, atMs: number): void {
    this.resistance.note({ volts, amps, atMs });
    const flow = this.counter.note(amps, atMs);
    const restingVolts = this.resistance.restingVolts({ volts, amps, atMs });
    const shown = percentOfVolts(restingVolts, this.battery);
    // After a gap the count is invalid, so restart from the voltage.
    if (this.charge === null || flow.gap) {
      this.charge = shown;
      this.restSinceMs = null;
      this.endSinceMs = null;
      return;
    }
    this.charge = clamp(this.charge + flow.percent);
    this.pull(shown, this.pullMs(restingVolts, shown, amps, atMs), sinceMs);
    if (this.atChargeEnd(volts, amps, atMs)) this.charge = 100;
  }

  private pullMs(restingVolts: number, shown: number, amps: number, atMs: number): number {
    const resting = Math.abs(amps) < REST_PER_AH * this.battery.capacityAh;
    if (!resting) this.restSinceMs = null;
    else this.restSinceMs ??= atMs;
    if (restingVolts <= this.battery.emptyVolts) return PULL_MS.empty;
    if (Math.abs(shown - this.charge!) > LOST_PERCENT) return PULL_MS.lost;
    const settled = this.restSinceMs !== null && atMs - this.restSinceMs >= SETTLE_MS;
    return settled ? PULL_MS.rest : PULL_MS.load;
  }

  private atChargeEnd(volts: number, amps: number, atMs: number): boolean {
    const trickle = amps > 0 && amps < REST_PER_AH * this.battery.capacityAh;
    if (!trickle || volts < this.battery.fullVolts) this.endSinceMs = null;
    else this.endSinceMs ??= atMs;
    return this.endSinceMs !== null && atMs - this.endSinceMs >= CHARGE_END_MS;
  }

  private pull(towards: number, timeMs: number, sinceMs: number): void {
    const part = 1 - Math.exp(-sinceMs / timeMs);
    this.charge = clamp(this.charge! + part * (towards - this.charge!));
  }
}

function clamp(percent: number): number {
  return Math.min(100, Math.max(0, percent));
}
