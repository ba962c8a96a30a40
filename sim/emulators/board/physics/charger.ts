/**
 * A constant-current, constant-voltage charger. It supplies its full current until the battery
 * reaches the charger's voltage, and then a tapering current.
 *
 * It feeds both the battery and the load, because a robot stays switched on while it charges.
 */
import type { Battery } from './battery.ts';

export interface Supply {
  readonly volts: number;
  readonly limitAmps: number;
}

export interface Flow {
  /** Positive while the battery charges. */
  readonly batteryAmps: number;
  /** Out of the charger. */
  readonly supplyAmps: number;
  /** The battery's terminal voltage. */
  readonly volts: number;
}

/** The currents while the load draws `loadAmps`. `supply` is null without a charger. */
export function flowOf(battery: Battery, loadAmps: number, supply: Supply | null): Flow {
  const drawn = battery.charge > 0 ? loadAmps : 0;
  if (supply === null) return flow(battery, -drawn, 0);
  const atLimit = supply.limitAmps - loadAmps;
  if (battery.volts(atLimit) <= supply.volts) return flow(battery, atLimit, supply.limitAmps);
  const batteryAmps = (supply.volts - battery.restingVolts) / battery.ohms;
  const supplyAmps = batteryAmps + loadAmps;
  // A charger cannot sink current, so only the battery feeds the load then.
  return supplyAmps > 0 ? flow(battery, batteryAmps, supplyAmps) : flow(battery, -drawn, 0);
}

function flow(battery: Battery, batteryAmps: number, supplyAmps: number): Flow {
  return { batteryAmps, supplyAmps, volts: battery.volts(batteryAmps) };
}
