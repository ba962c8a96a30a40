/**
 * Reads a board file and returns a complete board. Reports all problems at once, by the same rules
 * as for the swarm file.
 */

import type * as z from 'zod';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import { padBoardOf, robotBoardOf } from '../../hardware/board/complete.ts';
import { padBoardSchema, robotBoardSchema } from '../../hardware/board/schema.ts';
import { validateBoard } from '../../hardware/board/validate.ts';
import { ConfigError } from '../settings/config-error.ts';
import type { BoardRole } from '../settings/default-boards.ts';
import { type Finding, locate, withCause, withoutReported } from '../settings/finding.ts';
import { nearest } from '../settings/nearest.ts';
import { type FileHints, parseSource, readSource, type Source } from '../settings/source.ts';
import { checkAgainst } from './shape.ts';

export type BoardOf =
  | { readonly role: 'robot'; readonly board: RobotBoard }
  | { readonly role: 'pad'; readonly board: PadBoard };

const BOARD_FILE: FileHints = {
  missing: 'correct the path, or remove the file setting to use the default wiring',
  folder: 'specify a board file, for example robot-uno.yaml',
  empty: 'start the file with board: robot or board: pad, or copy an example from hardware/boards',
};

/**
 * Reads the file at `path`, which messages show unchanged. `meant` is the role to assume if the
 * file states none. Throws ConfigError.
 */
export function readBoardFile(path: string, meant: BoardRole): BoardOf {
  return boardOf(readSource(path, BOARD_FILE), meant);
}

/** Like `readBoardFile`, for a text. Messages call it `shown`. */
export function parseBoard(text: string, shown: string, meant: BoardRole): BoardOf {
  return boardOf(parseSource(text, shown, BOARD_FILE), meant);
}

function boardOf(source: Source, meant: BoardRole): BoardOf {
  const { value } = source;
  const role = value.board === 'robot' || value.board === 'pad' ? value.board : meant;
  return role === 'robot'
    ? { role, board: robotBoardOf(checked(source, robotBoardSchema)) }
    : { role, board: padBoardOf(checked(source, padBoardSchema)) };
}

function checked<Schema extends z.ZodType>(source: Source, schema: Schema): z.output<Schema> {
  const shape = checkAgainst(schema, source.value);
  const violations: Finding[] = Array.isArray(shape) ? shape : [];
  const findings = [
    ...violations,
    ...withoutReported(validateBoard(source.value, nearest), violations),
  ];
  if (findings.length > 0)
    throw new ConfigError(source.shown, withCause(locate(findings, source, []), source));
  return shape as z.output<Schema>;
}
