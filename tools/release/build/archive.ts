/** Reproducible tar archives: sorted entries with fixed times, owners and modes. */

import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { constants, createGzip, createZstdCompress } from 'node:zlib';
import { Header } from 'tar';
import { byPath } from '../sums.ts';

export interface ArchiveEntry {
  /** Folders end with a slash. */
  readonly path: string;
  /** A local path or the bytes themselves; null for a folder. */
  readonly content: string | Uint8Array | null;
  readonly isProgram: boolean;
}

const BLOCK = 512;
const PIECE = 1 << 20;
/** 1980, because some tools reject earlier timestamps. */
const TIME = new Date(315_532_800_000);
/** Compresses as well as level 15 in a tenth of the time. */
const ZSTD_LEVEL = 9;
const GZIP_LEVEL = 6;

/** Yields a tar archive of the entries, sorted by path. */
async function* tarOf(entries: readonly ArchiveEntry[]): AsyncGenerator<Uint8Array> {
  for (const { path, content, isProgram } of [...entries].sort((a, b) => byPath(a.path, b.path))) {
    const bytes = typeof content === 'string' ? await readFile(content) : content;
    const header = Buffer.alloc(BLOCK);
    const needsMore = new Header({
      path,
      mode: content === null || isProgram ? 0o755 : 0o644,
      uid: 0,
      gid: 0,
      uname: 'root',
      gname: 'root',
      size: bytes?.length ?? 0,
      mtime: TIME,
      type: content === null ? 'Directory' : 'File',
    }).encode(header, 0);
    if (needsMore) throw new Error(`${path}: the name is too long for an archive`);
    yield header;
    for (let at = 0; bytes !== null && at < bytes.length; at += PIECE)
      yield bytes.subarray(at, at + PIECE);
    const rest = (bytes?.length ?? 0) % BLOCK;
    if (rest > 0) yield Buffer.alloc(BLOCK - rest);
  }
  yield Buffer.alloc(2 * BLOCK);
}

export async function tarGz(entries: readonly ArchiveEntry[]): Promise<Buffer> {
  return collect(Readable.from(tarOf(entries)).pipe(createGzip({ level: GZIP_LEVEL })));
}

export async function tarZst(entries: readonly ArchiveEntry[]): Promise<Buffer> {
  const params = {
    [constants.ZSTD_c_compressionLevel]: ZSTD_LEVEL,
    [constants.ZSTD_c_checksumFlag]: 1,
  };
  return collect(Readable.from(tarOf(entries)).pipe(createZstdCompress({ params })));
}

async function collect(stream: AsyncIterable<Buffer>): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of stream) pieces.push(piece);
  return Buffer.concat(pieces);
}

/** Adds one entry for each ancestor folder of the files. */
export function withFolders(files: readonly ArchiveEntry[]): ArchiveEntry[] {
  const folders = new Set<string>();
  for (const { path } of files) {
    for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1))
      folders.add(path.slice(0, at + 1));
  }
  return [...[...folders].map((path) => ({ path, content: null, isProgram: false })), ...files];
}
