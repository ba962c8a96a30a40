/** The programs of examples/, which `roost init` gives to new swarms. */

import { join } from 'node:path';

/** By its absolute path. */
export function exampleFile(name: string): string {
  return join(import.meta.dirname, '../../../examples', name);
}
