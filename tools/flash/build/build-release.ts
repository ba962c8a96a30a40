/**
 * Builds a release from the checkout: the bundle, runtime, native addons, monitor page, systemd
 * units and guard in one folder, with a checksum list.
 *
 * Builds are cached by a fingerprint of the sources, so flashing ten boards builds only once.
 */

import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import {
  chmod,
  copyFile,
  mkdir,
  mkdtemp,
  readdir,
  rename,
  rm,
  stat,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  MANIFEST_FILE,
  type Manifest,
  type ReleaseFile,
  SUMS_FILE,
  sha256OfFile,
} from '../../../firmware/update/index.ts';
import { WIRE_VERSION } from '../../../src/wire/frame.ts';
import { sumsText } from '../release/sums.ts';
import { type ReleaseTree, readTree } from '../release/tree.ts';
import { assetCopies, PAGE_FOLDER } from './assets.ts';
import { bundle } from './bundle.ts';
import { CHECKOUT, cacheFolder, checkoutVersion, fingerprint, lockedPackage } from './checkout.ts';
import { BOARD } from './kinds.ts';
import { LICENSES_FILE, licensesText } from './licenses.ts';
import { isProgram } from './modes.ts';
import { NODE_ARCH, nativeParts } from './native.ts';
import { npmPackage } from './npm-package.ts';
import { type PackageKind, packageBytes, packageName } from './packages.ts';
import { buildPage } from './page.ts';
import { partsOf } from './parts.ts';
import { SBOM_FILE, sbomText } from './sbom.ts';

interface BuildRequest {
  readonly arch: Manifest['arch'];
  /** Receives progress lines. */
  readonly log: (line: string) => void;
}

/** A cached build is kept this long after its last use. */
const KEPT_MS = 7 * 24 * 60 * 60 * 1000;
/** Maps folders of firmware/system to folders of the release. */
const BOARD_FOLDERS: Readonly<Record<string, string>> = {
  bin: 'bin',
  systemd: 'systemd',
  guard: 'guard',
};

/**
 * Returns this checkout's release for an architecture, in a cache folder that callers must not
 * modify. Rejects with ConfigError, or with FlashError if a package cannot be fetched.
 */
export async function buildRelease({ arch, log }: BuildRequest): Promise<ReleaseTree> {
  const folder = await buildFolder(arch);
  const kept = await readTree(join(folder, 'release')).catch(() => null);
  if (kept !== null) {
    await utimes(folder, new Date(), new Date());
    return kept;
  }
  await mkdir(dirname(folder), { recursive: true });
  await clearOld(dirname(folder));
  const unfinished = await mkdtemp(`${folder}.unfinished-`);
  try {
    await buildInto(join(unfinished, 'release'), { arch, log });
    await rm(folder, { recursive: true, force: true });
    await rename(unfinished, folder).catch((error: NodeJS.ErrnoException) => {
      // A concurrent build finished first, with identical content.
      if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
    });
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
  return readTree(join(folder, 'release'));
}

/** Writes a package next to a release from `buildRelease`, unless it exists. Returns its path. */
export async function packageFile(tree: ReleaseTree, kind: PackageKind): Promise<string> {
  const file = join(dirname(tree.folder), packageName(tree, kind));
  if ((await stat(file).catch(() => null)) !== null) return file;
  const unfinished = `${file}.${process.pid}.unfinished`;
  try {
    await writeFile(unfinished, await packageBytes(tree, kind));
    await rename(unfinished, file);
  } finally {
    await rm(unfinished, { force: true });
  }
  return file;
}

async function buildFolder(arch: Manifest['arch']): Promise<string> {
  const key = createHash('sha256')
    .update(`${arch} ${await fingerprint()}`)
    .digest('hex')
    .slice(0, 16);
  return join(cacheFolder(), 'builds', `${arch}-${key}`);
}

async function clearOld(builds: string): Promise<void> {
  for (const name of await readdir(builds)) {
    const path = join(builds, name);
    const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: Number.POSITIVE_INFINITY }));
    if (Date.now() - mtimeMs > KEPT_MS) await rm(path, { recursive: true, force: true });
  }
}

async function buildInto(folder: string, { arch, log }: BuildRequest): Promise<void> {
  const runtime = await npmPackage(`node-linux-${NODE_ARCH[arch]}`, log);
  const native = await nativeParts(arch, log);
  log(`building the release for ${arch}`);
  const { files: bundled, metafile } = await bundle(BOARD);
  const pagePackages = await buildPage(join(folder, PAGE_FOLDER));
  const copies = [
    { path: 'bin/node', from: join(runtime, 'bin/node') },
    ...native.copies,
    ...assetCopies(BOARD.assets),
    ...boardCopies(),
  ];
  const parts = partsOf({ metafile, pagePackages, runtime, native: native.packages });
  const written: Record<string, string | Uint8Array> = {
    ...Object.fromEntries(bundled),
    [MANIFEST_FILE]: `${JSON.stringify(manifestOf(arch))}\n`,
    [LICENSES_FILE]: licensesText(parts),
    [SBOM_FILE]: await sbomText(arch, parts),
  };
  for (const { path, from } of copies) await put(folder, path, (to) => copyFile(from, to));
  for (const [path, content] of Object.entries(written))
    await put(folder, path, (to) => writeFile(to, content));
  await writeFile(join(folder, SUMS_FILE), sumsText(await hashed(folder)));
}

function manifestOf(arch: Manifest['arch']): Manifest {
  const node = lockedPackage(`node_modules/node-linux-${NODE_ARCH[arch]}`)!.version;
  return {
    schemaVersion: 1,
    name: 'roost',
    version: checkoutVersion(),
    arch,
    node,
    wire: WIRE_VERSION,
  };
}

function boardCopies(): { path: string; from: string }[] {
  return Object.entries(BOARD_FOLDERS).flatMap(([name, to]) => {
    const from = join(CHECKOUT, 'firmware/system', name);
    return readdirSync(from).map((file) => ({ path: `${to}/${file}`, from: join(from, file) }));
  });
}

async function put(
  folder: string,
  path: string,
  write: (to: string) => Promise<void>,
): Promise<void> {
  const to = join(folder, path);
  await mkdir(dirname(to), { recursive: true });
  await write(to);
  await chmod(to, isProgram(path) ? 0o755 : 0o644);
}

async function hashed(folder: string): Promise<ReleaseFile[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1));
  return Promise.all(
    paths.map(async (path) => ({ path, sha256: await sha256OfFile(join(folder, path)) })),
  );
}
