/** Validates the boards of a swarm against the rest of its file. */

import { resolve } from 'node:path';
import { hasController } from '../../src/protocol/index.ts';
import { virtualUndockMs } from '../../src/roles/index.ts';
import { BODIES, boardMapping } from '../body/bodies.ts';
import type { BodyKind } from '../body/kind.ts';
import { linksIn } from '../radio/transports.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, valueAt } from '../settings/path.ts';
import { membersOf, writtenGuard } from '../settings/written-members.ts';
import type { SwarmBoards } from './boards.ts';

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
  const robots = valueAt(value, ['robots']);
  const corridors = Array.isArray(valueAt(value, ['corridors']));
  let slowest: Undock = { undockMs: 0, path: null };
  for (const [index, robot] of (Array.isArray(robots) ? robots : []).entries()) {
    const undock = boards.has(`robots.${index}`)
      ? realUndock(index, boards)
      : (ownUndock(robot, index, assumedMs) ?? virtualUndock(robot, index, corridors));
    if (undock !== null && undock.undockMs > slowest.undockMs) slowest = undock;
  }
  return { ...slowest, corridors };
}

/** Null for a robot with a built-in body. */
function ownUndock(robot: unknown, index: number, assumedMs: number): Undock | null {
  const bodies = externalBodies(robot);
  if (bodies.length === 0) return null;
  const entry = boardMapping(valueAt(robot, ['board']));
  const defaults = bodies.map((body) => body.defaultLeaveMs?.(entry) ?? assumedMs);
  const { leaveMs = Math.max(...defaults) } = entry;
  const undockMs = typeof leaveMs === 'number' && leaveMs > 0 ? leaveMs : assumedMs;
  return { undockMs, path: ['robots', index, 'board', 'leaveMs'] };
}

/** The bodies that a member's `board` names and that are not built in. Valid files have at most one. */
function externalBodies(member: unknown): BodyKind[] {
  const entry = boardMapping(valueAt(member, ['board']));
  return BODIES.filter(({ name, isBuiltIn }) => !isBuiltIn && name in entry);
}

function virtualUndock(robot: unknown, index: number, corridors: boolean): Undock | null {
  const speed = valueAt(robot, ['board', 'virtual', 'speed']) ?? 1;
  if (!isMapping(robot) || typeof speed !== 'number' || !(speed > 0)) return null;
  const path = ['robots', index, 'board', 'virtual', 'speed'];
  return { undockMs: virtualUndockMs(speed, corridors), path };
}

function realUndock(index: number, boards: SwarmBoards['boards']): Undock | null {
  const { board, path, shown } = boards.get(`robots.${index}`)!;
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
    return [
      {
        path: [...path, 'port'],
        also: [[...serial.path, 'path']],
        what: `${port} is also the port of the radio module`,
        fix: 'use the port that the Arduino is plugged into (roost doctor lists the serial ports)',
      },
    ];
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
