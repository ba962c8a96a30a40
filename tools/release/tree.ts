/** Reads a release from a local folder and verifies every file against the checksum list. */

import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { configError, shownPath } from '../../firmware/config/index.ts';
import {
  MANIFEST_FILE,
  type Manifest,
  type ReleaseFile,
  SUMS_FILE,
  sha256OfFile,
} from '../../firmware/update/index.ts';
import { parseObject } from '../../src/common/json.ts';
import { byPath, parseSums, releaseId } from './sums.ts';

/** A release whose files all exist and match their checksums. */
export interface ReleaseTree {
  readonly id: string;
  /** The absolute path of the release's root. */
  readonly folder: string;
  readonly manifest: Manifest;
  /** All files except SHA256SUMS, sorted by path. */
  readonly files: readonly ReleaseFile[];
}

export const REBUILD_HINT = 'copy the package again, or rebuild it with roost build';
const MAX_PATHS_SHOWN = 3;

/**
 * Throws ConfigError if the folder is not a release, or is incomplete or modified. `shown` is its
 * name in messages, such as the package that it was unpacked from. The contents of the release
 * `trustedId`, which take seconds to verify, are not checked.
 */
export async function readTree(
  folder: string,
  shown = shownPath(folder),
  trustedId?: string,
): Promise<ReleaseTree> {
  const sums = await readFile(join(folder, SUMS_FILE)).catch(() => null);
  if (sums === null)
    throw configError(
      shown,
      `not a Roost release: ${SUMS_FILE} is missing`,
      'specify a package created by roost build',
    );
  const files = parseSums(sums.toString('latin1'));
  if (files === null)
    throw configError(shown, `${SUMS_FILE} is not a valid checksum list`, REBUILD_HINT);
  const there = await pathsBelow(folder);
  const listed = new Set(files.map(({ path }) => path));
  complain(
    shown,
    'missing files:',
    [...listed].filter((path) => !there.has(path)),
  );
  const unlisted = [...there].filter((path) => path !== SUMS_FILE && !listed.has(path));
  complain(shown, `files not listed in ${SUMS_FILE}:`, unlisted);
  const manifest = parseManifest(
    await readFile(join(folder, MANIFEST_FILE), 'utf8').catch(() => ''),
  );
  const isTrusted = manifest !== null && releaseId(manifest.version, sums) === trustedId;
  const damaged: string[] = [];
  for (const { path, sha256 } of isTrusted ? [] : files)
    if ((await sha256OfFile(join(folder, path))) !== sha256) damaged.push(path);
  complain(shown, 'modified or corrupted files:', damaged);
  if (manifest === null)
    throw configError(
      shown,
      `${MANIFEST_FILE} is invalid or comes from an unsupported version of Roost`,
      REBUILD_HINT,
    );
  return { id: releaseId(manifest.version, sums), folder, manifest, files };
}

function complain(shown: string, what: string, paths: readonly string[]): void {
  if (paths.length === 0) return;
  const more = paths.length > MAX_PATHS_SHOWN ? ` and ${paths.length - MAX_PATHS_SHOWN} more` : '';
  throw configError(
    shown,
    `${what} ${paths.slice(0, MAX_PATHS_SHOWN).join(', ')}${more}`,
    REBUILD_HINT,
  );
}

/**
 * The relative paths of all files under a folder. Links and devices get a suffix, so that they
 * never match a listed path.
 */
async function pathsBelow(folder: string): Promise<Set<string>> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return new Set(
    entries
      .filter((entry) => !entry.isDirectory())
      .map((entry) => {
        const path = relative(folder, join(entry.parentPath, entry.name));
        return entry.isFile() ? path : `${path} (not a regular file)`;
      })
      .sort(byPath),
  );
}

/** Returns null for a manifest that this version does not understand. */
function parseManifest(text: string): Manifest | null {
  const { schemaVersion, name, version, arch, node, wire } = parseObject(text);
  if (schemaVersion !== 1 || name !== 'roost') return null;
  if (typeof version !== 'string' || !/^\d[0-9A-Za-z.+~-]{0,80}$/.test(version)) return null;
  if (arch !== 'arm64' && arch !== 'amd64') return null;
  if (typeof node !== 'string' || typeof wire !== 'number') return null;
  return { schemaVersion, name, version, arch, node, wire };
}
