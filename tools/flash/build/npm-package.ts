/**
 * Fetches npm packages for other architectures, which `npm ci` skips. An archive is accepted only
 * if it matches the integrity hash in package-lock.json.
 */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { configError } from '../../../firmware/config/index.ts';
import { FlashError } from '../flash-error.ts';
import { CHECKOUT, cacheFolder, type LockedPackage, lockedPackage } from './checkout.ts';

const TIMEOUT_MS = 300_000;
/** The runtime's headers and manuals: thousands of files that a release does not need. */
const LEFT_OUT = /^[^/]+\/(?:include|share|examples|cpp)\//;

/**
 * Returns a package's folder: the installed one, or a cached download. Throws ConfigError or
 * FlashError.
 */
export async function npmPackage(name: string, log: (line: string) => void): Promise<string> {
  const locked = lockedPackage(`node_modules/${name}`);
  if (locked === null)
    throw configError(
      'package-lock.json',
      `it names no package ${name}`,
      'take it as it came: git checkout package-lock.json',
    );
  const installed = join(CHECKOUT, 'node_modules', name);
  if (isVersion(installed, locked.version)) return installed;
  const digest = createHash('sha256').update(locked.integrity).digest('hex').slice(0, 12);
  const kept = join(
    cacheFolder(),
    'npm',
    `${name.replaceAll(/[@/]/g, '_')}-${locked.version}-${digest}`,
  );
  if (isVersion(kept, locked.version)) return kept;
  log(`fetching ${name} ${locked.version}, once`);
  await fetchInto(kept, name, locked);
  return kept;
}

function isVersion(folder: string, version: string): boolean {
  const file = join(folder, 'package.json');
  return existsSync(file) && JSON.parse(readFileSync(file, 'utf8')).version === version;
}

async function fetchInto(
  kept: string,
  name: string,
  { version, integrity }: LockedPackage,
): Promise<void> {
  const parent = join(kept, '..');
  await mkdir(parent, { recursive: true });
  const unfinished = await mkdtemp(join(parent, 'unfinished-'));
  try {
    const archive = await pack(`${name}@${version}`, unfinished);
    checkIntegrity(name, await readFile(archive), integrity);
    const { x: extract } = await import('tar');
    const unpacked = join(unfinished, 'package');
    await mkdir(unpacked);
    await extract({
      file: archive,
      cwd: unpacked,
      strip: 1,
      filter: (path) => !LEFT_OUT.test(path),
    });
    // A concurrent build may have finished first, with identical content.
    await rename(unpacked, kept).catch((error: unknown) => {
      if (!isVersion(kept, version)) throw error;
    });
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
}

/** Downloads with npm itself, which knows the user's registry, proxy and credentials. */
async function pack(spec: string, folder: string): Promise<string> {
  const args = ['pack', spec, '--pack-destination', folder, '--ignore-scripts', '--silent'];
  await promisify(execFile)('npm', args, { cwd: CHECKOUT, timeout: TIMEOUT_MS }).catch(
    (error: Error & { readonly stderr?: string; readonly code?: unknown }) => {
      const why =
        error.code === 'ENOENT'
          ? 'there is no program npm here'
          : lastLine(error.stderr) || 'npm pack failed';
      throw new FlashError(
        'unreachable',
        `${spec} cannot be fetched: ${why}; a release for another kind of machine needs its runtime once from the npm ` +
          'registry: connect this machine to the network (npm ping tells), or build on a machine of that kind',
        { cause: error },
      );
    },
  );
  const [archive] = (await readdir(folder)).filter((file) => file.endsWith('.tgz'));
  if (archive === undefined) throw new Error(`npm pack ${spec} has written no archive`);
  return join(folder, archive);
}

function lastLine(text: string | undefined): string {
  const lines = (text ?? '')
    .split('\n')
    .map((line) => line.replace(/^npm (?:ERR!|error)\s*/, '').trim());
  return (
    lines.find((line) => /^(?:code|network|request)\b/.test(line)) ??
    lines.findLast((line) => line !== '') ??
    ''
  );
}

function checkIntegrity(name: string, archive: Buffer, integrity: string): void {
  const [algorithm = '', digest] = integrity.split('-', 2);
  if (createHash(algorithm).update(archive).digest('base64') === digest) return;
  throw configError(
    name,
    'what the registry gave is not what package-lock.json names: it was changed, or broken on its way',
    'try again; if that does not help, ask whoever runs the registry that npm uses (npm config get registry)',
  );
}
