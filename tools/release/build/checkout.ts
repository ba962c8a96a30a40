/** The checkout that a release is built from. */

import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { sha256 } from '../../../firmware/update/index.ts';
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

/** A hexadecimal hash of all inputs of a release, independent of the checkout's location. */
export async function fingerprint(): Promise<string> {
  const hash = createHash('sha256');
  for (const path of await sourcePaths())
    hash.update(`${path}\0${sha256(await readFile(join(CHECKOUT, path)))}\n`);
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
