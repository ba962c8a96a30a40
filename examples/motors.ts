/**
 * A simulated robot that runs faster than real time. Replace it with your hardware. Pass `signal`
 * to everything that you await, so that Roost can interrupt it.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Motion } from 'roost';

/** Delete this when the motors are real, so that Roost saves what it learns about the battery. */
export const SIMULATED = true;

const TRIP_MS = 500;
const PERCENT_PER_SECOND = { charging: 20, working: -2, resting: -0.2 };
let state: keyof typeof PERCENT_PER_SECOND = 'resting';
let charge = 50;
let sinceMs = performance.now();

/** Returns when the robot is docked. Like the other moves, it returns false or throws if it fails. */
export async function driveTo(_pad: string, { signal }: Motion): Promise<void> {
  await sleep(TRIP_MS, undefined, { signal });
  state = 'charging';
}

/** Returns when the robot is clear of the pad, from wherever it was. */
export async function backOff({ signal }: Partial<Motion> = {}): Promise<void> {
  state = 'resting';
  await sleep(TRIP_MS, undefined, { signal });
}

/**
 * Returns whether the robot is on the contacts. Read a real sensor here, or Roost may send another
 * robot onto one that was switched on at the pad.
 */
export function isDocked(): boolean {
  return state === 'charging';
}

/** Returns when the robot is at a resting place, outside every lane. */
export async function makeWay(_pad: string, { signal }: Motion): Promise<void> {
  await sleep(TRIP_MS, undefined, { signal });
}

/** Does the robot's job between charges. Roost calls it again if it returns. */
export async function work({ signal }: Motion): Promise<void> {
  state = 'working';
  await sleep(60_000, undefined, { signal });
}

/** Switches the motors off. */
export function stop(): void {
  if (state === 'working') state = 'resting';
}

/** Returns the battery level in percent. `percentOfVolts` from 'roost' converts a voltage. */
export function battery(): number {
  const nowMs = performance.now();
  charge += (PERCENT_PER_SECOND[state] * (nowMs - sinceMs)) / 1000;
  charge = Math.min(100, Math.max(0, charge));
  sinceMs = nowMs;
  return charge;
}
