/** Replaces tools/release/build/prebuilt.ts in the npm package, which contains that module's result. */

import { join } from 'node:path';

export async function prebuiltFolder(): Promise<string> {
  // In the bundle, this file appears to be in dist/share/scripts/package.
  return join(import.meta.dirname, '../../../prebuilt');
}
