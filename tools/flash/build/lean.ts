/**
 * What packages carry along for browsers, for other runtimes and for people who debug them, and what a board never runs:
 * left out of the bundle. Each line stands for memory that a member would hold for months.
 */

import type { OnLoadResult, Plugin } from 'esbuild';

interface Spared {
  /** Name of the package that is asked for. */
  readonly name: string;
  /** Only where these packages ask for it; without it, wherever it is asked for. */
  readonly by?: readonly string[];
  /** What they get in its place, as CommonJS. */
  readonly instead: string;
}

const SPARED: readonly Spared[] = [
  {
    // The same code as Node.js's own streams, as a package for browsers and old runtimes.
    name: 'readable-stream',
    by: ['mqtt', 'mqtt-packet', 'bl'],
    instead: "module.exports = require('node:stream');",
  },
  {
    // Silent unless somebody sets DEBUG; what a member has to say is in its log.
    name: 'debug',
    instead: `const silent = () => {};
      silent.enabled = false;
      silent.extend = () => silent;
      module.exports = () => silent;
      module.exports.default = module.exports;`,
  },
  {
    // Timers of browsers whose tab is in the background; never called in Node.js.
    name: 'worker-timers',
    by: ['mqtt'],
    instead: 'module.exports = {};',
  },
  {
    // Aliases of topics are of MQTT 5, and Roost speaks 3.1.1.
    name: 'lru-cache',
    by: ['mqtt'],
    instead: `exports.LRUCache = class {
        constructor() { throw new Error('this bundle speaks no MQTT 5'); }
      };`,
  },
  {
    // The native part of cbor-x reads long texts faster. Frames have none.
    name: 'cbor-extract',
    instead: "throw new Error('left out of the bundle');",
  },
];

const NAMESPACE = 'spared';

/** For esbuild. Has to stand before plugins that resolve packages. */
export function leanPlugin(): Plugin {
  return {
    name: 'lean',
    setup(build) {
      for (const { name, by } of SPARED) {
        build.onResolve({ filter: new RegExp(`^${name}$`) }, ({ path, importer, resolveDir }) => {
          const isMeant = by === undefined || by.includes(packageOf(importer) ?? '');
          return isMeant ? { path, namespace: NAMESPACE, pluginData: resolveDir } : null;
        });
      }
      build.onLoad({ filter: /.*/, namespace: NAMESPACE }, ({ path }): OnLoadResult => {
        const { instead } = SPARED.find(({ name }) => name === path)!;
        return { contents: instead, loader: 'js' };
      });
      // The file of the package for Node.js looks for the native part by itself, past the bundler.
      build.onResolve({ filter: /^cbor-x$/ }, ({ path, ...from }) =>
        from.pluginData === NAMESPACE
          ? null
          : build
              .resolve(`${path}/package.json`, {
                ...{ kind: 'require-call', importer: from.importer, resolveDir: from.resolveDir },
                pluginData: NAMESPACE,
              })
              .then(({ path: found, errors }) => ({
                ...(errors.length > 0
                  ? { errors }
                  : { path: found.replace(/package\.json$/, 'index.js') }),
              })),
      );
    },
  };
}

/** The package that a file belongs to: `mqtt`, `@scope/name`; null for one of Roost's own. */
function packageOf(file: string): string | null {
  return /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(file)?.[1] ?? null;
}
