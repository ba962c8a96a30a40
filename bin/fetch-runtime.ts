/**
 * Provides the pinned runtime to a package that was installed without it, when the user's Node.js
 * is too old for the commands. roost.js runs this on that older Node.js.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cachedPackageFolder } from '../tools/flash/build/cache.ts';
import { RUNTIMES } from '../tools/flash/build/pins.ts';
import { FlashError } from '../tools/flash/flash-error.ts';

/** Returns the path of the executable, or reports the error and exits. */
export async function fetchRuntime(): Promise<string> {
  const pin = RUNTIMES[process.arch === 'arm64' ? 'arm64' : 'amd64'];
  // The download was verified. Hashing it again would slow down every command.
  const cached = join(cachedPackageFolder(pin), 'bin/node');
  if (existsSync(cached)) return cached;
  const log = (line: string): void => void process.stderr.write(`roost: ${line}\n`);
  log(
    `Node.js ${process.versions.node} is too old for the roost command; installing a private copy of a newer version`,
  );
  try {
    const { npmPackage } = await import('../tools/flash/build/npm-package.ts');
    return join(await npmPackage(pin, log), 'bin/node');
  } catch (error) {
    // errors.ts, which names these exit codes, does not load on Node.js 20.
    log((error as Error).message);
    return process.exit(error instanceof FlashError ? 4 : 3);
  }
}
