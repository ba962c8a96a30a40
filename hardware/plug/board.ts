/** The swarm file's settings for a pad whose charger is powered through a smart plug. */

export interface PlugBoard {
  readonly plug: 'shelly' | 'tasmota';
  /** The MQTT topic configured in the plug. */
  readonly topic: string;
  /** Starts at 1. */
  readonly outlet: number;
  /** At or above this power, a robot counts as charging. */
  readonly minWatts: number;
}

/** More than an idle charger draws. */
export const MIN_WATTS = 3;

/** A shorter lease leaves no room for a Wi-Fi stall or for a late timer in the plug. */
export const MIN_PLUG_LEASE_MS = 10_000;
