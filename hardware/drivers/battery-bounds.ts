/**
 * The range of levels that the voltage allows, given the current and its recent history.
 *
 * A load lowers the voltage and a charger raises it, by more than the resistance explains, and for
 * minutes afterwards. The range is therefore wide at those times, and wherever the curve is flat.
 */

import { CHEMISTRIES, type ChemistryName, type RatedPack } from '../board/chemistry.ts';
import { percentsOfVolts } from './battery-curve.ts';
import { BatteryResistance, type LoadPoint } from './battery-resistance.ts';
import { approach } from './smoothing.ts';

export interface Sample extends LoadPoint {
  /** The time since the previous sample, which is infinite for the first. */
  readonly sinceMs: number;
  /** Averages that hide braking motors and the pulses of a charger. */
  readonly meanVolts: number;
  readonly meanAmps: number;
  readonly isCharging: boolean;
  /** What the battery may be. */
  readonly chemistries: readonly ChemistryName[];
  /** A charge has run to its end, whose voltage would have revealed another chemistry. */
  readonly hasEnded: boolean;
}

export interface Bounds {
  readonly low: number;
  readonly high: number;
  /** A closer upper bound, which holds only on average. */
  readonly likelyHigh: number;
}

/** The time constant with which the voltage settles after a load or a charge. */
const SETTLE_MS = 600_000;
/** A current below this C-rate counts as rest: 0.11 A for 2.2 Ah. */
const REST_PER_AH = 0.05;
/** The voltage raises a count only beyond this share of `fullVolts`: too high a level is unsafe. */
const RAISE_MARGIN = 0.04;
/** Only the end of a charge proves a higher level. */
const MAX_RAISED_PERCENT = 75;
/** No lithium charger exceeds this multiple of `fullVolts` before the battery is nearly full. */
const ABOVE_FULL = 1.02;
/** A charging battery may show its full voltage from this share of its charge. */
const LOOKS_FULL_AT = 0.3;
/**
 * Lithium-ion curves agree above this level, where a charge lifts the voltage by these shares of
 * `fullVolts` and of the unexplained resistance.
 */
const NEAR_FULL = { percent: 80, lift: 0.011, ohmsShare: 0.7 };
/** A count within this factor of the curve is believed. The margin thus shrinks towards empty. */
const CURVE_ERROR = 1.1;
/** A lasting load lowers the voltage by this multiple of its first step. */
const DIFFUSION = 1.3;

export class BatteryBounds {
  private readonly pack: RatedPack;
  private readonly resistance: BatteryResistance;
  /** The load whose sag has not settled yet. */
  private loadAmps = 0;
  /** The share of a charger's lift that has not settled yet. */
  private lifted = 0;
  private restedMs = 0;

  constructor(pack: RatedPack) {
    this.pack = pack;
    this.resistance = new BatteryResistance(pack);
  }

  /** If the count `isLost`, the upper bound has no margin. */
  note(sample: Sample, isLost: boolean): Bounds {
    const { sinceMs, meanAmps, isCharging } = sample;
    this.resistance.note(sample);
    const restAmps = REST_PER_AH * this.pack.capacityAh;
    this.lifted =
      isCharging || sample.amps > restAmps ? 1 : approach(this.lifted, 0, sinceMs / SETTLE_MS);
    this.loadAmps = Math.max(-meanAmps, approach(this.loadAmps, 0, sinceMs / SETTLE_MS));
    const isResting = Math.abs(meanAmps) < restAmps;
    this.restedMs = isResting && sinceMs < SETTLE_MS ? this.restedMs + sinceMs : 0;
    const high = isLost
      ? Math.max(...this.levels(this.unloadedVolts(sample), sample))
      : this.highest(sample);
    const low = Math.max(this.lowest(sample), this.lowestNearFull(sample));
    return { low, high, likelyHigh: this.likelyHighest(sample) };
  }

  /** The level to start from without a count. It errs low, which a charge corrects safely. */
  guess(sample: Sample): number {
    const margin = isFlat(sample) ? this.voltsOf('tolerance', sample) / 3 : 0;
    const level = Math.min(...this.levels(this.resistance.restingVolts(sample) - margin, sample));
    return sample.isCharging ? Math.max(LOOKS_FULL_AT * level, this.lowest(sample)) : level;
  }

  private lowest(sample: Sample): number {
    const { pack, resistance, lifted } = this;
    if (sample.volts > ABOVE_FULL * pack.fullVolts) return 0;
    const margin = Math.max(
      RAISE_MARGIN * pack.fullVolts,
      lifted * this.voltsOf('lift', sample),
      Math.abs(sample.amps) * resistance.unexplainedOhms,
    );
    const volts = resistance.restingVolts(sample) - margin;
    return Math.min(MAX_RAISED_PERCENT, ...this.levels(volts, sample));
  }

  private lowestNearFull(sample: Sample): number {
    const { pack, resistance } = this;
    if (!sample.hasEnded || !sample.isCharging || !isLithiumIon(sample)) return 0;
    const lift =
      NEAR_FULL.lift * pack.fullVolts +
      NEAR_FULL.ohmsShare * sample.meanAmps * resistance.unexplainedOhms;
    const level = Math.min(...this.levels(resistance.restingVolts(sample) - lift, sample));
    return level - Math.max(0, NEAR_FULL.percent - level);
  }

  private likelyHighest(sample: Sample): number {
    if (sample.isCharging && isLithiumIon(sample)) {
      return Math.max(...this.levels(this.resistance.restingVolts(sample), sample));
    }
    const amps = Math.min(0, sample.meanAmps);
    const margin = isFlat(sample) ? this.voltsOf('tolerance', sample) / 3 : 0;
    const volts = sample.meanVolts - amps * DIFFUSION * this.resistance.ohms + margin;
    return CURVE_ERROR * Math.max(...this.levels(volts, sample));
  }

  private highest(sample: Sample): number {
    const { resistance } = this;
    const ohms = Math.max(resistance.ohms, resistance.unexplainedOhms);
    const sag = Math.max(this.loadAmps, -sample.amps) * ohms;
    const volts = this.unloadedVolts(sample) + sag;
    if (volts <= this.pack.emptyVolts) return 0;
    // During a long rest, a sloped curve is more accurate than a count of the sensor's offset.
    const isExact = this.restedMs > 2 * SETTLE_MS && !isFlat(sample);
    const tolerance = isExact ? 0 : this.voltsOf('tolerance', sample);
    return Math.max(...this.levels(volts + tolerance, sample));
  }

  /** An overestimated resistance must not lower the level during a charge. */
  private unloadedVolts(sample: Sample): number {
    return Math.max(sample.volts, this.resistance.restingVolts(sample));
  }

  private voltsOf(share: 'lift' | 'tolerance', { chemistries }: Sample): number {
    return this.pack.fullVolts * Math.max(...chemistries.map((name) => CHEMISTRIES[name][share]));
  }

  private levels(volts: number, { chemistries }: Sample): number[] {
    return percentsOfVolts(volts, this.pack, chemistries);
  }
}

export function isLithiumIon({ chemistries }: Sample): boolean {
  return chemistries.includes('lithium-ion');
}

function isFlat({ chemistries }: Sample): boolean {
  return chemistries.some((name) => CHEMISTRIES[name].isFlat);
}
