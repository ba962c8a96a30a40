/** A simulated robot that runs faster than real time. Replace it with your hardware. */

import { setTimeout as sleep } from 'node:timers/promises';

const TRIP_MS = 700;
let charge = 50;
let isDocked = false;
let sinceMs = performance.now();
let motors = new AbortController();

/** Rejects when the signal is aborted; the robot has stopped by then. */
export async function driveTo(_pad: string, options: { signal: AbortSignal }): Promise<void> {
  await sleep(TRIP_MS, undefined, options);
  battery();
  isDocked = true;
}

/** Drives clear of the pad, from wherever it is. */
export async function backOff(): Promise<void> {
  battery();
  isDocked = false;
  await sleep(TRIP_MS, undefined, { signal: motors.signal });
}

/** Switches the motors off. A `backOff` in progress rejects. */
export function stop(): void {
  motors.abort();
  motors = new AbortController();
}

/** Returns the battery level in percent. */
export function battery(): number {
  const nowMs = performance.now();
  charge += ((isDocked ? 20 : -2) * (nowMs - sinceMs)) / 1000;
  charge = Math.min(100, Math.max(0, charge));
  sinceMs = nowMs;
  return charge;
}
