/** How a program reaches the simulated floor (docs/reference/floor.md). */

import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import type { SerialStream } from '../../hardware/link/serial-stream.ts';

/** In meters. */
export type Place = readonly [x: number, y: number];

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

export interface FloorPlan {
  readonly docks: Readonly<Record<string, number>>;
  readonly pads: Readonly<Record<string, { readonly place: Place; readonly laneEnd: Place }>>;
  readonly home: Place;
  readonly radius: number;
}

/** An empty request asks for the readings. */
export interface FloorRequest {
  readonly drive?: readonly [speed: number, turn: number];
  readonly goTo?: Place | string;
}

export interface FloorLink {
  readonly plan: FloorPlan;
  ask(request: FloorRequest): Promise<Partial<Readings> & { readonly error?: string }>;
}

export interface VirtualFloor extends FloorLink {
  /** The port of the robot's Arduino. */
  openPort(): SerialStream;
}

/** A global, because each of the package's bundles has its own copy of this module. */
export const VIRTUAL_FLOOR: unique symbol = Symbol.for('roost.floor');

/** Present while the program runs in virtual time. */
export function virtualFloor(): VirtualFloor | undefined {
  return Reflect.get(globalThis, VIRTUAL_FLOOR)?.();
}

export async function connectToFloor(): Promise<FloorLink> {
  const path = process.env.FLOOR_SOCKET;
  if (!path) throw new Error('roost/floor works only under roost test and roost demo --floor');
  const socket = connect(path);
  const replies = createInterface({ input: socket })[Symbol.asyncIterator]();
  // The replies arrive in the order of the requests.
  const next = async () =>
    JSON.parse((await replies.next()).value ?? '{"error":"the floor has closed"}');
  return {
    plan: await next(),
    ask(request) {
      socket.write(`${JSON.stringify(request)}\n`);
      return next();
    },
  };
}
