/** How each mishap chooses its victim and its moment. A script yields to let one step of the room pass. */

import { DEGREE, distance, offset, type Pose } from '../floor/geometry.ts';
import type { RandomStream } from '../world/random-stream.ts';
import type { Computer } from './computer.ts';
import type { MishapKind } from './mishap-kinds.ts';
import type { Repair } from './robot.ts';
import type { Simulation } from './simulation.ts';

export type Script<Result = void> = Generator<void, Result>;

/** Waits for at most this time, and returns what it has found. */
export function* watch<Found>(
  floor: Simulation,
  seconds: number,
  find?: () => Found,
): Script<Found | undefined> {
  for (const endMs = floor.nowMs + 1000 * seconds; floor.nowMs < endMs; yield) {
    const found = find?.();
    if (found) return found;
  }
  return undefined;
}

/** Sends robots to charge early, so that the docks are contested. For one with an alarm, that would be help. */
export function sendToCharge(computers: readonly Computer[]): void {
  for (const { host, rover, order } of computers) {
    const { alarms, fault } = host.role?.describe() ?? { fault: true };
    const needsCharge = order.do === 'work' && rover.pack.percent < host.charging.chargeTo - 10;
    if (needsCharge && !alarms && !fault) host.obey({ verb: 'charge' }, null);
  }
}

const isDrivingInLane = ({ rover }: Computer): boolean => rover.lanes.length > 0 && !rover.isStill;
const isDocked = ({ rover }: Computer): boolean => rover.pad !== null;
const isArriving = ({ order, rover }: Computer): boolean =>
  order.do === 'approach' && rover.pad === null;
const isLeaving = ({ order }: Computer): boolean => order.do === 'leave';

/** Most mishaps strike in a lane, where they do the most harm. */
function* victim(
  floor: Simulation,
  random: RandomStream,
  ...moments: ((one: Computer) => boolean)[]
) {
  const [any, fits] = [random.pick(floor.computers), random.pick(moments)];
  sendToCharge(floor.computers);
  const found = yield* watch(floor, 40, () => floor.computers.find(fits));
  yield* watch(floor, random.between(0, 1));
  return floor.robot((found ?? any).id);
}

function* lasting(floor: Simulation, seconds: number, ...repairs: Repair[]): Script {
  yield* watch(floor, seconds);
  for (const repair of repairs) repair();
}

/** A person puts no robot down right in front of a moving one. */
function isFree({ computers, floor }: Simulation, id: string, { at }: Pose): boolean {
  const room = 5 * floor.room.layout.radius;
  return computers.every(({ rover }) => rover.id === id || distance(rover.at, at) > room);
}

function place(floor: Simulation, id: string, { at, heading }: Pose): void {
  floor.robot(id).place(...at, heading / DEGREE);
}

/** A dock that the robot fits. */
function dockFor({ floor, swarm }: Simulation, { host }: Computer, random: RandomStream) {
  return random.pick(
    [...floor.room.layout.docks].filter(([id]) => host.fits(swarm.padIndexOf(id))),
  )[1];
}

export const MISHAPS: Readonly<
  Record<MishapKind, (floor: Simulation, random: RandomStream) => Script>
> = {
  /** On the way in, and then on the way out, where a robot that does not notice it gets hit. */
  *jam(floor, random) {
    const seconds = random.between(1, 65);
    yield* lasting(floor, seconds, (yield* victim(floor, random, isDrivingInLane)).jam());
    const robot = yield* victim(floor, random, isDocked, isLeaving);
    const repair = robot.jam();
    yield* watch(floor, 40, () => floor.computers.some(isLeaving));
    yield* lasting(floor, random.between(10, 75 - seconds), repair);
  },

  *link(floor, random) {
    const { id } = yield* victim(floor, random, isDrivingInLane, isDocked);
    const who = random.pick([id, id, floor.swarm.padControllers[0]?.name ?? id, null]);
    yield* lasting(floor, random.between(5, 50), floor.cutLink(who));
  },

  *'dead-sensor'(floor, random) {
    const robot = yield* victim(floor, random, isArriving, isDocked);
    const sensor = random.pick(['isDocked', 'battery'] as const);
    yield* lasting(floor, random.between(10, 40), robot.breakSensor(sensor, 'dead'));
  },

  *'noisy-sensor'(floor, random) {
    const robot = yield* victim(floor, random, isArriving);
    const sensor = random.pick(['isDocked', 'battery', 'position'] as const);
    yield* lasting(floor, random.between(15, 40), robot.breakSensor(sensor, 'noisy'));
  },

  *stall(floor, random) {
    const robot = yield* victim(floor, random, isDrivingInLane, isDocked);
    yield* lasting(floor, random.between(1, 20), robot.stall());
  },

  *reboot(floor, random) {
    const robot = yield* victim(floor, random, isDocked, isDocked, isDrivingInLane);
    const { robots, swarm } = floor;
    const [some, controllers] = random.pick([
      [[robot], []],
      [[robot], []],
      [[robot], swarm.padControllers],
      [robots, swarm.padControllers],
    ] as const);
    const repairs = controllers.map((host) => {
      host.crash('switched off', false);
      return floor.beginMishap(`${host.name} loses power`, () => host.start());
    });
    yield* lasting(floor, random.between(2, 50), ...repairs, ...some.map((one) => one.switchOff()));
  },

  /** To places from which any robot can continue: its start, or a dock. */
  *carry(floor, random) {
    const isToDock = random.happens(0.5);
    const isAway = ({ rover }: Computer): boolean => rover.lanes.length === 0;
    const { id } = yield* victim(
      floor,
      random,
      ...(isToDock ? [isAway] : [isDocked, isDrivingInLane]),
    );
    const computer = floor.computers.find((one) => one.id === id)!;
    const pose = isToDock
      ? dockFor(floor, computer, random)
      : floor.floor.room.layout.homes.get(id)!;
    if (!(yield* watch(floor, 40, () => isFree(floor, id, pose)))) return;
    place(floor, id, pose);
    // A person does not let go at once, so the contacts close even if the wheels turn.
    computer.rover.isStuck = true;
    yield* watch(floor, 2);
    computer.rover.isStuck = false;
  },

  /** A working robot has got into a lane just when it must stop, and another then needs the dock. */
  *push(floor, random) {
    const { computers } = floor;
    const isAtWork = ({ order, state, rover }: Computer): boolean =>
      order.do === 'work' && state?.way !== 'made' && rover.lanes.length === 0;
    const isQuiet = () =>
      computers.every(({ order, rover }) => order.do === 'work' && rover.lanes.length === 0);
    const pushed = yield* watch(floor, 100, () => isQuiet() && computers.find(isAtWork));
    if (!pushed) return;
    const { id, host, rover } = pushed;
    const dock = dockFor(floor, pushed, random);
    const pose = { at: offset(dock, -3 * floor.floor.room.layout.radius), heading: dock.heading };
    if (!isFree(floor, id, pose)) return;
    // The holds keep the dock free until the robot has had its chance to make way.
    const others = computers.filter((other) => other !== pushed).map((other) => other.host);
    for (const other of others) other.obey({ verb: 'hold' }, null);
    host.obey({ verb: 'park' }, null);
    place(floor, id, pose);
    const resume = floor.beginMishap(`${id} is parked`, () => host.obey({ verb: 'resume' }, null));
    yield* watch(floor, 3);
    yield* watch(floor, 30, () => !rover.isDriven);
    for (const other of others)
      for (const verb of ['resume', 'charge'] as const) other.obey({ verb }, null);
    yield* lasting(floor, 20, resume);
  },
};
