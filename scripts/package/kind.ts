/** The bundle that npm installs: all commands, and the library. */

import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { pageScript } from '../../sim/report/index.ts';
import { CHECKOUT } from '../../tools/release/build/checkout.ts';
import { ASSETS, type BundleKind } from '../../tools/release/build/kinds.ts';

export const NPM: BundleKind = {
  entryPoints: {
    roost: 'bin/member-main.ts',
    worker: 'tools/sim/worker.ts',
    'test-worker': 'tools/test/worker.ts',
    'program-thread': 'sim/testing/thread/main.ts',
    floor: 'bin/floor.ts',
    testing: 'bin/testing.ts',
    supply: 'bin/supply.ts',
  },
  replaced: { 'tools/release/build/prebuilt.ts': 'scripts/package/prebuilt.ts' },
  assets: [
    ...ASSETS,
    'examples/floor/',
    'LICENSE',
    'firmware/system/debian/',
    ...['basics', 'fleet', 'palette'].map((name) => `sim/report/page/${name}.css`),
    ...['colours', 'transcript', 'viewer'].map((name) => `monitor/viewer/${name}.css`),
    ...['comparison', 'space-time'].map((name) => `sim/tour/report/${name}.css`),
  ],
  plugins: [reportScriptPlugin()],
};

/** A checkout makes the script of a report anew for each one; here it is made once, and no bundler is needed. */
function reportScriptPlugin(): Plugin {
  const source = join(CHECKOUT, 'sim/report/script.ts');
  return {
    name: 'script of the report',
    setup(build) {
      build.onLoad({ filter: /[\\/]sim[\\/]report[\\/]script\.ts$/ }, ({ path }) => {
        if (path !== source) return null;
        const text = JSON.stringify(pageScript());
        return { contents: `export const pageScript = () => ${text};`, loader: 'js' };
      });
    },
  };
}
