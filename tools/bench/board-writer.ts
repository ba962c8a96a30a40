/**
 * Changes one number in a board file, for calibration. The file belongs to the user, so its
 * comments, order and formatting are preserved.
 */

import { chmod, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { isScalar, parseDocument } from 'yaml';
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

/** Preserved, because some editors recognize UTF-8 only by this mark. */
const UTF8_MARK = Buffer.from('\uFEFF');

interface BoardChange {
  /** The absolute path of the board file. */
  readonly file: string;
  readonly role: BoardRole;
  /** Such as battery.volts.divider.ratio. The file must already contain it. */
  readonly path: Path;
  readonly value: number;
}

/**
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
    const text = changed(textOf(bytesBefore, shown), { shown, path, value });
    parseBoard(text, shown, role);
    const { mode } = await stat(target);
    const mark = bytesBefore.subarray(0, UTF8_MARK.length).equals(UTF8_MARK) ? UTF8_MARK : [];
    const bytes = Uint8Array.from([...mark, ...new TextEncoder().encode(text)]);
    await replaceFile(dirname(target), basename(target), bytes, files, mode & 0o777);
    // The umask has reduced that mode.
    await chmod(target, mode & 0o777);
  } catch (error) {
    if (typeof (error as NodeJS.ErrnoException).code !== 'string') throw error;
    throw new StoreError(describeFileError('change', shown, error));
  }
}

interface TextChange {
  readonly shown: string;
  readonly path: Path;
  readonly value: number;
}

/** Replaces only the characters of the number. Printing the document would reformat it. */
function changed(text: string, { shown, path, value }: TextChange): string {
  const document = parseDocument(text);
  const node = document.getIn(path, true);
  const range = isScalar(node) && typeof node.value === 'number' ? node.range : undefined;
  if (!range || document.errors.length > 0) {
    const hint = `add it manually: ${path.at(-1)}: ${value}`;
    throw configError(
      shown,
      `cannot update ${pathText(path)}: it is missing or not a number`,
      hint,
    );
  }
  const [start, end] = range;
  return text.slice(0, start) + String(value) + text.slice(end);
}
