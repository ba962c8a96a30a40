/**
 * Builds the npm package in dist/: the program, its types and the licenses of bundled code. `npm
 * pack` and scripts/dependencies.js call this script.
 */

import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CHECKOUT } from '../../tools/flash/build/checkout.ts';
import { LICENSES_FILE, licensesText } from '../../tools/flash/build/licenses.ts';
import { partsOf } from '../../tools/flash/build/parts.ts';
import { packageTypes } from './types.ts';
import { writeProgram } from './write-program.ts';

const OUT = join(CHECKOUT, 'dist');

await rm(OUT, { recursive: true, force: true });
const laid = await writeProgram(OUT);
await writeFile(join(OUT, 'lib/index.d.ts'), await packageTypes());
await writeFile(
  join(OUT, LICENSES_FILE),
  licensesText(partsOf({ ...laid, runtime: null, native: [] })),
);
