/** The page of the monitor, built beforehand: what has no sources cannot do it. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from './checkout.ts';

const PATIENCE_MS = 300_000;

/** In a process of its own, as the monitor does; returns the folders of the packages in it. */
export async function buildPage(folder: string): Promise<string[]> {
  const env = { ...process.env, NODE_ENV: 'production' };
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [join(CHECKOUT, 'monitor/page/build.ts'), folder],
    { env, timeout: PATIENCE_MS },
  ).catch((error: Error & { readonly stderr?: string }) => {
    throw new Error(`the page of the monitor could not be built: ${error.stderr || error.message}`);
  });
  return JSON.parse(stdout).packages;
}
