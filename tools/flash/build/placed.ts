/**
 * Where a source file of Roost thinks that it stands, in a release: below share/, as in the checkout. What it reads by
 * a path from itself stands there as well (assets.ts). This runs in the release, and only there.
 */

import { fileURLToPath } from 'node:url';

const SHARE = new URL('../share/', import.meta.url);

/** In place of import.meta, for the file with this path from the root of the checkout. */
export function placed(path: string): { url: string; filename: string; dirname: string } {
  const url = new URL(path, SHARE);
  return {
    url: url.href,
    filename: fileURLToPath(url),
    dirname: fileURLToPath(new URL('.', url)).replace(/\/$/, ''),
  };
}
