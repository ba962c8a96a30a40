/**
 * Provides a pinned npm package (pins.ts): the installed copy, or a cached download. Either one is
 * accepted only if it has the pinned hashes.
 */

import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { configError } from '../../../firmware/index.ts';
import { MAX_ROUND_TRIP_MS } from '../../../firmware/mqtt/index.ts';
import { sha256OfFile } from '../../../firmware/update/index.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { cacheFolder, ensureCached } from './cache.ts';
import type { PinnedPackage } from './pins.ts';

const TIMEOUT_MS = 30 * 60_000;
/** Gives npm the timeout of TCP_OPTIONS. Node has a flag for it, but rejects that before 20.13. */
const SLOW_NETWORK_OPTION = `--import=data:text/javascript,${encodeURIComponent(`import net from "node:net"; net.setDefaultAutoSelectFamilyAttemptTimeout?.(${MAX_ROUND_TRIP_MS})`)}`;
const PACK_OPTIONS = [
  '--ignore-scripts',
  '--loglevel=error',
  '--no-color',
  '--no-dry-run',
  '--no-json',
  '--prefer-offline',
  // With its default delays, npm takes over a minute to report that it is offline.
  '--fetch-retry-mintimeout=500',
  '--fetch-retry-maxtimeout=1000',
];

/** Returns a folder that contains `pin.files`. Rejects with ConfigError or FlashError. */
export async function npmPackage(pin: PinnedPackage, log: (line: string) => void): Promise<string> {
  const isValid = (folder: string): Promise<boolean> => hasPinnedFiles(folder, pin);
  for (const modules of createRequire(import.meta.url).resolve.paths(pin.name) ?? []) {
    if (await isValid(join(modules, pin.name))) return join(modules, pin.name);
  }
  // The folder appears only after verification.
  const name = `${pin.name.replaceAll(/[@/]/g, '_')}-${pin.version}`;
  const folder = join(
    cacheFolder(),
    'npm',
    `${name}-${hash('sha256', pin.integrity).slice(0, 12)}`,
  );
  await ensureCached(folder, { isValid, write: (into) => unpack(pin, into, log) });
  return folder;
}

async function hasPinnedFiles(folder: string, { files }: PinnedPackage): Promise<boolean> {
  for (const [path, sha256] of Object.entries(files)) {
    if ((await sha256OfFile(join(folder, path)).catch(() => null)) !== sha256) return false;
  }
  return true;
}

/** The file name that `npm pack` gives the archive. */
function archiveName({ name, version }: PinnedPackage): string {
  return `${name.replace('@', '').replace('/', '-')}-${version}.tgz`;
}

/** Where a user without a network puts the archive. */
function suppliedArchive(pin: PinnedPackage): string {
  return join(cacheFolder(), 'npm', archiveName(pin));
}

async function unpack(
  pin: PinnedPackage,
  folder: string,
  log: (line: string) => void,
): Promise<void> {
  const isSupplied = existsSync(suppliedArchive(pin));
  const archive = isSupplied ? suppliedArchive(pin) : await download(pin, folder, log);
  const actual = `sha512-${hash('sha512', await readFile(archive), 'base64')}`;
  if (actual !== pin.integrity) {
    const spec = `${pin.name}@${pin.version}`;
    throw configError(
      isSupplied ? archive : spec,
      `the archive does not have the pinned hash (expected ${pin.integrity}, got ${actual})`,
      isSupplied
        ? `delete it, or replace it with the result of: npm pack ${spec}`
        : 'the registry or a proxy returned a different file; check the output of: npm config get registry',
    );
  }
  const { extractSync } = await import('tar');
  const filter = (path: string): boolean => Object.hasOwn(pin.files, path.replace(/^[^/]+\//, ''));
  extractSync({ file: archive, cwd: folder, strip: 1, filter, strict: true });
  if (!isSupplied) await rm(archive);
  if (!(await hasPinnedFiles(folder, pin)))
    throw new Error(`the files of ${pin.name} do not match the hashes in pins.ts`);
}

/** Runs npm in the user's folder, so that their registry, proxy and credentials apply. */
async function download(
  pin: PinnedPackage,
  folder: string,
  log: (line: string) => void,
): Promise<string> {
  const spec = `${pin.name}@${pin.version}`;
  log(`downloading ${spec} with npm (first use only)`);
  const args = ['pack', spec, '--pack-destination', folder, ...PACK_OPTIONS];
  const env = {
    ...process.env,
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} ${SLOW_NETWORK_OPTION}`,
  };
  await promisify(execFile)('npm', args, { env, timeout: TIMEOUT_MS }).catch((error: NpmError) => {
    throw downloadError(pin, error);
  });
  return join(folder, archiveName(pin));
}

export function downloadError(pin: PinnedPackage, error: NpmError): FlashError {
  const spec = `${pin.name}@${pin.version}`;
  return new FlashError(
    'unreachable',
    `cannot download ${spec}: ${reasonOf(error)}. The first build needs this package; connect to the npm ` +
      `registry (test with: npm ping), or run "npm pack ${spec}" on another computer and copy ` +
      `the result to ${suppliedArchive(pin)}`,
    { cause: error },
  );
}

interface NpmError extends Error {
  readonly stderr?: string;
  readonly code?: unknown;
  readonly killed?: boolean;
}

function reasonOf({ code, killed, stderr = '' }: NpmError): string {
  if (code === 'ENOENT') return 'npm is not on the PATH';
  if (killed) return `npm timed out after ${TIMEOUT_MS / 60_000} minutes`;
  const npmCode = /^npm (?:ERR!|error) code (\S+)/m.exec(stderr)?.[1];
  return `npm failed with ${npmCode ?? (stderr.trim().split('\n')[0] || `exit code ${code}`)}`;
}
