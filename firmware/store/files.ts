/** The few file operations that durable state needs, so that tests can make them fail. */

import { closeSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { describeFileError, StoreError } from './store-error.ts';

interface OpenFile {
  writeFile(bytes: Uint8Array): Promise<void>;
  sync(): Promise<void>;
  close(): Promise<void>;
}

export interface FileLayer {
  open(path: string, flags: string, mode?: number): Promise<OpenFile>;
  rename(from: string, to: string): Promise<void>;
}

export const systemFiles: FileLayer = { open, rename };

/**
 * Creates the folder for durable state, readable only by its owner. The new directory entries are
 * flushed, because a folder lost in a power cut would take the state with it.
 */
export function prepareFolder(folder: string): void {
  try {
    const first = mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (first === undefined) return;
    const top = dirname(first);
    for (let path = dirname(folder); ; path = dirname(path)) {
      flushFolder(path);
      if (path === top || path === dirname(path)) break;
    }
  } catch (error) {
    throw new StoreError(describeFileError('create the directory', folder, error), {
      cause: error,
    });
  }
}

/** Makes the folder's entries survive a power cut. */
export function flushFolder(path: string): void {
  // Windows cannot open a folder.
  if (process.platform === 'win32') return;
  const descriptor = openSync(path, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
