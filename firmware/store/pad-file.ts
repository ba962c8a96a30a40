/**
 * The file ID.pad: one byte, 1 while the robot may be on a pad and 0 once it is clear. A ROS 2
 * robot also saves 2, 3 and 5, and a program's robot 4 after a person has moved it. A file in any
 * other condition counts as 1, because a wrong 0 would let a second robot onto the pad.
 */

import { lstatSync, statSync } from 'node:fs';
import type { FileStore } from './file-store.ts';
import { keepDamaged } from './unreadable.ts';

const HIGHEST_VALUE = 5;

/** The byte, or null if there is no file. Replaces an unusable file, and warns about it. */
export function loadPadFile(store: FileStore, warn: (message: string) => void): Uint8Array | null {
  const entry = lstatSync(store.path, { throwIfNoEntry: false });
  if (entry === undefined) return null;
  const content = readPadFile(store);
  if (typeof content !== 'string') return content;
  // Saving renames a file over the path, which fails for a folder.
  const kept = entry.isDirectory() ? ` (moved to ${keepDamaged(store.path)})` : '';
  warn(`${store.path} ${content}${kept}; assuming that the robot is on a pad until it has left`);
  const onPad = Uint8Array.of(1);
  // The store reports a failed save itself, and retries it.
  store.save(onPad).then(undefined, () => {});
  return onPad;
}

/** The content, or what is wrong with the file. */
function readPadFile(store: FileStore): Uint8Array | string {
  try {
    const found = statSync(store.path);
    // Reading a named pipe would block the member forever.
    if (!found.isFile()) return 'is not a regular file';
    if (found.size === 0) return 'is empty';
    const bytes = found.size === 1 ? store.load() : null;
    return bytes?.length === 1 && bytes[0]! <= HIGHEST_VALUE ? bytes : 'is damaged';
  } catch (error) {
    const { code } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    return `cannot be read (${code})`;
  }
}
