/** The plan of the room, in meters. The docks stand against the wall at y = 0, and face up. */

export type Point = readonly [x: number, y: number];

export const ROOM = { width: 4.8, depth: 3.6 } as const;
export const ROBOT_RADIUS = 0.12;
export const DOCK = { width: 0.3, depth: 0.06, spacing: 0.7 } as const;
/** The strip in front of a dock that its robot needs. */
export const LANE = { width: 0.36, length: 1 } as const;
/** Each dock needs a free side, at which its next robot lines up. */
export const FLOOR_LIMITS = { robots: 8, pads: 2 } as const;

export interface Layout {
  /** The x coordinate of each dock. */
  readonly docks: ReadonlyMap<string, number>;
  /** Where each robot starts, along the far wall. */
  readonly homes: ReadonlyMap<string, Point>;
}

const HOME_Y = ROOM.depth - 0.3;

export function layOut(robots: number, pads: number): Layout {
  const row = (prefix: string, count: number, spacing: number): [string, number][] =>
    Array.from({ length: count }, (_, at) => {
      const x = ROOM.width / 2 + (at - (count - 1) / 2) * spacing;
      return [`${prefix}${at + 1}`, Number(x.toFixed(2))];
    });
  return {
    docks: new Map(row('p', pads, DOCK.spacing)),
    homes: new Map(row('r', robots, ROOM.width / robots).map(([id, x]) => [id, [x, HOME_Y]])),
  };
}
