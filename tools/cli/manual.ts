/** Locates the manual, which messages cite as `docs/...`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The absolute path of docs/ in the checkout or the npm package. Null on a board, which has none. */
export function manualFolder(): string | null {
  // In the package, this file appears to be in dist/share/tools/cli.
  const isBundled = !existsSync(import.meta.filename);
  const folder = join(import.meta.dirname, isBundled ? '../../../../docs' : '../../docs');
  return existsSync(join(folder, 'README.md')) ? folder : null;
}
