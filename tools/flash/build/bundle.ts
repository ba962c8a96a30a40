/**
 * The program as a few files: sources and packages in one, each command's part by itself, so that a member loads what
 * a member needs.
 */

import { join } from 'node:path';
import type { Metafile, Plugin } from 'esbuild';
import { assetsPlugin } from './assets.ts';
import { CHECKOUT } from './checkout.ts';
import type { BundleKind } from './kinds.ts';
import { leanPlugin } from './lean.ts';
import { namedPlugin } from './named.ts';

export interface Bundle {
  /** By their paths, below lib/. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Which source files and packages are in it. */
  readonly metafile: Metafile;
}

/** What Node.js gives to packages in CommonJS, and not to modules. */
const BANNER =
  "import{createRequire as $require}from'node:module';" +
  'const require=$require(import.meta.url),__filename=import.meta.filename,__dirname=import.meta.dirname;';

/** Throws when a source file cannot be bundled. The same sources make the same bytes. */
export async function bundle(kind: BundleKind): Promise<Bundle> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    absWorkingDir: CHECKOUT,
    entryPoints: { ...kind.entryPoints },
    bundle: true,
    splitting: true,
    platform: 'node',
    target: 'node24',
    format: 'esm',
    minify: true,
    charset: 'utf8',
    legalComments: 'none',
    outdir: 'lib',
    outExtension: { '.js': '.mjs' },
    // Only ever loaded to build the page, which stands beside the bundle.
    external: ['vite'],
    plugins: [
      absentPlugin(kind.absent),
      leanPlugin(),
      ...kind.plugins,
      namedPlugin(),
      assetsPlugin(kind.entryPoints),
    ],
    banner: { js: BANNER },
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const start = join(CHECKOUT, '/').length;
  return {
    files: new Map(outputFiles.map(({ path, contents }) => [path.slice(start), contents])),
    metafile,
  };
}

function absentPlugin(paths: readonly string[]): Plugin {
  const absent = new Set(paths.map((path) => join(CHECKOUT, path)));
  return {
    name: 'absent',
    setup(build) {
      build.onResolve({ filter: /^\.\.?\/.*\.ts$/ }, ({ path, resolveDir }) =>
        absent.has(join(resolveDir, path))
          ? { path: join(import.meta.dirname, 'absent.ts') }
          : null,
      );
    },
  };
}
