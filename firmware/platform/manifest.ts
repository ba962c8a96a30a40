/** The versions of Roost and of Node.js, from package.json. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Manifest {
  readonly version: string;
  readonly engines: { readonly node: `>=${number}` };
  readonly optionalDependencies: Readonly<Record<string, string>>;
}

const manifest: Manifest = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../package.json'), 'utf8'),
);

export const { version } = manifest;

/** The oldest major version of Node.js that runs Roost. */
export const oldestNode: number = Number(manifest.engines.node.replace('>=', ''));

/** The Node.js version that Roost is tested with on this platform, or null if there is none. */
export const pinnedNode: string | null =
  manifest.optionalDependencies[`node-${process.platform}-${process.arch}`] ?? null;
