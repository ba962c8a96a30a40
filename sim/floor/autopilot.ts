/**
 * The navigation of a simulated robot, for programs whose real robot has its own. It avoids robots,
 * obstacles and lanes, and docks by the sensed pose, so that a wrong one misses the contacts.
 */
import { Schedule } from '../world/schedule.ts';
import {
  bearing,
  clamp,
  distance,
  distanceToRectangle,
  distanceToSegment,
  offset,
  type Point,
  type Pose,
  type Scene,
  seenFrom,
  wrap,
} from './geometry.ts';
import type { Dock, Layout } from './layout.ts';

type Speeds = [speed: number, turn: number];

const REPLAN_MS = 300;
/** As a share of the top speed. */
const CRUISE = 2 / 3;
const MAX_TURN = 2.5;
const [ARRIVED, GAP] = [0.03, 0.06];
/** Of a step through each. Nothing is impassable, so that a robot also finds its way out. */
const COST = { lane: 4, robot: 40, wall: 1000 } as const;
const MAX_CELLS = 20_000;
const NEIGHBORS = [-1, 0, 1].flatMap((x) => [-1, 0, 1].map((y): Point => [x, y]));

export class Autopilot {
  /** A place, or the ID of a pad. */
  goal: Point | string | null = null;
  private readonly layout: Layout;
  private readonly look: (isHigh: boolean) => Scene;
  private waypoint: Point = [0, 0];
  private plannedFor: Point = [0, 0];
  private replanAtMs = 0;

  constructor(layout: Layout, look: (isHigh: boolean) => Scene) {
    this.layout = layout;
    this.look = look;
  }

  steer(truth: Pose, sensed: Pose, nowMs: number): Speeds {
    const { goal, layout } = this;
    const dock = typeof goal === 'string' ? layout.docks.get(goal)! : null;
    if (dock && this.isLinedUp(dock, sensed.at)) {
      const [ahead] = seenFrom(dock, sensed.at);
      const aim = offset(dock, ahead + 1.5 * layout.radius);
      return this.toward(aim, truth, sensed, 0.05 + Math.max(0, -ahead));
    }
    const target = dock ? offset(dock, -4 * layout.radius) : (goal as Point);
    const remaining = distance(sensed.at, target);
    if (remaining < ARRIVED) return [0, 0];
    if (nowMs >= this.replanAtMs || distance(target, this.plannedFor) > 0) {
      this.waypoint = this.plan(truth.at, target, dock);
      [this.plannedFor, this.replanAtMs] = [target, nowMs + REPLAN_MS];
    }
    return this.toward(this.waypoint, truth, sensed, 0.05 + 1.5 * remaining);
  }

  /** Within a funnel in front of the dock. */
  private isLinedUp(dock: Dock, at: Point): boolean {
    const [ahead, aside] = seenFrom(dock, at);
    const { radius } = this.layout;
    return ahead > -5 * radius && ahead < radius && Math.abs(aside) < 0.04 - ahead / 6;
  }

  private toward(aim: Point, truth: Pose, sensed: Pose, maxSpeed: number): Speeds {
    const { radius, topSpeed } = this.layout;
    const error = wrap(bearing(sensed.at, aim) - sensed.heading);
    let speed = Math.abs(error) > 0.4 ? 0 : Math.min(CRUISE * topSpeed, maxSpeed);
    // Each robot closes at most its half of a gap, so two of them never touch.
    for (const other of this.look(true).circles) {
      const closing = Math.cos(bearing(truth.at, other) - truth.heading);
      const gap = Math.max(0, distance(truth.at, other) - 2 * radius - GAP);
      if (closing > 0) speed = Math.min(speed, (1.2 * gap) / closing);
    }
    return [speed, clamp(4 * error, -MAX_TURN, MAX_TURN)];
  }

  /** A point on the cheapest way to the target, which A* finds on a grid. */
  private plan(from: Point, to: Point, dock: Dock | null): Point {
    const { room, radius } = this.layout;
    const cell = Math.max(0.7 * radius, Math.sqrt((room.length * room.width) / MAX_CELLS));
    const costAt = this.costs(from, to, dock);
    const steps = Math.ceil(distance(from, to) / cell);
    const line = { at: from, heading: bearing(from, to) };
    let step = 1;
    while (step < Math.min(steps, MAX_CELLS) && costAt(offset(line, step * cell)) === 1) step += 1;
    if (step >= steps) return to;

    // The queue of virtual time serves as a priority queue.
    const queue = new Schedule();
    const seen = new Set<number>();
    let found: Point | undefined;
    const visit = (x: number, y: number, cost: number, depth: number, first: Point): void => {
      const key = x * 2 ** 16 + y;
      if (seen.has(key)) return;
      seen.add(key);
      const at: Point = [from[0] + x * cell, from[1] + y * cell];
      const waypoint = depth <= 3 ? at : first;
      if (distance(at, to) < cell || seen.size > MAX_CELLS) found = waypoint;
      const rate = costAt(at);
      for (const [dx, dy] of NEIGHBORS) {
        if (seen.has(key + dx * 2 ** 16 + dy)) continue;
        const total = cost + rate * cell * Math.hypot(dx, dy);
        const estimate = total + distance([at[0] + dx * cell, at[1] + dy * cell], to);
        queue.at(estimate, () => visit(x + dx, y + dy, total, depth + 1, waypoint));
      }
    };
    visit(0, 0, 0, 0, from);
    queue.run(Number.POSITIVE_INFINITY, () => found !== undefined);
    return found!;
  }

  private costs(from: Point, to: Point, dock: Dock | null): (at: Point) => number {
    const { docks, radius } = this.layout;
    const { sides, circles } = this.look(true);
    const lanes = [...docks.values()].filter((other) => other !== dock).map(({ lane }) => lane);
    // Others count as if they stood further left, so that two robots pass on the right.
    const robots = circles
      .filter((at) => distance(at, from) < 12 * radius)
      .map((at) => offset({ at, heading: bearing(from, at) }, 0, radius / 4));
    const near = radius + GAP;
    const margin = Math.min(near, ...sides.map((side) => distanceToSegment(side, to)));
    return (at) => {
      let cost = 1;
      for (const side of sides) if (distanceToSegment(side, at) < margin) cost += COST.wall;
      for (const lane of lanes) if (distanceToRectangle(lane, at) < near) cost += COST.lane;
      for (const robot of robots)
        cost += COST.robot * clamp((2 * near + radius - distance(robot, at)) / radius);
      return cost;
    };
  }
}
