/**
 * Reads the port and the board file of each member whose pins Roost drives, and validates all boards
 * against the rest of the swarm file.
 *
 * The input may be invalid: values of the wrong type are skipped, so that these problems are
 * reported together with those of the swarm file. A problem in a shared board file is reported
 * once.
 */

import { isAbsolute, join, resolve } from 'node:path';
import { isArduino, MODELS } from '../../hardware/board/pins.ts';
import { hasController } from '../../src/protocol/index.ts';
import { virtualUndockMs } from '../../src/roles/index.ts';
import { BODIES, boardMapping } from '../body/bodies.ts';
import type { BodyKind, Wiring } from '../body/kind.ts';
import { linksIn } from '../radio/transports.ts';
import { ConfigError, orConfigError, type Problem } from '../settings/config-error.ts';
import { type BoardLink, type BoardRole, defaultBoardFile } from '../settings/default-boards.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, pathText, valueAt } from '../settings/path.ts';
import { membersOf, writtenGuard } from '../settings/written-members.ts';
import { readBoardFile } from './board-file.ts';
import type { Locations } from './locations.ts';

interface MemberBoard extends Wiring {
  /** The member's id, or `%id` if it has none. */
  readonly id: string;
  /** The path of the member's `board` in the swarm file. */
  readonly path: Path;
  /** The board file as messages name it. */
  readonly shown: string;
}

export interface SwarmBoards {
  /** Resolves the paths in the swarm file. */
  readonly locations: Locations;
  /** The members with a board file, keyed as `robots.0` and `pads.0`. */
  readonly boards: ReadonlyMap<string, MemberBoard>;
  /** Problems in the swarm file. */
  readonly findings: readonly Finding[];
  /** Problems inside board files. */
  readonly problems: readonly Problem[];
}

/**
 * Reads each board file from its location `now`. The returned paths use `then`, the location at
 * which the swarm file will be used.
 */
export function readBoards(value: unknown, now: Locations, then = now): SwarmBoards {
  const boards = new Map<string, MemberBoard>();
  const findings: Finding[] = [];
  /** Keyed by file, so that a problem in a shared file is reported once. */
  const problems = new Map<string, readonly Problem[]>();

  const read = (file: string, path: Path, role: BoardRole, link: BoardLink): Wiring['board'] => {
    const refuse = (what: string, fix: string, also: readonly Path[] = []): null => {
      findings.push({ path: [...path, 'file'], also, what, fix });
      return null;
    };
    const found = orConfigError(() => readBoardFile(file, role));
    if (found instanceof ConfigError) {
      const inside = found.problems.filter(({ line }) => line !== null);
      problems.set(file, inside);
      for (const { line, what, mend: fix } of found.problems)
        if (line === null) refuse(`${file}: ${what}`, fix);
      return null;
    }
    if (found.role !== role) {
      const what = `${file} is a board file for a ${found.role}, but this member is a ${role}`;
      return refuse(what, `use a file that contains board: ${role}`);
    }
    const { model } = found.board;
    if (isArduino(model) === (link === 'firmata')) return found.board;
    const right = link === 'firmata' ? 'gpio' : 'firmata';
    const what = `${file} is a board file for ${MODELS[model].name} (model: ${model})`;
    const fix = `set johnny-five: ${right}, or use a different board file`;
    return refuse(what, fix, [[...path, 'johnny-five']]);
  };

  for (const { member, path: memberPath } of membersOf(value, 'robots', 'pads')) {
    if (!isMapping(member.board)) continue;
    const { 'johnny-five': link, port, file: given } = member.board;
    if (link !== 'firmata' && link !== 'gpio') continue;
    const path = [...memberPath, 'board'];
    const role = path[0] === 'robots' ? 'robot' : 'pad';
    const id = typeof member.id === 'string' ? member.id : '%id';
    const expanded = (text: unknown) =>
      typeof text === 'string' && text !== '' ? text.replaceAll('%id', id) : null;
    const name = expanded(given);
    const usual = defaultBoardFile(link, role);
    const file = name === null ? usual : isAbsolute(name) ? name : join(now.folderOf(name), name);
    const portPath = expanded(port);
    boards.set(pathText(memberPath), {
      id,
      path,
      link,
      port: portPath === null ? null : resolve(then.folderOf(portPath), portPath),
      file: name === null ? usual : resolve(then.folderOf(name), name),
      shown: name === null ? 'the default board file' : file,
      board: read(file, path, role, link),
    });
  }
  return { locations: then, boards, findings, problems: [...problems.values()].flat() };
}

/** How long the slowest body takes to clear a pad, and which setting determines that. */
export interface Undock {
  readonly undockMs: number;
  readonly path: Path | null;
  /** Names the setting in the board file, for messages. Absent for a body without a board file. */
  readonly leaveMs?: string;
  /** Corridors lead to the pads, and `undockMs` includes the time to pass through them. */
  readonly corridors?: boolean;
}

/** `assumedMs` is the time assumed for a robot with the user's own software and no `leaveMs`. */
export function slowestUndock(value: unknown, { boards }: SwarmBoards, assumedMs = 0): Undock {
  const corridors = Array.isArray(valueAt(value, ['corridors']));
  let slowest: Undock = { undockMs: 0, path: null };
  for (const { member, path } of membersOf(value, 'robots')) {
    const wired = boards.get(pathText(path));
    const undock = wired
      ? realUndock(wired)
      : (ownUndock(member, path, assumedMs) ?? virtualUndock(member, path, corridors));
    if (undock !== null && undock.undockMs > slowest.undockMs) slowest = undock;
  }
  return { ...slowest, corridors };
}

/** Null for a robot with a built-in body. */
function ownUndock(robot: unknown, path: Path, assumedMs: number): Undock | null {
  const bodies = externalBodies(robot);
  if (bodies.length === 0) return null;
  const entry = boardMapping(valueAt(robot, ['board']));
  const defaults = bodies.map((body) => body.defaultLeaveMs?.(entry) ?? assumedMs);
  const { leaveMs = Math.max(...defaults) } = entry;
  const undockMs = typeof leaveMs === 'number' && leaveMs > 0 ? leaveMs : assumedMs;
  return { undockMs, path: [...path, 'board', 'leaveMs'] };
}

/** The bodies that a member's `board` names and that are not built in. Valid files have at most one. */
function externalBodies(member: unknown): BodyKind[] {
  const entry = boardMapping(valueAt(member, ['board']));
  return BODIES.filter(({ name, isBuiltIn }) => !isBuiltIn && name in entry);
}

function virtualUndock(robot: unknown, path: Path, corridors: boolean): Undock | null {
  const setting = ['board', 'virtual', 'speed'];
  const speed = valueAt(robot, setting) ?? 1;
  if (typeof speed !== 'number' || !(speed > 0)) return null;
  return { undockMs: virtualUndockMs(speed, corridors), path: [...path, ...setting] };
}

function realUndock({ board, path, shown }: MemberBoard): Undock | null {
  if (board === null || !('drive' in board)) return null;
  const leaveMs = `drive.leaveMs in ${shown}`;
  return { undockMs: board.drive.leaveMs, path: [...path, 'file'], leaveMs };
}

/** Rejects a member whose radio module and board are on the same port. */
export function sharedPorts(value: unknown, { boards, locations }: SwarmBoards): Finding[] {
  const serial = linksIn(value).find(({ transport }) => transport.name === 'serial');
  const radio = valueAt(serial?.written, ['path']);
  if (serial === undefined || typeof radio !== 'string') return [];
  return [...boards.values()].flatMap(({ path, port, id }) => {
    if (port !== resolve(locations.folderOf(radio), radio.replaceAll('%id', id))) return [];
    const what = `${port} is also the port of the radio module`;
    const fix =
      'use the port that the Arduino is plugged into (roost doctor lists the serial ports)';
    return [{ path: [...path, 'port'], also: [[...serial.path, 'path']], what, fix }];
  });
}

/** Rejects a board on a pad that the robots guard, since no controller would drive it. */
export function idleBoards(value: unknown, { boards }: SwarmBoards): Finding[] {
  const own = membersOf(value, 'pads')
    .filter(({ member }) => externalBodies(member).length > 0)
    .map(({ path, member }) => ({ path: [...path, 'board'], id: String(member.id) }));
  return [...boards.values(), ...own].flatMap(({ path, id }) => {
    const guard = [...path.slice(0, -1), 'guard'];
    if (path[0] !== 'pads' || hasController(writtenGuard(valueAt(value, path.slice(0, -1)))))
      return [];
    const what = `pad ${id} has guard: robots, so it has no controller to operate its hardware`;
    return [{ path, also: [guard], what, fix: 'set board: virtual or guard: controller' }];
  });
}
