/** Reads a release from a local folder and verifies every file against the checksum list. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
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

const REBUILD_HINT = 'copy the package again, or rebuild it with roost build';
const MAX_PATHS_SHOWN = 3;

/**
 * Throws ConfigError if the folder is not a release, or is incomplete or modified. `shown` is its
 * name in messages, such as the package that it was unpacked from.
 */
export function readTree(folder: string, shown = shownPath(folder)): Promise<ReleaseTree> {
  return read(folder, shown);
}

/** Like `readTree`, but trusts the contents of the release `installed`, which take seconds to verify. */
export function readCachedTree(
  folder: string,
  installed: string | undefined,
): Promise<ReleaseTree> {
  return read(folder, shownPath(folder), installed);
}

async function read(folder: string, shown: string, trustedId?: string): Promise<ReleaseTree> {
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
  await compareNames(folder, files, shown);
  const manifest = parseManifest(
    await readFile(join(folder, MANIFEST_FILE), 'utf8').catch(() => ''),
  );
  const isTrusted = manifest !== null && releaseId(manifest.version, sums) === trustedId;
  if (!isTrusted) await compareContents(folder, files, shown);
  if (manifest === null)
    throw configError(
      shown,
      `${MANIFEST_FILE} is invalid or comes from an unsupported version of Roost`,
      REBUILD_HINT,
    );
  return { id: releaseId(manifest.version, sums), folder, manifest, files };
}

async function compareNames(
  folder: string,
  files: readonly ReleaseFile[],
  shown: string,
): Promise<void> {
  const there = await pathsBelow(folder);
  const listed = new Set(files.map(({ path }) => path));
  complain(
    shown,
    'missing files:',
    [...listed].filter((path) => !there.has(path)),
  );
  complain(
    shown,
    `files not listed in ${SUMS_FILE}:`,
    [...there].filter((path) => path !== SUMS_FILE && !listed.has(path)),
  );
}

async function compareContents(
  folder: string,
  files: readonly ReleaseFile[],
  shown: string,
): Promise<void> {
  const damaged: string[] = [];
  for (const { path, sha256 } of files) {
    if ((await sha256OfFile(join(folder, path))) !== sha256) damaged.push(path);
  }
  complain(shown, 'modified or corrupted files:', damaged);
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
        const path = join(entry.parentPath, entry.name).slice(
          folder.replace(/\/+$/, '').length + 1,
        );
        return entry.isFile() ? path : `${path} (not a regular file)`;
      })
      .sort(byPath),
  );
}

/** Returns null for a manifest that this version does not understand. */
function parseManifest(text: string): Manifest | null {
  const value: unknown = parseObject(text);
  const { schemaVersion, name, version, arch, node, wire } = value as Record<string, unknown>;
  if (schemaVersion !== 1 || name !== 'roost') return null;
  if (typeof version !== 'string' || !/^\d[0-9A-Za-z.+~-]{0,80}$/.test(version)) return null;
  if (arch !== 'arm64' && arch !== 'amd64') return null;
  if (typeof node !== 'string' || typeof wire !== 'number') return null;
  return { schemaVersion, name, version, arch, node, wire };
}
