/** Writes a file atomically: readers see either the old or the new content. */

import { randomUUID } from 'node:crypto';
import { realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';

/**
 * Keeps the mode of an existing file; `newMode` is for a new one. The path may come from the user,
 * so a link, pipe or device there is written through, never replaced.
 */
export function writeAtomically(path: string, text: string, newMode = 0o644): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found !== undefined && !found.isFile()) {
    writeFileSync(path, text);
    return;
  }
  const target = found === undefined ? path : realpathSync(path);
  const draft = `${target}.${randomUUID().slice(0, 8)}.next`;
  try {
    writeFileSync(draft, text, { mode: found === undefined ? newMode : found.mode & 0o777 });
    renameSync(draft, target);
  } finally {
    rmSync(draft, { force: true });
  }
}
