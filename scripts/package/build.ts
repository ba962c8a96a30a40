/** Builds the npm package in dist/. `npm run prepack` calls this script. */

import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CHECKOUT } from '../../tools/release/build/checkout.ts';
import { packageTypes } from './types.ts';
import { writeDist } from './write-program.ts';

const OUT = join(CHECKOUT, 'dist');

await rm(OUT, { recursive: true, force: true });
const [types] = await Promise.all([packageTypes(), writeDist(OUT)]);
for (const [name, text] of Object.entries(types)) await writeFile(join(OUT, 'lib', name), text);
