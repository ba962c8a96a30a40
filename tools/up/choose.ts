/** Decides which members of a swarm file can run on this machine, and why the others cannot. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { bodyOf, GPIO_DEVICE } from '../../firmware/body/index.ts';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  configError,
  findMember,
  IDENTICAL_ID,
  loadSwarm,
  pathText,
  shownPath,
} from '../../firmware/config/index.ts';
import { commandFor, idWithOptions, onFile, pathArgument } from '../../firmware/index.ts';
import { radioDevice } from '../../firmware/radio/index.ts';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { mayOpen } from '../doctor/may-open.ts';
import type { Launched } from './launch.ts';
import { runCommandOf } from './run-command.ts';

export interface Choice {
  readonly here: readonly Launched[];
  /** Why each of the others does not start. */
  readonly leftOut: ReadonlyMap<string, string>;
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
}

const HERE: Machine = {
  exists: existsSync,
  mayOpen,
  hasPins:
    process.arch.startsWith('arm') &&
    ['/dev/gpiochip0', '/dev/gpiochip4'].some((path) => existsSync(path)),
  async whoRuns(state, id) {
    try {
      await (await acquireIdentity(state, id)).release();
      return null;
    } catch (error) {
      if (!(error instanceof IdentityTaken)) throw error;
      return error.pid === null ? 'another process' : `process ${error.pid}`;
    }
  },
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
  for (const config of request.zones) {
    for (const candidate of candidatesOf(config, request)) {
      // A visitor appears in several zones, and chooses its starting zone itself.
      if (!all.has(candidate.id)) all.set(candidate.id, candidate);
    }
  }
  const chosen =
    request.ids.length === 0
      ? [...all.values()]
      : [...new Set(request.ids)].map((id) => all.get(id) ?? refuse(id, request));
  const leftOut = new Map(request.ids.length > 0 ? [] : sharing(chosen, request.file));
  for (const candidate of chosen) {
    const why = await obstacle(candidate, request, machine);
    if (why !== null) leftOut.set(candidate.id, why);
  }
  return { here: chosen.filter(({ id }) => !leftOut.has(id)), leftOut };
}

function candidatesOf(config: SwarmConfig, { file, set }: StartRequest): Candidate[] {
  const { roster, anonymous, state, links } = config;
  const radio = links[0]!;
  const options = ['-c', pathArgument(file), ...set.flatMap((text) => ['--set', text])];
  const named = (role: Launched['role'], id: string): Candidate => {
    const args = idWithOptions(id, options);
    return {
      id,
      role,
      slot: id,
      config,
      args,
      run: runCommandOf(config, id, set),
      lock: [state, id],
    };
  };
  /**
   * Each identical robot gets its own state folder and draws its own slot
   * (docs/run/identical-robots.md).
   */
  const alike = (slot: string, index: number): Candidate => {
    const id = `board-${index + 1}`;
    const folder = join(state, id);
    const device = radioDevice(radio);
    const ownDevice =
      device && `${pathText(device.setting)}=${device.path.replaceAll('%id', slot)}`;
    return {
      ...{ id, role: 'robot', slot, config, lock: [folder, IDENTICAL_ID] },
      args: ownDevice === undefined ? options : [...options, '--set', ownDevice],
      env: { ROOST_STATE: folder },
    };
  };
  const robots = allRobots(roster).map(({ id }) => id);
  return [
    ...(anonymous ? robots.map(alike) : robots.map((id) => named('robot', id))),
    ...roster.pads.filter(({ guard }) => guard === 'controller').map(({ id }) => named('pad', id)),
  ];
}

function refuse(id: string, { zones, file, set }: StartRequest): never {
  const config = loadSwarm(file, { set, member: id });
  findMember(config, id);
  const where = shownPath(config.file);
  if (config.roster.pads.some((pad) => pad.id === id)) {
    const hint = 'start the robots, or set its guard to controller';
    throw configError(where, `pad ${id} is guarded by the robots: it has no controller`, hint);
  }
  const count = allRobots(zones[0]!.roster).length;
  const what = `its robots are all alike and draw their places, so none can be started as ${id}`;
  throw configError(where, what, `name some of the boards: board-1 to board-${count}`);
}

interface Port {
  readonly what: 'board' | 'radio';
  readonly path: string;
  /** The path as the swarm file has it, possibly with `%id`. */
  readonly shown: string;
  /** The roost command that simulates the device. */
  readonly standIn: string | undefined;
}

/** The devices of the member's body and radio. */
function portsOf({ id, slot, config }: Candidate): Port[] {
  const { boards, links, anonymous } = config;
  const radio = links[0]!;
  const board = boards.get(slot)!;
  const ports = (bodyOf(board).devices?.(board) ?? []).map(({ path, standIn }): Port => {
    const shown = path === GPIO_DEVICE ? PINS : path;
    return { what: 'board', path: shown, shown, standIn };
  });
  const device = radioDevice(radio);
  if (device !== undefined) {
    const path = device.path.replaceAll('%id', anonymous ? slot : id);
    ports.push({ what: 'radio', path, shown: device.path, standIn: device.standIn });
  }
  return ports;
}

/**
 * Excludes members that share a port: a file for many machines does not say which member is on this
 * one.
 */
function sharing(candidates: readonly Candidate[], file: string): [id: string, why: string][] {
  const users = Map.groupBy(
    candidates.flatMap((candidate) => portsOf(candidate).map(({ path }) => [path, candidate.id])),
    ([path]) => path!,
  );
  return [...users].flatMap(([path, pairs]) => {
    if (pairs.length === 1) return [];
    const why = `${path} can be that of one alone; name who is here, as: ${commandFor('up', pairs[0]![1]!, onFile(file))}`;
    return pairs.map(([, id]): [string, string] => [id!, why]);
  });
}

async function obstacle(
  candidate: Candidate,
  { file }: StartRequest,
  machine: Machine,
): Promise<string | null> {
  const board = candidate.config.boards.get(candidate.slot)!;
  const problem = bodyOf(board).startProblem?.(board);
  if (problem) return problem.message;
  if (board.kind === 'own' && candidate.config.anonymous)
    return 'joinSwarm needs a fixed id, which identical robots do not have; list the robots by id, or use board: { program: [...] }';
  for (const { what, path, shown, standIn } of portsOf(candidate)) {
    if (path === PINS) {
      if (!machine.hasPins) return 'the board is a Raspberry Pi, and this machine is none';
    } else if (!machine.exists(path)) {
      const hint = standIn ? `; without one first type: roost ${standIn}${onFile(file)}` : '';
      return `nothing is at ${shown}, where the ${what} should be${hint}`;
    } else if (!machine.mayOpen(path)) {
      return `this user may not open ${shown}; type: sudo usermod -aG dialout $USER, and log in again`;
    }
  }
  const who = await machine.whoRuns(...candidate.lock);
  return who === null ? null : `runs already, as ${who}`;
}
