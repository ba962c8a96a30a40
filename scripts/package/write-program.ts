/** Writes the installed program: the bundle, its assets, the monitor page and serial bindings. */

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';
import { assetCopies, PAGE_FOLDER } from '../../tools/release/build/assets.ts';
import { bundle } from '../../tools/release/build/bundle.ts';
import { LICENSES_FILE } from '../../tools/release/build/layout.ts';
import { licensesText } from '../../tools/release/build/licenses.ts';
import { PREBUILDS } from '../../tools/release/build/native.ts';
import { buildPage } from '../../tools/release/build/page.ts';
import { partsOf } from '../../tools/release/build/parts.ts';
import { prebuiltFolder, writeFiles } from '../../tools/release/build/prebuilt.ts';
import { NPM } from './kind.ts';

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
  await writeFiles(out, assetCopies(NPM.assets), Object.fromEntries(files));
  // The bundled node-gyp-build searches this folder for the addon that fits the machine.
  cpSync(PREBUILDS, join(out, 'prebuilds'), { recursive: true });
  return { metafile, pagePackages };
}

/** Writes dist/ except for the types: the program, its licenses and the prebuilt release. */
export async function writeDist(out: string): Promise<void> {
  const [program, prebuilt] = await Promise.all([writeProgram(out), prebuiltFolder(() => {})]);
  cpSync(prebuilt, join(out, 'prebuilt'), { recursive: true });
  writeFileSync(join(out, LICENSES_FILE), licensesText(partsOf(program)));
}
