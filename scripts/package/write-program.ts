/** Writes the installed program: the bundle, its assets, the monitor page and serial bindings. */

import { cpSync } from 'node:fs';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Metafile } from 'esbuild';
import { assetCopies, PAGE_FOLDER } from '../../tools/flash/build/assets.ts';
import { bundle } from '../../tools/flash/build/bundle.ts';
import { CHECKOUT } from '../../tools/flash/build/checkout.ts';
import { buildPage } from '../../tools/flash/build/page.ts';
import { NPM } from './kind.ts';

/** Where node-gyp-build, which is in the bundle, looks for the one that fits. */
const PREBUILDS = 'node_modules/@serialport/bindings-cpp/prebuilds';

interface WrittenProgram {
  /** Which source files and packages are in the program. */
  readonly metafile: Metafile;
  /** Folders of the packages in the page. */
  readonly pagePackages: readonly string[];
}

/** Into a folder that is there or not; `lib/roost.mjs` is what starts it. */
export async function writeProgram(out: string): Promise<WrittenProgram> {
  const [{ files, metafile }, pagePackages] = await Promise.all([
    bundle(NPM),
    buildPage(join(out, PAGE_FOLDER)),
  ]);
  for (const [path, content] of files) await put(join(out, path), (to) => writeFile(to, content));
  for (const { path, from } of assetCopies(NPM.assets))
    await put(join(out, path), (to) => copyFile(from, to));
  cpSync(join(CHECKOUT, PREBUILDS), join(out, 'prebuilds'), { recursive: true });
  return { metafile, pagePackages };
}

async function put(to: string, write: (to: string) => Promise<void>): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await write(to);
}
