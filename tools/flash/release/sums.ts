/** The list of a release: a line for each file, in order, as `sha256sum -c` reads it; and the id that comes of it. */

import type { ReleaseFile } from '../../../firmware/update/release.ts';
import { sha256 } from '../../../firmware/update/sha256.ts';

const LINE = /^([0-9a-f]{64}) {2}(.+)$/;
/** What the guard takes too: nothing that a shell, a tar or a terminal could read otherwise. */
const PATH = /^[A-Za-z0-9._+@-]+(?:\/[A-Za-z0-9._+@-]+)*$/;

/** Whether a path leads to a file below the root of a release, and to nowhere else. */
export function isReleasePath(path: string): boolean {
  return PATH.test(path) && !path.split('/').some((part) => part === '.' || part === '..');
}

export function sumsText(files: readonly ReleaseFile[]): string {
  return [...files]
    .sort((a, b) => byPath(a.path, b.path))
    .map(({ path, sha256 }) => `${sha256}  ${path}\n`)
    .join('');
}

/** Reads a list; null when it is none, or names a file twice or one that leads elsewhere. */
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

/** Version, and twelve digits of the SHA-256 of the list. */
export function releaseId(version: string, sums: Uint8Array): string {
  return `${version}-${sha256(sums).slice(0, 12)}`;
}

/** The order of bytes, and not of a language. */
export function byPath(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
