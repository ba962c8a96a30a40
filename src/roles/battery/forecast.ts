import type { PadIndex } from '../../protocol/index.ts';

/**
 * What the decisions may ask about a battery. Levels only relate it to the owner's settings, and every
 * prediction is a time between two of them. A time is null until it has been learned.
 */
export interface BatteryForecast {
  /** Null while the gauge is unreadable. */
  readonly percent: number | null;
  /** The level at which the battery takes no more, if known. */
  readonly limit: number | null;
  /** The levels are readings under load, and a charge is timed. */
  readonly followsVoltage: boolean;
  /** The step of a coarse gauge, or 1, and how far a reading may be from the level. */
  readonly gauge: { readonly step: number; readonly noise: number };
  /** How far the level can move without the gauge showing it. */
  readonly uncertainty: number;
  /** The level may still be too high after a charge. */
  readonly isSettling: boolean;
  /** Only a rest can show whether a low reading is a sag under load. */
  readonly needsRest: boolean;
  /** How long the battery lasts at work and at rest. The time is negative if `from` is below `to`. */
  workMs(from: number, to: number): number | null;
  restMs(from: number, to: number): number | null;
  chargeMs(pad: PadIndex, from: number, to: number): number | null;
}
