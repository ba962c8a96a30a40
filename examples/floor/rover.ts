/**
 * A rover that shares docks safely. Watch it with `roost demo --floor --http 8080`.
 *
 * For a real robot, replace `base` with your motors and sensors, and measure the places below.
 * docs/start/layout.md has a drawing of them. All lengths are in meters.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { type ProgramMotors, runRobot } from 'roost';
import * as base from './roost-floor.ts';

type Place = readonly [x: number, y: number];

const { DOCKS, RADIUS } = base;
const DOCK_XS = Object.values(DOCKS);
/** One for each member. On your robots, look it up by process.env.ROOST_ID. */
const RESTING_PLACE = base.HOME;
const STAGING_Y = 0.65; // where the straight drive onto the contacts begins
const [LANE_X, LANE_Y] = [0.36, 1.18]; // a robot is out of a lane this far from its axis, or from the wall
const LINE_UP_X = 0.55; // the next robot waits this far beside the staging point
const AISLE_Y = 1.55; // robots pass the lanes along this line
const TURN_Y = 0.3; // from here on, a leaving robot has room to turn
const CLEARANCE = 0.42; // between the centers of a stopped robot and a passing one
const WORK_AREA = { x: 0.5, y: 2, width: 3.8, depth: 0.8 };
const [SPEED, GAP] = [0.4, 0.06]; // in m/s, and the distance to keep from obstacles

const motors = {
  async driveTo(pad, { signal }) {
    const x = DOCKS[pad]!;
    const isLinedUp = Math.abs((await base.sense()).pose[0] - lineUpPlace(pad)[0]) < 0.2;
    if (!(await (isLinedUp ? goTo : travel)([x, STAGING_Y], signal))) return false;
    for await (const now of controlLoop(8, signal)) {
      if (now.pad) return true;
      const error = angleTo(now, Math.atan2(-0.2, x - now.pose[0]));
      // The dock is the one obstacle that the robot may touch. No robot fits between the two.
      const limit = now.pose[1] < RADIUS + 0.2 ? 0.08 : safeSpeed(now);
      await base.drive(Math.abs(error) < 0.25 ? Math.min(0.25, limit) : 0, 3 * error);
    }
    return false;
  },

  /** Reverses until no other robot needs this spot, because the robot may be about to stop. */
  async backOff({ signal }) {
    for await (const now of controlLoop(9, signal)) {
      const [x, y] = now.pose;
      if (!now.pad && !isInTheWay(x, y)) return true;
      const [aside, ahead] = exitDirection(x, y);
      await steer(turnedAround(now), [x + aside, y + ahead], -1);
    }
    const now = await base.sense();
    return !now.pad && !isInLane(now);
  },

  makeWay: (pad, { signal, isNext }) => travel(isNext ? lineUpPlace(pad) : RESTING_PLACE, signal),

  /** Patrols, away from the lanes and the resting places. */
  async work({ signal }) {
    const start = (await base.sense()).pose;
    const { x, y, width, depth } = WORK_AREA;
    for (let failures = 0; failures < 4;) {
      const place: Place = [x + Math.random() * width, y + Math.random() * depth];
      if (!(await travel(place, signal, 0.35))) failures += 1;
      if (distance(start, (await base.sense()).pose) > 0.2) return;
      await sleep(100, undefined, { signal });
    }
    throw new Error('the robot is stuck');
  },

  stop: () => base.drive(0, 0),
  battery: async () => (await base.sense()).battery,
  isDocked: async () => (await base.sense()).pad !== null,
  dockedAt: async () => (await base.sense()).pad,
  isInLane: async () => isInLane(await base.sense()),
  async status() {
    const [x, y] = (await base.sense()).pose;
    return { at: [Number(x.toFixed(2)), Number(y.toFixed(2))], roostDockSensor: true };
  },
} satisfies ProgramMotors;

// The rest is navigation. Use your own if the robot has any.

function isInLane({ pose: [x, y] }: base.Readings): boolean {
  return y <= LANE_Y && DOCK_XS.some((at) => Math.abs(x - at) <= LANE_X);
}

/** On the side that has no other dock. */
function lineUpPlace(pad: string): Place {
  const x = DOCKS[pad]!;
  return [x + (x === Math.min(...DOCK_XS) ? -LINE_UP_X : LINE_UP_X), STAGING_Y];
}

/** Whether a robot here obstructs a route from the aisle to a dock or a line-up place. */
function isInTheWay(x: number, y: number): boolean {
  const routes = [...DOCK_XS, ...Object.keys(DOCKS).map((pad) => lineUpPlace(pad)[0])];
  const isBetween = x > Math.min(...routes) - CLEARANCE && x < Math.max(...routes) + CLEARANCE;
  return y < AISLE_Y + CLEARANCE && isBetween;
}

/** Outward, so that the robots that stop do not form a wall in front of the docks. */
function exitDirection(x: number, y: number): Place {
  const side = x < Math.min(...DOCK_XS) + (DOCK_XS.length > 1 ? LANE_X : -LANE_X) ? -1 : 1;
  // The side without the line-up place is the nearest exit.
  if (DOCK_XS.length === 1 && y > TURN_Y) return [side, 0.3];
  return [y > LANE_Y ? 0.7 * side : 0, 1];
}

/** Drives to a place without crossing a lane. */
async function travel([x, y]: Place, signal: AbortSignal, within = 0.04): Promise<boolean> {
  const [fromX, fromY] = (await base.sense()).pose;
  const crosses = Math.abs(x - fromX) > 0.15;
  // This first target is wide, because a stopped robot may stand on it.
  if (crosses && fromY < LANE_Y && !(await goTo([fromX, AISLE_Y + 0.6], signal, 0.75)))
    return false;
  if (crosses && y < LANE_Y && !(await goTo([x, AISLE_Y], signal, 0.15))) return false;
  return goTo([x, y], signal, within);
}

async function goTo(place: Place, signal: AbortSignal, within = 0.04): Promise<boolean> {
  for await (const now of controlLoop(25, signal)) {
    if (distance(now.pose, place) < within) return true;
    await steer(now, place);
  }
  return false;
}

/** The robot is round, so its rear can serve as its front. */
function turnedAround({ pose: [x, y, heading], ranges, ...rest }: base.Readings): base.Readings {
  const half = ranges.length / 2;
  const turned = [...ranges.slice(half), ...ranges.slice(0, half)];
  return { ...rest, pose: [x, y, heading + Math.PI], ranges: turned };
}

/** Sets the motors for the next step toward a place, around any obstacle. */
function steer(now: base.Readings, [x, y]: Place, direction: 1 | -1 = 1): Promise<void> {
  const remaining = distance(now.pose, [x, y]);
  const direct = angleTo(now, Math.atan2(y - now.pose[1], x - now.pose[0]));
  const minY = Math.min(now.pose[1], y, LANE_Y);
  const angle = chooseDirection(now, direct, Math.min(remaining, 0.45), minY);
  if (angle === undefined) return base.drive(0, 0);
  // Turning on the spot is precise, but can dither in front of a row of robots.
  const mustTurn = Math.abs(angle) > (direction < 0 ? 1.2 : 0.5);
  const speed = mustTurn ? 0 : Math.min(safeSpeed(now), 0.05 + 1.5 * remaining);
  return base.drive(direction * speed, Math.max(-2.5, Math.min(2.5, 4 * angle)));
}

/** The best free direction. All robots prefer the right, so that two of them can pass. */
function chooseDirection(
  now: base.Readings,
  direct: number,
  needed: number,
  minY: number,
): number | undefined {
  const isFree = (angle: number): boolean => freeDistance(now, angle, 2 * GAP) >= needed;
  if (isFree(direct)) return direct;
  const [, y, heading] = now.pose;
  const cost = (angle: number) => Math.abs(angle - direct + 0.1) + 0.6 * Math.abs(wrap(angle));
  const angles = Array.from({ length: 25 }, (_, step) => direct + 0.2 * (step - 12));
  // A detour must not lead toward the docks.
  const allowed = angles.filter((angle) => y + needed * Math.sin(heading + angle) > minY - 0.1);
  allowed.sort((one, other) => cost(one) - cost(other));
  return allowed.map(wrap).find(isFree);
}

/** The speed from which the robot can still stop, even if the obstacle comes toward it. */
function safeSpeed(now: base.Readings): number {
  return Math.max(0, Math.min(SPEED, 1.2 * freeDistance(now, 0, GAP)));
}

/** How far the robot can drive in this direction before an obstacle is within `gap`. */
function freeDistance({ ranges }: base.Readings, angle: number, gap: number): number {
  const width = RADIUS + gap;
  let free = Number.POSITIVE_INFINITY;
  for (let index = 0; index < ranges.length; index += 1) {
    const bearing = (2 * Math.PI * index) / ranges.length - angle;
    const ahead = (RADIUS + ranges[index]!) * Math.cos(bearing);
    const aside = (RADIUS + ranges[index]!) * Math.sin(bearing);
    if (ahead > 0.01 && Math.abs(aside) < width)
      free = Math.min(free, ahead - Math.sqrt(width ** 2 - aside ** 2));
  }
  return free;
}

function angleTo(now: base.Readings, heading: number): number {
  return wrap(heading - now.pose[2]);
}

function wrap(angle: number): number {
  return Math.atan2(Math.sin(angle), Math.cos(angle));
}

function distance(from: readonly number[], to: readonly number[]): number {
  return Math.hypot(from[0]! - to[0]!, from[1]! - to[1]!);
}

/** Ends after this time, or after 5 s without progress, so that a stuck robot stops pushing. */
async function* controlLoop(seconds: number, signal: AbortSignal): AsyncGenerator<base.Readings> {
  const endMs = performance.now() + 1000 * seconds;
  let [last, movedAtMs] = [await base.sense(), performance.now()];
  try {
    while (performance.now() < Math.min(endMs, movedAtMs + 5000)) {
      const now = await base.sense();
      signal.throwIfAborted();
      if (distance(now.pose, last.pose) > 0.05) [last, movedAtMs] = [now, performance.now()];
      yield now;
      await sleep(50, undefined, { signal });
    }
  } finally {
    await base.drive(0, 0);
  }
}

await runRobot(motors);
