/**
 * Estimates the state of charge, by counting it if the current is known.
 *
 * Without a current sensor only the voltage is used, and it is ignored while Roost runs the motors.
 * The charger then makes the estimate too high, and other loads too low, unless the owner has stated
 * `workingVolts`.
 */

import { likelyChemistries, type RatedPack } from '../board/chemistry.ts';
import { percentsOfVolts } from './battery-curve.ts';
import type { BatteryReading } from './battery-sensor.ts';
import { CoulombCounter } from './coulomb.ts';
import { approach } from './smoothing.ts';

interface StatedPack extends RatedPack {
  readonly workingVolts?: number;
}

/** The time constant that smooths the ADC steps. */
const SMOOTH_MS = 3000;
/**
 * A larger change is not smoothed: the role recognizes a sag or a charger by its step, and would
 * accept a ramp as real.
 */
const STEP_PERCENT = 8;
/** The voltage keeps sagging for this long after the motors stop. */
const SAG_MS = 2000;

export class BatteryEstimate {
  private readonly pack: StatedPack;
  private readonly counter: CoulombCounter;
  /** 0..100 with fractions, or null before the first sample. */
  percent: number | null = null;
  private lastMs = Number.NEGATIVE_INFINITY;
  private sagUntilMs = Number.NEGATIVE_INFINITY;

  constructor(pack: StatedPack) {
    this.pack = pack;
    this.counter = new CoulombCounter(pack);
  }

  /** `driving` means that the motors ran since the previous sample. Stale samples are ignored. */
  note({ volts, amps, atMs }: Omit<BatteryReading, 'raw'>, driving: boolean): void {
    if (atMs <= this.lastMs) return;
    const sinceMs = atMs - this.lastMs;
    this.lastMs = atMs;
    if (driving) this.sagUntilMs = atMs + SAG_MS;
    if (amps !== null) this.percent = this.counter.note({ volts, amps, atMs });
    else if (this.percent === null || atMs >= this.sagUntilMs) this.noteVolts(volts, sinceMs);
  }

  private noteVolts(volts: number, sinceMs: number): void {
    const { pack } = this;
    const levels = percentsOfVolts(volts, pack, likelyChemistries(pack), pack.workingVolts);
    const shown = Math.min(...levels);
    const before = this.percent ?? shown;
    const isStep = Math.abs(shown - before) >= STEP_PERCENT;
    this.percent = isStep ? shown : approach(before, shown, sinceMs / SMOOTH_MS);
  }
}
