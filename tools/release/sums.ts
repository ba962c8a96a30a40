/**
 * A release's checksum list, one sorted line per file as `sha256sum -c` reads it, and the release
 * id derived from that list.
 */

import { readdir } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { type ReleaseFile, sha256, sha256OfFile } from '../../firmware/update/index.ts';

const LINE = /^([0-9a-f]{64}) {2}(.+)$/;
/** The same rule as in the guard: no character that is special to a shell, tar or a terminal. */
const PATH = /^[A-Za-z0-9._+@-]+(?:\/[A-Za-z0-9._+@-]+)*$/;

/** Whether a path is safe and stays inside the release's root. */
export function isReleasePath(path: string): boolean {
  return PATH.test(path) && !path.split('/').some((part) => part === '.' || part === '..');
}

/** Hashes every file under a folder. */
export async function hashFiles(folder: string): Promise<ReleaseFile[]> {
  const files: ReleaseFile[] = [];
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (entry.isFile())
      files.push({ path: relative(folder, file), sha256: await sha256OfFile(file) });
  }
  return files;
}

export function sumsText(files: readonly ReleaseFile[]): string {
  return [...files]
    .sort((a, b) => byPath(a.path, b.path))
    .map(({ path, sha256 }) => `${sha256}  ${path}\n`)
    .join('');
}

/** Returns null if the list is malformed or unsorted, or has a duplicate or unsafe path. */
export function parseSums(text: string): ReleaseFile[] | null {
  const lines = text.split('\n');
  if (lines.pop() !== '' || lines.length === 0) return null;
  const files: ReleaseFile[] = [];
  for (const line of lines) {
    const [, sha256, path] = LINE.exec(line) ?? [];
    if (sha256 === undefined || path === undefined || !isReleasePath(path)) return null;
    const before = files.at(-1);
    if (before !== undefined && byPath(before.path, path) >= 0) return null;
    files.push({ path, sha256 });
  }
  return files;
}

/** The version, and the first twelve digits of the checksum list's SHA-256. */
export function releaseId(version: string, sums: Uint8Array): string {
  return `${version}-${sha256(sums).slice(0, 12)}`;
}

/** Compares by code unit, independent of the locale. */
export function byPath(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
