/** A shift on the floor: one mishap after another, and then `park --all`. */

import { DOCK, type Point, ROBOT_RADIUS, ROOM } from '../../../sim/floor/layout.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { FloorSwarm } from './swarm.ts';

type Mishap = (swarm: FloorSwarm, random: RandomStream) => Promise<void>;

/** A person does not put a robot down right in front of a moving one. */
const ROOM_TO_PLACE = 0.55;

/** Most mishaps strike in a lane, where they do the most harm. */
async function victim({ rovers, watch }: FloorSwarm, random: RandomStream): Promise<Rover> {
  const any = random.pick(rovers);
  const isDriving = ({ lanes, isStill }: Rover) => lanes.length > 0 && !isStill;
  const fits = random.pick([
    isDriving,
    isDriving,
    ({ pad }: Rover) => pad,
    (one: Rover) => one === any,
  ]);
  const found = await watch(40, () => rovers.find(fits));
  await watch(random.between(0, 2));
  return found ?? any;
}

async function victims(swarm: FloorSwarm, random: RandomStream): Promise<string[]> {
  const [{ id }, all] = [await victim(swarm, random), [...swarm.links.keys()]];
  return random.pick([[id], [id], all.slice(-1), all]);
}

export const MISHAPS: Readonly<Record<string, Mishap>> = {
  async reboot(swarm, random) {
    const ids = await victims(swarm, random);
    await Promise.all(ids.map(swarm.switchOff));
    await swarm.watch(random.between(2, 50));
    for (const id of ids) swarm.switchOn(id);
  },
  async outage(swarm, random) {
    const links = (await victims(swarm, random)).map((id) => swarm.links.get(id)!);
    for (const link of links) link.blackhole();
    await swarm.watch(random.between(5, 50));
    for (const link of links) link.heal();
  },
  async miss({ rovers, floor, watch }, random) {
    const isSent = ({ id, lanes }: Rover) =>
      floor.intentions.wants.get(id)?.isSent && lanes.length === 0;
    const rover = (await watch(60, () => rovers.find(isSent))) ?? rovers[0]!;
    rover.poseOffset = random.pick([-0.08, 0.08]);
    await watch(random.between(15, 40));
    rover.poseOffset = 0;
  },
  async stuck(swarm, random) {
    const rover = await victim(swarm, random);
    rover.isStuck = true;
    await swarm.watch(random.between(10, 80));
    rover.isStuck = false;
  },
  async carried(swarm, random) {
    const { rovers, floor, watch } = swarm;
    const rover = random.happens(0.5) ? await victim(swarm, random) : random.pick(rovers);
    const x = random.pick([...floor.room.layout.docks.values()]);
    const anywhere = (size: number) => random.between(0.3, size - 0.3);
    const [spot, heading] = random.pick<[Point, number]>([
      [[x, DOCK.depth + ROBOT_RADIUS + 0.01], -Math.PI / 2],
      [[x, random.between(0.75, 1)], random.between(-3, 3)],
      [[anywhere(ROOM.width), anywhere(ROOM.depth)], random.between(-3, 3)],
    ]);
    const isFar = ({ position: [x, y] }: Rover) =>
      Math.hypot(x - spot[0], y - spot[1]) > ROOM_TO_PLACE;
    if (await watch(60, () => rovers.every((other) => other === rover || isFar(other))))
      rover.place(spot, heading);
  },
};

interface Shift {
  readonly seed: number;
  readonly charges: number;
  /** By default, each kind occurs at least once. */
  readonly kinds?: readonly string[];
}

/** An operator keeps sending robots to charge, so that the docks are contested. */
export async function runShift(
  swarm: FloorSwarm,
  { seed, charges, kinds = Object.keys(MISHAPS) }: Shift,
) {
  const { floor, rovers, watch, order } = swarm;
  const random = new RandomStream(seed, 'mishaps');
  const operator = setInterval(() => {
    for (const { id, pack } of rovers)
      if (pack.percent < 80 && !floor.intentions.wants.has(id)) order(id, 'charge');
  }, 5000);
  const done = () => floor.judge.summary.charges;
  const mishaps: string[] = [];
  while (done() < charges || mishaps.length < kinds.length) {
    const before = done();
    if (!(await watch(300, () => done() > before + 1))) break;
    const kind = kinds[(seed + mishaps.length) % kinds.length];
    if (kind === undefined) continue;
    mishaps.push(kind);
    await MISHAPS[kind]!(swarm, random);
  }
  clearInterval(operator);
  const isParked = await parkAll(swarm);
  return { ...floor.judge.summary, mishaps, isParked };
}

/** Returns whether every robot ends charged and at rest, on a dock or outside the lanes, without an alarm. */
export async function parkAll(
  { rovers, floor, view, watch, order }: FloorSwarm,
  seconds = 420,
): Promise<boolean> {
  const isHome = ({ isStill, pack, pad, lanes }: Rover) =>
    isStill && pack.percent > 50 && (pad !== null || lanes.length === 0);
  for (const endMs = floor.room.nowMs + 1000 * seconds; floor.room.nowMs < endMs; await watch(2)) {
    for (const { id } of rovers) if (!view().robots[id]?.parkedBy) order(id, 'park');
    const isRestless = () =>
      !rovers.every(isHome) || floor.intentions.wants.size > 0 || view().alarms.length > 0;
    if (!(await watch(15, isRestless))) return true;
  }
  return false;
}
