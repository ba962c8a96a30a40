/** The checkout that a release is built from. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { byPath } from '../sums.ts';

export const CHECKOUT = join(import.meta.dirname, '../../..');

/** The inputs of a release. */
const SOURCES = [
  'bin',
  'docs',
  'examples',
  'firmware',
  'hardware',
  'monitor',
  'python',
  'sim',
  'src',
  'tools',
  'LICENSE',
  'package.json',
  'package-lock.json',
  'tsconfig.base.json',
];
/** Build output inside `SOURCES`, excluded from the fingerprint. */
const BUILT = /^monitor\/page\/dist\/|\/__pycache__\//;

interface LockedPackage {
  readonly version: string;
  /** In npm's format: `sha512-` and base64. */
  readonly integrity: string;
}

interface Lock {
  readonly packages: Readonly<Record<string, Partial<LockedPackage>>>;
}

let lock: Lock | null = null;

/** A package's entry in package-lock.json. `path` is its key there: `node_modules/NAME`. */
export function lockedPackage(path: string): LockedPackage | null {
  lock ??= JSON.parse(readFileSync(join(CHECKOUT, 'package-lock.json'), 'utf8')) as Lock;
  const entry = lock.packages[path];
  return entry?.version === undefined || entry.integrity === undefined
    ? null
    : { version: entry.version, integrity: entry.integrity };
}

/** A hexadecimal hash of all inputs of a release, independent of the checkout's location. */
export async function fingerprint(): Promise<string> {
  const hash = createHash('sha256');
  for (const path of await sourcePaths()) {
    hash.update(
      `${path}\0${createHash('sha256')
        .update(await readFile(join(CHECKOUT, path)))
        .digest('hex')}\n`,
    );
  }
  return hash.digest('hex');
}

async function sourcePaths(): Promise<string[]> {
  const found: string[] = [];
  for (const name of SOURCES) {
    const path = join(CHECKOUT, name);
    const entries = await readdir(path, { recursive: true, withFileTypes: true }).catch(() => null);
    if (entries === null) found.push(name);
    for (const entry of entries ?? []) {
      if (entry.isFile())
        found.push(relative(CHECKOUT, join(entry.parentPath, entry.name)).replaceAll(sep, '/'));
    }
  }
  return found.filter((path) => !BUILT.test(path)).sort(byPath);
}
