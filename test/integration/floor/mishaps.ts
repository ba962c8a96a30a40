/** A shift on the floor: one mishap after another, and then `park --all`. */

import { DOCK, type Point, ROBOT_RADIUS, ROOM } from '../../../sim/floor/layout.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { commandsIn } from '../../../src/protocol/fix.ts';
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

/** How long the swarm gets to recover from a mishap without help. */
const PATIENCE_SECONDS = 180;
const MAX_VISITS = 3;
const REMEDIES = ['charge', 'release', 'resume'];

/** Sends each robot to charge early, so that the docks are contested. Returns a function that stops it. */
function contestDocks({ rovers, floor, order }: FloorSwarm): () => void {
  // A second command would end the pause after a failed turn, which is help from a person.
  const sent = new Set<string>();
  const timer = setInterval(() => {
    for (const { id, pack } of rovers) {
      if (pack.percent >= 80) sent.delete(id);
      else if (!sent.has(id)) {
        if (!floor.intentions.wants.has(id)) order(id, 'charge');
        sent.add(id);
      }
    }
  }, 1000);
  return () => clearInterval(timer);
}

/**
 * Waits for two more charges, and until no alarm names a member. If that takes too long, a person
 * comes and sends the commands that the alarms advise. Each visit lists the codes of those alarms.
 */
export async function recover(
  { floor, view, watch, order }: FloorSwarm,
  seconds = PATIENCE_SECONDS,
): Promise<{ visits: string[][]; hasRecovered: boolean }> {
  const goal = floor.judge.summary.charges + 2;
  const isNormal = () => floor.judge.summary.charges >= goal && floor.intentions.alarmed.size === 0;
  const visits: string[][] = [];
  while (!(await watch(seconds, isNormal))) {
    if (visits.length === MAX_VISITS) return { visits, hasRecovered: false };
    const { alarms } = view();
    visits.push(alarms.map(({ code }) => code));
    for (const { command, member, moved } of alarms.flatMap(({ fix }) => commandsIn(fix)))
      if (member && !moved && REMEDIES.includes(command)) order(member, command);
  }
  return { visits, hasRecovered: true };
}

export async function runShift(
  swarm: FloorSwarm,
  { seed, charges, kinds = Object.keys(MISHAPS) }: Shift,
) {
  const { judge } = swarm.floor;
  const random = new RandomStream(seed, 'mishaps');
  const stopContest = contestDocks(swarm);
  const mishaps: string[] = [];
  const visits: string[][] = [];
  for (;;) {
    const recovery = await recover(swarm);
    visits.push(...recovery.visits);
    const isComplete = judge.summary.charges >= charges && mishaps.length >= kinds.length;
    if (isComplete || !recovery.hasRecovered) break;
    const kind = kinds[(seed + mishaps.length) % kinds.length];
    if (kind === undefined) continue;
    mishaps.push(kind);
    await MISHAPS[kind]!(swarm, random);
  }
  stopContest();
  const isParked = await parkAll(swarm);
  return { ...judge.summary, mishaps, visits, isParked };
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
