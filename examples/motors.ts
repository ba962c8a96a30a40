/**
 * The functions that Roost calls. They reach the robot only through hardware.ts, so that `roost test`
 * can run them. Pass `signal` to everything that you await, so that Roost can interrupt it.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Motion } from 'roost';
import * as hardware from './hardware.ts';

export { battery, SIMULATED, stop } from './hardware.ts';

/** A move that takes longer has failed. */
const LIMIT_MS = 60_000;

/** Returns when the robot is docked. Like the other moves, it returns false or throws if it fails. */
export async function driveTo(pad: string, { signal }: Motion): Promise<boolean> {
  return driveUntil(() => hardware.driveTo(pad), isDocked, signal);
}

/** Returns when the robot is clear of the pad and its lane, from wherever it was. */
export async function backOff({ signal }: Motion): Promise<boolean> {
  return driveUntil(hardware.driveHome, hardware.isClearOfDocks, signal);
}

/** Without this, Roost may send another robot onto one that was switched on at the pad. */
export async function isDocked(): Promise<boolean> {
  return hardware.isOnContacts();
}

/** Returns when the robot is at a resting place, outside every lane. */
export async function makeWay(_pad: string, { signal }: Motion): Promise<boolean> {
  return driveUntil(hardware.driveHome, hardware.isHome, signal);
}

/** Does the robot's job between charges. Roost calls it again if it returns. */
export async function work({ signal }: Motion): Promise<void> {
  await hardware.startJob();
  await sleep(1000, undefined, { signal });
}

/** Repeats the command, because a motor controller's watchdog ends it after a pause. */
async function driveUntil(
  drive: () => unknown,
  isThere: () => boolean | Promise<boolean>,
  signal: AbortSignal,
): Promise<boolean> {
  const endMs = performance.now() + LIMIT_MS;
  while (!(await isThere()) && performance.now() < endMs) {
    await drive();
    await sleep(50, undefined, { signal });
  }
  await hardware.stop();
  return isThere();
}
