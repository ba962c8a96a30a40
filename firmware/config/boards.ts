/**
 * Reads and validates the port and the board file of each member whose pins Roost drives.
 *
 * The input may be invalid: values of the wrong type are skipped, so that these problems are
 * reported together with those of the swarm file. A problem in a shared board file is reported
 * once.
 */

import { isAbsolute, join, resolve } from 'node:path';
import { isArduino, MODELS } from '../../hardware/board/pins.ts';
import type { Wiring } from '../body/kind.ts';
import { ConfigError, type Problem } from '../settings/config-error.ts';
import { type BoardLink, type BoardRole, defaultBoardFile } from '../settings/default-boards.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, pathText } from '../settings/path.ts';
import { membersOf, type WrittenMember } from '../settings/written-members.ts';
import { type BoardOf, readBoardFile } from './board-file.ts';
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
  const read = new BoardReader(now, then);
  const boards = new Map<string, MemberBoard>();
  for (const { member, path } of membersOf(value, 'robots', 'pads')) {
    const board = read.boardOf(member, [...path, 'board'], path[0] === 'robots' ? 'robot' : 'pad');
    if (board !== null) boards.set(pathText(path), board);
  }
  const problems = [...read.problems.values()].flat();
  return { locations: then, boards, findings: read.findings, problems };
}

class BoardReader {
  readonly findings: Finding[] = [];
  /** Keyed by file, so that a problem in a shared file is reported once. */
  readonly problems = new Map<string, readonly Problem[]>();
  private readonly now: Locations;
  private readonly later: Locations;

  constructor(now: Locations, later: Locations) {
    this.now = now;
    this.later = later;
  }

  /** Null for a member without a board file. */
  boardOf(member: WrittenMember['member'], path: Path, role: BoardRole): MemberBoard | null {
    if (!isMapping(member.board)) return null;
    const { 'johnny-five': link, port, file: given } = member.board;
    if (link !== 'firmata' && link !== 'gpio') return null;
    const id = typeof member.id === 'string' ? member.id : '%id';
    const expanded = (text: unknown) =>
      typeof text === 'string' && text !== '' ? text.replaceAll('%id', id) : null;
    const name = expanded(given);
    const { now, later } = this;
    const usual = defaultBoardFile(link, role);
    const file = name === null ? usual : isAbsolute(name) ? name : join(now.folderOf(name), name);
    const portPath = expanded(port);
    return {
      id,
      path,
      link,
      port: portPath === null ? null : resolve(later.folderOf(portPath), portPath),
      file: name === null ? usual : resolve(later.folderOf(name), name),
      shown: name === null ? 'the default board file' : file,
      board: this.fitting(file, path, role, link),
    };
  }

  private fitting(file: string, path: Path, role: BoardRole, link: BoardLink) {
    const found = boardOrError(file, role);
    const filePath = [...path, 'file'];
    const refuse = (also: readonly Path[], what: string, fix: string): null => {
      this.findings.push({ path: filePath, also, what, fix });
      return null;
    };
    if (found instanceof ConfigError) {
      const inside = found.problems.filter(({ line }) => line !== null);
      this.problems.set(file, inside);
      for (const { line, what, mend: fix } of found.problems) {
        if (line === null) refuse([], `${file}: ${what}`, fix);
      }
      return null;
    }
    if (found.role !== role) {
      const what = `${file} is a board file for a ${found.role}, but this member is a ${role}`;
      return refuse([], what, `use a file that contains board: ${role}`);
    }
    const { model } = found.board;
    if (isArduino(model) === (link === 'firmata')) return found.board;
    const right = link === 'firmata' ? 'gpio' : 'firmata';
    const what = `${file} is a board file for ${MODELS[model].name} (model: ${model})`;
    const fix = `set johnny-five: ${right}, or use a different board file`;
    return refuse([[...path, 'johnny-five']], what, fix);
  }
}

function boardOrError(file: string, role: BoardRole): BoardOf | ConfigError {
  try {
    return readBoardFile(file, role);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
}
