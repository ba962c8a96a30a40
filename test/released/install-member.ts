/** Unpacks the program of a release. This checkout lends it the packages that it leaves out. */

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Release } from './releases.ts';

/** Returns the path of the script. */
export function installMember({ reportedVersion, unpacked }: Release, folder: string): string {
  mkdirSync(join(folder, 'lib/member'), { recursive: true });
  const manifest = JSON.stringify({ version: reportedVersion, optionalDependencies: {} });
  // The first two releases read it one directory above the program, and later ones two.
  for (const path of ['package.json', 'lib/package.json'])
    writeFileSync(join(folder, path), manifest);
  symlinkSync(join(import.meta.dirname, '../../node_modules'), join(folder, 'node_modules'));
  const program = join(folder, 'lib/member/roost.mjs');
  writeFileSync(program, unpacked('roost.mjs.br'));
  return program;
}
