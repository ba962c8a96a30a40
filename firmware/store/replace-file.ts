/**
 * Replaces a small file so that a power cut leaves either the old or the new version: write a
 * temporary file, flush it, rename it, and flush the folder.
 */

import { join } from 'node:path';
import { type FileLayer, systemFiles } from './files.ts';

/** Rejects with the system's error. */
export async function replaceFile(
  folder: string,
  name: string,
  bytes: Uint8Array,
  files: FileLayer = systemFiles,
  mode = 0o600,
): Promise<void> {
  const path = join(folder, name);
  // 'w' truncates a temporary file that a crash left behind.
  const file = await files.open(`${path}.tmp`, 'w', mode);
  try {
    await file.writeFile(bytes);
    await file.sync();
  } finally {
    await file.close();
  }
  await files.rename(`${path}.tmp`, path);
  const directory = await files.open(folder, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
