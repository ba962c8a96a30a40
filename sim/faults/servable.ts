/** Computes from global state which robots must be served, after a heal or despite faults. */
import {
  canAdmit,
  controllerOf,
  dockingsOf,
  hasController,
  historyName,
  isCorridor,
  isJoint,
  isMember,
  isPassive,
  isQuorum,
  majority,
  type PadIndex,
  padOf,
  rosterAfter,
} from '../../src/protocol/index.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';

/** Whether every pad and corridor has a controller, so that robots need no majority. */
function hasControllers({ roster }: Swarm): boolean {
  return roster.pads.every(hasController);
}

/** Whether some of these robots can get a token only from a controller, which takes longer. */
export function needsControllers(swarm: Swarm, servable: readonly Host[]): boolean {
  const led = ledRobots(swarm);
  return servable.some((robot) => !led.includes(robot));
}

/** The running robots, which must all be served; none if the swarm cannot make progress. */
export function servableAfterHeal(swarm: Swarm): Host[] {
  const { members, processes, roster } = swarm;
  const running = members.robots.filter((host) => host.alive);
  const visitors = members.visitors.filter((host) => host.alive);
  const guards = processes.filter((host) => !host.isRobot);
  const isWay = ({ index }: Host) => isCorridor(swarm.roster, padOf(swarm.roster, index)!);
  const waysRun = guards.filter(isWay).every(({ alive }) => alive);
  if (!waysRun || !(members.canElect || hasControllers(swarm))) return [];
  const pads = [...roster.pads.keys()].filter(
    (pad) =>
      !isCorridor(roster, pad) &&
      (isPassive(roster.pads[pad]!) ||
        swarm.hosts[controllerOf(roster, pad)]!.alive ||
        (hasMandate(swarm, pad) && members.canElect)),
  );
  // One working pad that the robot fits is enough.
  return [...running, ...visitors].filter((robot) => pads.some((pad) => robot.fits(pad)));
}

/**
 * The robots connected to a possible leader, directly or through other robots. A possible leader
 * has two-way links to a majority.
 */
export function ledRobots(swarm: Swarm): Host[] {
  const { members } = swarm;
  const voters = members.robots.filter((robot) => isAnswered(swarm, robot));
  const leaders = voters.filter((robot) => {
    const heard = voters.filter((other) => hearEachOther(swarm, robot, other));
    return heard.length >= majority(members.robots.length) && reachesNextRoster(swarm, robot);
  });
  if (!members.canElect || leaders.length === 0) return [];
  const robots = [...members.robots, ...members.visitors].filter(({ alive }) => alive);
  const servable = new Set(leaders);
  for (const host of servable)
    for (const other of robots) if (hearEachOther(swarm, host, other)) servable.add(other);
  return [...servable];
}

/** While a change is pending, a leader also needs a majority of the roster that it would create. */
function reachesNextRoster(swarm: Swarm, robot: Host): boolean {
  const agreed = robot.disk.stored(swarm.crypto)?.agreed;
  if (!agreed) return true;
  const heard = swarm.robots.filter((other) => hearEachOther(swarm, robot, other));
  return isQuorum(swarm.members.roster, agreed, new Set(heard.map(({ index }) => index)));
}

/** The robots that a pending change would add. A new leader may need their votes. */
export function joiningRobots(swarm: Swarm): Host[] {
  const changes = swarm.members.robots.map(({ disk }) => disk.stored(swarm.crypto)?.agreed?.change);
  const added = changes.flatMap((change) => (change?.do === 'add' ? [change.place] : []));
  return swarm.robots.filter(({ index }) => added.includes(index));
}

/**
 * The robots that some pad can serve, with its controller's token or a leader's. `mayElect`: the
 * robots stay in range of each other.
 */
export function servableDespiteFaults(swarm: Swarm, mayElect = true): Host[] {
  const { members, roster } = swarm;
  const running = [...members.robots, ...members.visitors].filter(({ alive }) => alive);
  const led = mayElect ? ledRobots(swarm) : [];
  const indices = roster.pads.map((_, index) => index);
  const ways = indices.filter((index) => isCorridor(roster, index));
  const pads = indices.filter((index) => !ways.includes(index));
  return (hasControllers(swarm) ? running : led).filter(
    (robot) =>
      pads.some(
        (pad) =>
          robot.fits(pad) &&
          serves(swarm, pad, robot) &&
          (mayElect || reachesAcceptors(swarm, pad, robot, [robot])),
      ) && ways.every((way) => serves(swarm, way, robot)),
  );
}

/** Whether the pad works, is not blocked, and the robot has two-way links to its acceptors. */
export function serves(swarm: Swarm, pad: PadIndex, robot: Host): boolean {
  // A dead robot blocks the pad until a person carries it away.
  if (swarm.robotsInTheWay(pad).some(({ alive }) => !alive)) return false;
  const isSpared = ({ alive }: Host): boolean => !alive && hasMandate(swarm, pad);
  const works = swarm
    .acceptorsOf(pad)
    .every((host) => host.isRobot || isFit(swarm, host) || isSpared(host));
  return works && reachesAcceptors(swarm, pad, robot) && isRemembered(swarm, robot);
}

/** An added robot that has missed or forgotten its addition needs a member in range that knows of it. */
function isRemembered(swarm: Swarm, robot: Host): boolean {
  const knows = (other: Host): boolean =>
    hearEachOther(swarm, robot, other) &&
    isMember(rosterAfter(other.config.roster, other.history), robot.index);
  return knows(robot) || swarm.processes.some(knows);
}

/** Whether the robot has two-way links to a quorum, in which only these `robots` count. */
export function reachesAcceptors(
  swarm: Swarm,
  pad: PadIndex,
  robot: Host,
  robots = swarm.robots,
): boolean {
  const entry = swarm.roster.pads[pad]!;
  const mayAdmit = (other: Host): boolean => {
    if (!isJoint(entry)) return !other.isRobot || isAnswered(swarm, other);
    return other.isRobot ? joinsHub(swarm, other, pad) : !other.disk.hasFailed;
  };
  const heard = swarm
    .acceptorsOf(pad)
    .filter((other) => !other.isRobot || robots.includes(other))
    .filter((other) => hearEachOther(swarm, robot, other) && mayAdmit(other));
  // Without the hub, only a leader makes tokens.
  const needsHub = isJoint(entry) && !(hasMandate(swarm, pad) && ledRobots(swarm).includes(robot));
  return canAdmit(swarm.members.roster, pad, new Set(heard.map(({ index }) => index)), needsHub);
}

/** All robots run, vote, and have stored the hub's mandate for the current roster. */
function hasMandate(swarm: Swarm, pad: PadIndex): boolean {
  const { roster, members, crypto } = swarm;
  const name = historyName(members.history);
  const holdsIt = (host: Host): boolean =>
    host.alive &&
    // A process that still runs with the old guard is about to give its mandate up.
    host.role?.describe().pads[pad]?.needsController !== true &&
    host.standing === 'member' &&
    joinsHub(swarm, host, pad) &&
    // A pending change will end this roster, and its mandate with it.
    !host.disk.stored(crypto)?.agreed &&
    host.disk.stored(crypto)?.notes?.mandates?.[pad] === name;
  return isJoint(roster.pads[pad]!) && members.robots.every(holdsIt);
}

/** Whether a robot admits to a joint pad. Only the hub can tell it of a person's statement. */
function joinsHub(swarm: Swarm, host: Host, pad: PadIndex): boolean {
  if (host.hasOldGuard || host.disk.hasFailed) return false;
  const stored = host.disk.stored(swarm.crypto);
  if (!stored || hearEachOther(swarm, host, swarm.acceptorsOf(pad)[0]!)) return true;
  const canClear = dockingsOf(stored, pad).every(
    ({ robot, hasLeft }) => hasLeft || mayReport(swarm, swarm.memberAt(robot)!, host),
  );
  if (!canClear) swarm.countException('awaits-the-hub', host);
  return canClear;
}

/** Whether the robot can tell this guard where it is. */
export function mayReport(swarm: Swarm, robot: Host, to: Host): boolean {
  return hearEachOther(swarm, to, robot) && !robot.disk.hasFailed && !robot.program?.isUnsure;
}

/**
 * A robot with a new disk neither votes nor admits until a majority of the others has answered it
 * (docs/protocol.md, "Restarts"). If they knew it with another disk, S5 forbids both.
 */
function isAnswered(swarm: Swarm, robot: Host): boolean {
  if (robot.disk.hasFailed) return false;
  const standing = robot.role?.describe().standing;
  if (standing !== 'joining') return standing !== 'outsider';
  const others = swarm.processes.filter((other) => other !== robot);
  const heard = others.filter((other) => hearEachOther(swarm, robot, other));
  return heard.length >= majority(others.length);
}

/** Whether a pad's controller is running and would admit robots. */
export function isFit(swarm: Swarm, { alive, index, role, disk }: Host): boolean {
  const service = role?.describe().pads[padOf(swarm.roster, index)!]?.service ?? 'open';
  return alive && !disk.hasFailed && service === 'open' && swarm.padReport(index).fault === null;
}

export function hearEachOther({ network }: Swarm, one: Host, other: Host): boolean {
  if (!one.alive || !other.alive) return false;
  const [a, b] = [one.station, other.station];
  return a === b || (network.reaches(a, b) && network.reaches(b, a));
}

/** A heal does not touch a robot that is in the way at a pad. */
export function keepsLevel(swarm: Swarm, host: Host): boolean {
  const body = robotBodyOf(host);
  return !!body && swarm.isInTheWay(host, body.pad);
}
