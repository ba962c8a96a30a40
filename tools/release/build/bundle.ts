/**
 * Bundles the sources and their dependencies. Each command is split into its own chunks, so a
 * member loads only the code that it needs.
 */

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import type { Metafile, Plugin } from 'esbuild';
import { oldestNode, version } from '../../../firmware/index.ts';
import { assetsPlugin } from './assets.ts';
import { CHECKOUT } from './checkout.ts';
import type { BundleKind } from './kinds.ts';
import { leanPlugin } from './lean.ts';

interface Bundle {
  /** Contents by path. All paths are under lib/. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Lists the source files and packages in the bundle. */
  readonly metafile: Metafile;
}

/** Defines the globals that CommonJS packages expect and ES modules lack. */
const COMMONJS_GLOBALS =
  "const require=process.getBuiltinModule('node:module').createRequire(import.meta.url)," +
  '__filename=import.meta.filename,__dirname=import.meta.dirname;\n';
const COMMONJS_GLOBAL = /\b(?:require|__filename|__dirname)\b/;

/** What `import ... from 'roost'` loads, and the parts that it imports on first use. */
const PUBLIC_API = 'bin/index.ts';
const LIBRARY: Readonly<Record<string, string>> = {
  library: 'firmware/library/index.ts',
  'open-board': 'firmware/library/open-board.ts',
};
/** What a program gets for `johnny-five` if it has no copy of its own. */
const JOHNNY_FIVE = { 'johnny-five': 'hardware/link/johnny-five.ts' };

/** Throws if a source file cannot be bundled. The output is reproducible. */
export async function bundle(kind: BundleKind): Promise<Bundle> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    absWorkingDir: CHECKOUT,
    entryPoints: { ...kind.entryPoints, ...LIBRARY, ...JOHNNY_FIVE },
    bundle: true,
    splitting: true,
    platform: 'node',
    target: `node${oldestNode}`,
    format: 'esm',
    minify: true,
    // Node.js prints the source line of an uncaught error.
    lineLimit: 160,
    charset: 'utf8',
    legalComments: 'none',
    outdir: 'lib',
    outExtension: { '.js': '.mjs' },
    // Needed only to build the monitor page, which ships prebuilt.
    external: ['vite', '../manual/build.ts'],
    plugins: [
      replacePlugin(kind.replaced),
      leanPlugin(),
      ...kind.plugins,
      namedPlugin(),
      assetsPlugin({ ...kind.entryPoints, ...JOHNNY_FIVE, index: PUBLIC_API }),
    ],
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  const start = join(CHECKOUT, '/').length;
  const files = new Map<string, Uint8Array>();
  // A command loads over a hundred chunks, and few of them need the globals.
  for (const { path, text } of outputFiles)
    files.set(
      path.slice(start),
      Buffer.from(COMMONJS_GLOBAL.test(text) ? COMMONJS_GLOBALS + text : text),
    );
  files.set('lib/index.mjs', await publicApi());
  return { files, metafile };
}

/**
 * Built separately, readable and without static imports, so that even a Node.js that is too old for
 * the library can run it and report that.
 */
async function publicApi(): Promise<Uint8Array> {
  const { build } = await import('esbuild');
  const detach: Plugin = {
    name: 'detach',
    setup({ onResolve, onLoad }) {
      for (const [name, source] of Object.entries(LIBRARY))
        onResolve({ filter: new RegExp(`/${source}$`) }, () => ({
          path: `./${name}.mjs`,
          external: true,
        }));
      onLoad({ filter: /firmware[\\/]index\.ts$/ }, () => ({
        contents: `export const version = ${JSON.stringify(version)}, oldestNode = ${oldestNode};`,
      }));
    },
  };
  const { outputFiles } = await build({
    absWorkingDir: CHECKOUT,
    entryPoints: [PUBLIC_API],
    bundle: true,
    plugins: [detach],
    platform: 'node',
    target: 'es2019',
    supported: { 'dynamic-import': true },
    format: 'esm',
    logLevel: 'silent',
    write: false,
  });
  return outputFiles[0]!.contents;
}

function replacePlugin(replaced: BundleKind['replaced']): Plugin {
  return {
    name: 'replace',
    setup(build) {
      build.onResolve({ filter: /^\.\.?\/.*\.ts$/ }, ({ path, resolveDir }) => {
        const replacement = replaced[relative(CHECKOUT, join(resolveDir, path))];
        return replacement === undefined ? null : { path: join(CHECKOUT, replacement) };
      });
    },
  };
}

const NAMESPACE = 'named';
const PACKAGE = /^[@a-z]/;
const NOT_NAMES = ['default', '__esModule'];

/**
 * Restores named exports for `await import()` of a CommonJS package. esbuild exposes only
 * `default`, whereas Node.js also detects the names, so this plugin generates a facade that exports
 * them.
 * An esbuild plugin. It loads the packages, so they must be installed.
 */
export function namedPlugin(): Plugin {
  return {
    name: 'named',
    setup(build) {
      build.onResolve(
        { filter: PACKAGE },
        async ({ path, kind, resolveDir, importer, pluginData }) => {
          if (kind !== 'dynamic-import' || pluginData === NAMESPACE) return null;
          if (path.startsWith('node:')) return null;
          const options = { kind, resolveDir, importer, pluginData: NAMESPACE };
          const found = await build.resolve(path, options);
          if (found.external || found.errors.length > 0 || found.namespace !== 'file') return null;
          const names = namesOf(found.path);
          return names === null
            ? null
            : { path, namespace: NAMESPACE, pluginData: { names, file: found.path } };
        },
      );
      build.onLoad({ filter: /.*/, namespace: NAMESPACE }, ({ pluginData: { names, file } }) => ({
        contents: facade(file, names),
        resolveDir: import.meta.dirname,
        loader: 'js',
      }));
    },
  };
}

/**
 * A CommonJS file's export names; null for an ES module. Uses `require`, because the result of
 * `import` differs between the test runner and Node.js.
 */
function namesOf(file: string): string[] | null {
  if (isModule(file)) return null;
  const whole: unknown = createRequire(import.meta.url)(file);
  if ((typeof whole !== 'object' && typeof whole !== 'function') || whole === null) return [];
  return Object.keys(whole).filter((name) => !NOT_NAMES.includes(name));
}

function isModule(file: string): boolean {
  if (/\.[cm]js$/.test(file)) return file.endsWith('.mjs');
  let folder = dirname(file);
  while (!existsSync(join(folder, 'package.json'))) folder = dirname(folder);
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).type === 'module';
}

function facade(file: string, names: readonly string[]): string {
  const taken = names.map((name, index) => `${JSON.stringify(name)}: $${index}`);
  const given = names.map((name, index) => `$${index} as ${JSON.stringify(name)}`);
  return `const whole = require(${JSON.stringify(file)});
export default whole;
const { ${taken.join()} } = whole;
export { ${given.join()} };`;
}
