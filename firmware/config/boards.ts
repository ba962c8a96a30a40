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
import { ConfigError, orConfigError, type Problem } from '../settings/config-error.ts';
import { type BoardLink, type BoardRole, defaultBoardFile } from '../settings/default-boards.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, pathText } from '../settings/path.ts';
import { membersOf } from '../settings/written-members.ts';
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
