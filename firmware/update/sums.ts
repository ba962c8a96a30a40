/**
 * Parses a received checksum list: a release's SHA256SUMS or a program's list. Parsing is strict
 * because root creates files at the listed paths.
 */

import { PROGRAM_LIST } from './board-program.ts';
import { type FileList, MAX_FILES } from './order.ts';
import { type ReleaseFile, SUMS_FILE } from './release.ts';

export type ListKind = 'release' | 'program';

/** Lines are `<hex>  <path>`, as sha256sum writes them. A list never names itself. */
const FORMATS: Readonly<Record<ListKind, { readonly name: string; readonly line: RegExp }>> = {
  release: {
    name: SUMS_FILE,
    line: /^([0-9a-f]{64}) {2}([A-Za-z0-9][A-Za-z0-9._@+-]*(?:\/[A-Za-z0-9_@+][A-Za-z0-9._@+-]*)*)$/,
  },
  // Users name these files. sha256sum would escape backslashes and control characters.
  program: { name: PROGRAM_LIST, line: /^([0-9a-f]{64}) [ *]([^\\\p{Cc}\uFFFD]+)$/u },
};

/** The file name of a list. */
export function listName(kind: ListKind): string {
  return FORMATS[kind].name;
}

/** Returns the files in list order, or why the list is invalid. */
export function readSums(bytes: Uint8Array, kind: ListKind = 'release'): ReleaseFile[] | string {
  const format = FORMATS[kind];
  const lines = Buffer.from(bytes).toString().split('\n');
  if (lines.pop() !== '') return 'the last line does not end with a newline';
  if (lines.length > MAX_FILES) return `more than ${MAX_FILES} lines`;
  const files: ReleaseFile[] = [];
  const paths = new Set([format.name]);
  for (const [index, line] of lines.entries()) {
    const [, sha256, path] = format.line.exec(line) ?? [];
    if (sha256 === undefined || path === undefined || paths.has(path) || !staysInside(path)) {
      return `line ${index + 1} must contain a SHA-256 hash and a unique relative path`;
    }
    paths.add(path);
    files.push({ sha256, path });
  }
  return files;
}

function staysInside(path: string): boolean {
  return path.split('/').every((part) => part !== '' && part !== '.' && part !== '..');
}

export interface ListedFiles {
  readonly files: readonly ReleaseFile[];
  /** File sizes by hash. */
  readonly sizes: ReadonlyMap<string, number>;
}

/** Combines a list with the sizes that an order gives for it, or returns why that fails. */
export function listedFiles(
  bytes: Uint8Array,
  ordered: FileList,
  kind: ListKind,
): ListedFiles | string {
  const files = readSums(bytes, kind);
  if (typeof files === 'string') return `invalid checksum list for the ${kind}: ${files}`;
  const sizes = sizesByHash(files, ordered.sizes);
  return sizes === null
    ? `the file sizes in the update request do not match the checksum list of the ${kind}`
    : { files, sizes };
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
