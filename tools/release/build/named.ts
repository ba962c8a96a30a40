/**
 * Restores named exports for `await import()` of a CommonJS package. esbuild exposes only
 * `default`, whereas Node.js also detects the names, so this plugin generates a facade that exports
 * them.
 */

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'esbuild';

const NAMESPACE = 'named';
const PACKAGE = /^[@a-z]/;
const NOT_NAMES = ['default', '__esModule'];

/** An esbuild plugin. It loads the packages, so they must be installed. */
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
