/** Reads the guard shipped with this program, for boards that have none yet. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { GuardFiles } from './guard.ts';

const FOLDER = join(import.meta.dirname, '../../../firmware/system/guard');

export function shippedGuard(folder: string = FOLDER): GuardFiles {
  const names = readdirSync(folder).filter((name) => statSync(join(folder, name)).isFile());
  return new Map(names.map((name) => [name, readFileSync(join(folder, name))]));
}
