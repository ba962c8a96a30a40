/** Decides which members of a swarm file can run on this machine, and why the others cannot. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { bodyOf, GPIO_DEVICE } from '../../firmware/body/index.ts';
import {
  configError,
  findMember,
  IDENTICAL_ID,
  loadSwarm,
  pathText,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { commandFor, idWithOptions, onFile, pathArgument } from '../../firmware/index.ts';
import {
  bindProblem,
  isLoopbackHost,
  literalIp,
  memberAddresses,
  portText,
  radioDevice,
  type Transport,
  unicastTransport,
} from '../../firmware/radio/index.ts';
import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';
import { mayOpen, whoRuns } from '../doctor/machine.ts';
import type { Launched } from './supervisor.ts';

export interface Choice {
  readonly here: readonly Launched[];
  /** Why each of the others does not start. */
  readonly leftOut: ReadonlyMap<string, string>;
  /** The members that start without one of their redundant links, by the reason. */
  readonly lostLinks: ReadonlyMap<string, readonly string[]>;
  /** The zones in which a member that starts has no usable link other than a broker. */
  readonly needBroker: ReadonlySet<string>;
}

interface StartRequest {
  /** All zones of the file. */
  readonly zones: readonly SwarmConfig[];
  /** As typed on the command line. */
  readonly file: string;
  readonly set: readonly string[];
  /** The members to start. Empty means all. */
  readonly ids: readonly string[];
}

/** The queries about this machine. Tests replace them. */
export interface Machine {
  exists(path: string): boolean;
  mayOpen(path: string): boolean;
  /** Whether the machine has the pins of a Raspberry Pi. */
  readonly hasPins: boolean;
  /** Describes the process that runs this member, or returns null. */
  whoRuns(state: string, id: string): Promise<string | null>;
  /** The error code if the port cannot be opened, or null. */
  bindError(transport: Transport, loopback: string | null, port: number): Promise<string | null>;
}

const HERE: Machine = {
  exists: existsSync,
  mayOpen,
  hasPins:
    process.arch.startsWith('arm') &&
    ['/dev/gpiochip0', '/dev/gpiochip4'].some((path) => existsSync(path)),
  async whoRuns(state, id) {
    const running = await whoRuns(state, id);
    return running && (running.pid === null ? 'another process' : `process ${running.pid}`);
  },
  bindError: ({ unicast }, loopback, port) => unicast!.bindError(loopback, port),
};

interface Candidate extends Launched {
  readonly config: SwarmConfig;
  /**
   * The member's id in the roster. For an identical robot, the slot whose board and port it uses.
   */
  readonly slot: string;
  /** The folder and the name of its identity lock. */
  readonly lock: readonly [state: string, id: string];
}

const PINS = 'the GPIO pins of this machine';

/** Throws ConfigError for an unknown id. */
export async function chooseMembers(
  request: StartRequest,
  machine: Machine = HERE,
): Promise<Choice> {
  const all = new Map<string, Candidate>();
  // A visitor appears in several zones, and chooses its starting zone itself.
  for (const config of request.zones)
    for (const candidate of candidatesOf(config, request)) all.getOrInsert(candidate.id, candidate);
  const chosen =
    request.ids.length === 0
      ? [...all.values()]
      : [...new Set(request.ids)].map((id) => all.get(id) ?? refuse(id, request));
  const shared = sharedPorts(chosen, request);
  const leftOut = new Map<string, string>();
  const lostLinks = new Map<string, string[]>();
  const needBroker = new Set<string>();
  for (const candidate of chosen) {
    const { id, config } = candidate;
    const why = await obstacle(candidate, request, machine);
    if (why !== null) {
      leftOut.set(id, why);
      continue;
    }
    const ports = linkPorts(candidate);
    const problems: string[] = [];
    for (const port of ports) {
      const problem = (await portProblem(port, request, machine)) ?? shared.get(port.path);
      if (problem !== undefined) problems.push(problem);
    }
    const sharedBoard = boardPorts(candidate).find(({ path }) => shared.has(path));
    if (problems.length === config.links.length) leftOut.set(id, problems.join('; '));
    else if (sharedBoard) leftOut.set(id, shared.get(sharedBoard.path)!);
    else {
      for (const text of problems) lostLinks.getOrInsert(text, []).push(id);
      if (problems.length === ports.length) needBroker.add(config.zone);
    }
  }
  return { here: chosen.filter(({ id }) => !leftOut.has(id)), leftOut, lostLinks, needBroker };
}

function candidatesOf(config: SwarmConfig, { file, set }: StartRequest): Candidate[] {
  const { roster, anonymous, state, links } = config;
  const options = ['-c', pathArgument(file), ...set.flatMap((text) => ['--set', text])];
  const named = (role: Launched['role'], id: string): Candidate => {
    return { id, role, slot: id, config, args: idWithOptions(id, options), lock: [state, id] };
  };
  /**
   * Each identical robot gets its own state folder and draws its own slot
   * (docs/reference/large-sites.md).
   */
  const alike = (slot: string, index: number): Candidate => {
    const id = `board-${index + 1}`;
    const folder = join(state, id);
    const [device] = links.flatMap((link) => radioDevice(link) ?? []);
    const ownDevice =
      device && `${pathText(device.setting)}=${device.path.replaceAll('%id', slot)}`;
    return {
      id,
      role: 'robot',
      slot,
      config,
      lock: [folder, IDENTICAL_ID],
      args: ownDevice === undefined ? options : [...options, '--set', ownDevice],
      env: { ROOST_STATE: folder },
    };
  };
  const robots = listedRobots(roster).map(({ id }) => id);
  return [
    ...(anonymous ? robots.map(alike) : robots.map((id) => named('robot', id))),
    ...listedPads(roster)
      .filter(hasController)
      .map(({ id }) => named('pad', id)),
  ];
}

function refuse(id: string, { zones, file, set }: StartRequest): never {
  const config = loadSwarm(file, { set, member: id });
  findMember(config, id);
  const where = shownPath(config.file);
  if (listedPads(config.roster).some((pad) => pad.id === id)) {
    const hint = 'start only the robots, or set guard: controller in the swarm file';
    throw configError(where, `pad ${id} has no controller to run (guard: robots)`, hint);
  }
  const count = listedRobots(zones[0]!.roster).length;
  const what = `cannot start a robot as ${id}, because identical robots get their IDs automatically`;
  throw configError(where, what, `use the names board-1 to board-${count} instead`);
}

interface Port {
  readonly what: 'board' | 'radio';
  /** Identifies the port on this machine. */
  readonly path: string;
  /** The path as the swarm file has it, possibly with `%id`. */
  readonly shown: string;
  /** The roost command that simulates the device. */
  readonly standIn?: string | undefined;
  /** Set for a network port. `loopback` is null for all addresses. */
  readonly socket?: readonly [transport: Transport, loopback: string | null, port: number];
}

function boardPorts({ slot, config }: Candidate): Port[] {
  const board = config.boards.get(slot)!;
  return (bodyOf(board).devices?.(board) ?? []).map(({ path, standIn }): Port => {
    const shown = path === GPIO_DEVICE ? PINS : path;
    return { what: 'board', path: shown, shown, standIn };
  });
}

/** One port for each link without a broker. */
function linkPorts({ slot, config }: Candidate): Port[] {
  const ports = config.links
    .flatMap((link) => radioDevice(link) ?? [])
    .map(({ path, standIn }): Port => {
      return { what: 'radio', path: path.replaceAll('%id', slot), shown: path, standIn };
    });
  const address = memberAddresses(config).get(slot);
  if (address === undefined) return ports;
  const { host, port } = address;
  const loopback = isLoopbackHost(host) ? literalIp(host) : null;
  const socket = [unicastTransport(config)!, loopback, port] as const;
  const shown = portText(...socket);
  return [...ports, { what: 'radio', path: shown, shown, socket }];
}

/**
 * The ports that several members would open, each with an explanation. A file for many machines
 * does not say which member is on this one, but a user who names members may share devices.
 */
function sharedPorts(candidates: readonly Candidate[], { file, ids }: StartRequest) {
  const uses = candidates.flatMap((candidate) =>
    [...boardPorts(candidate), ...linkPorts(candidate)]
      .filter(({ socket }) => ids.length === 0 || socket !== undefined)
      .map(({ path }) => ({ path, id: candidate.id })),
  );
  const shared = new Map<string, string>();
  for (const [path, [first, second]] of Map.groupBy(uses, (use) => use.path)) {
    if (second === undefined) continue;
    const command = commandFor('up', first!.id, onFile(file));
    shared.set(
      path,
      `only one member can use ${path}; specify the member that runs on this machine, for example: ${command}`,
    );
  }
  return shared;
}

/** What keeps the member from starting, apart from its links. */
async function obstacle(
  candidate: Candidate,
  request: StartRequest,
  machine: Machine,
): Promise<string | null> {
  const board = candidate.config.boards.get(candidate.slot)!;
  const problem = bodyOf(board).startProblem?.(board);
  if (problem) return problem;
  for (const port of boardPorts(candidate)) {
    const why = await portProblem(port, request, machine);
    if (why !== null) return why;
  }
  const who = await machine.whoRuns(...candidate.lock);
  return who === null ? null : `already running as ${who}`;
}

async function portProblem(
  { what, path, shown, standIn, socket }: Port,
  { file }: StartRequest,
  machine: Machine,
): Promise<string | null> {
  if (socket !== undefined) {
    const code = await machine.bindError(...socket);
    return (
      code &&
      `${shown} ${bindProblem(code)}; free it, or change the port in radio.${socket[0].name}`
    );
  }
  if (path === PINS)
    return machine.hasPins
      ? null
      : 'the board setting requires the GPIO pins of a Raspberry Pi, which this machine does not have';
  if (!machine.exists(path)) {
    const hint = standIn ? `; to simulate it, first run: roost ${standIn}${onFile(file)}` : '';
    return `${what} not found at ${shown}${hint}`;
  }
  return machine.mayOpen(path)
    ? null
    : `permission denied for ${shown}; run sudo usermod -aG dialout $USER, then log in again`;
}
