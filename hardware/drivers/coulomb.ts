/**
 * Coulomb counting: integrates the current into a level.
 *
 * Real packs lie up to 20 points from their chemistry's curve, so the voltage only bounds the
 * count. The end of a charge corrects it, and the end of a discharge corrects the capacity.
 */

import { type ChemistryName, likelyChemistries, type RatedPack } from '../board/chemistry.ts';
import { BatteryBounds, type Bounds, isLithiumIon, type Sample } from './battery-bounds.ts';
import type { LoadPoint } from './battery-resistance.ts';
import { ChargeEnd } from './charge-end.ts';
import { ChargeYield } from './charge-yield.ts';
import { approach } from './smoothing.ts';

/** The charging threshold as a C-rate: 44 mA for 2.2 Ah. A final trickle does not count. */
export const CHARGING_PER_AH = 0.02;
const HOUR_MS = 3_600_000;
/** After a longer gap between readings, the count restarts from the voltage. */
const MAX_GAP_MS = 120_000;
/** Time constants: of the means, and of the corrections towards the bounds. */
const MEAN_MS = 30_000;
const PULL_MS = 10_000;
/** Voltage and current are not sampled together, so a shorter dip below the count is ignored. */
const MIN_DIP_MS = 8000;
/** A shorter inflow may come from braking motors. */
const MIN_CHARGE_MS = 120_000;
/** Corrections of this many points within about `SWAP_MS` mean that the battery was swapped. */
const SWAP_POINTS = { up: 4, down: -10 };
const SWAP_MS = 600_000;
/** The count approaches its likely upper bound over a discharge of this many points. */
const PULL_POINTS = 5;
/** Above that bound, a charge counts this much. A level that stops would look like a fault. */
const AHEAD_SHARE = 0.3;

export class CoulombCounter {
  private readonly pack: RatedPack;
  private readonly bounds: BatteryBounds;
  private readonly chargeEnd: ChargeEnd;
  private readonly chargeYield = new ChargeYield();
  private chemistries: readonly ChemistryName[];
  private last = { atMs: Number.NEGATIVE_INFINITY, meanVolts: 0, meanAmps: 0 };
  private peakVolts = 0;
  private chargingMs = 0;
  private dipMs = 0;
  private recentCorrection = 0;
  private lostUntilMs = Number.NEGATIVE_INFINITY;
  private hasEnded = false;
  private capacity = new BatteryCapacity();
  private percent = 0;

  constructor(pack: RatedPack) {
    this.pack = pack;
    this.bounds = new BatteryBounds(pack);
    this.chargeEnd = new ChargeEnd(pack);
    this.chemistries = likelyChemistries(pack);
  }

  /** Returns the level, 0..100. Points must be in order of time. */
  note(point: LoadPoint): number {
    const sample = this.takeSample(point);
    const bounds = this.bounds.note(sample, point.atMs < this.lostUntilMs);
    if (sample.sinceMs > MAX_GAP_MS) {
      // On a charger, even an old count is better than the voltage.
      const kept = sample.isCharging ? within(this.percent, bounds) : 0;
      this.percent = Math.max(kept, this.bounds.guess(sample));
      this.forgetBattery();
    } else {
      this.correct(bounds, sample);
      this.count(bounds, sample);
    }
    return this.percent;
  }

  private takeSample({ volts, amps, atMs }: LoadPoint): Sample {
    const sinceMs = atMs - this.last.atMs;
    const meanVolts = approach(this.last.meanVolts, volts, sinceMs / MEAN_MS);
    const meanAmps = approach(this.last.meanAmps, amps, sinceMs / MEAN_MS);
    this.last = { atMs, meanVolts, meanAmps };
    if (meanVolts > this.peakVolts) {
      this.peakVolts = meanVolts;
      this.chemistries = likelyChemistries(this.pack, meanVolts);
    }
    const isCharging = meanAmps > CHARGING_PER_AH * this.pack.capacityAh;
    const { chemistries, hasEnded } = this;
    return { volts, amps, atMs, sinceMs, meanVolts, meanAmps, isCharging, chemistries, hasEnded };
  }

  private count({ likelyHigh }: Bounds, sample: Sample): void {
    const { amps, sinceMs, isCharging } = sample;
    const { chargeYield, capacity } = this;
    this.chargingMs = isCharging ? this.chargingMs + sinceMs : 0;
    const points = this.pointsOf(amps, sinceMs);
    const isFromCharger = amps > 0 && this.chargingMs >= MIN_CHARGE_MS;
    const scale = isFromCharger ? capacity.chargeScale : capacity.scale;
    const change = chargeYield.count(
      points,
      isFromCharger,
      isLithiumIon(sample) ? this.percent : null,
    );
    const known = this.chargeEnd.note(sample, scale * points * chargeYield.measured);
    if (known !== null) {
      chargeYield.noteLevel(known, capacity.scale);
      capacity.confirm();
      this.hasEnded = true;
    }
    const share = isFromCharger && this.percent > likelyHigh ? AHEAD_SHARE : 1;
    this.percent = within(known ?? this.percent + share * scale * change, { low: 0, high: 100 });
    if (isFromCharger || known !== null) capacity.noteCharging(this.percent);
    else capacity.noteFlow(points);
  }

  private pointsOf(amps: number, forMs: number): number {
    return (100 * amps * forMs) / HOUR_MS / this.pack.capacityAh;
  }

  private correct(bounds: Bounds, { sinceMs, atMs, meanAmps, isCharging }: Sample): void {
    const before = this.percent;
    this.dipMs = bounds.high < before ? this.dipMs + sinceMs : 0;
    if (this.dipMs > 0 && this.dipMs < MIN_DIP_MS) return;
    this.percent = approach(before, within(before, bounds), sinceMs / PULL_MS);
    if (meanAmps < 0) {
      const pull = this.pointsOf(-meanAmps, sinceMs) / PULL_POINTS;
      this.percent = Math.min(this.percent, approach(this.percent, bounds.likelyHigh, pull));
      this.capacity.noteDischarging(bounds);
    }
    // After the first full charge, the lower bound rises near full. That is no sign of a swap.
    const correction =
      isCharging && this.hasEnded && this.percent > before ? 0 : this.percent - before;
    this.recentCorrection = approach(this.recentCorrection, 0, sinceMs / SWAP_MS) + correction;
    if (this.recentCorrection < SWAP_POINTS.up && this.recentCorrection > SWAP_POINTS.down) return;
    this.recentCorrection = 0;
    this.lostUntilMs = atMs + SWAP_MS;
    this.forgetBattery();
  }

  private forgetBattery(): void {
    this.chargeYield.forgetLevel();
    this.capacity = new BatteryCapacity();
  }
}

function within(value: number, { low, high }: Pick<Bounds, 'low' | 'high'>): number {
  return Math.min(high, Math.max(low, value));
}

/** A discharge of this many rated points outweighs the earlier ones. */
const LEARN_POINTS = 25;
/** A shorter discharge, or a smaller disagreement with the voltage, proves nothing. */
const MIN_POINTS = 8;
const MARGIN_POINTS = 6;
/** The learned capacity stays within this factor of the rating. */
const MAX_FACTOR = 3;

/**
 * Learns the capacity, which wear or an optimistic label sets apart from `capacityAh`.
 *
 * The voltage at the end of a discharge allows a range of capacities. The one nearest to the rating
 * is taken, so that an error of the curve does not spoil a correct rating.
 */
class BatteryCapacity {
  /** The rated capacity divided by the learned one. */
  scale = 1;
  /** The same for charging. A high value would end charges early, so it rises only in `confirm`. */
  chargeScale = 1;
  private from: number | null = null;
  private used = 0;
  private target = 1;

  /** `points` are shares of the rated capacity, positive into the battery. */
  noteFlow(points: number): void {
    this.used -= points;
  }

  noteDischarging({ low, likelyHigh }: Bounds): void {
    const { from, used } = this;
    if (from === null || used < MIN_POINTS) return;
    const scale = Math.max(
      (from - likelyHigh - MARGIN_POINTS) / used,
      Math.min(1, (from - low) / used),
    );
    this.target = Math.min(MAX_FACTOR, Math.max(1 / MAX_FACTOR, scale));
  }

  noteCharging(percent: number): void {
    if (this.from !== null && this.used >= MIN_POINTS) {
      this.scale = approach(this.scale, this.target, this.used / LEARN_POINTS);
      this.chargeScale = Math.min(this.chargeScale, this.scale);
    }
    this.from = percent;
    this.used = 0;
  }

  /** The end of a charge has revealed the level. */
  confirm(): void {
    this.chargeScale = this.scale;
  }
}
