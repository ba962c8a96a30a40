/** The user's cache of builds and downloads. Everything in it can be deleted at any time. */

import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { configError } from '../../../firmware/index.ts';

/** A cached build is kept this long after its last use. */
const KEPT_MS = 7 * 24 * 60 * 60 * 1000;
const UNWRITABLE = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'EEXIST', 'ENOENT'];

/** The path of the cache folder, which may not exist yet. */
export function cacheFolder(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'roost');
}

interface CacheEntry {
  /** Whether the folder is complete and undamaged. */
  readonly isValid: (folder: string) => Promise<boolean>;
  /** Fills an empty folder. */
  readonly write: (folder: string) => Promise<void>;
}

/** Creates `folder` atomically, unless it is valid already. Safe for concurrent processes. */
export async function ensureCached(folder: string, { isValid, write }: CacheEntry): Promise<void> {
  if (await isValid(folder)) return;
  const unfinished = await mkdir(dirname(folder), { recursive: true })
    .then(() => mkdtemp(`${folder}.unfinished-`))
    .catch((error: NodeJS.ErrnoException) => {
      if (!UNWRITABLE.includes(error.code ?? '')) throw error;
      throw configError(
        cacheFolder(),
        `cannot write to the cache directory (${error.code})`,
        'set XDG_CACHE_HOME to a writable directory',
      );
    });
  try {
    await write(unfinished);
    // Another process may have finished first, and may be reading its result.
    if (await isValid(folder)) return;
    await rm(folder, { recursive: true, force: true });
    await rename(unfinished, folder).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
    });
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
}

/** Like `ensureCached`, for an entry that expires a week after its last use. Returns its path. */
export async function cachedBuild(name: string, entry: CacheEntry): Promise<string> {
  const builds = join(cacheFolder(), 'builds');
  const folder = join(builds, name);
  await ensureCached(folder, entry);
  await utimes(folder, new Date(), new Date());
  for (const other of await readdir(builds)) {
    const path = join(builds, other);
    const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: Number.POSITIVE_INFINITY }));
    if (Date.now() - mtimeMs > KEPT_MS) await rm(path, { recursive: true, force: true });
  }
  return folder;
}
