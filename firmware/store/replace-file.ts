/**
 * Replaces a small file so that readers see either the old or the new version. `replaceFile` also
 * guarantees that after a power cut, by flushing the temporary file and the folder.
 */

import { randomUUID } from 'node:crypto';
import { chmodSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type FileLayer, systemFiles } from './disk.ts';

/** Rejects with the system's error. */
export async function replaceFile(
  folder: string,
  name: string,
  bytes: Uint8Array,
  files: FileLayer = systemFiles,
  mode = 0o600,
): Promise<void> {
  await replaceByDraft(join(folder, name), bytes, files, mode);
  const directory = await files.open(folder, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

export function draftOf(path: string): string {
  return `${path}.tmp`;
}

/**
 * Flushes the temporary file and renames it. A power cut may undo the renaming, but keeps the
 * temporary file. Without `bytes`, the one that such a power cut has left is used.
 */
export async function replaceByDraft(
  path: string,
  bytes: Uint8Array | null,
  files: FileLayer,
  mode = 0o600,
): Promise<void> {
  // 'w' truncates a temporary file that a crash left behind.
  const file = await files.open(draftOf(path), bytes ? 'w' : 'r+', mode);
  try {
    if (bytes) await file.writeFile(bytes);
    await file.sync();
  } finally {
    await file.close();
  }
  await files.rename(draftOf(path), path);
}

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
    // The umask has reduced that mode.
    if (found !== undefined) chmodSync(draft, found.mode & 0o777);
    renameSync(draft, target);
  } finally {
    rmSync(draft, { force: true });
  }
}
