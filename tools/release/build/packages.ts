/** Packages a release as a tarball, or as a Debian package whose scripts pass it to the guard. */

import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { constants, createGzip, createZstdCompress } from 'node:zlib';
import { Header } from 'tar';
import { SUMS_FILE } from '../../../firmware/update/index.ts';
import { writeAr } from '../ar.ts';
import { byPath } from '../sums.ts';
import type { ReleaseTree } from '../tree.ts';
import { isProgram } from './layout.ts';

export const PACKAGE_KINDS = ['deb', 'tar.gz'] as const;
export type PackageKind = (typeof PACKAGE_KINDS)[number];

/**
 * Where the Debian package installs the release. The guard links it from there to where it runs.
 */
const DEB_FOLDER = 'usr/lib/roost/release';
const DOC_FOLDER = 'usr/share/doc/roost';
/** The checkout, or the folder of assets in the npm package. */
const ROOT = join(import.meta.dirname, '../../..');
const SCRIPTS = ['postinst', 'postrm', 'prerm'];

export function packageName(
  { manifest: { version, arch } }: ReleaseTree,
  kind: PackageKind,
): string {
  return kind === 'deb'
    ? `roost_${debVersion(version)}_${arch}.deb`
    : `roost-${version}-${arch}.tar.gz`;
}

/** The bytes of a package. The output is reproducible. */
export function packageBytes(tree: ReleaseTree, kind: PackageKind): Promise<Buffer> {
  const { version, arch } = tree.manifest;
  return kind === 'deb'
    ? deb(tree)
    : tarGz(withFolders(entriesOf(tree, `roost-${version}-${arch}`)));
}

function entriesOf({ folder, files }: ReleaseTree, below: string): ArchiveEntry[] {
  return [...files.map(({ path }) => path), SUMS_FILE].map((path) => ({
    path: `${below}/${path}`,
    content: join(folder, path),
    isProgram: isProgram(path),
  }));
}

async function deb(tree: ReleaseTree): Promise<Buffer> {
  const copyright = { path: `./${DOC_FOLDER}/copyright`, content: join(ROOT, 'LICENSE') };
  const files = [...entriesOf(tree, `./${DEB_FOLDER}`), copyright];
  return writeAr([
    { name: 'debian-binary', bytes: Buffer.from('2.0\n') },
    { name: 'control.tar.zst', bytes: await tarZst(await controlEntries(tree, files)) },
    { name: 'data.tar.zst', bytes: await tarZst(withFolders(files)) },
  ]);
}

async function controlEntries(
  tree: ReleaseTree,
  files: readonly ArchiveEntry[],
): Promise<ArchiveEntry[]> {
  const kib = files.reduce(
    (sum, { content }) => sum + Math.ceil(statSync(content as string).size / 1024),
    0,
  );
  const sums = await Promise.all(
    files.map(
      async ({ path, content }) =>
        `${hash('md5', await readFile(content as string))}  ${path.slice(2)}\n`,
    ),
  );
  return [
    { path: './', content: null },
    { path: './control', content: Buffer.from(controlText(tree, kib)) },
    { path: './md5sums', content: Buffer.from(sums.join('')) },
    ...SCRIPTS.map((name) => ({
      path: `./${name}`,
      content: readFileSync(join(ROOT, 'firmware/system/debian', name)),
      isProgram: true,
    })),
  ];
}

function controlText({ id, manifest: { version, arch } }: ReleaseTree, kib: number): string {
  return `Package: roost
Version: ${debVersion(version)}
Architecture: ${arch}
Maintainer: The Roost authors <roost@localhost>
Installed-Size: ${kib}
Depends: libatomic1, libc6 (>= 2.28), libgcc-s1, libstdc++6 (>= 8), systemd, passwd, util-linux
Section: electronics
Priority: optional
Roost-Release: ${id}
Description: firmware that lets a swarm of robots share charging pads
 Runs a Roost robot or pad controller on this board, using the bundled Node.js runtime. Configure it
 with roost flash. A new release that fails its health check is rolled back automatically.
`;
}

/** Debian uses a tilde to sort a pre-release before the release. */
function debVersion(version: string): string {
  return version.replace('-', '~');
}

interface ArchiveEntry {
  /** Folders end with a slash. */
  readonly path: string;
  /** A local path or the bytes themselves; null for a folder. */
  readonly content: string | Uint8Array | null;
  readonly isProgram?: boolean;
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

/** Reproducible tar archives: sorted entries with fixed times, owners and modes. */
export async function tarGz(entries: readonly ArchiveEntry[]): Promise<Buffer> {
  return buffer(Readable.from(tarOf(entries)).pipe(createGzip({ level: GZIP_LEVEL })));
}

async function tarZst(entries: readonly ArchiveEntry[]): Promise<Buffer> {
  const params = {
    [constants.ZSTD_c_compressionLevel]: ZSTD_LEVEL,
    [constants.ZSTD_c_checksumFlag]: 1,
  };
  return buffer(Readable.from(tarOf(entries)).pipe(createZstdCompress({ params })));
}

/** Adds one entry for each ancestor folder of the files. */
function withFolders(files: readonly ArchiveEntry[]): ArchiveEntry[] {
  const folders = new Set<string>();
  for (const { path } of files) {
    for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1))
      folders.add(path.slice(0, at + 1));
  }
  return [...[...folders].map((path) => ({ path, content: null })), ...files];
}
