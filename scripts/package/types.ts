/** Bundles the declarations of bin/index.ts and their dependencies into one file. */

import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from '../../tools/release/build/checkout.ts';

/** The text of index.d.ts. */
export async function packageTypes(): Promise<string> {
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
    const build = await rolldown({
      input: join(separate, 'bin/index.d.ts'),
      plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
    });
    const { output } = await build.generate();
    await build.close();
    return output[0].code;
  } finally {
    await rm(separate, { recursive: true, force: true });
  }
}
