/**
 * The board file that a calibration writes to. Shipped board files are shared by all robots, so
 * they are first copied next to the user's swarm file.
 */

import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Path } from '../../firmware/config/index.ts';
import {
  type BoardRole,
  configError,
  isShippedBoard,
  shownPath,
} from '../../firmware/config/index.ts';
import { writeBoardNumber } from './board-writer.ts';

export interface BoardFileRef {
  readonly id: string;
  readonly role: BoardRole;
  /** Absolute path. Points to the copy once one has been made. */
  file: string;
  /** Absolute path. */
  readonly swarmFile: string;
}

/**
 * Writes one number and returns lines for the user. Rejects with ConfigError or StoreError, leaving
 * the board file unchanged.
 */
export async function writeCalibration(
  board: BoardFileRef,
  path: Path,
  value: number,
): Promise<string[]> {
  const copied = isShippedBoard(board.file) ? copyOf(board) : null;
  const file = copied ?? board.file;
  await writeBoardNumber({ file, role: board.role, path, value });
  board.file = file;
  const written = `saved to ${shownPath(file)}`;
  if (copied === null) return [written];
  return [
    `${written}, a copy of the default board file. Add this to the board of ${board.id} in ${shownPath(board.swarmFile)}:`,
    `  file: ./boards/${board.id}.yaml`,
  ];
}

function copyOf({ file, swarmFile, id }: BoardFileRef): string {
  const copy = join(dirname(swarmFile), 'boards', `${id}.yaml`);
  if (existsSync(copy)) {
    const hint = `add file: ./boards/${id}.yaml to the board of ${id} and calibrate again, or move the file elsewhere`;
    const what = `${shownPath(copy)} already exists, but ${id} does not use it`;
    throw configError(shownPath(swarmFile), what, hint);
  }
  mkdirSync(dirname(copy), { recursive: true });
  copyFileSync(file, copy);
  return copy;
}
