/** Every file operation that a member performs on its state folder. */

import { existsSync, readFileSync } from 'node:fs';
import { open, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type FileLayer, prepareFolder, systemFiles } from './files.ts';
import { keepDamaged } from './unreadable.ts';

export interface Disk extends FileLayer {
  /** Creates the folder if it is missing. Throws a StoreError. */
  prepareFolder(folder: string): void;
  exists(path: string): boolean;
  /** Throws the system's error, with the code ENOENT for a missing file. */
  read(path: string): Buffer;
  /** Renames a damaged file and returns its new path. Throws a StoreError. */
  keepDamaged(path: string): string;
}

export const systemDisk: Disk = {
  ...systemFiles,
  prepareFolder,
  exists: existsSync,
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
