/** The plan of the room. What the owner has not described follows from the size of the robots. */

import type { Description } from './description.ts';
import {
  bearing,
  DEGREE,
  distance,
  offset,
  type Point,
  type Pose,
  type Rectangle,
  type Segment,
  segmentsOf,
} from './geometry.ts';

/** The example rovers need a free side at each dock, and know the size of the usual room. */
export const FLOOR_LIMITS = { robots: 8, pads: 2 } as const;

/** The pose is that of a docked robot. */
export interface Dock extends Pose {
  readonly body: Rectangle;
  /** The strip in front of the dock that its robot needs. */
  readonly lane: Rectangle;
  readonly laneEnd: Point;
}

export interface Layout {
  readonly room: Rectangle;
  readonly obstacles: readonly Rectangle[];
  readonly tape: readonly Segment[];
  readonly docks: ReadonlyMap<string, Dock>;
  /** Where each robot starts, and can rest. */
  readonly homes: ReadonlyMap<string, Pose>;
  readonly radius: number;
  /** In m/s. */
  readonly topSpeed: number;
  /** How far from the dock's axis a robot's front still closes the contacts. */
  readonly dockTolerance: number;
  readonly mayTouchWalls: boolean;
  readonly isOnRail: boolean;
}

/** A pad's settings in the swarm file. */
export interface PadPlace {
  readonly id: string;
  readonly place?: Point | undefined;
  readonly lane?: { readonly to: Point; readonly width: number } | undefined;
}

/** For a robot of the usual diameter. */
const USUAL = {
  diameter: 0.24,
  room: [4.8, 3.6],
  dock: { width: 0.3, spacing: 0.7 },
  lane: { width: 0.36, length: 1 },
  home: { spacing: 0.6, fromWall: 0.3 },
} as const;
const DOCK_DEPTH = 0.06;
const DOWN = -Math.PI / 2;

export function layOut(
  robots: readonly string[],
  pads: readonly PadPlace[],
  { size, origin = [0, 0], obstacles = [], tape = [], robot = {}, starts = {} }: Description = {},
): Layout {
  const { diameter = USUAL.diameter, speed = 0.6, dockTolerance = 0.04 } = robot;
  const [radius, scale] = [diameter / 2, diameter / USUAL.diameter];
  const needed = Math.max(
    robots.length * USUAL.home.spacing,
    (pads.length + 2) * USUAL.dock.spacing,
  );
  const [width, depth] = size ?? [scale * Math.max(USUAL.room[0], needed), scale * USUAL.room[1]];
  const inRow = (at: number, count: number, spacing: number, y: number): Point => [
    Number((origin[0] + width / 2 + (at - (count - 1) / 2) * spacing).toFixed(2)),
    origin[1] + y,
  ];
  const dockOf = ({ place, lane }: PadPlace, at: number): Dock => {
    if (size && place && lane) return dockAt(place, lane, radius);
    const onAxis = (y: number): Point => inRow(at, pads.length, scale * USUAL.dock.spacing, y);
    const usual = { to: onAxis(scale * USUAL.lane.length), width: scale * USUAL.lane.width };
    return dockAt(onAxis(DOCK_DEPTH + radius), usual, radius);
  };
  const homeOf = (id: string, at: number): Pose => ({
    at:
      starts[id]?.at ??
      inRow(at, robots.length, width / robots.length, depth - scale * USUAL.home.fromWall),
    heading: starts[id]?.heading === undefined ? DOWN : starts[id].heading * DEGREE,
  });
  return {
    room: upright([origin[0] + width / 2, origin[1] + depth / 2], [width, depth]),
    obstacles: obstacles.map((box) => upright(box.at, box.size)),
    tape: tape.flatMap(segmentsOf),
    docks: new Map(pads.map((pad, at) => [pad.id, dockOf(pad, at)])),
    homes: new Map(robots.map((id, at) => [id, homeOf(id, at)])),
    radius,
    topSpeed: speed,
    dockTolerance,
    mayTouchWalls: robot.bumper ?? false,
    isOnRail: robot.rail ?? false,
  };
}

/** The usual room, with the robots r1, r2, ... and the pads p1, p2, ... */
export function usualLayout(robots: number, pads: number): Layout {
  const ids = (letter: string, length: number): string[] =>
    Array.from({ length }, (_, at) => `${letter}${at + 1}`);
  return layOut(
    ids('r', robots),
    ids('p', pads).map((id) => ({ id })),
  );
}

function upright(at: Point, [length, width]: Point): Rectangle {
  return { at, heading: 0, length, width };
}

function dockAt(at: Point, lane: NonNullable<PadPlace['lane']>, radius: number): Dock {
  const pose = { at, heading: bearing(lane.to, at) };
  const back = radius + DOCK_DEPTH;
  const inFront = (length: number, width: number): Rectangle => ({
    at: offset(pose, back - length / 2),
    heading: pose.heading,
    length,
    width,
  });
  return {
    ...pose,
    body: inFront(DOCK_DEPTH, (2 * radius * USUAL.dock.width) / USUAL.diameter),
    lane: inFront(back + distance(at, lane.to), lane.width),
    laneEnd: lane.to,
  };
}
