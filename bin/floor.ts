/** `roost/floor`: the motors and sensors of a simulated robot (docs/reference/floor.md). */

import {
  connectToFloor,
  type FloorPlan,
  type FloorRequest,
  type Place,
  type Readings,
  virtualFloor,
} from '../firmware/library/floor-link.ts';

export type { Place, Readings };

const link = virtualFloor() ?? (await connectToFloor());

export const RADIUS: number = link.plan.radius;
/** The x coordinate of each dock. In the usual room, they stand on the wall at y = 0. */
export const DOCKS: FloorPlan['docks'] = link.plan.docks;
/** For each pad, the center of a docked robot and the far end of the lane. */
export const PADS: FloorPlan['pads'] = link.plan.pads;
/** A resting place for this robot alone. */
export const HOME: Place = link.plan.home;

/** Keeps driving at this speed in m/s, and turning left at this rate in rad/s. */
export async function drive(speed: number, turn: number): Promise<void> {
  await ask({ drive: [speed, turn] });
}

/** Keeps navigating to a place, or onto the pad with this ID, until the next command. */
export async function goTo(goal: Place | string): Promise<void> {
  await ask({ goTo: goal });
}

export function sense(): Promise<Readings> {
  return ask({});
}

async function ask(request: FloorRequest): Promise<Readings> {
  const reply = await link.ask(request);
  if (reply.error) throw new TypeError(reply.error);
  return reply as Readings;
}
