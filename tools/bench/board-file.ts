/**
 * The board file that a calibration writes to. Shipped board files are shared by all robots, so
 * they are first copied next to the user's swarm file.
 */

import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { chmod, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import {
  type BoardRole,
  configError,
  isShippedBoard,
  type Path,
  parseBoard,
  pathText,
  shownPath,
  textOf,
} from '../../firmware/config/index.ts';
import { StoreError } from '../../firmware/index.ts';
import {
  describeFileError,
  type FileLayer,
  replaceFile,
  systemFiles,
} from '../../firmware/store/index.ts';
import { spanAt, spliced } from '../swarm-file/yaml-text.ts';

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

interface BoardChange {
  /** The absolute path of the board file. */
  readonly file: string;
  readonly role: BoardRole;
  /** Such as battery.volts.divider.ratio. The file must already contain it. */
  readonly path: Path;
  readonly value: number;
}

/**
 * Changes only the characters of one number, and durably, because a board may lose its power next.
 * Rejects with ConfigError if the result would be invalid or the file is part of Roost, and with
 * StoreError if it cannot be written. The file is unchanged in both cases.
 */
export async function writeBoardNumber(
  { file, role, path, value }: BoardChange,
  files: FileLayer = systemFiles,
): Promise<void> {
  const shown = shownPath(file);
  if (isShippedBoard(file)) {
    const hint = "copy it next to swarm.yaml, and set the board's file setting to the copy";
    throw configError(shown, 'cannot change a board file that ships with Roost', hint);
  }
  try {
    const target = await realpath(file);
    const bytesBefore = await readFile(target);
    const text = changed(textOf(bytesBefore, shown), shown, path, value);
    parseBoard(text, shown, role);
    const { mode } = await stat(target);
    // Some editors recognize UTF-8 only by the byte order mark.
    const bytes = Buffer.from((/^\uFEFF/.exec(bytesBefore.toString())?.[0] ?? '') + text);
    await replaceFile(dirname(target), basename(target), bytes, files, mode & 0o777);
    // The umask has reduced that mode.
    await chmod(target, mode & 0o777);
  } catch (error) {
    if (typeof (error as NodeJS.ErrnoException).code !== 'string') throw error;
    throw new StoreError(describeFileError('change', shown, error));
  }
}

function changed(text: string, shown: string, path: Path, value: number): string {
  const span = spanAt(text, path);
  if (span !== null && Number.isFinite(Number(text.slice(...span) || Number.NaN)))
    return spliced(text, span, String(value));
  const hint = `add it manually: ${path.at(-1)}: ${value}`;
  throw configError(shown, `cannot update ${pathText(path)}: it is missing or not a number`, hint);
}
