/** Opens and verifies a release from a Debian package, a tarball or a folder. */

import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { configError, PLAIN, readBytes, shownPath } from '../../firmware/config/index.ts';
import { readAr } from './ar.ts';
import { isReleasePath } from './sums.ts';
import { REBUILD_HINT, type ReleaseTree, readTree } from './tree.ts';

/** The release's folder inside the Debian package. */
const DEB_FOLDER = 'usr/lib/roost/release/';
/** Limit on the unpacked size. The runtime alone takes 150 MB. */
const MAX_BYTES = 1 << 30;
/** A package has about 60 MB. */
const MAX_PACKAGE_BYTES = 100 * 2 ** 20;

/**
 * `path` is a .deb, a .tar.gz or a folder. Throws ConfigError if it is missing, not a release,
 * modified or truncated. Disposal removes the unpacked files.
 */
export async function readRelease(path: string): Promise<ReleaseTree & AsyncDisposable> {
  const shown = shownPath(path);
  const found = await stat(path).catch(() => null);
  if (found === null)
    throw configError(shown, 'file not found', 'specify a package created by roost build');
  if (found.isDirectory()) {
    const tree = await readTree(resolve(path), shown);
    return { ...tree, [Symbol.asyncDispose]: async () => {} };
  }
  const folder = await mkdtemp(join(tmpdir(), 'roost-release-'));
  const dispose = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    await unpack(path, shown, folder);
    return { ...(await readTree(folder, shown)), [Symbol.asyncDispose]: dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}

async function unpack(path: string, shown: string, folder: string): Promise<void> {
  if (!/\.(?:deb|tar\.gz|tgz)$/.test(path))
    throw configError(
      shown,
      'not a .deb or .tar.gz file',
      'specify a package created by roost build',
    );
  const hints = { what: PLAIN, missing: 'check its path', folder: 'specify a file in it' };
  const { bytes } = readBytes(path, MAX_PACKAGE_BYTES, hints, shown);
  if (!path.endsWith('.deb')) return unpackTar(bytes, shown, folder, /^[^/]+\//);
  const data = readAr(bytes)?.find(({ name }) => name === 'data.tar.zst');
  if (data === undefined)
    throw configError(
      shown,
      'this Debian package is truncated or was not created by roost build',
      REBUILD_HINT,
    );
  return unpackTar(data.bytes, shown, folder, new RegExp(`^\\./${DEB_FOLDER}`));
}

/**
 * Extracts the entries under the folder that `prefix` matches. Paths, types and sizes are
 * untrusted. Extraction is synchronous, so no write is pending after an error.
 */
async function unpackTar(
  archive: Uint8Array,
  shown: string,
  folder: string,
  prefix: RegExp,
): Promise<void> {
  const { extractSync } = await import('tar');
  let bytes = 0;
  let odd: string | null = null;
  try {
    extractSync({
      input: archive,
      cwd: folder,
      strict: true,
      preserveOwner: false,
      umask: 0o022,
      filter: (path, { size, type }) => {
        const below = path.replace(prefix, '');
        if (below === path || below === '') return false;
        bytes += size;
        const isOdd =
          (type !== 'File' && type !== 'Directory') || !isReleasePath(below.replace(/\/$/, ''));
        if (isOdd || bytes > MAX_BYTES) odd ??= path;
        return odd === null;
      },
      onEntry: (entry) => {
        entry.path = entry.path.replace(prefix, '');
      },
    });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOSPC' || code === 'EACCES') throw error;
    const what = `cannot unpack the package because it is corrupted or truncated (${message})`;
    throw configError(shown, what, REBUILD_HINT);
  }
  if (odd !== null)
    throw configError(
      shown,
      `the package contains the unexpected entry ${JSON.stringify(odd)}`,
      REBUILD_HINT,
    );
}
