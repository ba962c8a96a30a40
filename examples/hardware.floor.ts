/** Replaces hardware.ts in `roost test`, with the robot of the simulated floor (docs/reference/floor.md). */

import { drive, goTo, HOME, PADS, type Place, RADIUS, sense } from 'roost/floor';

export const SIMULATED = true;

export const driveTo = (pad: string): Promise<void> => goTo(pad);
export const driveHome = (): Promise<void> => goTo(HOME);
export const startJob = driveHome;
export const stop = (): Promise<void> => drive(0, 0);
export const isOnContacts = async (): Promise<boolean> => (await sense()).pad !== null;
export const isHome = async (): Promise<boolean> => distance((await sense()).pose, HOME) < 0.15;
export const battery = async (): Promise<number | null> => (await sense()).battery;

export async function isClearOfDocks(): Promise<boolean> {
  const { pose } = await sense();
  const isClear = ({ place, laneEnd }: Record<'place' | 'laneEnd', Place>): boolean =>
    distance(pose, place) > distance(laneEnd, place) + 2.5 * RADIUS;
  return distance(pose, HOME) < 0.15 || Object.values(PADS).every(isClear);
}

function distance(from: readonly number[], to: Place): number {
  return Math.hypot(from[0]! - to[0], from[1]! - to[1]);
}
