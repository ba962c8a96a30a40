/**
 * Finds the level near the end of a charge, where it hardly depends on the battery's curve.
 *
 * At a constant voltage the current decays roughly exponentially, so the charge that is still
 * missing equals the charge that flowed while the current halved. Other chargers drop to a trickle.
 */

import { CHEMISTRIES, cellsOf, type RatedPack } from '../board/chemistry.ts';
import type { Sample } from './battery-bounds.ts';
import { percentOfVolts } from './battery-curve.ts';

/** Shares of the values at the start of a taper, above which they count as constant. */
const CONSTANT = { amps: 0.95, volts: 0.995 };
/** A current below this share of its recent mean was switched, and has not tapered. */
const SWITCHED = 0.7;
/** A current that takes more points to halve is limited by its source, not by the battery. */
const MAX_TAPER_POINTS = 30;
/** A battery counts as full at this C-rate, although the decay would continue. */
const CUTOFF_PER_AH = 0.015;

export class ChargeEnd {
  private readonly pack: RatedPack;
  /** Where the current began to fall, and the points that have flowed since. */
  private taper = { volts: 0, amps: 0, points: 0 };
  /** The highest current of this charge. */
  private peakAmps = 0;
  private trickleMs = 0;

  constructor(pack: RatedPack) {
    this.pack = pack;
  }

  /** Returns the level if this sample reveals it. `points` have flowed in since the last one. */
  note(sample: Sample, points: number): number | null {
    const { pack } = this;
    const isHigh = sample.chemistries.every(
      (name) => sample.volts >= CHEMISTRIES[name].chargeEnd.volts * cellsOf(pack, name),
    );
    const missing = this.noteTaper(sample, points);
    if (this.noteTrickle(sample, isHigh)) return 100;
    // A charger that is set below `fullVolts` ends below 100.
    return isHigh && missing !== null ? percentOfVolts(sample.volts, pack) - missing : null;
  }

  /** Returns the missing points whenever the current has halved. */
  private noteTaper(sample: Sample, points: number): number | null {
    const { amps, meanVolts, meanAmps, isCharging } = sample;
    const { taper } = this;
    const isHeld =
      isCharging && amps >= SWITCHED * meanAmps && meanVolts >= CONSTANT.volts * taper.volts;
    const hasHalved = meanAmps <= taper.amps / 2;
    taper.points += points;
    if (!isHeld || hasHalved) this.taper = { volts: meanVolts, amps: meanAmps, points: 0 };
    else if (meanAmps >= CONSTANT.amps * taper.amps) {
      this.taper = { volts: meanVolts, amps: Math.max(meanAmps, taper.amps), points: 0 };
    }
    if (!isHeld || !hasHalved || taper.points > MAX_TAPER_POINTS) return null;
    return taper.points * Math.max(0, 1 - (CUTOFF_PER_AH * this.pack.capacityAh) / meanAmps);
  }

  /** Returns whether the battery is full. A weak charger's current is small, but has not fallen. */
  private noteTrickle(sample: Sample, isHigh: boolean): boolean {
    const { volts, meanAmps, amps, sinceMs, chemistries } = sample;
    const { capacityAh, fullVolts } = this.pack;
    const ends = chemistries.map((name) => CHEMISTRIES[name].chargeEnd);
    const trickleAmps = capacityAh * Math.min(...ends.map(({ cRate }) => cRate));
    // The margin allows for the sensor's offset.
    const isDischarging = amps < -trickleAmps / 5;
    this.peakAmps = isDischarging ? 0 : Math.max(this.peakAmps, meanAmps);
    const hasFallen = Math.abs(amps) < Math.min(trickleAmps, this.peakAmps / 2);
    this.trickleMs = hasFallen && isHigh && volts >= fullVolts ? this.trickleMs + sinceMs : 0;
    return ends.every(({ holdMs }) => this.trickleMs >= holdMs);
  }
}
