/** What an owner can state about a battery, and what a robot tells its owner about it. */

/** A `voltage` reads too high on a charger and too low under load. A `fuel` gauge can be believed. */
export const GAUGE_KINDS = ['voltage', 'fuel'] as const;
export type GaugeKindName = (typeof GAUGE_KINDS)[number];

export interface StatedBattery {
  readonly gauge?: GaugeKindName | undefined;
  /** From empty to full at the full current, that is without the taper. */
  readonly chargeMs?: number | undefined;
}

/** A value is absent until it is known. The swarm file takes precedence over the body. */
export interface BatteryFacts {
  readonly gauge?: GaugeKindName;
  readonly gaugeFrom?: 'file' | 'body' | 'learned';
  /** Both are `StatedBattery.chargeMs`. Only timed charges give an estimate. */
  readonly statedChargeSeconds?: number;
  readonly estimatedChargeSeconds?: number;
  /** The level at which the battery takes no more. */
  readonly fullPercent?: number;
}
