/**
 * Parses a received checksum list (SHA256SUMS). Parsing is strict because root creates files at the
 * listed paths.
 */

import { MAX_FILES } from './order.ts';
import { type ReleaseFile, SUMS_FILE } from './release.ts';

/** `<hex>  <path>`, as sha256sum writes it. */
const LINE =
  /^([0-9a-f]{64}) {2}([A-Za-z0-9][A-Za-z0-9._@+-]*(?:\/[A-Za-z0-9_@+][A-Za-z0-9._@+-]*)*)$/;

/** Returns the files in list order, or why the list is invalid. */
export function readSums(bytes: Uint8Array): ReleaseFile[] | string {
  const lines = Buffer.from(bytes).toString('latin1').split('\n');
  if (lines.pop() !== '') return 'its last line has no end';
  if (lines.length > MAX_FILES) return `it has more than ${MAX_FILES} lines`;
  const files: ReleaseFile[] = [];
  const paths = new Set<string>();
  for (const [index, line] of lines.entries()) {
    const [, sha256, path] = LINE.exec(line) ?? [];
    if (sha256 === undefined || path === undefined || path === SUMS_FILE || paths.has(path)) {
      return `its line ${index + 1} is not the hash and the path of a file of its own`;
    }
    paths.add(path);
    files.push({ sha256, path });
  }
  return files;
}

/** Maps each hash to its file size. Returns null if `files` and `sizes` do not match. */
export function sizesByHash(
  files: readonly ReleaseFile[],
  sizes: readonly number[],
): Map<string, number> | null {
  if (files.length !== sizes.length) return null;
  const bytes = new Map<string, number>();
  for (const [index, { sha256 }] of files.entries()) {
    if ((bytes.get(sha256) ?? sizes[index]) !== sizes[index]) return null;
    bytes.set(sha256, sizes[index]!);
  }
  return bytes;
}
