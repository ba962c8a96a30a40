/** Bundles the declarations of bin/index.ts and their dependencies into one file. */

import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from '../../tools/flash/build/checkout.ts';

/** Where types.json has the compiler write them: one file for each source. */
const SEPARATE = join(CHECKOUT, 'dist/types');

/** The text of index.d.ts. */
export async function packageTypes(): Promise<string> {
  const compiler = join(CHECKOUT, 'node_modules/typescript/bin/tsc');
  const project = join(import.meta.dirname, 'types.json');
  await promisify(execFile)(process.execPath, [compiler, '-p', project]).catch(
    (error: Error & { readonly stdout?: string }) => {
      throw new Error(`the types of the package: ${error.stdout || error.message}`);
    },
  );
  try {
    const [{ rolldown }, { dts }] = await Promise.all([
      import('rolldown'),
      import('rolldown-plugin-dts'),
    ]);
    const build = await rolldown({
      input: join(SEPARATE, 'bin/index.d.ts'),
      plugins: [dts({ dtsInput: true, tsconfig: false })],
    });
    const { output } = await build.generate();
    await build.close();
    return output[0].code;
  } finally {
    await rm(SEPARATE, { recursive: true, force: true });
  }
}
