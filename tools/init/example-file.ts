/** Locates the programs in examples/ that `roost init` copies into a new swarm. */

import { join } from 'node:path';

/** Returns an absolute path. */
export function exampleFile(name: string): string {
  return join(import.meta.dirname, '../../examples', name);
}
