/** Reads a swarm file for an edit, validates the result, and replaces the file. */

import { isUtf8 } from 'node:buffer';
import { randomUUID } from 'node:crypto';
import { accessSync, constants, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import {
  configError,
  loadZones,
  parseSource,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';

export const BOM = '\uFEFF';

/** `mark` is the file's byte order mark, or empty. */
export function readEditable(path: string): { mark: string; text: string } {
  const bytes = statSync(path).isFile() ? readFileSync(path) : null;
  if (bytes === null || !isUtf8(bytes))
    throw configError(
      path,
      'cannot edit the swarm file, because it is not a regular UTF-8 file',
      'save it as UTF-8, then repeat this command',
    );
  const text = bytes.toString('utf8');
  const mark = text.startsWith(BOM) ? BOM : '';
  return { mark, text: text.slice(mark.length) };
}

export function parsed(text: string, path: string): Record<string, unknown> {
  return parseSource(text.replace(/\r(?!\n)/g, '\n'), path).value;
}

/** Loads the text from a file next to the original, so that relative paths lead to the same files. */
export function loadEdited(
  path: string,
  { file }: SwarmConfig,
  text: string,
  addition: string,
): readonly SwarmConfig[] {
  const draft = `${file}.${randomUUID().slice(0, 8)}.next`;
  try {
    writeFileSync(draft, text, { mode: 0o600 });
    return loadZones(draft).map((zone) => ({ ...zone, file }));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw unwritable(path, error);
    const where = `${path} is unchanged, because it would be invalid with ${addition}`;
    throw new ConfigError(
      path,
      error.problems.map((problem) => ({ ...problem, where, line: null, column: null })),
    );
  } finally {
    rmSync(draft, { force: true });
  }
}

export function write(path: string, text: string): void {
  try {
    // Renaming would replace a read-only file.
    accessSync(path, constants.W_OK);
    writeAtomically(path, text);
  } catch (error) {
    throw unwritable(path, error);
  }
}

function unwritable(path: string, error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException;
  if (code === undefined) return error;
  const hint = 'check the permissions of the file and its directory, and the free disk space';
  return configError(path, `cannot write the file (${code}), so it is unchanged`, hint);
}
