/** Timing values that depend on the speed of the simulated bodies. */
import { type ChargingSettings, SETTLE_MS } from '../../src/roles/charging/levels.ts';
import { virtualUndockMs } from '../../src/roles/virtual-body.ts';
import type { SwarmOptions } from './swarm-options.ts';

/** The slowest body runs at this fraction of the scenario's speed. */
export const MIN_SPEED_FACTOR = 0.8;

/** How long a body needs to clear its pad and the corridors that lead to it. */
export function undockMsOf(speed: number, corridors: number): number {
  return corridors === 0 ? virtualUndockMs(speed) : virtualUndockMs(speed * MIN_SPEED_FACTOR, true);
}

/** The default settle time scales with the speed. Custom bodies react instantly and get none. */
export function withSettleTime({ charging, speed, makeBody }: SwarmOptions): ChargingSettings {
  return { ...charging, settleMs: charging.settleMs ?? (makeBody ? 0 : SETTLE_MS / speed) };
}
