/**
 * Bundles the sources and their dependencies. Each command is split into its own chunks, so a
 * member loads only the code that it needs.
 */

import { join } from 'node:path';
import type { Metafile, Plugin } from 'esbuild';
import { assetsPlugin } from './assets.ts';
import { CHECKOUT } from './checkout.ts';
import type { BundleKind } from './kinds.ts';
import { leanPlugin } from './lean.ts';
import { namedPlugin } from './named.ts';

interface Bundle {
  /** Contents by path. All paths are under lib/. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Lists the source files and packages in the bundle. */
  readonly metafile: Metafile;
}

/** Defines the globals that CommonJS packages expect and ES modules lack. */
const BANNER =
  "import{createRequire as $require}from'node:module';" +
  'const require=$require(import.meta.url),__filename=import.meta.filename,__dirname=import.meta.dirname;';

/** Throws if a source file cannot be bundled. The output is reproducible. */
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
    // Needed only to build the monitor page, which ships prebuilt.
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
