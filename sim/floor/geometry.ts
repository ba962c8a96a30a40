/** Plane geometry, in meters and radians. */

export type Point = readonly [x: number, y: number];
export type Segment = readonly [from: Point, to: Point];

export interface Pose {
  readonly at: Point;
  readonly heading: number;
}

/** Its length lies along its heading. */
export interface Rectangle extends Pose {
  readonly length: number;
  readonly width: number;
}

const ORIGIN: Point = [0, 0];

// The functions that run in every step use indexes, because destructuring is several times slower.

export function distance(from: Point, to: Point): number {
  return Math.sqrt((to[0] - from[0]) ** 2 + (to[1] - from[1]) ** 2);
}

export function bearing([x, y]: Point, [toX, toY]: Point): number {
  return Math.atan2(toY - y, toX - x);
}

/** Into the range from -π to π. */
export function wrap(angle: number): number {
  return angle - 2 * Math.PI * Math.round(angle / (2 * Math.PI));
}

export function clamp(value: number, min = 0, max = 1): number {
  return Math.min(max, Math.max(min, value));
}

export function offset({ at, heading }: Pose, ahead: number, left = 0): Point {
  const sin = Math.sin(heading);
  const cos = Math.cos(heading);
  return [at[0] + ahead * cos - left * sin, at[1] + ahead * sin + left * cos];
}

/** The inverse of `offset`. */
export function seenFrom({ at, heading }: Pose, point: Point): Point {
  return offset({ at: ORIGIN, heading: -heading }, point[0] - at[0], point[1] - at[1]);
}

/** Zero inside the rectangle. */
export function distanceToRectangle(box: Rectangle, point: Point): number {
  const seen = seenFrom(box, point);
  const along = Math.max(0, Math.abs(seen[0]) - box.length / 2);
  return Math.sqrt(along ** 2 + Math.max(0, Math.abs(seen[1]) - box.width / 2) ** 2);
}

export function distanceToSegment(segment: Segment, point: Point): number {
  const from = segment[0];
  const x = point[0] - from[0];
  const y = point[1] - from[1];
  const dx = segment[1][0] - from[0];
  const dy = segment[1][1] - from[1];
  const part = clamp((x * dx + y * dy) / (dx * dx + dy * dy) || 0);
  return Math.sqrt((x - part * dx) ** 2 + (y - part * dy) ** 2);
}

export function cornersOf(box: Rectangle): Point[] {
  const corner = (ahead: number, left: number): Point =>
    offset(box, (ahead * box.length) / 2, (left * box.width) / 2);
  return [corner(1, 1), corner(-1, 1), corner(-1, -1), corner(1, -1)];
}

export function segmentsOf(points: readonly Point[]): Segment[] {
  return points.slice(1).map((to, index) => [points[index]!, to]);
}

export function sidesOf(box: Rectangle): Segment[] {
  const corners = cornersOf(box);
  return segmentsOf([...corners, corners[0]!]);
}

/** What reflects a distance sensor's beam. */
export interface Scene {
  readonly sides: readonly Segment[];
  readonly circles: readonly Point[];
  readonly radius: number;
}

/** What a robot at this place can see within `reach` of its hull. */
export function within({ sides, circles, radius }: Scene, at: Point, reach: number): Scene {
  return {
    sides: sides.filter((side) => distanceToSegment(side, at) < reach + radius),
    circles: circles.filter((center) => distance(center, at) < reach + 2 * radius),
    radius,
  };
}

/** The length of the beam; infinite if it hits nothing. The engine's own ray cast is far slower. */
export function castRay({ sides, circles, radius }: Scene, at: Point, angle: number): number {
  if (sides.length + circles.length === 0) return Number.POSITIVE_INFINITY;
  const dx = Math.cos(angle);
  const dy = Math.sin(angle);
  let nearest = Number.POSITIVE_INFINITY;
  for (const side of sides) {
    const x = side[0][0] - at[0];
    const y = side[0][1] - at[1];
    const alongX = side[1][0] - side[0][0];
    const alongY = side[1][1] - side[0][1];
    const cross = dx * alongY - dy * alongX;
    const length = (x * alongY - y * alongX) / cross;
    const part = (x * dy - y * dx) / cross;
    if (length >= 0 && length < nearest && part >= 0 && part <= 1) nearest = length;
  }
  for (const center of circles) {
    const ahead = (center[0] - at[0]) * dx + (center[1] - at[1]) * dy;
    const aside = (center[0] - at[0]) * dy - (center[1] - at[1]) * dx;
    if (ahead > 0 && Math.abs(aside) < radius)
      nearest = Math.min(nearest, ahead - Math.sqrt(radius ** 2 - aside ** 2));
  }
  return nearest;
}

/** In radians. Files and the library state angles in degrees. */
export const DEGREE = Math.PI / 180;
