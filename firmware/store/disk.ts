/** Every file operation that a member performs on its state folder, so that tests can make them fail. */

import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
} from 'node:fs';
import { open, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { fileError } from './store-error.ts';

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
    throw fileError('create the directory', folder, error);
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

export interface Disk extends FileLayer {
  /** Creates the folder if it is missing. Throws a StoreError. */
  prepareFolder(folder: string): void;
  exists(path: string): boolean;
  isFile(path: string): boolean;
  /** Throws the system's error, with the code ENOENT for a missing file. */
  read(path: string): Buffer;
  /** Renames a damaged file and returns its new path. Throws a StoreError. */
  keepDamaged(path: string): string;
}

export const systemDisk: Disk = {
  ...systemFiles,
  prepareFolder,
  exists: existsSync,
  isFile: (path) => existsSync(path) && !!statSync(path, { throwIfNoEntry: false })?.isFile(),
  read: (path) => readFileSync(path),
  keepDamaged,
};

/** For a command that may run with sudo: a written file belongs to the owner of its folder. */
export const ownersDisk: Disk = {
  ...systemDisk,
  async open(path, flags, mode) {
    if (flags !== 'w' || process.getuid?.() !== 0) return open(path, flags, mode);
    const { uid, gid } = await stat(dirname(path));
    // The folder's owner must not gain another file through a link.
    await rm(path, { force: true });
    const file = await open(path, 'wx', mode);
    // Some file systems have no owners.
    await file.chown(uid, gid).catch(() => {});
    return file;
  },
};

/** Renames a damaged file for later inspection, and returns the new path. Throws a StoreError. */
export function keepDamaged(path: string): string {
  const keptPath = `${path}.damaged-${Date.now()}`;
  try {
    renameSync(path, keptPath);
  } catch (error) {
    throw fileError('rename the damaged file', path, error);
  }
  return keptPath;
}
