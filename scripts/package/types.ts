/** Bundles the declarations of each of the package's modules, with their dependencies, into one file. */

import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from '../../tools/release/build/checkout.ts';

const MODULES = ['index', 'floor', 'testing'];

/** The texts by file name, such as index.d.ts. */
export async function packageTypes(): Promise<Record<string, string>> {
  // The compiler writes one file for each source.
  const separate = await mkdtemp(join(tmpdir(), 'roost-types-'));
  const compiler = join(CHECKOUT, 'node_modules/typescript/bin/tsc');
  const project = join(import.meta.dirname, 'types.json');
  try {
    await promisify(execFile)(process.execPath, [
      compiler,
      '-p',
      project,
      '--outDir',
      separate,
    ]).catch((error: Error & { readonly stdout?: string }) => {
      throw new Error(
        `cannot build the package's type declarations: ${error.stdout || error.message}`,
      );
    });
    const [{ rolldown }, { dts }] = await Promise.all([
      import('rolldown'),
      import('rolldown-plugin-dts'),
    ]);
    const texts: Record<string, string> = {};
    for (const name of MODULES.map((module) => `${module}.d.ts`)) {
      await using build = await rolldown({
        input: join(separate, 'bin', name),
        plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
      });
      texts[name] = (await build.generate()).output[0].code;
    }
    return texts;
  } finally {
    await rm(separate, { recursive: true, force: true });
  }
}
