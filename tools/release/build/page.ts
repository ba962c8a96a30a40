/** Prebuilds the monitor's page, since an installation without sources cannot build it. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from './checkout.ts';

const TIMEOUT_MS = 300_000;

/** Builds in a child process, as the monitor does. Returns the bundled packages' folders. */
export async function buildPage(folder: string): Promise<string[]> {
  const env = { ...process.env, NODE_ENV: 'production' };
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [join(CHECKOUT, 'monitor/page/build.ts'), folder],
    { env, timeout: TIMEOUT_MS },
  ).catch((error: Error & { readonly stderr?: string }) => {
    throw new Error(`cannot build the monitor page: ${error.stderr || error.message}`);
  });
  return JSON.parse(stdout).packages;
}
