/** What an owner can state about a battery, and what a robot tells its owner about it. */

import type { GaugeKindName } from '../charging/levels.ts';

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
