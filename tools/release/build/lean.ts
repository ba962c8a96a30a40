/**
 * Replaces code that a board never runs (browser shims, debug output) with stubs in the
 * bundle. Each stub saves memory for the whole lifetime of a member.
 */

import type { OnLoadResult, Plugin } from 'esbuild';

interface Stub {
  /** The imported package, or a path as its importer writes it. */
  readonly name: string;
  /** Replace it only for these importing packages. By default, for all. */
  readonly by?: readonly string[];
  /** The stub's source, as CommonJS. */
  readonly instead: string;
}

const STUBS: readonly Stub[] = [
  {
    // A copy of Node.js's own streams, for browsers and old runtimes.
    name: 'readable-stream',
    by: ['mqtt', 'mqtt-packet', 'bl'],
    instead: "module.exports = require('node:stream');",
  },
  {
    // An `import` reads every export, and so loads 14 modules that `require` leaves until first use.
    name: 'node:util',
    instead: "module.exports = require('util');",
  },
  {
    // Here an `import` would load the WebSocket client, which takes over 10 MB.
    name: 'node:http',
    instead: "module.exports = require('http');",
  },
  {
    // Silent unless DEBUG is set. A member has its own log.
    name: 'debug',
    instead: `const silent = () => {};
      silent.enabled = false;
      silent.extend = () => silent;
      module.exports = () => silent;
      module.exports.default = module.exports;`,
  },
  {
    // Timers for background browser tabs. Never called in Node.js.
    name: 'worker-timers',
    by: ['mqtt'],
    instead: 'module.exports = {};',
  },
  {
    // Used for topic aliases, an MQTT 5 feature. Roost only tests that a broker accepts that version.
    name: 'lru-cache',
    by: ['mqtt'],
    instead: `exports.LRUCache = class {
        set() { throw new Error('this bundle does not support topic aliases'); }
      };`,
  },
  {
    // The messages in other languages are half of zod. It imports the English ones directly.
    name: '../locales/index.js',
    by: ['zod'],
    instead: 'module.exports = {};',
  },
  {
    // The native addon of cbor-x speeds up long strings, which frames do not contain.
    name: 'cbor-extract',
    instead: "throw new Error('this module is not included in the firmware bundle');",
  },
];

const NAMESPACE = 'spared';

/** An esbuild plugin. It must precede the plugins that resolve packages. */
export function leanPlugin(): Plugin {
  return {
    name: 'lean',
    setup(build) {
      for (const { name, by } of STUBS) {
        build.onResolve({ filter: new RegExp(`^${name}$`) }, ({ path, importer, resolveDir }) => {
          const isMeant = by === undefined || by.includes(packageOf(importer) ?? '');
          return isMeant ? { path, namespace: NAMESPACE, pluginData: resolveDir } : null;
        });
      }
      build.onLoad({ filter: /.*/, namespace: NAMESPACE }, ({ path }): OnLoadResult => {
        const { instead } = STUBS.find(({ name }) => name === path)!;
        return { contents: instead, loader: 'js' };
      });
      // Avoid the Node.js entry point of cbor-x, which loads the addon and bypasses the bundler.
      build.onResolve({ filter: /^cbor-x$/ }, ({ path, ...from }) =>
        from.pluginData === NAMESPACE
          ? null
          : build
              .resolve(`${path}/package.json`, {
                kind: 'require-call',
                importer: from.importer,
                resolveDir: from.resolveDir,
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

/** The package that contains a file, such as `mqtt` or `@scope/name`; null for Roost's sources. */
function packageOf(file: string): string | null {
  return /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(file)?.[1] ?? null;
}
