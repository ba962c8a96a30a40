/** The motors and sensors of a robot in `roost demo --floor` (docs/reference/floor.md). */

import { connect } from 'node:net';
import { createInterface } from 'node:readline';

export const RADIUS = 0.12;

export interface Readings {
  /** In meters and radians. */
  readonly pose: readonly [x: number, y: number, heading: number];
  /** Meters from the hull, counterclockwise from the front. */
  readonly ranges: readonly number[];
  /** The dock whose contacts are closed. */
  readonly pad: string | null;
  readonly battery: number | null;
  readonly charging: boolean;
}

const path = process.env.FLOOR_SOCKET;
if (!path) throw new Error('there is no floor; run: roost demo --floor --program "node FILE"');
const socket = connect(path);
const replies = createInterface({ input: socket })[Symbol.asyncIterator]();
const plan = JSON.parse((await replies.next()).value ?? '');

/** The x coordinate of each dock, on the wall at y = 0. */
export const DOCKS: Readonly<Record<string, number>> = plan.docks;
/** A resting place for this robot alone. */
export const HOME: readonly [x: number, y: number] = plan.home;

/** Keeps driving at this speed in m/s, and turning left at this rate in rad/s. */
export async function drive(speed: number, turn: number): Promise<void> {
  await ask({ drive: [speed, turn] });
}

export function sense(): Promise<Readings> {
  return ask({});
}

/** The replies arrive in the order of the requests. */
async function ask<Reply>(request: object): Promise<Reply> {
  socket.write(`${JSON.stringify(request)}\n`);
  const { value = '{"error":"the floor has closed"}' } = await replies.next();
  const reply = JSON.parse(value);
  if (reply.error) throw new Error(reply.error);
  return reply;
}
